package io.etcdprobe.core.common.stat;

import org.apache.commons.statistics.distribution.BetaDistribution;

/**
 * Computes a confidence interval for the ratio of two rates of rare events.
 *
 * <p>If events occur at random, the number that falls in the second sample is binomial for any
 * given total (Przyborowski and Wilenski, Biometrika 31, 1940). The exact interval of that
 * proportion (Clopper and Pearson, Biometrika 26, 1934) therefore gives an interval for the ratio.
 */
public final class EventRatio {

  private EventRatio() {}

  /**
   * Returns the lower confidence bound of the second rate divided by the first, or 0 if the second
   * sample has no events.
   *
   * @param first the number of events in the first sample, 0 or more; need not be a whole number
   * @param firstTime the observation time of the first sample, in any unit, above 0
   * @param error the probability that the true ratio is below the result, above 0 and below 1
   */
  public static double low(
      double first, double firstTime, double second, double secondTime, double error) {
    if (second <= 0) {
      return 0;
    }
    double proportion = BetaDistribution.of(second, first + 1).inverseCumulativeProbability(error);
    return proportion / (1 - proportion) * firstTime / secondTime;
  }

  /**
   * Returns the upper confidence bound of the ratio, or infinity if the first sample has no events.
   */
  public static double high(
      double first, double firstTime, double second, double secondTime, double error) {
    double inverse =
        low(
            /* first= */ second,
            /* firstTime= */ secondTime,
            /* second= */ first,
            /* secondTime= */ firstTime,
            error);
    return inverse == 0 ? Double.POSITIVE_INFINITY : 1 / inverse;
  }
}
