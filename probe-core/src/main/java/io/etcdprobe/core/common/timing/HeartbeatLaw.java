package io.etcdprobe.core.common.timing;

/**
 * Models the probability that a stall of the leader's Raft loop makes a heartbeat late.
 *
 * <p>etcd considers a heartbeat late, and counts it in {@code
 * etcd_server_heartbeat_send_failures_total}, if more than two heartbeat intervals have passed
 * since the last heartbeat to the same follower (server/etcdserver/raft.go, processMessages). One
 * goroutine both handles the ticker and writes the WAL (raft.go, start). So no heartbeat is sent
 * during a stall, and only one is sent when it ends, regardless of how many ticks were due.
 *
 * <ul>
 *   <li>If the loop was idle before the stall, the last heartbeat was sent at a random time up to
 *       one heartbeat interval {@code H} earlier. A stall of length {@code d} then makes a
 *       heartbeat late with probability {@code (d - H) / H}, clamped between 0 and 1.
 *   <li>If the stall immediately follows another, a tick and a batch of messages are both due after
 *       the first stall, and Go's select picks one at random. The heartbeat is either sent between
 *       the two stalls or waits until the second one ends. With the same chance at every stall, a
 *       heartbeat is sent between two stalls in three of four cases.
 * </ul>
 *
 * <p>The model ignores the few microseconds between the end of a stall and the heartbeat.
 */
public final class HeartbeatLaw {

  /** The probability that a heartbeat is sent after each of two consecutive stalls. */
  private static final double AT_BOTH = 0.5;

  /**
   * The probability that a heartbeat that was due after one stall is sent only after the next
   * stall.
   */
  private static final double AT_SECOND_ONLY = 0.25;

  private HeartbeatLaw() {}

  /**
   * Returns the probability that a stall after an idle period makes one heartbeat to each follower
   * late.
   *
   * @param stallNanos the duration of the stall, in nanoseconds
   */
  public static double late(long stallNanos, ElectionTiming timing) {
    double heartbeat = timing.heartbeatNanos();
    return Math.clamp((stallNanos - heartbeat) / heartbeat, 0, 1);
  }

  /**
   * Returns the probability of a late heartbeat for a stall that immediately follows another stall.
   *
   * @param stallNanos the duration of the stall, in nanoseconds
   * @param beforeNanos the duration of the previous stall, in nanoseconds
   */
  public static double lateAfter(long stallNanos, long beforeNanos, ElectionTiming timing) {
    long late = timing.lateHeartbeatNanos();
    return (stallNanos > late ? AT_BOTH : 0)
        + (stallNanos + beforeNanos > late ? AT_SECOND_ONLY : 0);
  }
}
