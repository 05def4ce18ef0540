package io.etcdprobe.export.text.watch;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.WatchReport;

/** Describes the timing that a watch has to assume, for the terminal and the pages. */
public final class AssumedTimingText {

  private AssumedTimingText() {}

  /**
   * Returns sentences, without the final period, that name the assumed timing and say what to do.
   * Empty if the timing of every responding member is known.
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
