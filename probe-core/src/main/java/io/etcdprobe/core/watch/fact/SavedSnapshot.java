package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.Optional;

/**
 * The period in which clients downloaded a member's whole database ({@code etcdctl snapshot save}).
 * The period is derived from the number of messages that the member sent. So it ends when the
 * client stops reading, even if the download is not finished.
 *
 * @param fromNanos the earliest possible time of the first message, on the monotonic clock
 * @param toNanos the latest possible time of the last message
 */
public record SavedSnapshot(long fromNanos, long toNanos) {

  /**
   * The longest time between downloading a snapshot and the kernel writing that file to the disk.
   * The kernel starts writeback after 30s (vm.dirty_expire_centisecs).
   */
  public static final long FLUSHED_NANOS = 30 * Lookback.SECOND;

  /**
   * Returns the latest snapshot download that the member's metrics show. Downloads that closely
   * follow each other count as one.
   */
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

  /** Returns whether this snapshot may have caused an event that started at the given time. */
  public boolean explains(long beganNanos) {
    return beganNanos - fromNanos >= 0 && beganNanos - toNanos <= FLUSHED_NANOS;
  }
}
