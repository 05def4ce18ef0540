package io.etcdprobe.core.common.timing;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.limit.Ranked;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A member's heartbeat interval and election timeout, and the source of these values.
 *
 * <p>A member exposes only its command-line flags over the network. Values from its environment or
 * configuration file are visible only on its machine.
 *
 * @param timing the heartbeat interval and election timeout
 * @param origin the source of the values
 */
public record MemberTiming(ElectionTiming timing, Origin origin) {

  /**
   * A member's heartbeat interval and election timeout, as written to JSON.
   *
   * @param heartbeat the heartbeat interval, in nanoseconds
   * @param election the election timeout, in nanoseconds
   * @param origin the source of the values: configured (from the settings of this or another
   *     member), given (passed to etcd-probe), measured (the election timeout is estimated from the
   *     minimum lease TTL), or assumed (etcd's defaults)
   */
  public record Summary(Duration heartbeat, Duration election, Origin origin) {}

  /** Restores the timing from its JSON representation. */
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public static MemberTiming of(Summary summary) {
    return new MemberTiming(
        new ElectionTiming(summary.heartbeat(), summary.election()), summary.origin());
  }

  /** Returns the JSON representation. */
  @JsonValue
  public Summary summary() {
    return new Summary(timing.heartbeat(), timing.election(), origin);
  }

  /** The source of the heartbeat interval and election timeout, with the most reliable first. */
  public enum Origin implements Keyed, Ranked<Origin> {
    /**
     * The values come from the configuration of this member or another member of its cluster.
     * etcd's tuning guide requires the same values on all members.
     */
    CONFIGURED(0),
    /** The values come from the user's options. */
    GIVEN(1),
    /**
     * The election timeout was derived from the minimum lease TTL that the members grant. The
     * heartbeat interval is assumed to be a tenth of the election timeout.
     */
    MEASURED(2),
    /**
     * The member's heartbeat interval and election timeout are unknown, so etcd's defaults are
     * assumed.
     */
    ASSUMED(3);

    private final int rank;

    Origin(int rank) {
      this.rank = rank;
    }

    @Override
    public int rank() {
      return rank;
    }
  }

  /** etcd's defaults, for a member whose timing is unknown. */
  public static final MemberTiming ASSUMED =
      new MemberTiming(ElectionTiming.DEFAULT, Origin.ASSUMED);

  /**
   * The longest heartbeat interval and election timeout that Kubernetes distributions configure.
   * The 500ms heartbeat interval is used by k3s, RKE2 and OpenShift's slower profile. The 5s
   * election timeout is used by k3s, RKE2 and kubespray.
   */
  private static final ElectionTiming LONGEST =
      new ElectionTiming(Duration.ofMillis(500), Duration.ofSeconds(5));

  /**
   * Derives a member's timing from the minimum lease TTL that the member grants. Returns null if no
   * valid etcd configuration gives that TTL.
   *
   * <p>The minimum TTL is 1.5 election timeouts, rounded up to seconds (etcdserver/server.go,
   * minTTL). Because of the rounding, the election timeout can be anywhere in a range of 667ms.
   * This method picks the largest multiple of 500ms in that range.
   */
  public static @Nullable MemberTiming ofShortestLease(long seconds) {
    if (seconds < 1 || seconds > ElectionTiming.MAX_ELECTION.toSeconds() * 3 / 2) {
      return null;
    }
    Duration election = Duration.ofMillis(500).multipliedBy(seconds * 4 / 3);
    return new MemberTiming(new ElectionTiming(election.dividedBy(10), election), Origin.MEASURED);
  }

  /** Returns a timing that comes from a member's configuration. */
  public static MemberTiming configured(ElectionTiming timing) {
    return new MemberTiming(timing, Origin.CONFIGURED);
  }

  /**
   * Returns a timing that the user specified. It is used for members that do not report their
   * heartbeat interval and election timeout.
   */
  public static MemberTiming given(ElectionTiming timing) {
    return new MemberTiming(timing, Origin.GIVEN);
  }

  /**
   * Returns the duration from which a leader stall is known to risk an election, in nanoseconds.
   * This is the election timeout minus one heartbeat interval. If the member's timing is unknown,
   * returns the longest election timeout that Kubernetes distributions use.
   */
  public long surelyAtRiskNanos() {
    return assumed() ? LONGEST.election().toNanos() : timing.leadershipAtRiskNanos();
  }

  /**
   * Returns the longest heartbeat interval that the member may have, in nanoseconds. If its timing
   * is unknown, returns the longest heartbeat interval that Kubernetes distributions use.
   */
  public long surelyHeartbeatNanos() {
    return switch (origin) {
      case ASSUMED -> LONGEST.heartbeatNanos();
      // etcd requires an election timeout of at least five heartbeat intervals.
      case MEASURED -> timing.election().toNanos() / 5;
      case CONFIGURED, GIVEN -> timing.heartbeatNanos();
    };
  }

  /** Returns whether the real timing is unknown and etcd's defaults are assumed. */
  public boolean assumed() {
    return origin == Origin.ASSUMED;
  }
}
