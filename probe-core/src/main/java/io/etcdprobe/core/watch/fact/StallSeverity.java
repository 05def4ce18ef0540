package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.common.latency.FigureText;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.MemberWindow;

/**
 * Rates stalls of a member's raft loop, by a stalled fdatasync, a paused process or a missing
 * processor. The severity depends on the length and on the member's role, not on the cause.
 *
 * <p>A stall of (E-1)H can cost a leader the leadership and is critical (raft.go, tickElection and
 * resetRandomizedElectionTimeout), unless the timing is only assumed. Half of that is a warning,
 * before the leadership is at risk. Two stalls beyond 2H are a warning too: they certainly make
 * heartbeats late (server/etcdserver/raft.go, TimeoutDetector). A single stall beyond 2H is a
 * notice.
 *
 * @param lateSeconds 2H
 * @param riskSeconds (E-1)H
 * @param surelySeconds the same, or more if the timing is only assumed ({@link
 *     MemberTiming#surelyAtRiskNanos})
 * @param otherVoters whether another member could take the leadership
 */
public record StallSeverity(
    double lateSeconds,
    double riskSeconds,
    double surelySeconds,
    ClusterWindow.OtherVoters otherVoters) {

  /** A short stall that measures this part of a limit may have reached it. */
  public static final double NEARLY = 1 - Thresholds.SHORT_LENGTH_ERROR;

  /** The same for a stall that puts the leadership at risk. */
  private static final double NEARLY_LONG = 1 - Thresholds.LENGTH_ERROR;

  /**
   * Stalls of one member lately.
   *
   * @param longestSeconds the longest
   * @param count how many were beyond 2H, see {@link #counts}
   * @param led whether the member leads now, or led during a {@link #risky} stall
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

  /** The shortest stall that counts, seconds: a little under 2H. */
  public double counts() {
    return lateSeconds * NEARLY;
  }

  /** Whether a stall of this length can cost a leader its leadership. */
  public boolean risky(double seconds) {
    return seconds >= riskSeconds * NEARLY_LONG;
  }

  /** Whether the stalls are worth reporting. */
  public boolean reportable(Stalls stalls) {
    return stalls.longestSeconds >= lateSeconds;
  }

  /** The severity of the stalls, if they are worth reporting. */
  public Severity severity(Stalls stalls) {
    boolean others = otherVoters == ClusterWindow.OtherVoters.SOME;
    if (stalls.longestSeconds >= surelySeconds * NEARLY_LONG && stalls.led && others) {
      return Severity.CRITICAL;
    }
    return stalls.longestSeconds >= riskSeconds / 2 || stalls.count > 1
        ? Severity.WARNING
        : Severity.INFO;
  }

  /** Returns the consequence of the stalls, as a phrase that follows a comma. */
  public String meaning(Stalls stalls) {
    return switch (otherVoters) {
      case NONE -> "and every write waited that long";
      case UNKNOWN -> "which delays writes and may trigger an election";
      case SOME -> ofSeveral(stalls);
    };
  }

  private String ofSeveral(Stalls stalls) {
    String limit = FigureText.seconds(riskSeconds);
    if (risky(stalls.longestSeconds)) {
      return "long enough to trigger an election"
          + (stalls.led ? "" : " if it led")
          + " ("
          + limit
          + ")";
    }
    return (stalls.led ? "which delays heartbeats" : "which would delay a leader's heartbeats")
        + " (elections start at "
        + limit
        + ")";
  }
}
