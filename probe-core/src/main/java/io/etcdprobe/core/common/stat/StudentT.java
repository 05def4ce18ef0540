package io.etcdprobe.core.common.stat;

/**
 * Student's t distribution, for the mean of samples with an estimated variance. By the incomplete
 * beta function (Abramowitz and Stegun 26.7.1).
 */
public final class StudentT {

  private static final double FARTHEST = 1e9;

  private StudentT() {}

  /**
   * Returns the distance from the middle that is exceeded to both sides together with the given
   * probability.
   *
   * @param error above 0 and below 1
   * @param degrees degrees of freedom, above 0; need not be a whole number
   */
  public static double twoSided(double error, double degrees) {
    double low = 0;
    double high = 1;
    while (beyond(high, degrees) > error && high < FARTHEST) {
      high *= 2;
    }
    for (int i = 0; i < 60; i++) {
      double middle = (low + high) / 2;
      if (beyond(middle, degrees) > error) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return high;
  }

  /** The probability to be this far from the middle or farther. */
  static double beyond(double distance, double degrees) {
    return Beta.lower(degrees / 2, 0.5, degrees / (degrees + distance * distance));
  }
}
