package io.etcdprobe.logs.log;

import io.etcdprobe.core.incident.event.TimeRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Tracks when one member's etcd process wrote log lines, with a separate time range after each
 * restart. Files may be read out of order.
 */
final class ProcessLifetimes {

  /**
   * The maximum number of time ranges. If a log has more, its lines are too far out of order to
   * show when the member was down.
   */
  private static final int MAX_RANGES = 4_000;

  /**
   * How far a timestamp may go back and still count as in order. A timestamp with only whole
   * seconds can appear earlier than the previous line.
   */
  private static final long BACK_NANOS = 2_000_000_000L;

  /** A gap between lines that is longer than this may mean that the process exited. */
  private static final long PAUSE_NANOS = 300_000_000L;

  /** The maximum time from a process's first line to its startup message. */
  private static final long OPENING_NANOS = 10_000_000_000L;

  /**
   * The time range of consecutive log lines that are in chronological order.
   *
   * @param born true if these lines begin with the start of a process
   */
  private record Life(long from, long to, boolean born) {}

  private final List<Life> lives = new ArrayList<>();
  private long from = Long.MAX_VALUE;
  private long to = Long.MIN_VALUE;
  private boolean born;
  private long latest;
  private TimeRange pause = new TimeRange(0, 0);

  /** Returns the time of the last line that was read, in nanoseconds since the epoch. */
  long latest() {
    return latest;
  }

  void line(long at) {
    if (from != Long.MAX_VALUE && at - latest > PAUSE_NANOS) {
      pause = new TimeRange(latest, at);
    }
    latest = at;
    if (at < to - BACK_NANOS) {
      end(to);
      from = at;
      to = at;
    }
    from = Math.min(from, at);
    to = Math.max(to, at);
  }

  /**
   * Records a process start, and returns the time of the previous process's last line. The previous
   * process exited at that time or later. Returns {@code at} if the time of that line is unknown.
   *
   * @param at the time of the startup message
   */
  long began(long at) {
    boolean paused = pause.toNanos() <= at && at - pause.toNanos() <= OPENING_NANOS;
    long before = paused ? pause.fromNanos() : at;
    long first = paused ? pause.toNanos() : at;
    if (before < first && before >= from) {
      end(before);
      from = first;
    }
    born |= first - from <= OPENING_NANOS;
    return before;
  }

  private void end(long last) {
    if (lives.size() < MAX_RANGES) {
      lives.add(new Life(from, last, born));
    }
    born = false;
  }

  /** Returns the time ranges in which no process was running. */
  List<TimeRange> absences() {
    List<TimeRange> absences = new ArrayList<>();
    if (lives.size() == MAX_RANGES) {
      return absences;
    }
    List<Life> all = new ArrayList<>(lives);
    all.add(new Life(from, to, born));
    all.sort(Comparator.comparingLong(Life::from));
    long last = Long.MAX_VALUE;
    for (Life life : all) {
      if (life.born && last < life.from) {
        absences.add(new TimeRange(last, life.from));
      }
      last = last == Long.MAX_VALUE ? life.to : Math.max(last, life.to);
    }
    return absences;
  }
}
