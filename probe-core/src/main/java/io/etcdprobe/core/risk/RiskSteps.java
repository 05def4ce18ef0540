package io.etcdprobe.core.risk;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.Where;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.disk.forecast.TimingAdvice;
import java.util.ArrayList;
import java.util.List;

/** Says what to do about a ranking. */
public final class RiskSteps {

  private RiskSteps() {}

  /** Returns the steps for a whole ranking. */
  public static List<Step> of(RiskReport report) {
    if (report.status() != Status.WARNING) {
      return List.of();
    }
    MemberRisk first = report.members().getFirst();
    List<Step> steps = new ArrayList<>(fix(first, report.sharedStorage()));
    if (report.source() != Measurements.Source.COUNTERS) {
      steps.add(Step.of("After a fix, add --changed-at with its time to see whether it helped."));
    }
    TimingAdvice advice = report.advice();
    ElectionTiming timing = advice != null && advice.changes() ? advice.timing() : null;
    if (timing != null) {
      steps.add(
          Step.changeFlags("If the fix has to wait, raise the timing", null, timing.flags())
              .on(Where.Role.EACH_IN_TURN));
    }
    return steps;
  }

  /** Returns the steps that remove a member's risk. */
  public static List<Step> fix(MemberRisk member, boolean sharedStorage) {
    String name = Step.name(member.name());
    MemberRisk.Recurring stalls = member.stalls();
    boolean slow =
        member.concern() == MemberRisk.Concern.SLOW_DISK
            || member.concern() == MemberRisk.Concern.SLOWER_DISK;
    Stalls.Kind kind = stalls == null || slow ? Stalls.Kind.DISK : stalls.kind();
    if (stalls != null && !slow && stalls.culprit() != null) {
      return List.of(
          Step.of(
              "Limit %s, or move it to another %s."
                  .formatted(stalls.culprit(), kind == Stalls.Kind.DISK ? "disk" : "node")));
    }
    if (stalls != null && !slow && stalls.reason() != null) {
      return List.of(Step.readLog("See the measured reason and its fix", member.name()));
    }
    if (stalls != null && !slow && stalls.schedule() != null) {
      return List.of(
          Step.of(
              "Look for a job with that schedule on %s, such as a backup."
                  .formatted(
                      sharedStorage ? "the members or their storage" : name + " or its storage")));
    }
    if (sharedStorage) {
      return List.of(Step.of("Move etcd to faster storage, which its members do not share."));
    }
    return switch (kind) {
      case DISK ->
          List.of(
              Step.run(
                      "Measure the disk of "
                          + name
                          + ". If it is bad there too, replace it or stop sharing it",
                      "sudo etcd-probe disk")
                  .on(member.name()));
      case CPU, PAUSE -> List.of(Step.readLog("See what held " + name + " up", member.name()));
      case LINK -> List.of(Step.check("See which link of " + name + " is bad", member.name()));
      case UNKNOWN ->
          List.of(
              Step.run(
                      "To find the reason, leave this running until the next stall",
                      "sudo etcd-probe watch")
                  .on(member.name()));
    };
  }
}
