package io.etcdprobe.watch.explain.log;

import io.etcdprobe.core.explain.event.TimeRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * When the processes of one member wrote, one after the other. The file of a later process may be
 * read before that of an earlier one.
 */
final class ProcessLifetimes {

  /** Of a log whose lines are in no order nothing can be concluded. */
  private static final int MOST = 4_000;

  /** Some lines have only seconds, and so seem earlier than those before them. */
  private static final long BACK_NANOS = 2_000_000_000L;

  /** No line for this long may be a process that is gone. */
  private static final long PAUSE_NANOS = 300_000_000L;

  /** From the first line of a process to the one that logs the start. */
  private static final long OPENING_NANOS = 10_000_000_000L;

  /**
   * Lines in their order.
   *
   * @param born whether a process began with them
   */
  private record Life(long from, long to, boolean born) {}

  private final List<Life> lives = new ArrayList<>();
  private long from = Long.MAX_VALUE;
  private long to = Long.MIN_VALUE;
  private boolean born;
  private long latest;
  private TimeRange pause = new TimeRange(0, 0);

  /** The time of the last line that was read, since the epoch. */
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
   * A process began.
   *
   * @param at when it logged that
   * @return when the one before it may have ended: at its last line, or just now if none is known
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
    if (lives.size() < MOST) {
      lives.add(new Life(from, last, born));
    }
    born = false;
  }

  /** The times between two processes. */
  List<TimeRange> absences() {
    List<TimeRange> absences = new ArrayList<>();
    if (lives.size() == MOST) {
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
