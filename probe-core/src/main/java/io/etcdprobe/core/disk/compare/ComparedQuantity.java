package io.etcdprobe.core.disk.compare;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.latency.LatencyText;

/**
 * What runs are compared by, the most important for etcd first: the first one in which two runs
 * really differ decides which of them is better. What can lose data or a leadership comes before
 * what is only slow. Of the latencies, the tail comes first, because etcd's own limits are for it.
 * More of each of them is worse.
 */
public enum ComparedQuantity implements Keyed {
  /**
   * Whether the disk answered with an error, or forgets at a power cut what etcd confirmed: 1 if
   * so, else 0. This is a fact and no estimate.
   */
  UNSAFE("unsafe", "data at risk"),

  /**
   * Stalls per minute that are long enough to trigger an election. Stalls that come together count
   * as one.
   */
  LONG_STALLS("long_stalls_per_minute", "long stalls/min"),

  /** Stalls a minute beyond the heartbeat interval, counted in the same way. */
  STALLS("stalls_per_minute", "stalls/min"),

  /** p99 of fdatasync(2) on the WAL, nanoseconds. */
  WAL_FSYNC_P99("wal_fsync_p99", "fsync p99"),

  /**
   * Time of one durable write where each begins when the one before it is done, nanoseconds. It
   * shows a cap on writes, which paced latencies do not.
   */
  BURST_WRITE("burst_write", "sequential write"),

  /** Median of fdatasync(2) on the WAL, nanoseconds. */
  WAL_FSYNC_P50("wal_fsync_p50", "fsync p50"),

  /** Median of bbolt's commit, nanoseconds. There are too few commits for their p99. */
  BACKEND_COMMIT_P50("backend_commit_p50", "commit p50");

  private final String key;
  private final String label;

  ComparedQuantity(String key, String label) {
    this.key = key;
    this.label = label;
  }

  @Override
  public String key() {
    return key;
  }

  /** The name for people. */
  public String label() {
    return label;
  }

  /** A value of this figure for people. */
  public String text(double value) {
    return switch (this) {
      case UNSAFE -> value == 0 ? "no" : "yes";
      case LONG_STALLS, STALLS -> LatencyText.significant(value);
      case WAL_FSYNC_P99, BURST_WRITE, BACKEND_COMMIT_P50, WAL_FSYNC_P50 -> LatencyText.of(value);
    };
  }
}
