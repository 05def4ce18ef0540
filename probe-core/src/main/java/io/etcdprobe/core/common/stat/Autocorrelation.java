package io.etcdprobe.core.common.stat;

/**
 * Estimates the autocorrelation time of a sequence, which is the number of consecutive samples that
 * carry as much information as one independent sample.
 *
 * <p>Samples are combined into batches of 1, 2, 4, 8 and so on. For independent samples, the
 * variance of a batch mean is the sample variance divided by the batch length. The autocorrelation
 * time is the factor by which the actual variance is larger. Longer batches reveal longer
 * correlation, but there are fewer of them. The result is the largest value over all lengths with
 * at least {@value #BATCHES} batches, so it tends to underestimate the number of independent
 * samples (batch means on levels; Flyvbjerg and Petersen, Journal of Chemical Physics 91, 1989).
 *
 * <p>The algorithm makes one pass and stores a few numbers per level. Adding a sample allocates
 * nothing. Thread-safe.
 */
public final class Autocorrelation {

  /** The minimum number of batches. With fewer, the variance is too uncertain. */
  static final int BATCHES = 16;

  private static final int LEVELS = 40;

  private final double[] pending = new double[LEVELS];
  private final boolean[] half = new boolean[LEVELS];
  private final long[] counts = new long[LEVELS];
  private final double[] means = new double[LEVELS];
  private final double[] squares = new double[LEVELS];

  /** Adds a sample. */
  public synchronized void add(double value) {
    double mean = value;
    for (int level = 0; level < LEVELS; level++) {
      counts[level]++;
      double delta = mean - means[level];
      means[level] += delta / counts[level];
      squares[level] += delta * (mean - means[level]);
      if (!half[level]) {
        half[level] = true;
        pending[level] = mean;
        return;
      }
      half[level] = false;
      mean = (mean + pending[level]) / 2;
    }
  }

  /**
   * Returns the autocorrelation time, in samples. It is 1 if the samples are independent or all
   * equal.
   */
  public synchronized double time() {
    double single = variance(0);
    double longest = 1;
    for (int level = 1; level < LEVELS && counts[level] >= BATCHES; level++) {
      double independent = single / (1L << level);
      longest = Math.max(longest, single > 0 ? variance(level) / independent : 1);
    }
    return longest;
  }

  private double variance(int level) {
    return counts[level] < 2 ? 0 : squares[level] / (counts[level] - 1);
  }
}
