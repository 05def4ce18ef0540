package io.etcdprobe.export.html;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.stall.Stall;
import io.etcdprobe.core.common.stall.StallOrigin;
import io.etcdprobe.core.common.timing.ElectionTiming;
import java.util.List;

/** Single stalls: time, length, effect on a cluster, and origin. */
public final class StallTable {

  private StallTable() {}

  /** Writes a table of these stalls, in their order. */
  public static void render(Html html, String caption, List<Stall> stalls, ElectionTiming timing) {
    html.add("<table class='figures stalls'><caption>{}</caption><thead><tr>", caption);
    html.add("<th scope='col'>When</th><th scope='col' class='number'>How long</th>");
    html.add("<th scope='col'>Means</th><th scope='col'>Whose</th></tr></thead><tbody>");
    for (Stall stall : stalls) {
      html.add(
          "<tr><th scope='row'>{}</th><td class='number'>{}</td><td>{}</td><td>{}</td></tr>",
          stall.at(),
          LatencyText.of(stall.nanos()),
          meaning(stall.nanos(), timing),
          whose(stall.origin()));
    }
    html.add("</tbody></table>\n");
  }

  private static String meaning(long nanos, ElectionTiming timing) {
    if (nanos > timing.leadershipLostNanos()) {
      return "a leader is lost";
    }
    if (nanos > timing.leadershipAtRiskNanos()) {
      return "a leader can be lost";
    }
    return nanos > timing.lateHeartbeatNanos() ? "heartbeats are late" : "a heartbeat can be late";
  }

  /** The origin, in a word. */
  public static String whose(StallOrigin origin) {
    return switch (origin) {
      case DISK -> "disk";
      case HOST -> "machine";
      case PROBE -> "probe";
    };
  }
}
