package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.window.DatabaseSize;
import io.etcdprobe.core.watch.window.Lookback;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides which part of a database's {@link Growth} compaction will not undo.
 *
 * <p>Each new revision of a key uses space until compaction removes the old ones. The Kubernetes
 * API server compacts every five minutes and keeps the revisions of the last five to ten minutes.
 * Growth alone is therefore not dangerous. A forecast is made in three cases:
 *
 * <ul>
 *   <li>The database will be full before compaction frees space. Space is freed five minutes after
 *       the last compaction, or ten minutes after the growth started. Also, the growth so far must
 *       be at least 5% of the free space, unless the database has only just come under observation.
 *   <li>The database has grown for eleven minutes, and no compaction has freed anything.
 *   <li>Compaction frees space, but each compaction leaves a larger database than the one before.
 * </ul>
 *
 * <p>There is no forecast if the database grows only once, for example through a snapshot from the
 * leader or a single import.
 */
public final class QuotaForecast {

  private static final long MINUTE = 60 * Lookback.SECOND;

  /**
   * If the database keeps growing for this long, compaction is not working. It would have freed
   * some space by then.
   */
  private static final long NOT_COMPACTED_NANOS = 11 * MINUTE;

  /** The time between two compactions by the Kubernetes API server (--etcd-compaction-interval). */
  private static final double COMPACTED_SECONDS = 300;

  /**
   * The minimum growth for a forecast, as a fraction of the free space. The growth is measured over
   * the whole recorded history. With less growth, reaching the quota takes more than ten hours.
   */
  private static final double MIN_GROWTH_FRACTION = 0.03;

  /**
   * A flood that fills the database in ten minutes needs 30s to take 5% of the free space. A check
   * ends sooner, so a shorter history gets a forecast from the rate alone.
   */
  private static final long BRIEF_NANOS = 33 * Lookback.SECOND;

  /** The lengths of the recent periods in which to look for a steady growth rate, longest first. */
  private static final long[] WINDOWS = {
    10 * MINUTE, 5 * MINUTE, 2 * MINUTE, MINUTE, MINUTE / 2, MINUTE / 4, 8 * Lookback.SECOND
  };

  private QuotaForecast() {}

  /**
   * Returns the forecast, or empty if the data does not support one.
   *
   * @param sizes the database sizes from one etcd process, oldest first
   * @param quotaBytes the quota; infinite if there is none
   */
  public static Optional<Growth> of(List<DatabaseSize> sizes, double quotaBytes) {
    if (sizes.size() < Growth.ENOUGH_LEVELS || !Double.isFinite(quotaBytes)) {
      return Optional.empty();
    }
    DatabaseSize now = sizes.getLast();
    double free = Math.max(0, quotaBytes - now.inUseBytes());
    double least = now.inUseBytes();
    for (DatabaseSize size : sizes) {
      least = Math.min(least, size.inUseBytes());
    }
    boolean brief = now.nanos() - sizes.getFirst().nanos() < BRIEF_NANOS;
    if (!brief && now.inUseBytes() - least <= MIN_GROWTH_FRACTION * free) {
      return Optional.empty(); // The database has barely grown, which is the usual case.
    }
    List<DatabaseSize> troughs = new ArrayList<>();
    boolean compacted = addTroughs(sizes, troughs);
    DatabaseSize low = troughs.getLast();
    long growing = now.nanos() - low.nanos();
    // The API server compacts only up to the revision at which it last compacted. So a revision
    // written now survives the next compaction and is removed by the one after that.
    boolean begun = !compacted && low.nanos() - sizes.getFirst().nanos() > 0;
    boolean overdue = growing > 1.1e9 * COMPACTED_SECONDS;
    for (long window : WINDOWS) {
      double rate = window > growing ? 0 : Growth.steadyRate(sizes, now.nanos() - window);
      // A compaction keeps the writes of the last compaction interval. So after a long time at this
      // rate, the database would hold at least that much data. If it holds less, the growth has
      // only just started.
      boolean young = !compacted && low.inUseBytes() < rate * COMPACTED_SECONDS;
      double helpsAfter = begun || overdue || young ? 2 * COMPACTED_SECONDS : COMPACTED_SECONDS;
      boolean soon =
          quotaBytes - low.inUseBytes() < rate * helpsAfter
              && (brief || rate * window / 1e9 >= Thresholds.GROWTH_SHARE * free);
      if (rate > 0 && (soon || (growing >= NOT_COMPACTED_NANOS && window == WINDOWS[0]))) {
        return Optional.of(new Growth(free / rate, rate, window));
      }
    }
    return despiteCompaction(troughs, free);
  }

  /** Returns whether a history that is too short for a forecast grows fast enough to get one. */
  public static boolean expectedSoon(DatabaseSize first, DatabaseSize now, double quotaBytes) {
    long shortest = WINDOWS[WINDOWS.length - 1];
    long observed = now.nanos() - first.nanos();
    return observed > 0
        && observed < 2 * shortest
        && now.inUseBytes() > first.inUseBytes()
        && rate(first, now) * 2 * COMPACTED_SECONDS >= quotaBytes - now.inUseBytes();
  }

  /**
   * Adds the used database size after each compaction to {@code troughs}. Before a size is added,
   * all entries that are as large or larger are removed. So the sizes in the list always rise. The
   * last entry marks the start of the current growth.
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

  /**
   * Returns a forecast for a database that grows despite compaction. The sizes after the last three
   * compactions give two growth rates. The forecast uses the lower rate.
   */
  private static Optional<Growth> despiteCompaction(List<DatabaseSize> troughs, double free) {
    int last = troughs.size() - 1;
    if (last < 2) {
      return Optional.empty();
    }
    double rate =
        Math.min(
            rate(troughs.get(last - 2), troughs.get(last - 1)),
            rate(troughs.get(last - 1), troughs.get(last)));
    long over = troughs.get(last).nanos() - troughs.get(last - 2).nanos();
    return over < 2 * COMPACTED_SECONDS * 0.8e9
        ? Optional.empty()
        : Optional.of(new Growth(free / rate, rate, over));
  }

  private static double rate(DatabaseSize from, DatabaseSize to) {
    return (to.inUseBytes() - from.inUseBytes()) / ((to.nanos() - from.nanos()) / 1e9);
  }
}
