package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.watch.member.EtcdMetric;
import io.etcdprobe.core.watch.member.MetricsReading;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.Optional;

/**
 * The period in which clients received a copy of a member's whole database ({@code etcdctl snapshot
 * save}). It is derived from the count of sent messages, so a snapshot whose client stopped reading
 * is not under way.
 *
 * @param fromNanos the first message was sent after this, monotonic
 * @param toNanos the last message was sent before this
 */
public record SavedSnapshot(long fromNanos, long toNanos) {

  /**
   * Longest delay until the client's data is on the disk: the kernel begins to write back after 30
   * s (vm.dirty_expire_centisecs).
   */
  public static final long FLUSHED_NANOS = 30 * Lookback.SECOND;

  /** The latest one in the member's readings. Those in quick succession count as one. */
  public static Optional<SavedSnapshot> latest(MemberWindow member) {
    SavedSnapshot latest = null;
    ReadResult<MetricsReading> before = null;
    for (ReadResult<MetricsReading> outcome : member.metrics()) {
      MetricsReading reading = outcome.answer();
      if (reading == null) {
        continue;
      }
      MetricsReading then = before == null ? null : before.answer();
      if (before != null
          && then != null
          && reading.sameProcess(then)
          && reading.growth(EtcdMetric.SNAPSHOT_MESSAGES, then) > 0) {
        long began = before.startNanos();
        latest =
            new SavedSnapshot(
                latest == null || began - latest.toNanos > FLUSHED_NANOS ? began : latest.fromNanos,
                outcome.endNanos());
      }
      before = outcome;
    }
    return Optional.ofNullable(latest);
  }

  /** Whether it may be the cause of an event that began at this moment. */
  public boolean explains(long beganNanos) {
    return beganNanos - fromNanos >= 0 && beganNanos - toNanos <= FLUSHED_NANOS;
  }
}
