package io.etcdprobe.core.risk;

import io.etcdprobe.core.watch.heatmap.Heatmap;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The part of one member's data that says what comes next, and its statistics. */
final class MemberOutlook {

  private static final int CHART_PARTS = 7;

  private final String name;
  private final List<Slot> slots;
  private final @Nullable Comparison change;
  private final @Nullable Comparison stallTrend;
  private final @Nullable Comparison fsyncTrend;
  private final StallPattern pattern;

  /** The last day, or the time since the fdatasync changed if that is shorter. */
  private final List<Slot> recent;

  private final List<Block> blocks;

  /** The stalls before the user's change. */
  private final StallPattern earlier;

  MemberOutlook(Measurements.Member member, @Nullable Instant changedAt) {
    name = member.name();
    slots = Slot.since(Slot.since(member.slots(), member.joined()), changedAt);
    change = changedAt == null ? null : Changes.at(member.slots(), changedAt);
    earlier =
        new StallPattern(changedAt == null ? List.of() : Slot.until(member.slots(), changedAt));
    stallTrend = Changes.latest(Comparison.Subject.STALLS, slots);
    fsyncTrend = Changes.latest(Comparison.Subject.FSYNC, slots);
    pattern = new StallPattern(since(stallTrend));
    recent =
        since(fsyncTrend).stream()
            .filter(each -> each.to().plus(Heatmap.DAY).isAfter(slots.getLast().to()))
            .toList();
    blocks = Block.of(recent);
  }

  private List<Slot> since(@Nullable Comparison trend) {
    return trend == null ? slots : Slot.since(slots, trend.time());
  }

  String name() {
    return name;
  }

  List<Slot> slots() {
    return slots;
  }

  /** Returns the slots since the fdatasync last changed. */
  List<Slot> steadySlots() {
    return since(fsyncTrend);
  }

  StallPattern pattern() {
    return pattern;
  }

  @Nullable Comparison change() {
    return change;
  }

  /**
   * Returns how much more data must show that the user's change has ended the stalls of at least a
   * length. It is zero if none kept coming before, or if they have had time to return.
   */
  Duration unconfirmed(double leastNanos) {
    if (change == null
        || !earlier.recursFrom(leastNanos)
        || (change.changed() && change.subject() == Comparison.Subject.STALLS)) {
      return Duration.ZERO;
    }
    double left = RiskPolicy.QUIET_GAPS * earlier.longestGap() - Slot.seconds(slots);
    return change.needs() != null
        ? change.needs()
        : Duration.ofSeconds(Math.max(0, Math.round(left)));
  }

  /** Returns the change that belongs to a concern, or else any change. */
  @Nullable Comparison trend(MemberRisk.@Nullable Concern concern) {
    boolean disk =
        concern == MemberRisk.Concern.SLOW_DISK || concern == MemberRisk.Concern.SLOWER_DISK;
    return stallTrend == null || (disk && fsyncTrend != null) ? fsyncTrend : stallTrend;
  }

  Duration watched() {
    return Duration.ofSeconds(Math.round(Slot.seconds(slots)));
  }

  /** Returns a quantile of the recent five-minute means, or 0 without data. */
  double fsyncNanos(double quantile) {
    return blocks.isEmpty() ? 0 : Block.quantile(blocks, Block::meanNanos, quantile);
  }

  /** Returns whether the fdatasync has been twice as slow as before for some time. */
  boolean hasDoubledFor(Duration least) {
    Long before = fsyncTrend == null ? null : fsyncTrend.before().fsyncMeanNanos();
    return fsyncTrend != null
        && before != null
        && fsyncTrend.outcome() == Comparison.Outcome.WORSE
        && fsyncTrend.after().watched().compareTo(least) >= 0
        && fsyncNanos(0.5) >= 2 * before;
  }

  @Nullable Long meanNanos() {
    return recent.isEmpty() ? null : Math.round(Block.sum(recent).meanNanos());
  }

  @Nullable Long p99Nanos() {
    long[] rows = new long[Heatmap.ROWS];
    long calls = 0;
    for (Slot slot : recent) {
      List<Long> counts = slot.fsyncs().counts();
      for (int row = 0; row < counts.size(); row++) {
        rows[row] += counts.get(row);
        calls += counts.get(row);
      }
    }
    long faster = 0;
    for (int row = 0; calls > 0 && row < Heatmap.BOUNDS.size(); row++) {
      faster += rows[row];
      if (faster >= 0.99 * calls) {
        return Heatmap.BOUNDS.get(row);
      }
    }
    return null;
  }

  /** See {@link MemberRisk#chartNanos}. */
  List<Long> chart(Instant from, Instant to) {
    if (slots.size() < CHART_PARTS) {
      return List.of();
    }
    long[] longest = new long[CHART_PARTS];
    Arrays.fill(longest, -1);
    double part = Math.max(1, Duration.between(from, to).toMillis()) / (double) CHART_PARTS;
    for (Slot slot : slots) {
      int first = (int) (Duration.between(from, slot.from()).toMillis() / part);
      int last = (int) ((Duration.between(from, slot.to()).toMillis() - 1) / part);
      for (int i = first; i <= Math.min(last, CHART_PARTS - 1); i++) {
        longest[i] = Math.max(longest[i], slot.longestStallNanos());
      }
    }
    return Arrays.stream(longest).boxed().toList();
  }
}
