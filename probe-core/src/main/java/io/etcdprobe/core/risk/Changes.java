package io.etcdprobe.core.risk;

import io.etcdprobe.core.risk.Comparison.Outcome;
import io.etcdprobe.core.risk.Comparison.Subject;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import org.apache.commons.statistics.distribution.HypergeometricDistribution;
import org.jspecify.annotations.Nullable;

/**
 * Compares a member with its own past.
 *
 * <p>The worse side must exceed each equally long part of the better side, so that a nightly job is
 * no change. For the stalled time that is by a factor of 2, and for the fdatasync at a similar load
 * by a factor of 1.5.
 *
 * <p>For stalls, Fisher's exact test on blocks of time must also rule out chance, and an
 * improvement must last for twice the longest earlier gap. For the fdatasync, three quarters of the
 * blocks must be beyond nine tenths of the earlier ones.
 */
final class Changes {

  private static final double LEAST_SECONDS = 1800;
  private static final int BLOCKS = 12;
  private static final double CHANCE = 0.005;
  private static final double STALL_FACTOR = 2;
  private static final double FSYNC_FACTOR = 1.5;

  /** If this many stalls were due and none came, that is no chance. */
  private static final int MISSED = 6;

  private static final int LEAST_BLOCKS = 3;

  /** How many changes of one subject are followed. */
  private static final int DEPTH = 3;

  private record Verdict(Outcome outcome, double waitSeconds) {
    static final Verdict SAME = new Verdict(Outcome.SAME, 0);

    static Verdict changed(boolean worse) {
      return new Verdict(worse ? Outcome.WORSE : Outcome.BETTER, 0);
    }
  }

  private Changes() {}

  /** Compares the slots before and after a time. A change of the stalls comes first. */
  static Comparison at(List<Slot> slots, Instant time) {
    List<Slot> before = Slot.until(slots, time);
    List<Slot> after = Slot.since(slots, time);
    Comparison stalls = compare(Subject.STALLS, before, after, time);
    Comparison fsync = compare(Subject.FSYNC, before, after, time);
    return stalls.changed() || (stalls.outcome() == Outcome.TOO_LITTLE_DATA && !fsync.changed())
        ? stalls
        : fsync;
  }

  /** Finds the latest change of a subject. Returns null if there is none. */
  static @Nullable Comparison latest(Subject subject, List<Slot> slots) {
    Comparison found = null;
    List<Slot> rest = slots;
    for (int depth = 0; depth < DEPTH; depth++) {
      Instant time = split(subject, rest);
      Comparison next =
          time == null
              ? null
              : compare(subject, Slot.until(rest, time), Slot.since(rest, time), time);
      if (next == null || !next.changed()) {
        break;
      }
      found = next;
      rest = Slot.since(rest, time);
    }
    return found;
  }

  private static Comparison compare(
      Subject subject, List<Slot> all, List<Slot> after, Instant time) {
    // A repair is compared with the fault, and not with the good time before that.
    Instant onset = split(subject, all);
    List<Slot> before =
        onset != null
                && judge(subject, Slot.until(all, onset), Slot.since(all, onset)).outcome
                    == Outcome.WORSE
            ? Slot.since(all, onset)
            : all;
    Verdict verdict = judge(subject, before, after);
    boolean changed = verdict.outcome == Outcome.BETTER || verdict.outcome == Outcome.WORSE;
    return new Comparison(
        time,
        verdict.outcome,
        changed ? subject : null,
        Comparison.Period.of(before),
        Comparison.Period.of(after),
        verdict.waitSeconds > 0
            ? Duration.ofMinutes((long) Math.ceil(verdict.waitSeconds / 60))
            : null);
  }

  private static Verdict judge(Subject subject, List<Slot> before, List<Slot> after) {
    if (Slot.seconds(before) < LEAST_SECONDS) {
      return new Verdict(Outcome.TOO_LITTLE_DATA, 0);
    }
    if (Slot.seconds(after) < LEAST_SECONDS) {
      return new Verdict(Outcome.TOO_LITTLE_DATA, LEAST_SECONDS - Slot.seconds(after));
    }
    return subject == Subject.STALLS ? byStalls(before, after) : byFsync(before, after);
  }

