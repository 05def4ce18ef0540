package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.json.Interval;
import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.stat.SettledMean;
import org.jspecify.annotations.Nullable;

/**
 * The number of durable writes per second when each write starts as soon as the previous write is
 * durable. A disk may exceed its IOPS cap for a short time at first. So if the rate dropped during
 * the measurement, this is the rate after the drop.
 *
 * @param perSecond the steady-state rate, in writes per second
 * @param ci95 the 95% confidence interval of the rate; the upper end is null if the samples are not
 *     enough to find it
 * @param parts the number of equal time windows that the confidence interval is computed from
 * @param writes the total number of writes
 * @param nanos the total duration of the writes, in nanoseconds
 * @param longestNanos the latency of the slowest write, in nanoseconds
 * @param faster the initial period, before the rate dropped by half or more; null if the rate did
 *     not drop
 * @param fsyncP99Nanos the p99 of fdatasync in a burst, which is comparable with that of the fio
 *     recipe; null without a burst, or with under 300 writes
 */
public record SequentialIops(
    double perSecond,
    Interval ci95,
    int parts,
    long writes,
    long nanos,
    long longestNanos,
    @Nullable Faster faster,
    @Nullable Long fsyncP99Nanos) {

  /** Returns a copy with the p99 of the writes' fdatasync calls, if there are enough of them. */
  public SequentialIops with(LatencyProfile fsync) {
    return new SequentialIops(
        perSecond,
        ci95,
        parts,
        writes,
        nanos,
        longestNanos,
        faster,
        fsync.supports(0.99) ? (Long) fsync.quantileNanos(0.99) : null);
  }

  /**
   * The initial period before the write rate dropped.
   *
   * @param perSecond writes per second in that period
   * @param nanos the length of the period, in nanoseconds
   */
  public record Faster(double perSecond, long nanos) {}

  /** Returns the lower end of the confidence interval. */
  public double low() {
    return ci95.low();
  }

  /**
   * Returns the upper end of the confidence interval, or positive infinity if the samples are not
   * enough to find it.
   */
  public double high() {
    return ci95.high();
  }

  /**
   * Returns the confidence, 0.5 to 1, that the measured rate and the true rate are both above the
   * given limit or both below it.
   */
  double sure(double limit) {
    return SettledMean.confidence(
        perSecond - limit, Math.max(ci95.high() - perSecond, perSecond - ci95.low()), parts);
  }
}
