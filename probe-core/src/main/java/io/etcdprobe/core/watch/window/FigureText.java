package io.etcdprobe.core.watch.window;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.timing.MemberTiming;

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
    return Math.round(100 * ratio) + " %";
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

  /** The end of a text that names H or E, if their values are assumed; empty otherwise. */
  public static String assumed(MemberWindow member, ClusterWindow cluster) {
    MemberTiming known = cluster.knownTiming(member);
    return known.assumed()
        ? " (H = "
            + nanos(known.timing().heartbeatNanos())
            + " and E = "
            + nanos(known.timing().election().toNanos())
            + " assumed, as the member's timing is unknown; set heartbeat-interval and"
            + " election-timeout)"
        : "";
  }
}
