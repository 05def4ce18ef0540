package io.etcdprobe.core.watch.rule.process;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.Wait;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Blockage;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.StallRole;
import io.etcdprobe.core.watch.fact.StallSeverity;
import io.etcdprobe.core.watch.rule.MemberRule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.MemberWindow;
import org.jspecify.annotations.Nullable;

/**
 * Reports a {@link Blockage} of the local member, rated like any stall of that length. etcd's own
 * metrics can miss it, because they time neither a write(2) nor a log call.
 */
public final class BlockageRule implements MemberRule {

  @Override
  public @Nullable Suspicion suspect(MemberWindow member, Facts facts) {
    ClusterWindow cluster = facts.window();
    Wait wait = Blockage.latest(member, cluster);
    WaitReason reason = wait == null ? null : wait.reason();
    if (wait == null || reason == null) {
      return paging(member, cluster);
    }
    double seconds = (wait.toNanos() - wait.fromNanos()) / 1e9;
    boolean led = cluster.leads(member) || member.ledBetween(wait.fromNanos(), wait.toNanos());
    StallSeverity scale = StallSeverity.of(member, cluster);
    StallSeverity.Stalls stall = new StallSeverity.Stalls(seconds, 1, led);
    StallRole role = StallRole.of(member, cluster, wait.fromNanos());
    return Suspicion.of(member, Cause.implied(reason), scale.severity(stall))
        .text(
            "etcd was blocked for at least %s%s, %s"
                .formatted(ValueText.seconds(seconds), role.phrase(), scale.meaning(stall, role)))
        .evidence(Measure.BLOCKED_SECONDS, seconds, "threads")
        .asMeasured()
        .asUnrelatedToDisk();
  }

  /** A request that needs evicted pages waits for them, while our small test requests may not. */
  private static @Nullable Suspicion paging(MemberWindow member, ClusterWindow cluster) {
    long now = cluster.nowNanos();
    StallReason reason =
        StallReason.of(member.local().waits(), now - Thresholds.FRESH_NANOS, now, 1);
    long nanos =
        reason == null
            ? 0
            : reason.waitedNanos().getOrDefault(WaitReason.PAGE_FAULT, 0L)
                + reason.waitedNanos().getOrDefault(WaitReason.SWAP, 0L);
    return 2 * nanos < Thresholds.FRESH_NANOS
        ? null
        : Suspicion.of(member, Cause.CPU_STARVED, Severity.WARNING)
            .text(
                "etcd waited for pages for %s of the last %s"
                    .formatted(ValueText.nanos(nanos), ValueText.nanos(Thresholds.FRESH_NANOS)))
            .evidence("page_fault_seconds", nanos / 1e9, "threads")
            .asMeasured()
            .asUnrelatedToDisk();
  }
}
