package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.MemberWindow;

/**
 * Rates the stalls of a member's Raft loop. A stall may come from a slow fdatasync, a paused
 * process or CPU starvation. The severity depends on the duration and the member's role, not on the
 * cause.
 *
 * <p>A stall of the leader can trigger an election if it lasts {@code riskSeconds} (raft.go,
 * tickElection and resetRandomizedElectionTimeout). Such a stall is critical. If the member's
 * timing settings are only assumed, it must last {@code surelySeconds} to be critical. A stall of
 * half of {@code riskSeconds} is a warning.
 *
 * <p>A stall longer than {@code lateSeconds} always makes heartbeats late
 * (server/etcdserver/raft.go, TimeoutDetector). One such stall is a notice, and two are a warning.
 *
 * @param lateSeconds two heartbeat intervals
 * @param riskSeconds the election timeout minus one heartbeat interval
 * @param surelySeconds equal to {@code riskSeconds} if the timing settings are known, and longer if
 *     they are only assumed ({@link MemberTiming#surelyAtRiskNanos})
 * @param otherVoters whether another member could take over the leadership
 */
public record StallSeverity(
    double lateSeconds,
    double riskSeconds,
    double surelySeconds,
    ClusterWindow.OtherVoters otherVoters) {

  /**
   * The duration of a short stall is only an estimate. If the estimate is at least this fraction of
   * a limit, the stall may have reached the limit.
   */
  public static final double NEARLY = 1 - Thresholds.SHORT_LENGTH_ERROR;

  /**
   * The duration of a long stall is only an estimate. So a stall counts as long enough to trigger
   * an election when the estimate reaches this fraction of {@code riskSeconds}.
   */
  private static final double NEARLY_LONG = 1 - Thresholds.LENGTH_ERROR;

  /**
   * The recent stalls of one member.
   *
   * @param longestSeconds the duration of the longest stall
   * @param count the number of stalls longer than two heartbeat intervals; see {@link #counts}
   * @param led whether the member is the leader now, or was the leader during a stall that could
   *     trigger an election ({@link #risky})
   */
  public record Stalls(double longestSeconds, int count, boolean led) {}

  public static StallSeverity of(MemberWindow member, ClusterWindow cluster) {
    MemberTiming known = cluster.knownTiming(member);
    ElectionTiming timing = known.timing();
    return new StallSeverity(
        timing.lateHeartbeatNanos() / 1e9,
        timing.leadershipAtRiskNanos() / 1e9,
        known.surelyAtRiskNanos() / 1e9,
        cluster.otherVoters(member));
  }

  /**
   * Returns the shortest duration that counts as a stall, in seconds. It is slightly less than two
   * heartbeat intervals.
   */
  public double counts() {
    return lateSeconds * NEARLY;
  }

  /** Returns whether a leader stall of this duration can trigger an election. */
  public boolean risky(double seconds) {
    return seconds >= riskSeconds * NEARLY_LONG;
  }

  /** Returns whether the longest stall is long enough to be reported. */
  public boolean reportable(Stalls stalls) {
    return stalls.longestSeconds >= lateSeconds;
  }

  /**
   * Returns the severity of the stalls. The caller has already decided that they are long enough to
   * report.
   */
  public Severity severity(Stalls stalls) {
    boolean others = otherVoters == ClusterWindow.OtherVoters.SOME;
    if (stalls.longestSeconds >= surelySeconds * NEARLY_LONG && stalls.led && others) {
      return Severity.CRITICAL;
    }
    return stalls.longestSeconds >= riskSeconds / 2 || stalls.count > 1
        ? Severity.WARNING
        : Severity.INFO;
  }

  /** Describes the effect of the stalls, as a phrase to append after a comma. */
  public String meaning(Stalls stalls, StallRole role) {
    return switch (otherVoters) {
      case NONE -> "and every write waited that long";
      case UNKNOWN -> "which delays writes and may trigger an election";
      case SOME -> ofSeveral(stalls, role);
    };
  }

  private String ofSeveral(Stalls stalls, StallRole role) {
    String limit = ValueText.seconds(riskSeconds);
    if (risky(stalls.longestSeconds)) {
      return "long enough to trigger an election"
          + (role == StallRole.FOLLOWER ? " if it led" : "")
          + " ("
          + limit
          + ")";
    }
    return (stalls.led ? "which delays heartbeats" : "which would delay heartbeats if it led")
        + " (elections start at "
        + limit
        + ")";
  }
}
