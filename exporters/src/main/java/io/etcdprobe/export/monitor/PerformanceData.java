package io.etcdprobe.export.monitor;

import io.etcdprobe.core.common.limit.Limits;
import java.math.BigDecimal;
import java.math.MathContext;
import org.jspecify.annotations.Nullable;

/**
 * A value to graph, in the notation of the Monitoring Plugins' guidelines: {@code
 * 'label'=value[UOM];warn;crit;min}.
 *
 * @param label its name
 * @param value in the unit's base: seconds, percent or a number
 * @param unit {@code s}, {@code %} or empty for a number
 * @param limits soft and hard limit in the same unit, or null for none
 * @param lessIsWorse whether a value below a limit is beyond it
 */
record PerformanceData(
    String label, double value, String unit, @Nullable Limits limits, boolean lessIsWorse) {

  private static final double NANOS = 1e9;

  static PerformanceData number(String label, double value) {
    return new PerformanceData(label, value, "", null, false);
  }

  static PerformanceData percent(String label, double share) {
    return new PerformanceData(label, 100 * share, "%", null, false);
  }

  static PerformanceData time(String label, double nanos) {
    return new PerformanceData(label, nanos / NANOS, "s", null, false);
  }

  /**
   * @param limits in nanoseconds
   */
  static PerformanceData time(String label, double nanos, Limits limits) {
    Limits seconds = new Limits(limits.soft() / NANOS, limits.hard() / NANOS);
    return new PerformanceData(label, nanos / NANOS, "s", seconds, false);
  }

  /** Whether there is a value. The guidelines have a sign for none, at which Icinga 2 complains. */
  boolean known() {
    return Double.isFinite(value);
  }

  @Override
  public String toString() {
    return "'" + name() + "'=" + plain(value) + unit + ";" + range() + ";0";
  }

  /**
   * The label with the characters that every graphing program takes. A quote or an equals sign
   * would end it, Icinga 2 splits it at two colons, and Graphite makes folders of dots.
   */
  private String name() {
    return label.replaceAll("[^A-Za-z0-9_-]", "_");
  }

  private String range() {
    if (limits == null) {
      return ";";
    }
    // "500:" means that what is below 500 is beyond the limit.
    String colon = lessIsWorse ? ":" : "";
    return plain(limits.soft()) + colon + ";" + plain(limits.hard()) + colon;
  }

  /** Digits and a point, never an exponent. */
  private static String plain(double number) {
    BigDecimal exact = new BigDecimal(number);
    BigDecimal shown =
        number == Math.rint(number) ? exact : exact.round(new MathContext(6)).stripTrailingZeros();
    return shown.toPlainString();
  }
}
