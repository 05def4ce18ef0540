package io.etcdprobe.export.text.watch;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.WatchReport;

/**
 * Describes the heartbeat interval and election timeout that {@code watch} had to assume, for the
 * terminal and the web pages.
 */
public final class AssumedTimingText {

  private AssumedTimingText() {}

  /**
   * Returns a note, without a final period, that names the assumed timing and explains how to
   * override it. Returns an empty string if the timing of every responding member is known.
   */
  public static String of(WatchReport report) {
    for (MemberReport member : report.members()) {
      MemberTiming timing = member.timing();
      if (member.reachable() && timing != null && timing.assumed()) {
        return ("Assuming a %s heartbeat interval and a %s election timeout. If etcd uses other"
                + " values, set --heartbeat-interval and --election-timeout")
            .formatted(
                LatencyText.of(timing.timing().heartbeatNanos()),
                LatencyText.of(timing.timing().election().toNanos()));
      }
    }
    return "";
  }
}
