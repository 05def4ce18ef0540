package io.etcdprobe.core.risk;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The sum of successive slots. Blocks have about equal lengths, so each has the same weight in a
 * statistic.
 *
 * @param seconds the time that its slots cover
 * @param meanNanos the mean of its fdatasync calls, above 0
 * @param stalled the share of the time in which the member stalled
 * @param load the mean of {@link Slot#load}
 */
record Block(Instant from, double seconds, double meanNanos, double stalled, double load) {

  static final double SHORTEST_SECONDS = 300;

  /** Returns blocks of five minutes. */
  static List<Block> of(List<Slot> slots) {
    return of(slots, SHORTEST_SECONDS);
  }

  /** Returns blocks of about a length. A short remainder is part of the last block. */
  static List<Block> of(List<Slot> slots, double seconds) {
    List<Block> blocks = new ArrayList<>();
    double left = Slot.seconds(slots);
    double covered = 0;
    int first = 0;
    for (int i = 0; i < slots.size(); i++) {
      covered += slots.get(i).seconds();
      left -= slots.get(i).seconds();
      if ((covered >= 0.9 * seconds && left >= seconds / 2) || i == slots.size() - 1) {
        blocks.add(sum(slots.subList(first, i + 1)));
        first = i + 1;
        covered = 0;
      }
    }
    return blocks;
  }

  /** Returns one block for all slots. There must be at least one. */
  static Block sum(List<Slot> slots) {
    double seconds = 0;
    double calls = 0;
    double nanos = 0;
    double stalled = 0;
    double work = 0;
    for (Slot slot : slots) {
      seconds += slot.seconds();
      calls += slot.fsyncs().count();
      nanos += (double) slot.fsyncs().count() * slot.fsyncs().meanNanos();
      stalled += slot.stalledSeconds();
      work += slot.load() * slot.seconds();
    }
    double length = Math.max(seconds, 1e-3);
    return new Block(
        slots.getFirst().from(),
        seconds,
        Math.max(1, nanos / calls),
        stalled / length,
        work / length);
  }

  /** Returns a number that is the same for loads within a factor of two. */
  int loadClass() {
    return Math.getExponent(Math.max(load, 0.5));
  }

  /** Returns a quantile of a value. There must be at least one element. */
  static <T> double quantile(List<T> all, ToDoubleFunction<T> value, double quantile) {
    double[] sorted = all.stream().mapToDouble(value).sorted().toArray();
    return sorted[(int) Math.round(quantile * (sorted.length - 1))];
  }
}
