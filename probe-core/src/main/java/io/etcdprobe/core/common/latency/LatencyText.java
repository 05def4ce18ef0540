package io.etcdprobe.core.common.latency;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;

/** Durations as text: three significant digits and a fitting unit, the same in every locale. */
public final class LatencyText {

  private static final String[] UNITS = {"ns", "µs", "ms", "s"};

  private LatencyText() {}

  /**
   * Renders nanoseconds as {@code 412µs}, {@code 1.23ms}, {@code 1m40s} or {@code 3h}.
   *
   * @param nanos nanoseconds, 0 or more
   */
  public static String of(double nanos) {
    if (nanos < 1) {
      return "0s";
    }
    double value = nanos;
    int unit = 0;
    // 999.5 of a unit would be rounded to 1000.
    while (value >= 999.5 && unit < UNITS.length - 1) {
      value /= 1000;
      unit++;
    }
    if (unit == UNITS.length - 1 && value >= 99.5) {
      return span(Duration.ofSeconds(Math.round(value)));
    }
    return digits(value) + UNITS[unit];
  }

  /** A number with three significant digits, without an exponent. */
  public static String significant(double value) {
    return digits(value);
  }

  private static String digits(double value) {
    BigDecimal rounded =
        new BigDecimal(value).round(new MathContext(3, RoundingMode.HALF_UP)).stripTrailingZeros();
    return rounded.scale() < 0 ? rounded.setScale(0).toPlainString() : rounded.toPlainString();
  }

  /** Returns {@code 42s}, {@code 1h2m} or {@code 3d2h}: at most two units, and 0s if negative. */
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
