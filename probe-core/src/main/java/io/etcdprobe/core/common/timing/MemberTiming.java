package io.etcdprobe.core.common.timing;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.etcdprobe.core.common.json.Keyed;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A member's timing and its source.
 *
 * <p>Over the network a member shows only its command-line flags. A timing from its environment or
 * configuration file is visible only on its machine.
 *
 * @param timing heartbeat interval and election timeout
 * @param origin their source
 */
public record MemberTiming(ElectionTiming timing, Origin origin) {

  /**
   * The same in JSON.
   *
   * @param heartbeat heartbeat interval, nanoseconds
   * @param election election timeout, nanoseconds
   * @param origin configured by how the member or the others were started, given to etcd-probe,
   *     measured (only the election timeout, approximately), or assumed
   */
  public record Summary(Duration heartbeat, Duration election, Origin origin) {}

  /** Restores it from its form in JSON. */
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public static MemberTiming of(Summary summary) {
    return new MemberTiming(
        new ElectionTiming(summary.heartbeat(), summary.election()), summary.origin());
  }

  /** Returns the form that JSON has. */
  @JsonValue
  public Summary summary() {
    return new Summary(timing.heartbeat(), timing.election(), origin);
  }

  /** The source of a timing. */
  public enum Origin implements Keyed {
    /**
     * From the configuration of the member, or of another one of its cluster: etcd requires the
     * same timing for all (its tuning guide).
     */
    CONFIGURED,
    /** From the user's options. */
    GIVEN,
    /**
     * The election timeout was derived from the shortest lease that the members grant. The
     * heartbeat interval is taken to be a tenth of it.
     */
    MEASURED,
    /** Unknown: etcd's defaults are assumed. */
    ASSUMED
  }

  /** etcd's defaults, for a member whose timing is unknown. */
  public static final MemberTiming ASSUMED =
      new MemberTiming(ElectionTiming.DEFAULT, Origin.ASSUMED);

  /**
   * The longest timing that Kubernetes' distributions give their members: the heartbeat interval of
   * k3s, RKE2 and OpenShift's slower profile, the election timeout of k3s, RKE2 and kubespray.
   */
  private static final ElectionTiming LONGEST =
      new ElectionTiming(Duration.ofMillis(500), Duration.ofSeconds(5));

  /**
   * Returns the timing of a member whose shortest lease lasts so many seconds, or null if no etcd
   * grants such a lease.
   *
   * <p>That lease lasts 1.5 election timeouts, rounded up to seconds (etcdserver/server.go,
   * minTTL). So the election timeout is known to within 667ms, and the largest multiple of 500ms in
   * that range is returned.
   */
  public static @Nullable MemberTiming ofShortestLease(long seconds) {
    if (seconds < 1 || seconds > ElectionTiming.MAX_ELECTION.toSeconds() * 3 / 2) {
      return null;
    }
    Duration election = Duration.ofMillis(500).multipliedBy(seconds * 4 / 3);
    return new MemberTiming(new ElectionTiming(election.dividedBy(10), election), Origin.MEASURED);
  }

  /** The timing that a member was started with. */
  public static MemberTiming configured(ElectionTiming timing) {
    return new MemberTiming(timing, Origin.CONFIGURED);
  }

  /** The user's timing, for members that do not show their own. */
  public static MemberTiming given(ElectionTiming timing) {
    return new MemberTiming(timing, Origin.GIVEN);
  }

  /**
   * How long a stall of the leader has to be to cost the leadership for certain, nanoseconds:
   * (E-1)H. If the timing is only assumed, the longest election timeout in use.
   */
  public long surelyAtRiskNanos() {
    return assumed() ? LONGEST.election().toNanos() : timing.leadershipAtRiskNanos();
  }

  /**
   * What is as long as a heartbeat interval for certain, nanoseconds: H. If the timing is only
   * assumed, the longest heartbeat interval in use.
   */
  public long surelyHeartbeatNanos() {
    return switch (origin) {
      case ASSUMED -> LONGEST.heartbeatNanos();
      // etcd requires an election timeout of at least five heartbeat intervals.
      case MEASURED -> timing.election().toNanos() / 5;
      case CONFIGURED, GIVEN -> timing.heartbeatNanos();
    };
  }

  /** Whether this timing is only assumed. */
  public boolean assumed() {
    return origin == Origin.ASSUMED;
  }
}