  private static Verdict byStalls(List<Slot> before, List<Slot> after) {
    Block then = Block.sum(before);
    Block now = Block.sum(after);
    double high = Math.max(then.stalled(), now.stalled());
    if (high == 0 || high < STALL_FACTOR * Math.min(then.stalled(), now.stalled())) {
      return Verdict.SAME;
    }
    double length =
        Math.max(Block.SHORTEST_SECONDS, Math.min(then.seconds(), now.seconds()) / BLOCKS);
    List<Block> earlier = Block.of(before, length);
    List<Block> later = Block.of(after, length);
    boolean worse = now.stalled() > then.stalled();
    List<Block> more = worse ? later : earlier;
    List<Block> fewer = worse ? earlier : later;
    boolean clear =
        high > STALL_FACTOR * highestMean(fewer.stream().map(Block::stalled).toList(), more.size())
            && differ(more, fewer, high);
    if (worse) {
      return clear ? Verdict.changed(true) : Verdict.SAME;
    }
    double gaps = 2 * new StallPattern(before).longestGap();
    if (clear && now.seconds() >= gaps) {
      return Verdict.changed(false);
    }
    long hit = earlier.stream().filter(each -> each.stalled() > 0).count();
    double needed = Math.max(gaps, MISSED * then.seconds() / hit);
    return hit >= 2 && needed > now.seconds()
        ? new Verdict(Outcome.TOO_LITTLE_DATA, needed - now.seconds())
        : Verdict.SAME;
  }

  /** Returns the highest mean of any run of a length, or the mean of all if they are fewer. */
  private static double highestMean(List<Double> values, int length) {
    int window = Math.min(length, values.size());
    double sum = 0;
    double highest = Double.NEGATIVE_INFINITY;
    for (int i = 0; i < values.size(); i++) {
      sum += values.get(i) - (i >= window ? values.get(i - window) : 0);
      highest = i + 1 >= window ? Math.max(highest, sum / window) : highest;
    }
    return highest;
  }

  /** Counts the blocks with any stall, and then those with many. */
  private static boolean differ(List<Block> more, List<Block> fewer, double highShare) {
    return DoubleStream.of(0, highShare / 2)
        .anyMatch(limit -> {
          int above = (int) more.stream().filter(each -> each.stalled() > limit).count();
          int others = (int) fewer.stream().filter(each -> each.stalled() > limit).count();
          return HypergeometricDistribution.of(
                      more.size() + fewer.size(), above + others, more.size())
                  .survivalProbability(above - 1)
              < CHANCE;
        });
  }

  private static Verdict byFsync(List<Slot> before, List<Slot> after) {
    List<Block> earlier = Block.of(before);
    List<Block> later = Block.of(after);
    Map<Integer, Double> usual = byLoad(earlier);
    List<Double> then = deviations(earlier, usual);
    List<Double> now = deviations(later, usual);
    if (now.size() < Math.max(LEAST_BLOCKS, later.size() / 10)) {
      return new Verdict(Outcome.TOO_LITTLE_DATA, 0);
    }
    double median = Block.quantile(now, each -> each, 0.5);
    double sign = Math.signum(median);
    List<Double> slower = median > 0 ? now : then;
    boolean clear =
        Block.quantile(now, each -> sign * each, 0.25)
                > Block.quantile(then, each -> sign * each, 0.9)
            && Block.quantile(slower, each -> each, 0.5)
                    - highestMean(median > 0 ? then : now, slower.size())
                >= Math.log(FSYNC_FACTOR);
    return clear ? Verdict.changed(median > 0) : Verdict.SAME;
  }

  /** Returns the median fdatasync for each class of load that has enough blocks. */
  private static Map<Integer, Double> byLoad(List<Block> blocks) {
    return blocks.stream().collect(Collectors.groupingBy(Block::loadClass)).entrySet().stream()
        .filter(each -> each.getValue().size() >= LEAST_BLOCKS)
        .collect(
            Collectors.toMap(
                Map.Entry::getKey, each -> Block.quantile(each.getValue(), Block::meanNanos, 0.5)));
  }

  private static List<Double> deviations(List<Block> blocks, Map<Integer, Double> usual) {
    return blocks.stream().map(each -> deviation(each, usual)).filter(Double::isFinite).toList();
  }

  /** Returns the logarithm of how much slower a block is than usual, or NaN at an unusual load. */
  private static double deviation(Block block, Map<Integer, Double> usual) {
    return Math.log(block.meanNanos() / usual.getOrDefault(block.loadClass(), Double.NaN));
  }

  /** Returns the time at which a step fits the data best, or null if there is too little data. */
  private static @Nullable Instant split(Subject subject, List<Slot> slots) {
    List<Block> blocks = Block.of(slots);
    Map<Integer, Double> usual = subject == Subject.FSYNC ? byLoad(blocks) : Map.of();
    double[] values =
        blocks.stream()
            // The root keeps one long stall from outweighing many short ones.
            .mapToDouble(each ->
                subject == Subject.FSYNC
                    ? deviation(each, usual)
                    : Math.sqrt(Math.sqrt(each.stalled())))
            .map(each -> Double.isNaN(each) ? 0 : each)
            .toArray();
    double mean = Arrays.stream(values).average().orElse(0);
    double sum = 0;
    double best = 0;
    Instant time = null;
    for (int i = 1; i < values.length; i++) {
      sum += values[i - 1] - mean;
      double gain = sum * sum / ((double) i * (values.length - i));
      if (gain > best) {
        best = gain;
        time = blocks.get(i).from();
      }
    }
    return time;
  }
}
