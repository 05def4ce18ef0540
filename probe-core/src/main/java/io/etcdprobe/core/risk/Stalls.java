package io.etcdprobe.core.risk;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.watch.heatmap.Heatmap;
import io.etcdprobe.core.watch.history.Fsyncs;
import java.util.ArrayList;
import java.util.List;

/**
 * Stalls of one kind and of about one length.
 *
 * @param nanos the length of each, in nanoseconds
 * @param count how many there were, 1 or more
 */
public record Stalls(Kind kind, long nanos, long count) {

  /** What a member waited for. */
  public enum Kind implements Keyed {
    /** A write to the WAL, or its fdatasync. */
    DISK,
    /** A CPU. */
    CPU,
    /** Its process did not respond. */
    PAUSE,
    /** Its links to the other members. */
    LINK,
    /** Its heartbeats or responses were late, and etcd's metrics do not show why. */
    UNKNOWN
  }

  double seconds() {
    return count * (nanos / 1e9);
  }

  /**
   * Returns the calls that took longer than a heartbeat interval. Only the longest has a measured
   * length, so the others get the geometric middle of their bucket.
   */
  static List<Stalls> ofDisk(Fsyncs calls, ElectionTiming timing) {
    long longest = calls.longestNanos();
    if (longest <= timing.heartbeatNanos()) {
      return List.of();
    }
    List<Stalls> all = new ArrayList<>(List.of(new Stalls(Kind.DISK, longest, 1)));
    int last = calls.counts().size() - 1;
    for (int row = last; row > 0 && Heatmap.BOUNDS.get(row - 1) >= timing.heartbeatNanos(); row--) {
      long others = calls.counts().get(row) - (row == last ? 1 : 0);
      if (others > 0) {
        long middle = Math.round(Heatmap.BOUNDS.get(row - 1) * Math.sqrt(2));
        all.add(new Stalls(Kind.DISK, Math.min(longest, middle), others));
      }
    }
    return all;
  }
}
