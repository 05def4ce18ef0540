package io.etcdprobe.core.common.latency;

/** Formats figures for messages. */
public final class FigureText {

  private FigureText() {}

  public static String seconds(double seconds) {
    return LatencyText.of(seconds * 1e9);
  }

  public static String nanos(double nanos) {
    return LatencyText.of(nanos);
  }

  public static String percent(double ratio) {
    return Math.round(100 * ratio) + "%";
  }

  /** Decimal units, as disks are sold. */
  public static String bytes(double bytes) {
    String[] units = {"B", "kB", "MB", "GB", "TB"};
    double value = bytes;
    int unit = 0;
    while (value >= 999.5 && unit < units.length - 1) {
      value /= 1000;
      unit++;
    }
    return LatencyText.significant(value) + " " + units[unit];
  }
}
