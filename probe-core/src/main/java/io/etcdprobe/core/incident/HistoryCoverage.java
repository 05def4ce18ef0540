package io.etcdprobe.core.incident;

import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.watch.history.HistoryInterval;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The time that a sidecar's history covers.
 *
 * @param watched the periods in which the sidecar watched, oldest first. Nothing is known about the
 *     gaps between them
 */
public record HistoryCoverage(List<TimeRange> watched) {
  /** The coverage without a history. */
  public static final HistoryCoverage NONE = new HistoryCoverage(List.of());

  /** The last interval is saved only when it ends. */
  private static final long UNSAVED_NANOS =
      HistoryInterval.LENGTH.plus(Duration.ofMinutes(1)).toNanos();

  /** Copies the list. */
  public HistoryCoverage {
    watched = List.copyOf(watched);
  }

  /**
   * Returns the part of the intervals that lies between two times, in nanoseconds since the epoch.
   */
  public static HistoryCoverage of(List<HistoryInterval> intervals, long from, long to) {
    List<TimeRange> watched = new ArrayList<>();
    for (HistoryInterval interval : intervals) {
      TimeRange time = TimeRange.of(new TimeRange.Moments(interval.from(), interval.to()));
      if (time.toNanos() > from && time.fromNanos() < to) {
        boolean continues = !watched.isEmpty() && watched.getLast().toNanos() >= time.fromNanos();
        watched.add((continues ? watched.removeLast().and(time) : time).between(from, to));
      }
    }
    return new HistoryCoverage(watched);
  }

  /** Returns the total time that was watched, in nanoseconds. */
  public double nanos() {
    return watched.stream().mapToDouble(TimeRange::nanos).sum();
  }

  /**
   * Returns whether a time range has no gap. Without a range, any watched time is enough.
   *
   * @param from the start, or {@link Long#MIN_VALUE} if it has none
   * @param to the end, or {@link Long#MAX_VALUE} if it has none
   * @param end when the history was read, or else the time of its newest record
   */
  public boolean covers(long from, long to, long end) {
    if (watched.isEmpty() || (from == Long.MIN_VALUE && to == Long.MAX_VALUE)) {
      return !watched.isEmpty();
    }
    TimeRange last = watched.getLast();
    return (from == Long.MIN_VALUE || last.fromNanos() <= from)
        && last.toNanos() >= (to == Long.MAX_VALUE ? end - UNSAVED_NANOS : to);
  }
}
