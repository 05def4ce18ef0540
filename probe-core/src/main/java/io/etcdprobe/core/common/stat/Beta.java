package io.etcdprobe.core.common.stat;

import org.apache.commons.numbers.fraction.ContinuedFraction;
import org.apache.commons.numbers.gamma.LogBeta;
import org.apache.commons.numbers.gamma.RegularizedBeta;

/** The logarithm of the regularized incomplete beta function, which Commons Numbers lacks. */
final class Beta {

  /** Values below this threshold are close to underflow and lose precision. */
  private static final double TINY = 1e-250;

  private Beta() {}

  /**
   * Returns the natural logarithm of {@link RegularizedBeta#value(double, double, double)}, even if
   * that value is too small for a double.
   *
   * @param a above 0
   * @param b above 0
   * @param x above 0 and below 1
   */
  static double logLower(double a, double b, double x) {
    double value = RegularizedBeta.value(x, a, b);
    if (value > TINY) {
      return Math.log(value);
    }
    // Use the continued fraction from Abramowitz and Stegun 26.5.8, which converges fast when x is
    // far below the mean.
    ContinuedFraction fraction =
        new ContinuedFraction() {
          @Override
          protected double getA(int n, double at) {
            int m = n / 2;
            double numerator = n % 2 == 0 ? m * (b - m) : -(a + m) * (a + b + m);
            return numerator * at / ((a + n - 1) * (a + n));
          }

          @Override
          protected double getB(int n, double at) {
            return 1;
          }
        };
    return a * Math.log(x)
        + b * Math.log1p(-x)
        - LogBeta.value(a, b)
        - Math.log(a * fraction.evaluate(x, 1e-15));
  }
}
