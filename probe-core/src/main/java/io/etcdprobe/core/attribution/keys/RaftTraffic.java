package io.etcdprobe.core.attribution.keys;

import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import org.jspecify.annotations.Nullable;

/**
 * The commit rate of a cluster, according to a member's metrics. It also counts Raft entries that
 * an etcd watch on the keys does not show.
 *
 * @param entriesPerSecond committed Raft entries per second, 0 or more
 * @param v2WritesPerSecond writes to the v2 store per second, 0 or more
 */
public record RaftTraffic(double entriesPerSecond, double v2WritesPerSecond) {

  /**
   * Up to this many Raft entries per second count as normal background traffic. Each sidecar and
   * each {@code etcd-probe watch} commits a few entries to measure latency.
   */
  private static final double BACKGROUND = 20;

  /**
   * Computes the commit rate from two scrapes of a member's metrics. Returns null if the member
   * restarted between them, or if it has no metric for committed proposals.
   *
   * @param nanos time between the scrapes in nanoseconds, greater than 0
   */
  public static @Nullable RaftTraffic between(
      MetricsReading first, MetricsReading last, long nanos) {
    double entries = last.growth(EtcdMetric.PROPOSALS_COMMITTED, first);
    if (Double.isNaN(entries) || !last.sameProcess(first)) {
      return null;
    }
    double v2Writes =
        last.growthByLabel(EtcdMetric.V2_WRITES, first).values().stream()
            .mapToDouble(Double::doubleValue)
            .sum();
    double seconds = nanos / 1e9;
    return new RaftTraffic(entries / seconds, v2Writes / seconds);
  }

  /**
   * Returns whether most Raft entries are unexplained. An entry is explained if it is a v2 write,
   * or a key change that the etcd watch saw.
   */
  public boolean mostlyUnseenBy(KeyActivity watched) {
    double known = watched.putsPerSecond() + watched.deletesPerSecond() + v2WritesPerSecond;
    return entriesPerSecond - known > Math.max(BACKGROUND, known);
  }
}
