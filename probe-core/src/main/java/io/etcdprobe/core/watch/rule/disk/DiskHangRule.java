package io.etcdprobe.core.watch.rule.disk;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.StallRole;
import io.etcdprobe.core.watch.fact.StallSeverity;
import io.etcdprobe.core.watch.fact.WalHang;
import io.etcdprobe.core.watch.rule.ClusterSteps;
import io.etcdprobe.core.watch.rule.Failover;
import io.etcdprobe.core.watch.rule.MemberRule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reports a disk that is hanging right now ({@link WalHang}). After the disk recovers, {@code
 * DiskStallRule} reports the length of the stall. A disk that never recovers is reported only here.
 *
 * <p>The hang gets the same severity as a stall of the same length. A later step raises the
 * severity if the effect on the waiting clients is more serious.
 */
public final class DiskHangRule implements MemberRule {

  @Override
  public @Nullable Suspicion suspect(MemberWindow member, Facts facts) {
    long nanos = nanos(member, facts);
    return nanos > 0
        ? SavedSnapshots.attribute(hangs(member, facts, nanos).asMeasured(), member, facts.window())
        : null;
  }

  private static long nanos(MemberWindow member, Facts facts) {
    return WalHang.longest(facts.of(member), facts.members(), facts.window());
  }

  private static Suspicion hangs(MemberWindow member, Facts facts, long nanos) {
    ClusterWindow cluster = facts.window();
    long now = cluster.nowNanos();
    long from = now - nanos - Lookback.SECOND;
    boolean led = cluster.leads(member) || member.ledBetween(from, now);
    Severity severity =
        StallSeverity.of(member, cluster).severity(new StallSeverity.Stalls(nanos / 1e9, 1, led));
    long hanging =
        cluster.members().stream()
            .filter(each -> !each.learner() && nanos(each, facts) > 0)
            .count();
    return Suspicion.of(member, Cause.DISK_STALL, severity)
        .text(
            hanging > 1 && hanging >= cluster.voters()
                ? "the disks of all members hang, so they may share a host or storage"
                    + " (no WAL write for "
                    + ValueText.nanos(nanos)
                    + ")"
                : "a WAL write has hung for "
                    + ValueText.nanos(nanos)
                    + StallRole.of(member, cluster, from).phrase()
                    + ", so its clients wait instead of failing over")
        .evidence(Measure.HANGING_SECONDS, nanos / 1e9, EtcdMetric.WAL_FSYNC)
        .advice(
            Failover.advice(member, facts, now - nanos, member.metrics().getLast().startNanos())
                .map(steps -> Step.concat(ClusterSteps.hangingDisk(member), steps))
                .orElse(
                    Step.concat(
                        List.of(Step.of("Do not stop any member now.")),
                        ClusterSteps.hangingDisk(member))));
  }
}
