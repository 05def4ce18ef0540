package io.etcdprobe.core.watch.rule.disk;

import io.etcdprobe.core.common.latency.FigureText;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.LaggingMembers;
import io.etcdprobe.core.watch.fact.StallSeverity;
import io.etcdprobe.core.watch.fact.WalHang;
import io.etcdprobe.core.watch.member.EtcdMetric;
import io.etcdprobe.core.watch.rule.MemberRule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import org.jspecify.annotations.Nullable;

/**
 * A disk that hangs, while it hangs ({@link WalHang}). When it recovers, {@code DiskStallRule}
 * reports the length; a disk that never recovers is reported only here.
 *
 * <p>It is as severe as a stall of that length. Once etcd's own requests time out and it reports
 * itself as unhealthy, the member counts as down: that is critical if the cluster has no spare
 * member.
 */
public final class DiskHangRule implements MemberRule {

  /** Besides two election timeouts (server/config/config.go, ReqTimeout). */
  private static final long REQUEST_NANOS = 5 * Lookback.SECOND;

  @Override
  public @Nullable Suspicion suspect(MemberWindow member, Facts facts) {
    ClusterWindow cluster = facts.window();
    long nanos = facts.of(member).unsafe() ? 0 : WalHang.nanos(facts.of(member), cluster);
    return nanos > 0
        ? SavedSnapshots.attribute(hangs(member, facts, nanos).asMeasured(), member, cluster)
        : null;
  }

  private static Suspicion hangs(MemberWindow member, Facts facts, long nanos) {
    ClusterWindow cluster = facts.window();
    long now = cluster.nowNanos();
    boolean leads = cluster.leads(member);
    boolean led = leads || member.ledBetween(now - nanos - Lookback.SECOND, now);
    long givesUp = REQUEST_NANOS + 2 * cluster.timing(member).election().toNanos();
    // After some seconds it no longer counts as serving.
    int hanging = LaggingMembers.standsStill(member.id(), cluster) ? 0 : 1;
    boolean noneToSpare = !member.learner() && facts.quorum().margin() - hanging <= 0;
    Severity severity =
        nanos >= givesUp && noneToSpare
            ? Severity.CRITICAL
            : StallSeverity.of(member, cluster)
                .severity(new StallSeverity.Stalls(nanos / 1e9, 1, led));
    return Suspicion.of(member, Cause.DISK_STALL, severity)
        .text(
            "a write to its WAL has hung for "
                + FigureText.nanos(nanos)
                + (leads ? " on the leader" : led ? ", since it led" : " on a follower")
                + ", though the process answers: until the write ends, the member confirms nothing,"
                + " as if it were down")
        .evidence("hanging_seconds", nanos / 1e9, EtcdMetric.WAL_FSYNC)
        .advice(
            "check the volume's device and the kernel's log on its host; stop no other member"
                + " meanwhile");
  }
}
