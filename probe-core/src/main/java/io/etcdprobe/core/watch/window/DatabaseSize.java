package io.etcdprobe.core.watch.window;

import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.ReadResult;
import org.jspecify.annotations.Nullable;

/**
 * The used size of a member's database at one moment.
 *
 * @param nanos the monotonic time at which the size was read
 * @param inUseBytes the size without free pages. Compaction frees pages, and later writes reuse
 *     them
 */
public record DatabaseSize(long nanos, double inUseBytes) implements Level {

  @Override
  public double used() {
    return inUseBytes;
  }

  /** Returns the size from a metrics reading, or null if the reading lacks it. */
  public static @Nullable DatabaseSize of(ReadResult<MetricsReading> metrics) {
    MetricsReading reading = metrics.answer();
    double inUse = reading == null ? Double.NaN : reading.value(EtcdMetric.DB_IN_USE);
    return Double.isNaN(inUse) ? null : new DatabaseSize(metrics.endNanos(), inUse);
  }
}
