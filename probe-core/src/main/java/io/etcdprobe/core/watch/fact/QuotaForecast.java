package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.window.DatabaseSize;
import io.etcdprobe.core.watch.window.Lookback;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * When a database reaches its quota if it grows on at its present pace.
 *
 * <p>Each new revision of a key takes space until compaction removes the old ones. The API server
 * of Kubernetes compacts each five minutes and keeps the revisions of the last five to ten. So a
 * database that grows is no danger by itself. There is a forecast in three cases:
 *
 * <ul>
 *   <li>It is full before compaction helps: within five minutes from the last one, or within ten
 *       from the moment at which it began to grow. The growth that was seen took a twentieth of the
 *       free space or more.
 *   <li>It has grown for eleven minutes, and no compaction freed anything.
 *   <li>Compaction frees space, but less each time.
 * </ul>
 *
 * A database that grew at once (a snapshot of the leader, a single import) has no pace.
 *
 * @param secondsLeft until the quota is reached, 0 or more
 * @param bytesPerSecond the pace, above 0
 * @param overNanos the time in which it grew at this pace, nanoseconds
 */
public record QuotaForecast(double secondsLeft, double bytesPerSecond, long overNanos) {

  private static final long MINUTE = 60 * Lookback.SECOND;

  /** A forecast counts within this time, as in the etcd mixin (etcdExcessiveDatabaseGrowth). */
  public static final double HORIZON_SECONDS = 4 * 3600;

  /** The key of {@link #bytesPerSecond} in the evidence of a finding. */
  public static final String GROWTH_KEY = "growth_bytes_per_second";

  /** How long sizes are kept: three compactions with what each has left. */
  public static final long KEPT_NANOS = 21 * MINUTE;

  /** From here on compaction would have freed something. */
  private static final long NOT_COMPACTED_NANOS = 11 * MINUTE;

  /** Time from one compaction to the next (--etcd-compaction-interval). */
  private static final double COMPACTED_SECONDS = 300;

  /** With less growth in all the time that is kept, the quota is more than ten hours away. */
  private static final double LEAST_PART = 0.03;

  /** The times over which the pace is looked for. */
  private static final long[] WINDOWS = {
    10 * MINUTE, 5 * MINUTE, 2 * MINUTE, MINUTE, MINUTE / 2, MINUTE / 4, 8 * Lookback.SECOND
  };

  /** A size at each end of the three thirds of a window. */
  private static final int ENOUGH_SIZES = 4;

  /**
   * The forecast; empty if the data do not carry one.
   *
   * @param sizes of one process, oldest first
   * @param quotaBytes infinite if there is none
   */
  public static Optional<QuotaForecast> of(List<DatabaseSize> sizes, double quotaBytes) {
    if (sizes.size() < ENOUGH_SIZES || !Double.isFinite(quotaBytes)) {
      return Optional.empty();
    }
    DatabaseSize now = sizes.getLast();
    double free = Math.max(0, quotaBytes - now.inUseBytes());
    double least = now.inUseBytes();
    for (DatabaseSize size : sizes) {
      least = Math.min(least, size.inUseBytes());
    }
    if (now.inUseBytes() - least <= LEAST_PART * free) {
      return Optional.empty(); // as nearly always
    }
    List<DatabaseSize> troughs = new ArrayList<>();
    boolean compacted = addTroughs(sizes, troughs);
    DatabaseSize low = troughs.getLast();
    long growing = now.nanos() - low.nanos();
    // What is written now is removed by the second compaction from now on.
    boolean begun = !compacted && low.nanos() - sizes.getFirst().nanos() > 0;
    boolean overdue = growing > 1.1e9 * COMPACTED_SECONDS;
    for (long window : WINDOWS) {
      double pace = window > growing ? 0 : steadyPace(sizes, now.nanos() - window);
      // A compaction keeps what was written since the one before: at this pace, more than this.
      boolean young = !compacted && low.inUseBytes() < pace * COMPACTED_SECONDS;
      double helpsAfter = begun || overdue || young ? 2 * COMPACTED_SECONDS : COMPACTED_SECONDS;
      boolean soon =
          quotaBytes - low.inUseBytes() < pace * helpsAfter
              && pace * window / 1e9 >= Thresholds.GROWTH_SHARE * free;
      if (pace > 0 && (soon || (growing >= NOT_COMPACTED_NANOS && window == WINDOWS[0]))) {
        return Optional.of(new QuotaForecast(free / pace, pace, window));
      }
    }
    return despiteCompaction(troughs, free);
  }

