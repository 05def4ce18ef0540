package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.StallPeriod;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Applies the reason that the samples of etcd's threads give for a stall (decision 0060). The rules
 * decide whether there is a problem and how severe it is. The reason decides its cause and advice.
 */
final class StallReasons {

  /** What the probe measures on the machine, whatever etcd does. */
  private static final Set<Measure> OWN_MEASURES =
      Set.of(
          Measure.PROBE_LONGEST_FSYNC_SECONDS,
          Measure.CPU_STEAL_RATIO,
          Measure.MEMORY_PRESSURE_RATIO,
          Measure.SWAPPED_BYTES);

  private StallReasons() {}

  /** Returns a stall's finding with the steps that follow from its reason, or from having none. */
  static Finding explain(Finding finding, @Nullable StallReason reason, MemberWindow member) {
    return withHiddenPool(
        reason == null ? withoutReason(finding, member) : apply(finding, reason), member);
  }

  /** Returns the finding with its measured reason, or unchanged if the reason does not fit it. */
  static Finding apply(Finding finding, StallReason reason) {
    Cause cause = cause(finding.cause(), reason.kind());
    if (cause == finding.cause()
        ? !fits(finding, reason.kind())
        : !mayReplace(finding, reason.kind())) {
      return finding;
    }
    List<Step> remedy = Remedies.of(finding.member(), reason);
    // A limit can be lifted at once. A slow device cannot, so the clients need protection.
    List<Step> protection =
        reason.kind() == WaitReason.DEVICE
                || reason.kind() == WaitReason.BUSY_DEVICE
                || reason.kind() == WaitReason.SLOW_LAYER
                || reason.kind() == WaitReason.DISCARDS
                || reason.kind() == WaitReason.CPU_WAIT
            ? finding.advice().stream().filter(Step::protectsClients).toList()
            : List.of();
    return finding
        .withReason(cause, reason)
        .withAdvice(
            remedy.isEmpty() ? finding.advice() : Step.leastDrasticFirst(remedy, protection));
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
    Step load =
        Step.run(
            "etcd's threads did not show what it waits for. See which requests keep it busy",
            "sudo etcd-probe top");
    return finding.withAdvice(
        finding.advice().stream()
            .map(step ->
                step.action() == Step.Action.CHECK && finding.cause() == Cause.UNRESPONSIVE
                    ? load
                    : step)
            .toList());
  }

  /**
   * A full pool holds writes without any other sign, so an unexplained stall above a hidden one
   * points there.
   */
  static Finding withHiddenPool(Finding finding, MemberWindow member) {
    HostReading host = Lookback.last(member.local().host());
    if (finding.cause() != Cause.DISK_STALL
        || (finding.reason() != null && finding.reason().kind() != WaitReason.DISK)
        || host == null
        || host.stacks().stream().allMatch(each -> each.hiddenPool().isEmpty())) {
      return finding;
    }
    Step pool =
        Step.run("See whether the thin pool is full, which needs root", HostCommand.LOGICAL_VOLUMES)
            .on(member.name());
    return finding.withAdvice(Step.concat(List.of(pool), finding.advice()));
  }

  private static Cause cause(Cause suspected, WaitReason reason) {
    return reason.ofDisk() && suspected == Cause.DISK_SLOW ? suspected : Cause.implied(reason);
  }

  /** Returns whether a reason can explain a finding with its cause. No CPU limit takes memory. */
  private static boolean fits(Finding finding, WaitReason reason) {
    return !Measure.MEMORY_PRESSURE_RATIO.isIn(finding.evidence())
        || reason == WaitReason.MEMORY_LIMIT
        || reason == WaitReason.PAGE_FAULT
        || reason == WaitReason.SWAP;
  }

  /**
   * Returns whether a reason may change the cause of a finding. A busy member often waits for a
   * healthy disk, and the probe's own measurements do not depend on etcd's threads.
   */
  private static boolean mayReplace(Finding finding, WaitReason reason) {
    return reason != WaitReason.DISK
        && finding.severity() != Severity.INFO
        && OWN_MEASURES.stream().noneMatch(each -> each.isIn(finding.evidence()));
  }

  /**
   * Keeps one finding for each member and cause, because one reason can explain several symptoms.
   * If the leader's stall has a remedy, that is also the remedy for the cluster's stalled writes.
   * Without a leader, any member's remedy comes first.
   *
   * @return the findings, most severe first. Of equally severe ones, an ended stall comes last
   */
  static List<Finding> merge(List<Finding> findings, ClusterWindow cluster) {
    Map<Map.Entry<String, Cause>, Finding> merged = new LinkedHashMap<>();
    findings.stream()
        .sorted(Ranked.by(Finding::severity).reversed().thenComparing(each -> ended(each, cluster)))
        .forEach(each ->
            merged.merge(Map.entry(each.member(), each.cause()), each, StallReasons::keepFailover));
    String leader = cluster.leaderName();
    merged.values().stream()
        .filter(each -> leader.isEmpty() || each.member().equals(leader))
        .filter(each -> each.reason() != null && each.reason().kind() != WaitReason.DISK)
        .findFirst()
        .ifPresent(stall -> {
          merged.computeIfPresent(
              Map.entry(Finding.CLUSTER, Cause.WRITES_STALLED),
              (_, writes) -> writes.withAdvice(stall.advice()));
          merged.computeIfPresent(
              Map.entry(Finding.CLUSTER, Cause.NO_LEADER),
              (_, lost) -> lost.withAdvice(Step.concat(stall.advice(), lost.advice())));
        });
    return List.copyOf(merged.values());
  }

  /** Returns the first finding, with the failover that only the rule of the other one may know. */
  private static Finding keepFailover(Finding kept, Finding dropped) {
    Predicate<Step> failover = step -> step.action() == Step.Action.FAIL_OVER;
    return kept.advice().stream().anyMatch(failover)
        ? kept
        : kept.withAdvice(
            Step.concat(kept.advice(), dropped.advice().stream().filter(failover).toList()));
  }

  private static boolean ended(Finding finding, ClusterWindow cluster) {
    StallPeriod stall = finding.latestStall();
    return finding.reason() != null
        && stall != null
        && cluster.nowNanos() - cluster.nanosAt(stall.to()) > Thresholds.LASTING_NANOS;
  }
}
