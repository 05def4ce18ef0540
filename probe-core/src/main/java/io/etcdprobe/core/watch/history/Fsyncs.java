package io.etcdprobe.core.watch.history;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.member.Buckets;
import io.etcdprobe.core.watch.heatmap.Heatmap;
import java.util.List;
import java.util.Objects;

/**
 * The fdatasync calls of one member, or of the disk probe, in an interval of the history.
 *
 * @param count the number of calls, 1 or more
 * @param meanNanos their mean duration, in nanoseconds
 * @param longestNanos the longest duration, in nanoseconds. For a member, it is estimated from
 *     etcd's histogram
 * @param counts the number of calls in each row of the heat map, fastest first, without trailing
 *     zeros. Empty if it was dropped to save memory
 */
public record Fsyncs(long count, long meanNanos, long longestNanos, List<Long> counts) {

  /**
   * Copies the list.
   *
   * @throws IllegalArgumentException if a value is out of range
   */
  public Fsyncs {
    counts = List.copyOf(counts);
    if (count < 1
        || meanNanos < 0
        || longestNanos < 0
        || counts.size() > Heatmap.ROWS
        || counts.stream().anyMatch(each -> each < 0)) {
      throw new IllegalArgumentException("impossible fdatasync counts or durations");
    }
  }

  /**
   * Returns the calls in a part of etcd's histogram, which must have at least one.
   *
   * @param longestSeconds an estimate of the longest call
   */
  public static Fsyncs of(Buckets calls, double longestSeconds) {
    FsyncTally tally = new FsyncTally();
    tally.add(calls, longestSeconds);
    return Objects.requireNonNull(tally.totals());
  }

  /**
   * Returns whether it has counts that only the heat map needs. Others show how many stalls it had.
   */
  boolean hasSpareCounts() {
    return !counts.isEmpty() && longestNanos <= ElectionTiming.DEFAULT.heartbeatNanos();
  }

  Fsyncs withoutCounts() {
    return hasSpareCounts() ? new Fsyncs(count, meanNanos, longestNanos, List.of()) : this;
  }
}
