package io.etcdprobe.core.watch.rule;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.member.Buckets;
import io.etcdprobe.core.watch.member.EtcdMetric;
import io.etcdprobe.core.watch.member.MetricsReading;
import io.etcdprobe.core.watch.member.RaftReading;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A member without durable writes: with {@code --unsafe-no-fsync} it confirms writes that are only
 * in the kernel's memory. Its command line shows the flag. If the setting comes from the
 * environment or from a configuration file, the histogram shows it. Such a member syncs when it
 * creates a file but never when it appends (server/storage/wal/wal.go, sync), so entries get
 * committed while the count of syncs stays the same.
 */
final class DurabilityRule implements MemberRule {

  private static final long WINDOW_NANOS = 40 * Lookback.SECOND;

  /** An fdatasync and the commit of what it made durable may lie one step apart. */
  private static final int ENOUGH_STEPS = 3;

  @Override
  public @Nullable Suspicion suspect(MemberWindow member, ClusterWindow cluster) {
    if (flagged(member)) {
      String source = member.local().start() == null ? "/debug/vars" : "/proc";
      return suspicion(member, cluster, "it runs with --unsafe-no-fsync", source);
    }
    String seen = "it commits writes without any fdatasync of its WAL, as with --unsafe-no-fsync";
    return neverSyncs(member, cluster)
        ? suspicion(member, cluster, seen, EtcdMetric.WAL_FSYNC)
        : null;
  }

  /**
   * Whether the member confirms writes that are not on its disk, and so never waits for the disk.
   */
  static boolean unsafe(MemberWindow member, ClusterWindow cluster) {
    return flagged(member) || neverSyncs(member, cluster);
  }

  private static boolean flagged(MemberWindow member) {
    if (member.local().start() != null) {
      return member.local().start().unsafe();
    }
    RaftReading raft = Lookback.last(member.raft());
    return raft != null && raft.unsafe();
  }

  private static boolean neverSyncs(MemberWindow member, ClusterWindow cluster) {
    List<MetricsReading> readings =
        Lookback.answers(member.metrics(), cluster.nowNanos(), WINDOW_NANOS);
    int committing = 0;
    for (int i = 1; i < readings.size(); i++) {
      MetricsReading now = readings.get(i);
      MetricsReading before = readings.get(i - 1);
      Buckets syncs = now.histogram(EtcdMetric.WAL_FSYNC);
      Buckets earlier = before.histogram(EtcdMetric.WAL_FSYNC);
      if (syncs == null || earlier == null || !now.sameProcess(before)) {
        committing = 0;
      } else if (syncs.count() != earlier.count()) {
        return false;
      } else if (now.growth(EtcdMetric.PROPOSALS_COMMITTED, before) > 0) {
        committing++;
      }
    }
    return committing >= ENOUGH_STEPS;
  }

  private static double committed(MemberWindow member, ClusterWindow cluster) {
    return Lookback.growthOf(
        member, EtcdMetric.PROPOSALS_COMMITTED, cluster.nowNanos(), WINDOW_NANOS);
  }

  private static Suspicion suspicion(
      MemberWindow member, ClusterWindow cluster, String what, String source) {
    return Suspicion.of(member, Cause.NOT_DURABLE, Severity.WARNING)
        .text(
            what
                + ": confirmed writes are not on its disk and are lost when its machine fails; its"
                + " fdatasync and commit times do not describe its disk")
        .evidence("unsafe_no_fsync", 1, source)
        .evidence("committed_writes", committed(member, cluster), EtcdMetric.PROPOSALS_COMMITTED);
  }
}
