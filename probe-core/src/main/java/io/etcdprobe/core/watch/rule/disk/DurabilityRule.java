package io.etcdprobe.core.watch.rule.disk;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.WalSyncs;
import io.etcdprobe.core.watch.rule.MemberRule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import org.jspecify.annotations.Nullable;

/**
 * Reports a member whose writes are not durable. With {@code --unsafe-no-fsync}, a member confirms
 * writes that are only in the kernel's memory. The rule looks for this flag on the member's command
 * line.
 *
 * <p>The option can also be set in the environment or in a configuration file. The fsync histogram
 * then reveals it, because entries are committed while the fsync count stays the same. Such a
 * member syncs when it creates a file, but never when it appends (server/storage/wal/wal.go, sync).
 */
public final class DurabilityRule implements MemberRule {

  @Override
  public @Nullable Suspicion suspect(MemberWindow member, Facts facts) {
    ClusterWindow cluster = facts.window();
    if (WalSyncs.disabledByFlag(member)) {
      String source = member.local().start() == null ? "/debug/vars" : "/proc";
      return suspicion(member, cluster, "it runs with --unsafe-no-fsync", source);
    }
    String seen = "it commits writes without fsync, as with --unsafe-no-fsync";
    return facts.of(member).unsafe()
        ? suspicion(member, cluster, seen, EtcdMetric.WAL_FSYNC)
        : null;
  }

  private static double committed(MemberWindow member, ClusterWindow cluster) {
    return Lookback.growthOf(
        member, EtcdMetric.PROPOSALS_COMMITTED, cluster.nowNanos(), Thresholds.EVENT_WINDOW_NANOS);
  }

  private static Suspicion suspicion(
      MemberWindow member, ClusterWindow cluster, String what, String source) {
    return Suspicion.of(member, Cause.NOT_DURABLE, Severity.WARNING)
        .text(what + ", so a power failure loses confirmed writes")
        .evidence("unsafe_no_fsync", 1, source)
        .evidence("committed_writes", committed(member, cluster), EtcdMetric.PROPOSALS_COMMITTED);
  }
}
