package io.etcdprobe.core.disk.compare;

import io.etcdprobe.core.common.latency.LatencyProfile;
import org.jspecify.annotations.Nullable;

/**
 * The latencies of one run, prepared for comparing one quantile.
 *
 * @param nanos the value of the quantile
 * @param independent the effective number of independent samples
 */
record QuantileSample(Distribution latencies, double nanos, double independent) {

  private static final double SECOND = 1e9;

  /**
   * The maximum number of independent samples per second, for a run that is too short to estimate
   * its autocorrelation.
   */
  private static final double MAX_INDEPENDENT_PER_SECOND = 3;

  /**
   * Prepares a latency profile for comparing the given quantile.
   *
   * @param samplesPerIndependent how many samples count as one independent sample, or null if the
   *     run was too short to estimate this
   */
  static QuantileSample of(
      LatencyProfile profile,
      double quantile,
      @Nullable Double samplesPerIndependent,
      long measuredNanos) {
    double seconds = measuredNanos / SECOND;
    return new QuantileSample(
        new Distribution(profile.histogram()),
        profile.quantileNanos(quantile),
        samplesPerIndependent == null
            ? Math.min(profile.count(), Math.max(1, MAX_INDEPENDENT_PER_SECOND * seconds))
            : profile.count() / samplesPerIndependent);
  }
}
