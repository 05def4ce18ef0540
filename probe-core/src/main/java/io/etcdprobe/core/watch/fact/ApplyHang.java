package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;

/**
 * Detects a member that has stopped applying committed entries. Its Raft loop keeps running, so it
 * sends heartbeats, syncs its WAL and remains the leader. But all writes and linearizable reads
 * wait for the entries to be applied (server/etcdserver/server.go, applyAll).
 *
 * <p>This can happen when the WAL has its own disk ({@code --wal-dir}) and a database commit hangs.
 * The cluster is then blocked, but no election is triggered.
 */
public final class ApplyHang {

  private ApplyHang() {}

  /**
   * Returns how long an entry has been waiting to be applied, in nanoseconds. The real wait may be
   * longer. Returns 0 if no entry is waiting, or if the member is loading a snapshot or
   * defragmenting.
   */
  public static long nanos(MemberFacts facts, ClusterWindow cluster) {
    MemberWindow member = facts.member();
    MetricsReading last = Lookback.fresh(member.metrics(), cluster.nowNanos());
    if (last == null || facts.loadingSnapshot()) {
      return 0;
    }
    long until = member.metrics().getLast().startNanos();
    long since = until;
    for (ReadResult<MetricsReading> outcome : member.metrics().reversed()) {
      MetricsReading reading = outcome.answer();
      if (reading == null || !waits(reading, last)) {
        break;
      }
      since = outcome.endNanos();
    }
    long nanos = Math.max(0, until - since);
    return Defragmentation.overlaps(facts.defragmentations(), until - nanos, until) ? 0 : nanos;
  }

  private static boolean waits(MetricsReading then, MetricsReading now) {
    double applied = then.value(EtcdMetric.PROPOSALS_APPLIED);
    return applied == now.value(EtcdMetric.PROPOSALS_APPLIED)
        && then.value(EtcdMetric.PROPOSALS_COMMITTED) > applied
        && now.sameProcess(then);
  }
}
