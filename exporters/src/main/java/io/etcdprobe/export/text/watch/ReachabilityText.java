package io.etcdprobe.export.text.watch;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.export.text.Quantity;

/** The number of members that answer, as text for all outputs for people. */
public final class ReachabilityText {

  private ReachabilityText() {}

  /**
   * {@code 2 of 4 members answer, quorum is 3 of 4}. All known members count, watched or not. Also
   * lists missing metrics of disks.
   */
  public static String of(WatchReport report) {
    String answering =
        report.answering()
            + " of "
            + Quantity.count(report.known(), "member answers", "members answer");
    String learners =
        report.cluster().learners() == 0
            ? ""
            : ", "
                + Quantity.count(report.cluster().learners(), "learner", "learners")
                + " among them";
    return answering + learners + quorum(report) + disks(report);
  }

  /**
   * {@code , the disks are not seen}; empty if metrics exist for the disks of all members that
   * answer.
   */
  public static String disks(WatchReport report) {
    long unseen = report.members().stream().filter(MemberReport::diskUnseen).count();
    if (unseen == 0) {
      return "";
    }
    return unseen < report.answering()
        ? ", " + unseen + " of their disks " + (unseen == 1 ? "is" : "are") + " not seen"
        : unseen == 1 ? ", its disk is not seen" : ", the disks are not seen";
  }

  /**
   * Returns sentences, without the final period, that name the assumed timing and say what to do.
   * Empty if the timing of every responding member is known.
   */
  public static String assumption(WatchReport report) {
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

  private static String quorum(WatchReport report) {
    if (report.cluster().size() > 0) {
      return ", quorum is " + report.cluster().quorum() + " of " + report.cluster().size();
    }
    return report.members().isEmpty() ? "" : ", the cluster's size is unknown";
  }
}
