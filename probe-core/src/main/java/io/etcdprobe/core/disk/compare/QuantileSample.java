package io.etcdprobe.core.disk.compare;

import io.etcdprobe.core.common.latency.LatencyProfile;
import org.jspecify.annotations.Nullable;

/**
 * The latencies of one run, as far as one quantile of them is compared.
 *
 * @param nanos the quantile
 * @param independent how many independent latencies they are worth
 */
record QuantileSample(Distribution latencies, double nanos, double independent) {

  private static final double SECOND = 1e9;

  /**
   * In a run that is too short to estimate how much its latencies resemble each other, no second
   * counts for more independent ones.
   */
  private static final double MOST_A_SECOND = 3;

  /**
   * @param alike how many latencies carry as much information as one; null if the run was too short
   *     to estimate it
   */
  static QuantileSample of(
      LatencyProfile profile, double quantile, @Nullable Double alike, long measuredNanos) {
    double seconds = measuredNanos / SECOND;
    return new QuantileSample(
        new Distribution(profile.histogram()),
        profile.quantileNanos(quantile),
        alike == null
            ? Math.min(profile.count(), Math.max(1, MOST_A_SECOND * seconds))
            : profile.count() / alike);
  }
}
