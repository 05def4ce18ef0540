package io.etcdprobe.fsync.host.noise;

import io.etcdprobe.core.watch.window.ProbeDelay;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Stores the start and end times of the most recent pauses of one kind. The times are
 * System.nanoTime() values. One thread writes, without allocating, and any thread may read. When
 * the log is full, the oldest pauses are dropped.
 */
final class PauseLog {

  private static final long LATE_NANOS = 1_000_000;

  private final long[] starts;
  private final long[] ends;
  private long count;

  /**
   * Creates an empty log.
   *
   * @param kept the maximum number of pauses to keep
   */
  PauseLog(int kept) {
    starts = new long[kept];
    ends = new long[kept];
  }

  /** Records a wake-up as a pause if it was at least 1ms late. */
  void woke(long due, long now) {
    if (now - due >= LATE_NANOS) {
      add(due, now);
    }
  }

  /** Records a pause. Pauses may arrive in any order and may overlap. */
  synchronized void add(long start, long end) {
    int slot = (int) (count % starts.length);
    starts[slot] = start;
    ends[slot] = end;
    count++;
  }

  /**
   * Returns the length of the longest pause in nanoseconds, or 0 if there is none. Ignores pauses
   * that ended before the given time.
   */
  synchronized long longestSince(long moment) {
    long longest = 0;
    for (int i = 0; i < Math.min(count, starts.length); i++) {
      if (ends[i] - moment >= 0) {
        longest = Math.max(longest, ends[i] - starts[i]);
      }
    }
    return longest;
  }

  /**
   * Returns the pauses that lasted at least {@code shortestNanos}. Ignores pauses that ended before
   * {@code moment}.
   */
  synchronized List<ProbeDelay> since(long moment, long shortestNanos) {
    List<ProbeDelay> pauses = new ArrayList<>();
    for (long n = Math.max(0, count - starts.length); n < count; n++) {
      int i = (int) (n % starts.length);
      if (ends[i] - moment >= 0 && ends[i] - starts[i] >= shortestNanos) {
        pauses.add(new ProbeDelay(ends[i], ends[i] - starts[i]));
      }
    }
    return pauses;
  }

  /**
   * Returns the fraction of the time from {@code start} to {@code end} that is covered by pauses, 0
   * to 1.
   */
  synchronized double covered(long start, long end) {
    long length = end - start;
    if (length <= 0) {
      return 0;
    }
    // Use offsets from the start, because nanoTime has an arbitrary origin and may overflow.
    List<long[]> within = new ArrayList<>();
    for (int i = 0; i < Math.min(count, starts.length); i++) {
      long from = Math.max(0, starts[i] - start);
      long to = Math.min(length, ends[i] - start);
      if (from < to) {
        within.add(new long[] {from, to});
      }
    }
    within.sort(Comparator.comparingLong(pause -> pause[0]));
    long covered = 0;
    long reached = 0;
    for (long[] pause : within) {
      covered += Math.max(0, pause[1] - Math.max(reached, pause[0]));
      reached = Math.max(reached, pause[1]);
    }
    return (double) covered / length;
  }
}
