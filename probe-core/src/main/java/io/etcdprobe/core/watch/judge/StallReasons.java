package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Applies the reason that the samples of etcd's threads give for a stall (decision 0060). The rules
 * decide whether there is a problem and how severe it is. The reason decides its cause and advice.
 */
final class StallReasons {
  private StallReasons() {}

  /** Returns the finding with its measured reason, or unchanged if the reason does not fit it. */
  static Finding apply(Finding finding, StallReason reason) {
    Cause cause = cause(finding.cause(), reason.kind());
    if (cause != finding.cause() && !mayReplace(finding, reason.kind())) {
      return finding;
    }
    List<Step> remedy = Remedies.of(finding.member(), reason);
    // A limit can be lifted at once. A slow device cannot, so protecting the clients comes first.
    List<Step> protection =
        reason.kind() == WaitReason.DEVICE || reason.kind() == WaitReason.CPU_WAIT
            ? finding.advice().stream().filter(Step::protectsClients).toList()
            : List.of();
    return finding
        .withReason(cause, reason)
        .withAdvice(remedy.isEmpty() ? finding.advice() : Step.concat(protection, remedy));
  }

  /**
   * Returns a finding whose stall the samples do not explain. If we could read all that there is to
   * read, it no longer advises running {@code check} on the node.
   */
  static Finding withoutReason(Finding finding, MemberWindow member) {
    HostReading host = Lookback.last(member.local().host());
    // The member's volumes are found through its open files, which need the same privileges.
    if (member.local().waits().isEmpty() || host == null || host.memberVolumes() == null) {
      return finding;
    }
    Step check = Cause.UNRESPONSIVE.advice(finding.member()).getFirst();
    Step load =
        Step.run(
            "etcd's threads did not show what it waits for. See which requests keep it busy",
            "sudo etcd-probe top");
    return finding.withAdvice(
        finding.advice().stream().map(step -> step.equals(check) ? load : step).toList());
  }

  private static Cause cause(Cause suspected, WaitReason reason) {
    if (reason.ofDisk()) {
      return suspected == Cause.DISK_SLOW ? suspected : Cause.DISK_STALL;
    }
    return reason == WaitReason.LOG_OUTPUT ? Cause.UNRESPONSIVE : Cause.CPU_STARVED;
  }

  /**
   * Returns whether a reason may change the cause of a finding. A busy member often waits for a
   * healthy disk, and the probe's own measurements do not depend on etcd's threads.
   */
  private static boolean mayReplace(Finding finding, WaitReason reason) {
    return reason != WaitReason.DISK
        && finding.severity() != Severity.INFO
        && finding.evidence().stream()
            .noneMatch(
                each -> each.source().equals("etcd-probe") || each.source().startsWith("/proc/"));
  }

  /**
   * Keeps one finding for each member and cause, because one reason can explain several symptoms.
   *
   * @param findings the findings, most severe first
   */
  static List<Finding> merge(List<Finding> findings) {
    Map<Map.Entry<String, Cause>, Finding> merged = new LinkedHashMap<>();
    findings.forEach(each -> merged.putIfAbsent(Map.entry(each.member(), each.cause()), each));
    return List.copyOf(merged.values());
  }
}
