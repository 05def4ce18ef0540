package io.etcdprobe.export.text;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;

/** Formats numbers for display, independent of the locale. */
public final class Quantity {

  private static final String[] BYTE_UNITS = {"B", "kB", "MB", "GB", "TB", "PB"};

  private Quantity() {}

  /**
   * Formats a size as {@code 2300 B}, {@code 64 MB} or {@code 1.5 GB}. Uses powers of 1000, as disk
   * vendors do.
   */
  public static String bytes(long bytes) {
    double value = bytes;
    int unit = 0;
    while ((unit == 0 ? value >= 10_000 : value >= 999.5) && unit < BYTE_UNITS.length - 1) {
      value /= 1000;
      unit++;
    }
    String digits =
        unit == 0 || value >= 99.95
            ? String.format(Locale.ROOT, "%.0f", value)
            : String.format(Locale.ROOT, "%.1f", value);
    return (digits.endsWith(".0") ? digits.substring(0, digits.length() - 2) : digits)
        + " "
        + BYTE_UNITS[unit];
  }

  /** Formats a ratio as a percentage, such as {@code 12.3%}, {@code 0.02%} or {@code 0%}. */
  public static String percent(double ratio) {
    double percent = 100 * ratio;
    String form = percent >= 9.995 ? "%.1f" : "%.2f";
    String digits = String.format(Locale.ROOT, form, percent);
    return (digits.matches("0\\.0+") ? "0" : digits) + "%";
  }

  /** Formats a rate per second with at most three decimal places and no trailing zeros. */
  public static String rate(double perSecond) {
    return perSecond == Math.rint(perSecond)
        ? Long.toString((long) perSecond)
        : BigDecimal.valueOf(perSecond)
            .setScale(3, RoundingMode.HALF_UP)
            .stripTrailingZeros()
            .toPlainString();
  }

  /**
   * Formats a count with the singular or plural noun, such as {@code 1 flush} or {@code 2 flushes}.
   */
  public static String count(long count, String one, String many) {
    return count + " " + (count == 1 ? one : many);
  }
}
