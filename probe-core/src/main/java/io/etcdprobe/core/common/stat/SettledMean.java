package io.etcdprobe.core.common.stat;

import java.util.Arrays;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * The mean of a sequence, with a 95% confidence interval. If the values dropped to a lower level,
 * only the values after the drop count.
 *
 * <p>The interval uses Student's t-distribution. It is wider than a plain 95% interval because it
 * is evaluated several times. It always includes the last value, because a drop may have just
 * started.
 *
 * @param from index of the first value after the last drop; 0 if there was no drop
 * @param before mean of the values before the drop; NaN if there was no drop
 * @param mean mean of the values since the drop; NaN if there are no values
 * @param low lower end of the interval; negative infinity if there are too few values
 * @param high upper end of the interval; positive infinity if there are too few values
 * @param values number of values since the drop
 */
public record SettledMean(
    int from, double before, double mean, double low, double high, int values) {

  /**
   * The probability that the true mean is outside the confidence interval, on either side. The
   * interval is reported as 95%, but this value is much smaller than 5%. The reason is that the
   * interval is checked several times, and each check may end the measurement early.
   */
  private static final double ERROR = 2 * 0.01 / 3;

  /** The minimum number of values. With fewer, the variance is too uncertain. */
  private static final int MIN_VALUES = 3;

  /**
   * The values count as having dropped only if they shrink by at least this factor. Smaller changes
   * are within the normal noise of a disk.
   */
  private static final double MIN_DROP_FACTOR = 2;

  /**
   * Computes the mean of a sequence. If the values dropped to a lower level, only the values after
   * the drop count.
   *
   * @param values the values in chronological order, each measured over the same duration
   */
  public static SettledMean of(double[] values) {
    int from = 0;
    int begin = 0;
    for (int fall = fall(values, 0); fall > 0; fall = fall(values, from)) {
      begin = from;
      from = fall;
    }
    double before = from == 0 ? Double.NaN : mean(values, begin, from);
    int count = values.length - from;
    double mean = mean(values, from, values.length);
    if (count < MIN_VALUES) {
      return new SettledMean(
          from, before, mean, Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY, count);
    }
    double squares = 0;
    for (int i = from; i < values.length; i++) {
      squares += (values[i] - mean) * (values[i] - mean);
    }
    double half = distance(ERROR, count) * Math.sqrt(squares / (count - 1) / count);
    double last = values[values.length - 1];
    return new SettledMean(
        from, before, mean, Math.min(mean - half, last), Math.max(mean + half, last), count);
  }

  /**
   * Returns the index at which the values drop to a lower level. From that index on, every value is
   * at most half the mean of the earlier values, so a single low value is not a drop. Returns -1 if
   * there is no drop or too few values follow it.
   */
  private static int fall(double[] values, int begin) {
    double sum = 0;
    for (int at = begin + 1; at <= values.length - MIN_VALUES; at++) {
      sum += values[at - 1];
      double highest = Arrays.stream(values, at, values.length).max().orElseThrow();
      if (highest * MIN_DROP_FACTOR <= sum / (at - begin) && highest > 0) {
        return at;
      }
    }
    return -1;
  }

  private static double mean(double[] values, int from, int to) {
    return Arrays.stream(values, from, to).average().orElse(Double.NaN);
  }

  private static double distance(double error, int values) {
    return TDistribution.of(values - 1).inverseSurvivalProbability(error / 2);
  }

  /**
   * Returns how confident we can be that the true mean is on the same side of a limit as the
   * estimated mean. The result is a probability from 0.5 to 1.
   *
   * @param off the distance from the estimated mean to the limit
   * @param half the distance from the estimated mean to the end of its confidence interval
   * @param values the number of values that the interval is based on
   */
  public static double confidence(double off, double half, int values) {
    if (values < MIN_VALUES || !Double.isFinite(half)) {
      return 0.5;
    }
    return half <= 0
        ? 1
        : TDistribution.of(values - 1)
            .cumulativeProbability(Math.abs(off) / half * distance(ERROR, values));
  }
}
