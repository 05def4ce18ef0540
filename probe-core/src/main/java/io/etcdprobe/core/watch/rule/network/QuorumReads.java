package io.etcdprobe.core.watch.rule.network;

import io.etcdprobe.core.member.Buckets;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import java.util.stream.Stream;

/**
 * Selects the linearizable reads that are suitable for measuring network latency. Also estimates
 * how much of their latency comes from disks and CPUs.
 */
final class QuorumReads {

  private QuorumReads() {}

  /**
   * Returns the linearizable reads through a member in the last {@code windowNanos}. Only reads
   * from a stable period are included. That period starts shortly after the latest leader change or
   * failed read.
   */
  static List<ReadResult<Long>> within(
      MemberWindow member, ClusterWindow cluster, long windowNanos) {
    return Lookback.within(
        member.canary().linearizable(),
        cluster.nowNanos(),
        settledNanos(member, cluster, windowNanos));
  }

  /**
   * Returns how long the cluster has been stable, in nanoseconds. The result is at most {@code
   * windowNanos}. The stable period starts shortly after the latest leader change or failed read.
   * Around such an event, requests are slow even on a healthy network.
   */
  static long settledNanos(MemberWindow member, ClusterWindow cluster, long windowNanos) {
    return Stream.concat(
            cluster.leaderChangesNanos().stream(),
            member.canary().linearizable().stream()
                .filter(read -> !Lookback.reachedQuorum(read))
                .map(ReadResult::endNanos))
        .mapToLong(nanos -> Math.max(0, cluster.nowNanos() - nanos - Thresholds.SETTLING_NANOS))
        .reduce(windowNanos, Math::min);
  }

  /**
   * Returns how long slow disks and busy CPUs can delay a linearizable read, in nanoseconds. Such a
   * read waits for the leader's fdatasync and then for the followers' fdatasyncs. It also passes
   * through several threads on each member, and each thread may wait for a CPU.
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

  /**
   * Returns whether enough recent reads through a follower show that its link to the leader is
   * fast.
   */
  static boolean fast(MemberWindow follower, ClusterWindow cluster) {
    List<ReadResult<Long>> reads = within(follower, cluster, Thresholds.WINDOW_NANOS);
    if (reads.size() < Thresholds.ENOUGH_SAMPLES) {
      // This member is rarely polled, so use a longer window.
      reads = within(follower, cluster, Thresholds.EVENT_WINDOW_NANOS + Thresholds.FRESH_NANOS);
    }
    return reads.size() >= Thresholds.ENOUGH_SAMPLES
        && Lookback.median(reads) < cluster.timing(follower).heartbeatNanos() / 2;
  }
}
