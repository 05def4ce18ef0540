package io.etcdprobe.core.common.latency;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.etcdprobe.core.common.json.Interval;
import org.HdrHistogram.Histogram;

/**
 * The latency distribution and summary statistics of one phase of a write, such as the fdatasync.
 *
 * <p>All values, including {@code max} and {@code mean}, are in nanoseconds with HdrHistogram's
 * precision of three digits. In an empty profile, the count and all statistics are 0. The class is
 * immutable because it keeps its own copy of the histogram.
 */
public final class LatencyProfile {

  private final Histogram histogram;
  private final long clamped;
  private final double alike;
  private final QuantileInterval p99Interval;

  /**
   * The p99 is cached because it is needed often. Computing it is slow, because the histogram has
   * thousands of buckets.
   */
  private final long p99Nanos;

  private LatencyProfile(
      Histogram histogram, long clamped, double alike, QuantileInterval p99Interval) {
    this.histogram = histogram;
    this.clamped = clamped;
    this.alike = alike;
    this.p99Interval = p99Interval;
    this.p99Nanos = histogram.getValueAtPercentile(99);
  }

  /**
   * Creates a profile from a copy of a histogram of nanoseconds.
   *
   * @param clamped the number of values that were out of range and were recorded as the minimum or
   *     maximum
   */
  public static LatencyProfile of(Histogram histogram, long clamped) {
    return new LatencyProfile(
        histogram.copy(),
        clamped,
        1,
        QuantileInterval.of(histogram, 0.99, QuantileInterval.DEFAULT_CONFIDENCE));
  }

  /**
   * Creates a profile for a measurement that was checked repeatedly and may have stopped early. The
   * confidence interval of its p99 is wider to allow for that. Copies the histogram, whose values
   * are in nanoseconds.
   *
   * @param clamped the number of values that were out of range and were recorded as the minimum or
   *     maximum
   * @param alike how many consecutive samples carry as much information as one independent sample,
   *     1 or more
   */
  public static LatencyProfile watched(Histogram histogram, long clamped, double alike) {
    return new LatencyProfile(
        histogram.copy(), clamped, alike, QuantileInterval.atAnyTime(histogram, 0.99, alike));
  }

  /**
   * Restores a profile from its summary.
   *
   * @throws IllegalArgumentException if the histogram does not have the expected range and
   *     precision
   */
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public static LatencyProfile of(LatencySummary summary) {
    Interval ends = summary.p99Ci95();
    return new LatencyProfile(
        EncodedHistogram.decode(summary.histogram()),
        summary.clamped(),
        1,
        new QuantileInterval(
            0.99,
            QuantileInterval.DEFAULT_CONFIDENCE,
            (long) ends.low(),
            ends.bounded() ? (long) ends.high() : QuantileInterval.UNBOUNDED));
  }

  /** Returns the JSON representation. */
  @JsonValue
  public LatencySummary summary() {
    return new LatencySummary(
        count(),
        meanNanos(),
        minNanos(),
        quantileNanos(0.5),
        quantileNanos(0.9),
        quantileNanos(0.99),
        quantileNanos(0.999),
        maxNanos(),
        p99Interval.ends(),
        clamped,
        encoded());
  }

  /** Returns a profile with no samples. */
  public static LatencyProfile empty() {
    return Empty.PROFILE;
  }

  /** An empty histogram takes 270 kB, and each retained reading of an idle probe has two. */
  private static final class Empty {
    static final LatencyProfile PROFILE = of(LatencyRecorder.emptyHistogram(), 0);
  }

  /** Returns the number of measured operations. */
  public long count() {
    return histogram.getTotalCount();
  }

  /** Returns whether a quantile may be quoted, which takes three samples beyond it. */
  public static boolean supports(long samples, double quantile) {
    return samples * (1 - quantile) >= 3 - 1e-6;
  }

  /** Returns whether this profile has enough samples to quote a quantile. */
  public boolean supports(double quantile) {
    return supports(count(), quantile);
  }

  /** Returns the arithmetic mean in nanoseconds, or 0 if the profile is empty. */
  public double meanNanos() {
    return isEmpty() ? 0 : histogram.getMean();
  }

  /** Returns the minimum latency in nanoseconds. */
  public long minNanos() {
    return isEmpty() ? 0 : histogram.getMinValue();
  }

  /** Returns the maximum latency in nanoseconds. */
  public long maxNanos() {
    return isEmpty() ? 0 : histogram.getMaxValue();
  }

  /**
   * Returns the latency at a quantile, in nanoseconds.
   *
   * @param quantile 0 to 1
   */
  public long quantileNanos(double quantile) {
    return isEmpty()
        ? 0
        : quantile == 0.99 ? p99Nanos : histogram.getValueAtPercentile(quantile * 100);
  }

  /**
   * Returns how many consecutive samples carry as much information as one independent sample, 1 or
   * more. The number is high when consecutive latencies are similar. Returns 1 if it was not
   * estimated.
   */
  public double alike() {
    return alike;
  }

  /** Returns the 95% confidence interval of the 99th percentile. */
  public QuantileInterval p99Interval() {
    return p99Interval;
  }

  /**
   * Returns the number of operations that took at least {@code nanos}, within the histogram's
   * precision.
   */
  public long countAtLeast(long nanos) {
    if (isEmpty() || nanos > histogram.getMaxValue()) {
      return 0;
    }
    return histogram.getCountBetweenValues(Math.max(0, nanos), LatencyRecorder.MAX_NANOS);
  }

  /**
   * Returns the number of latencies that were outside the range of 1ns to 1h. They were recorded as
   * the nearest end of the range.
   */
  public long clamped() {
    return clamped;
  }

  /** Returns whether the profile has no samples. */
  public boolean isEmpty() {
    return histogram.getTotalCount() == 0;
  }

  /** Returns a copy of the histogram, with values in nanoseconds. */
  public Histogram histogram() {
    return histogram.copy();
  }

  /**
   * Returns the histogram in HdrHistogram's V2 compressed encoding, as Base64. Every HdrHistogram
   * tool and port can read this format.
   */
  public String encoded() {
    return EncodedHistogram.encode(histogram);
  }
}
