package io.etcdprobe.core.common.timing;

import io.etcdprobe.core.common.latency.LatencyText;

/** The timeouts after which etcd's clients start to fail. */
public final class ClientDeadlines {

  private static final long SECOND = 1_000_000_000L;

  /**
   * kube-controller-manager and kube-scheduler exit if they cannot renew their lease for this long
   * ({@code --leader-elect-renew-deadline}).
   */
  public static final long LEASE_NANOS = 10 * SECOND;

  /**
   * They cancel one attempt to renew it after this long (client-go,
   * resourcelock.NewFromKubeconfig).
   */
  public static final long RENEWAL_NANOS = LEASE_NANOS / 2;

  /**
   * The interval between lease renewals ({@code --leader-elect-retry-period}). When a stall starts,
   * the last renewal can already be this old, so less time is left until the deadline.
   */
  private static final long LEASE_RETRY_NANOS = 2 * SECOND;

  private ClientDeadlines() {}

  /**
   * Returns the time after which etcd fails a write with "request timed out", in nanoseconds. It is
   * 5s plus two election timeouts (server/config/config.go, ReqTimeout).
   */
  public static long requestNanos(ElectionTiming timing) {
    return requestNanos(timing.election().toNanos());
  }

  /** Returns the same for an election timeout in nanoseconds. */
  public static long requestNanos(long electionNanos) {
    return 5 * SECOND + 2 * electionNanos;
  }

  /**
   * Describes what one stall of a member's disk would do to a Kubernetes control plane.
   *
   * @param members the number of voting members
   */
  public static String stallImpact(long nanos, ElectionTiming timing, int members) {
    String stall = "A stall of " + LatencyText.of(nanos);
    if (nanos > LEASE_NANOS - LEASE_RETRY_NANOS) {
      return stall
          + " can make kube-controller-manager and kube-scheduler lose their leases and exit.";
    }
    if (nanos >= requestNanos(timing)) {
      return stall + " makes API requests that use this member time out.";
    }
    if (nanos >= timing.leadershipAtRiskNanos() && members > 2) {
      return stall
          + " on the leader can trigger an election, and API writes sent during it fail after "
          + LatencyText.of(requestNanos(timing))
          + ".";
    }
    return stall
        + " delays API writes that use this member by that long"
        + (members > 2 ? ", or all writes if it is the leader." : ".");
  }
}
