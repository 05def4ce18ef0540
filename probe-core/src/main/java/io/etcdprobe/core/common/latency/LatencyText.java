package io.etcdprobe.core.common.latency;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;

/**
 * Formats durations with three significant digits and a suitable unit, independent of the locale.
 */
public final class LatencyText {

  private static final String[] UNITS = {"ns", "µs", "ms", "s"};

  private LatencyText() {}

  /**
   * Formats a duration as {@code 412µs}, {@code 1.23ms}, {@code 1m40s} or {@code 3h}.
   *
   * @param nanos the duration in nanoseconds, 0 or more
   */
  public static String of(double nanos) {
    if (nanos < 1) {
      return "0s";
    }
    double value = nanos;
    int unit = 0;
    // Switch to the next unit at 999.5, because that value would be rounded to 1000.
    while (value >= 999.5 && unit < UNITS.length - 1) {
      value /= 1000;
      unit++;
    }
    if (unit == UNITS.length - 1 && value >= 99.5) {
      return span(Duration.ofSeconds(Math.round(value)));
    }
    return digits(value) + UNITS[unit];
  }

  /** Formats a number with three significant digits and no exponent. */
  public static String significant(double value) {
    return digits(value);
  }

  private static String digits(double value) {
    BigDecimal rounded =
        new BigDecimal(value).round(new MathContext(3, RoundingMode.HALF_UP)).stripTrailingZeros();
    return rounded.scale() < 0 ? rounded.setScale(0).toPlainString() : rounded.toPlainString();
  }

  /**
   * Formats a duration with at most two units, such as {@code 42s}, {@code 1h2m} or {@code 3d2h}. A
   * negative duration gives 0s.
   */
  public static String span(Duration duration) {
    long seconds = Math.max(0, duration.toSeconds());
    if (seconds < 60) {
      return seconds + "s";
    }
    if (seconds < 3600) {
      return pair(seconds / 60, "m", seconds % 60, "s");
    }
    return seconds < 86_400
        ? pair(seconds / 3600, "h", seconds % 3600 / 60, "m")
        : pair(seconds / 86_400, "d", seconds % 86_400 / 3600, "h");
  }

  private static String pair(long large, String largeUnit, long small, String smallUnit) {
    return large + largeUnit + (small == 0 ? "" : small + smallUnit);
  }
}
