package io.etcdprobe.core.watch.rule.network;

import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.member.Buckets;
import io.etcdprobe.core.watch.member.EtcdMetric;
import io.etcdprobe.core.watch.member.ReadError;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import java.util.stream.Stream;

/** Selects the linearizable reads that measure the network, and allows for disks and CPUs. */
final class QuorumReads {

  private QuorumReads() {}

  /**
   * Returns the reads through a member within a window, except those before the cluster last
   * stabilized.
   */
  static List<ReadResult<Long>> within(
      MemberWindow member, ClusterWindow cluster, long windowNanos) {
    return Lookback.within(
        member.canary().linearizable(),
        cluster.nowNanos(),
        settledNanos(member, cluster, windowNanos));
  }

  /**
   * Returns the nanoseconds since the cluster stabilized after its last election or failed read, up
   * to the window length. Requests around those events are slow for other reasons.
   */
  static long settledNanos(MemberWindow member, ClusterWindow cluster, long windowNanos) {
    return Stream.concat(
            cluster.leaderChangesNanos().stream(),
            member.canary().linearizable().stream()
                .filter(read -> !answered(read))
                .map(ReadResult::endNanos))
        .mapToLong(nanos -> Math.max(0, cluster.nowNanos() - nanos - Thresholds.SETTLING_NANOS))
        .reduce(windowNanos, Math::min);
  }

  /** Returns whether a read reached the quorum. etcd checks permissions only after that. */
  static boolean answered(ReadResult<Long> read) {
    ReadError error = read.error();
    return error == null || error.kind() == ReadError.Kind.FORBIDDEN;
  }

  /**
   * Returns how much of a read's time slow disks and busy CPUs can account for, in nanoseconds. A
   * read waits for the fdatasyncs of the leader and of followers in turn, and is passed between
   * several threads on each member.
   *
   * @param cpuWaitNanos how long a serializable read waits for a CPU
   */
  static double allowanceNanos(ClusterWindow cluster, long cpuWaitNanos) {
    return Thresholds.FSYNCS_PER_READ * 1e9 * fsyncP90Seconds(cluster, Thresholds.WINDOW_NANOS)
        + Thresholds.WAKEUPS_PER_READ * cpuWaitNanos;
  }

  /** Returns the fdatasync p90 of the slowest disk. */
  static double fsyncP90Seconds(ClusterWindow cluster, long windowNanos) {
    double slowest = 0;
    for (MemberWindow member : cluster.members()) {
      Buckets syncs =
          Lookback.growth(member, EtcdMetric.WAL_FSYNC, cluster.nowNanos(), windowNanos);
      slowest = Math.max(slowest, syncs == null ? 0 : syncs.quantileAtMost(0.9));
    }
    return slowest;
  }
}
