package io.etcdprobe.core.finding;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.limit.Ranked;
import org.jspecify.annotations.Nullable;

/**
 * A reason why a cluster without findings still cannot be called healthy. Data that is out of
 * reach, such as the metrics of a remote member, is not such a reason.
 *
 * @param kind what is in doubt
 * @param member the member's name, or {@code cluster}
 * @param suspected the problem if the kind is unconfirmed; otherwise null
 */
public record Doubt(Kind kind, String member, @Nullable Finding suspected) {

  /** What is in doubt, with the most informative kind first. */
  public enum Kind implements Keyed, Ranked<Kind> {
    /** The only endpoints are proxies or load balancers, which hide the members. */
    PROXY(0),
    /** Responses through a port-forward are late or missing, and the tunnel may be the cause. */
    TUNNEL(1),
    /** Requests to the member are slow or time out while etcd-probe itself is short of CPU. */
    PROBE_STARVED(2),
    /** Requests to the member fail, and no finding says why. */
    NO_RESPONSE(3),
    /** The member responds, but test requests through it fail. */
    TESTS_FAIL(4),
    /** Requests to the member keep being very slow, and no finding says why. */
    TESTS_SLOW(5),
    /** A problem has not yet lasted long enough to be a finding. */
    UNCONFIRMED(6),
    /** A voting member was added and has not started yet. */
    NOT_STARTED(7),
    /** The member's first requests have neither succeeded nor failed yet. */
    WAITING(8),
    /** The database grows fast, but not yet for long enough to forecast when it is full. */
    GROWING(9),
    /** The measurement has only just begun. */
    TOO_EARLY(10);

    private final int rank;

    Kind(int rank) {
      this.rank = rank;
    }

    @Override
    public int rank() {
      return rank;
    }

    /** Returns whether measuring for longer is certain to resolve the doubt. */
    public boolean temporary() {
      return switch (this) {
        case PROXY, TUNNEL, PROBE_STARVED, NO_RESPONSE, TESTS_FAIL, TESTS_SLOW -> false;
        case UNCONFIRMED, NOT_STARTED, WAITING, GROWING, TOO_EARLY -> true;
      };
    }
  }

  public Doubt(Kind kind, String member) {
    this(kind, member, null);
  }
}
