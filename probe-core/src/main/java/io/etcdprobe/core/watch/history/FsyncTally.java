package io.etcdprobe.core.watch.history;

import io.etcdprobe.core.member.Buckets;
import io.etcdprobe.core.watch.heatmap.Heatmap;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Adds up fdatasync calls. Not thread-safe. */
final class FsyncTally {

  private final long[] counts = new long[Heatmap.ROWS];
  private long count;
  private double sumNanos;
  private long longestNanos;

  void add(long nanos) {
    counts[Heatmap.row(nanos)]++;
    count++;
    sumNanos += nanos;
    longestNanos = Math.max(longestNanos, nanos);
  }

  /** Adds the calls between two readings of etcd's histogram, which counts in seconds. */
  void add(Buckets events, double longestSeconds) {
    events.each((bound, calls) -> counts[Heatmap.row(Math.round(bound * 1e9))] += calls);
    count += events.count();
    sumNanos += events.sum() * 1e9;
    longestNanos = Math.max(longestNanos, Math.round(longestSeconds * 1e9));
  }

  /** Returns the totals, or null if there was no call. */
  @Nullable Fsyncs totals() {
    if (count == 0) {
      return null;
    }
    int rows = counts.length;
    while (counts[rows - 1] == 0) {
      rows--;
    }
    return new Fsyncs(
        count,
        Math.round(sumNanos / count),
        longestNanos,
        Arrays.stream(counts, 0, rows).boxed().toList());
  }
}
