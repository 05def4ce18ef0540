package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.window.Level;
import io.etcdprobe.core.watch.window.Lookback;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The forecast for anything that runs out.
 *
 * @param secondsLeft the time until the limit is reached, 0 or more
 * @param perSecond the rate, above 0
 * @param overNanos the period in which that rate was observed
 */
public record Growth(double secondsLeft, double perSecond, long overNanos) {

  /**
   * No forecast reaches further. The etcd mixin uses the same time for etcdExcessiveDatabaseGrowth.
   */
  public static final double HORIZON_SECONDS = 4 * 3600;

  /**
   * How long past levels are kept. This time is long enough to cover three compactions and the size
   * after each one.
   */
  public static final long KEPT_NANOS = 21 * 60 * Lookback.SECOND;

  /** A period is split into three parts, which takes four readings. */
  static final int ENOUGH_LEVELS = 4;

  /** A level is close to its limit from this fraction. */
  private static final double CLOSE = 0.8;

  /** A period of steady growth, and how far ahead it counts. */
  private record Window(long seconds, double horizonSeconds) {}

  /** One minute can be a single download, so it counts only if there is no time to watch longer. */
  private static final List<Window> WINDOWS =
      List.of(
          new Window(1200, HORIZON_SECONDS),
          new Window(600, HORIZON_SECONDS),
          new Window(300, HORIZON_SECONDS),
          new Window(Thresholds.TREND_NANOS / Lookback.SECOND, HORIZON_SECONDS),
          new Window(60, 480));

  /** These fit into a check. The longer one is for a program that writes in bursts. */
  private static final List<Window> BRIEF_WINDOWS =
      List.of(new Window(6, 900), new Window(18, 900));

  /**
   * Returns the most urgent forecast, or empty without steady growth. A level that only returns to
   * an earlier peak is part of a cycle, unless that peak was close to the limit.
   *
   * @param levels the readings, oldest first
   * @param free what is left now
   */
  public static Optional<Growth> of(List<? extends Level> levels, double free) {
    return soonest(WINDOWS, levels, free);
  }

  /** Works like {@link #of}, from the last seconds. Use it only for what is nearly used up. */
  public static Optional<Growth> brief(List<? extends Level> levels, double free) {
    return soonest(BRIEF_WINDOWS, levels, free);
  }

  private static Optional<Growth> soonest(
      List<Window> windows, List<? extends Level> levels, double free) {
    return windows.stream()
        .flatMap(window -> over(window, levels, free).stream())
        .min(Comparator.comparingDouble(Growth::secondsLeft));
  }

  private static Optional<Growth> over(Window window, List<? extends Level> levels, double free) {
    long nanos = window.seconds * Lookback.SECOND;
    if (levels.isEmpty() || levels.getLast().nanos() - levels.getFirst().nanos() < nanos) {
      return Optional.empty();
    }
    Level now = levels.getLast();
    long from = now.nanos() - nanos;
    double rate = steadyRate(levels, from);
    double peak =
        levels.stream()
            .filter(each -> each.nanos() - from < 0)
            .mapToDouble(Level::used)
            .max()
            .orElse(0);
    boolean cycle =
        peak > now.used() - rate * window.seconds / 2 && peak < CLOSE * (now.used() + free);
    return rate > 0 && free / rate < window.horizonSeconds && !cycle
        ? Optional.of(new Growth(free / rate, rate, nanos))
        : Optional.empty();
  }

  /** Returns whether only seconds are left. */
  public boolean imminent() {
    return secondsLeft < Thresholds.WINDOW_NANOS / 1e9;
  }

  /** Returns a phrase that starts with "will be full in". */
  public String text() {
    return "will be full in %s at the rate of the last %s"
        .formatted(ValueText.seconds(secondsLeft), ValueText.nanos(overNanos));
  }

  /**
   * Returns the mean growth per second, or 0 if the growth was not steady or there are too few
   * samples.
   */
  static double steadyRate(List<? extends Level> levels, long from) {
    long to = levels.getLast().nanos();
    if (levels.stream().filter(level -> level.nanos() - from >= 0).count() < ENOUGH_LEVELS) {
      return 0;
    }
    double first = at(levels, from);
    double grown = levels.getLast().used() - first;
    double before = first;
    for (int third = 1; third <= 3; third++) {
      double after = at(levels, from + (to - from) * third / 3);
      if (!(after - before > Thresholds.STEADY_SHARE * grown / 3)) {
        return 0;
      }
      before = after;
    }
    return grown / ((to - from) / 1e9);
  }

  /** Returns the interpolated level at the given time. */
  private static double at(List<? extends Level> levels, long nanos) {
    Level before = levels.getFirst();
    for (Level level : levels) {
      if (level.nanos() - nanos >= 0) {
        long apart = level.nanos() - before.nanos();
        double part = apart == 0 ? 1 : (double) (nanos - before.nanos()) / apart;
        return before.used() + part * (level.used() - before.used());
      }
      before = level;
    }
    return before.used();
  }
}
