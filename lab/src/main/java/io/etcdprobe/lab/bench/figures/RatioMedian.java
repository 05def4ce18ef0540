package io.etcdprobe.lab.bench.figures;

import java.util.Arrays;

/**
 * Computes the median of ratios. In each round of a benchmark, two programs take turns, and their
 * results give one ratio. The median keeps a single noisy round from deciding the overall result.
 */
public final class RatioMedian {

  private static final double CONFIDENCE = 0.95;

  private RatioMedian() {}

  /**
   * Returns {@code ours / theirs}, or NaN if {@code theirs} is not positive or {@code ours} is not
   * finite.
   */
  public static double of(double ours, double theirs) {
    return theirs > 0 && Double.isFinite(ours) ? ours / theirs : Double.NaN;
  }

  /**
   * Returns the median, ignoring NaN values. For an even number of values, it is the mean of the
   * middle two. Returns NaN if there are no values.
   */
  public static double median(double... values) {
    double[] sorted =
        Arrays.stream(values).filter(value -> !Double.isNaN(value)).sorted().toArray();
    if (sorted.length == 0) {
      return Double.NaN;
    }
    int middle = sorted.length / 2;
    return sorted.length % 2 == 1 ? sorted[middle] : sorted[middle - 1] / 2 + sorted[middle] / 2;
  }

  /**
   * Returns an interval that contains the true median with at least 95% confidence. This holds for
   * any distribution of the values. NaN values are ignored.
   *
   * <p>The interval excludes the same number of lowest and highest values. Each value lies above or
   * below the true median with equal chance, like a coin toss. So the number to exclude comes from
   * the binomial distribution (the inverted sign test; Conover, Practical Nonparametric Statistics,
   * section 3.2).
   *
   * @return the lower and upper bound. Both are NaN if there are fewer than six values, because 95%
   *     confidence needs at least six.
   */
  public static double[] intervalOfMedian(double... values) {
    double[] sorted =
        Arrays.stream(values).filter(value -> !Double.isNaN(value)).sorted().toArray();
    int outside = outside(sorted.length);
    return outside < 0
        ? new double[] {Double.NaN, Double.NaN}
        : new double[] {sorted[outside], sorted[sorted.length - 1 - outside]};
  }

  /**
   * Returns how many values lie below the confidence interval. The same number of values lie above
   * it. Returns -1 if there are too few values for 95% confidence.
   */
  private static int outside(int values) {
    double logOfAll = values * Math.log(2);
    double logOfWays = 0;
    double below = 0;
    int outside = -1;
    for (int heads = 0; heads < values; heads++) {
      below += Math.exp(logOfWays - logOfAll);
      if (below > (1 - CONFIDENCE) / 2) {
        break;
      }
      outside = heads;
      logOfWays += Math.log(values - heads) - Math.log(heads + 1.0);
    }
    return outside;
  }
}