  /**
   * Adds what was in use after each compaction, as far as it rose from one to the next; the last
   * one is the beginning of the present growth.
   *
   * @return whether any compaction was seen
   */
  private static boolean addTroughs(List<DatabaseSize> sizes, List<DatabaseSize> troughs) {
    boolean compacted = false;
    DatabaseSize low = sizes.getFirst();
    double peak = low.inUseBytes();
    for (DatabaseSize size : sizes) {
      double fall = peak - size.inUseBytes();
      compacted |=
          fall
              > Math.max(
                  Thresholds.FREE_PAGES_BYTES,
                  Thresholds.COMPACTED_SHARE * (peak - low.inUseBytes()));
      if (size.inUseBytes() <= low.inUseBytes()) {
        low = size;
        peak = size.inUseBytes();
        while (!troughs.isEmpty() && troughs.getLast().inUseBytes() >= low.inUseBytes()) {
          troughs.removeLast();
        }
      } else if (fall
          > Math.max(
              Thresholds.FREE_PAGES_BYTES,
              Thresholds.COMPACTED_SHARE * (peak - low.inUseBytes()))) {
        troughs.add(low);
        low = size;
        peak = size.inUseBytes();
      } else {
        peak = Math.max(peak, size.inUseBytes());
      }
    }
    troughs.add(low);
    return compacted;
  }

  /** The mean growth in bytes per second; 0 if it was not steady or there are too few sizes. */
  private static double steadyPace(List<DatabaseSize> sizes, long from) {
    long to = sizes.getLast().nanos();
    if (sizes.stream().filter(size -> size.nanos() - from >= 0).count() < ENOUGH_SIZES) {
      return 0;
    }
    double first = at(sizes, from);
    double grown = sizes.getLast().inUseBytes() - first;
    double before = first;
    for (int third = 1; third <= 3; third++) {
      double after = at(sizes, from + (to - from) * third / 3);
      if (!(after - before > Thresholds.STEADY_SHARE * grown / 3)) {
        return 0;
      }
      before = after;
    }
    return grown / ((to - from) / 1e9);
  }

  /** The size at a time, interpolated. */
  private static double at(List<DatabaseSize> sizes, long nanos) {
    DatabaseSize before = sizes.getFirst();
    for (DatabaseSize size : sizes) {
      if (size.nanos() - nanos >= 0) {
        long apart = size.nanos() - before.nanos();
        double part = apart == 0 ? 1 : (double) (nanos - before.nanos()) / apart;
        return before.inUseBytes() + part * (size.inUseBytes() - before.inUseBytes());
      }
      before = size;
    }
    return before.inUseBytes();
  }

  /** The lower pace from each of the last three compactions to the next. */
  private static Optional<QuotaForecast> despiteCompaction(
      List<DatabaseSize> troughs, double free) {
    int last = troughs.size() - 1;
    if (last < 2) {
      return Optional.empty();
    }
    double pace =
        Math.min(
            pace(troughs.get(last - 2), troughs.get(last - 1)),
            pace(troughs.get(last - 1), troughs.get(last)));
    long over = troughs.get(last).nanos() - troughs.get(last - 2).nanos();
    return over < 2 * COMPACTED_SECONDS * 0.8e9
        ? Optional.empty()
        : Optional.of(new QuotaForecast(free / pace, pace, over));
  }

  private static double pace(DatabaseSize from, DatabaseSize to) {
    return (to.inUseBytes() - from.inUseBytes()) / ((to.nanos() - from.nanos()) / 1e9);
  }
}
