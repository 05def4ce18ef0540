package io.etcdprobe.core.finding;

import io.etcdprobe.core.common.json.Keyed;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A decision of {@code --protect}, or the outcome of such a decision.
 *
 * @param time when the event happened, in UTC
 * @param sequence the number of the event since protection started, from 1
 * @param event the decision or outcome
 * @param reason the reason for the decision
 * @param member the name of the member that has the problem
 * @param target the name of the member that should lead instead; null if none was chosen
 * @param text a description in full sentences
 * @param writeBeforeNanos the median latency of test writes before the decision, in nanoseconds.
 *     The writes are sent through the other members. It is null if no write was measured
 * @param writeAfterNanos the median latency of those test writes 10s after the leadership was
 *     moved. It is null for other events, or if no write was measured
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

  /** The type of decision or outcome. */
  public enum Kind implements Keyed {
    /** A member has a problem, but the leadership is not moved. */
    NOT_MOVING,
    /** The leadership would have been moved, but {@code --protect} is in dry-run mode. */
    WOULD_MOVE,
    /** The leader was asked to transfer its leadership. */
    MOVING,
    /** The leader confirmed the transfer of its leadership. */
    MOVED,
    /** The request to transfer the leadership failed or timed out, so {@code --protect} pauses. */
    FAILED,
    /** Writes are fast enough after the leadership was moved. */
    HELPED,
    /** Writes are still slow after the leadership was moved, so {@code --protect} pauses. */
    DID_NOT_HELP
  }

  /** Why the leadership is moved, or why it is not. */
  public enum Reason implements Keyed {
    /** The leader has a confirmed disk problem. */
    DISK,
    /** The leader has a confirmed CPU problem. */
    CPU,
    /** The leader responds late or not at all, and the cause is not known. */
    UNRESPONSIVE,
    /**
     * The member became the leader again soon after it had a problem. {@code --protect} still keeps
     * the leadership away from this member.
     */
    REELECTED,
    /** The member with the problem is not the leader. */
    FOLLOWER,
    /**
     * The cluster has only one or two voters. Moving the leadership would not help, because every
     * write would still need this member's disk.
     */
    SMALL_CLUSTER,
    /**
     * No other voter can take over the leadership. A new leader must be healthy, caught up and
     * connected to a healthy quorum.
     */
    NO_TARGET,
    /** Data that is needed to move the leadership safely is missing or outdated. */
    INCOMPLETE,
    /** etcd-probe itself was delayed, so its measurements are unreliable. */
    PROBE_LATE,
    /** The leader is not responding, so it cannot transfer its leadership. */
    LEADER_HANGS,
    /**
     * An {@code etcd-probe can-stop --hold} is active, which means that a member has been given
     * permission to stop.
     */
    HOLD,
    /** The leader changed too recently. */
    TOO_SOON,
    /** The maximum number of leader changes per hour has been reached. */
    BUDGET,
    /**
     * A recent transfer of the leadership failed or did not help, so {@code --protect} is paused.
     */
    SUSPENDED,
    /**
     * The leader runs on another node, and only the sidecar on the leader's node may move the
     * leadership.
     */
    OTHER_SIDECAR
  }
}
