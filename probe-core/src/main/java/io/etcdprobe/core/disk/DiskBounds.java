package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.limit.Limits;
import io.etcdprobe.core.common.timing.ElectionTiming;

/**
 * The limits that a disk is judged by. Every limit can be overridden. The {@link #defaults} are
 * etcd's documented limits, where such limits exist.
 *
 * @param walFsyncP99 limits for the p99 of WAL fdatasync, in nanoseconds. The soft limit of 10ms
 *     comes from the etcd FAQ ("p99 duration should be less than 10ms"). The hard limit of 50ms is
 *     the threshold of a warning alert. It was derived from data of many OpenShift clusters (etcd
 *     pull request 20917)
 * @param backendCommitP99 limits for the p99 of bbolt commits, in nanoseconds. The soft limit of
 *     25ms comes from the etcd FAQ. The hard limit of 100ms is the threshold of a critical alert.
 *     It was derived from the same OpenShift data
 * @param sequentialIops limits for durable sequential writes per second. The etcd hardware guide
 *     gives the soft limit of 500 (for heavily loaded clusters) and the hard limit of 50 (the
 *     minimum)
 * @param stall limits for the longest stall of the Raft loop, in nanoseconds. The soft limit is one
 *     heartbeat interval. The hard limit is long enough to trigger an election (see {@link
 *     ElectionTiming})
 */
public record DiskBounds(
    Limits walFsyncP99, Limits backendCommitP99, Limits sequentialIops, Limits stall) {

  /**
   * Validates the limits.
   *
   * @throws IllegalArgumentException if a hard limit is stricter than its soft limit
   */
  public DiskBounds {
    requireOrder("fsync p99", walFsyncP99, true);
    requireOrder("commit p99", backendCommitP99, true);
    requireOrder("sequential writes", sequentialIops, false);
    requireOrder("stall", stall, true);
  }

  /** Returns the default limits for a cluster with the given timing. */
  public static DiskBounds defaults(ElectionTiming timing) {
    return new DiskBounds(
        new Limits(10e6, 50e6),
        new Limits(25e6, 100e6),
        new Limits(500, 50),
        new Limits(timing.heartbeatNanos(), timing.leadershipAtRiskNanos()));
  }

  private static void requireOrder(String name, Limits limits, boolean largerIsWorse) {
    if (largerIsWorse ? limits.hard() < limits.soft() : limits.hard() > limits.soft()) {
      throw new IllegalArgumentException(
          "the hard limit of " + name + " must not be stricter than its soft limit");
    }
  }
}
