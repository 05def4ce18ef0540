package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.watch.member.EtcdMetric;
import io.etcdprobe.core.watch.member.MetricsReading;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;

/**
 * Detects a member that applies nothing although entries are committed. Its raft loop goes on: it
 * sends heartbeats, syncs its WAL and keeps the leadership. But all writes, and the reads that need
 * the quorum, wait for the entries (server/etcdserver/server.go, applyAll). So a hanging commit of
 * the database stops the cluster unnoticed if the WAL has a disk of its own ({@code --wal-dir}).
 */
public final class ApplyHang {

  private ApplyHang() {}

  /**
   * The shortest time for which the same entry has waited, nanoseconds; 0 if none waits, or if the
   * member loads a snapshot or defragments.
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
