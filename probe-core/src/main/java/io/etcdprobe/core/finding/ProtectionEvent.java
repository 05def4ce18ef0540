package io.etcdprobe.core.finding;

import io.etcdprobe.core.common.json.Keyed;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A decision of {@code --protect}, or the outcome of one.
 *
 * @param time when, UTC
 * @param sequence its number among the events since protection started, from 1
 * @param event what was decided, or what came of it
 * @param reason why
 * @param member the name of the member that has the problem
 * @param target the name of the member that should lead instead; null if none was chosen
 * @param text the same for people, in full sentences; commands are in backticks
 * @param writeBeforeNanos the median test write through the other members before the decision,
 *     nanoseconds; null if none was measured
 * @param writeAfterNanos the same ten seconds after a move; null for other events, or if none was
 *     measured
 */
public record ProtectionEvent(
    Instant time,
    long sequence,
    Kind event,
    Reason reason,
    String member,
    @Nullable String target,
    String text,
    @Nullable Long writeBeforeNanos,
    @Nullable Long writeAfterNanos) {

  /** What was decided, or what came of it. */
  public enum Kind implements Keyed {
    /** A member has a problem, and the leadership stays where it is. */
    NOT_MOVING,
    /** A dry run would have moved the leadership. */
    WOULD_MOVE,
    /** The leader was asked to hand over. */
    MOVING,
    /** The leader confirmed the handover. */
    MOVED,
    /** The request failed or timed out, so protection stands down. */
    FAILED,
    /** Writes are fast enough after a move. */
    HELPED,
    /** Writes are still slow after a move, so protection stands down. */
    DID_NOT_HELP
  }

  /** Why the leadership is moved, or why it is not. */
  public enum Reason implements Keyed {
    /** The leader has a confirmed disk problem. */
    DISK,
    /** The leader has a confirmed CPU problem. */
    CPU,
    /** The leader got the leadership during its recovery period. */
    REELECTED,
    /** The member with the problem is not the leader. */
    FOLLOWER,
    /** The cluster has one or two voters, so every write needs the leader's disk anyway. */
    SMALL_CLUSTER,
    /** No other voter is healthy, caught up and connected to a healthy quorum. */
    NO_TARGET,
    /** Readings are missing or old. */
    INCOMPLETE,
    /** etcd-probe itself was late, so its readings are unreliable. */
    PROBE_LATE,
    /** The leader hangs, so it cannot hand over. */
    LEADER_HANGS,
    /** A {@code can-stop --hold} is active. */
    HOLD,
    /** The leader changed too recently. */
    TOO_SOON,
    /** The hour's budget of leader changes is used up. */
    BUDGET,
    /** A recent move failed or did not help. */
    STANDING_DOWN,
    /** Only the sidecar on the leader's node acts. */
    OTHER_SIDECAR
  }
}
