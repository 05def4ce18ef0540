package io.etcdprobe.lab.backtest;

import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleSupplier;
import java.util.function.DoubleUnaryOperator;
import java.util.random.RandomGenerator;

/**
 * How one member behaves during a run.
 *
 * @param amount the delay of each fsync in milliseconds, or the loss in percent; otherwise 0
 * @param stalls its stalls, the earliest first
 */
record Habit(Kind kind, double amount, List<Stall> stalls) {

  enum Kind {
    HEALTHY,
    STEADILY_SLOW,
    RARE_LONG_STALLS,
    FREQUENT_SHORT_STALLS,
    WORSENING,
    SCHEDULED,
    PAUSES,
    LOSSY_LINK,
    REPAIRED
  }

  /** A stall of the disk, or a pause. Both times are in seconds. */
  record Stall(double at, double length) {}

  /** Draws a habit for a run of some seconds. */
  static Habit draw(RandomGenerator random, double seconds) {
    Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
    double size = random.nextDouble();
    double calm = random.nextDouble();
    return switch (kind) {
      case HEALTHY -> new Habit(kind, 0, List.of());
      case STEADILY_SLOW -> new Habit(kind, 12 + 28 * size, List.of());
      case LOSSY_LINK -> new Habit(kind, 2 + 8 * size, List.of());
      case RARE_LONG_STALLS ->
          stalling(kind, random, 0, seconds, gaps(random, 30 + 30 * calm), _ -> 0.9 + 1.6 * size);
      case FREQUENT_SHORT_STALLS ->
          stalling(kind, random, 0, seconds, gaps(random, 3 + 5 * calm), _ -> 0.2 + 0.25 * size);
      case WORSENING ->
          stalling(
              kind,
              random,
              0,
              seconds,
              gaps(random, 10 + 10 * calm),
              at -> 0.1 + (0.7 + size) * at / seconds);
      case SCHEDULED -> stalling(kind, random, -60 * calm, seconds, () -> 60, _ -> 0.6 + size);
      case PAUSES ->
          stalling(kind, random, 0, seconds, gaps(random, 15 + 30 * calm), _ -> 0.4 + 1.2 * size);
      case REPAIRED -> {
        double from = 75 + 60 * calm;
        yield stalling(kind, random, from, from + 11 + 40 * size, () -> 10, _ -> 2 + 3 * size);
      }
    };
  }

  private static DoubleSupplier gaps(RandomGenerator random, double mean) {
    return () -> mean * random.nextExponential();
  }

  private static Habit stalling(
      Kind kind,
      RandomGenerator random,
      double from,
      double to,
      DoubleSupplier gap,
      DoubleUnaryOperator length) {
    List<Stall> stalls = new ArrayList<>();
    for (double at = from + gap.getAsDouble(); at < to; at += gap.getAsDouble()) {
      stalls.add(new Stall(at, length.applyAsDouble(at) * Math.exp(0.25 * random.nextGaussian())));
    }
    return new Habit(kind, 0, stalls);
  }
}
