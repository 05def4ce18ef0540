package io.etcdprobe.core.watch.window;

import io.etcdprobe.core.watch.member.EtcdMetric;
import io.etcdprobe.core.watch.member.MetricsReading;
import io.etcdprobe.core.watch.member.ReadResult;
import org.jspecify.annotations.Nullable;

/**
 * How much of a member's database is in use at one moment.
 *
 * @param nanos when, monotonic
 * @param inUseBytes without the free pages that compaction leaves, which the next writes take
 */
public record DatabaseSize(long nanos, double inUseBytes) {

  /** The size in a reading of metrics; null if it has none. */
  public static @Nullable DatabaseSize of(ReadResult<MetricsReading> metrics) {
    MetricsReading reading = metrics.answer();
    double inUse = reading == null ? Double.NaN : reading.value(EtcdMetric.DB_IN_USE);
    return Double.isNaN(inUse) ? null : new DatabaseSize(metrics.endNanos(), inUse);
  }
}
