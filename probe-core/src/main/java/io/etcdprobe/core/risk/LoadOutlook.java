package io.etcdprobe.core.risk;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.watch.heatmap.Heatmap;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The load that was measured, and where it leads.
 *
 * @param unit what the load counts
 * @param peak the highest load per second over five minutes. For counters, it is the mean
 * @param usual the median load per second
 * @param member the member whose fdatasync slowed down most under load; null if the load hardly
 *     varied
 * @param usualFsyncNanos its mean fdatasync up to the usual load, in nanoseconds; null without that
 *     member
 * @param peakFsyncNanos its mean fdatasync from three quarters of the peak load, in nanoseconds;
 *     null without that member
 * @param untilQuota when the largest database reaches its quota, in nanoseconds; null unless it has
 *     grown steadily for a day, and for a tenth of that time
 */
public record LoadOutlook(
    Unit unit,
    double peak,
    double usual,
    @Nullable String member,
    @Nullable Long usualFsyncNanos,
    @Nullable Long peakFsyncNanos,
    @Nullable Duration untilQuota) {

  /** What a load counts. */
  public enum Unit implements Keyed {
    /** The proposals that the cluster committed. */
    WRITES,
    /** The WAL fdatasync calls of the busiest member. One call can save several writes. */
    FSYNCS
  }

  private static final int REACH = 10;
  private static final int PARTS = 3;

  private record Effect(String member, double usualNanos, double peakNanos) {}

  static @Nullable LoadOutlook of(Measurements measured, List<MemberOutlook> members) {
    List<Block> all = members.stream().flatMap(each -> Block.of(each.slots()).stream()).toList();
    if (all.isEmpty()) {
      return null;
    }
    double peak = Block.quantile(all, Block::load, 1);
    double usual = Block.quantile(all, Block::load, 0.5);
    Optional<Effect> effect =
        members.stream()
            .filter(_ -> peak >= 1.5 * usual)
            .flatMap(each -> effect(each, usual, peak).stream())
            .max(Comparator.comparingDouble(each -> each.peakNanos - each.usualNanos));
    return new LoadOutlook(
        measured.source() == Measurements.Source.PROMETHEUS ? Unit.WRITES : Unit.FSYNCS,
        peak,
        usual,
        effect.map(Effect::member).orElse(null),
        effect.map(each -> Math.round(each.usualNanos)).orElse(null),
        effect.map(each -> Math.round(each.peakNanos)).orElse(null),
        untilQuota(measured.sizes()));
  }

  private static Optional<Effect> effect(MemberOutlook member, double usual, double peak) {
    List<Block> blocks = Block.of(member.steadySlots());
    List<Block> low = blocks.stream().filter(each -> each.load() <= usual).toList();
    List<Block> high = blocks.stream().filter(each -> each.load() >= 0.75 * peak).toList();
    return low.isEmpty() || high.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Effect(
                member.name(),
                Block.quantile(low, Block::meanNanos, 0.5),
                Block.quantile(high, Block::meanNanos, 0.5)));
  }

  /**
   * Extends the growth since the last defragmentation. The file must have grown in each third of
   * that time, because one that has stopped growing reuses its free pages.
   */
  private static @Nullable Duration untilQuota(List<Measurements.Size> sizes) {
    int first = sizes.size() - 1;
    while (first > 0 && sizes.get(first - 1).bytes() <= sizes.get(first).bytes()) {
      first--;
    }
    if (first < 0) {
      return null;
    }
    Measurements.Size start = sizes.get(first);
    Measurements.Size end = sizes.getLast();
    long seconds = Duration.between(start.time(), end.time()).toSeconds();
    double growth = end.bytes() - start.bytes();
    double before = start.bytes();
    for (int part = 1; part <= PARTS; part++) {
      Instant until = start.time().plusSeconds(seconds * part / PARTS);
      double bytes =
          sizes.stream()
              .skip(first)
              .filter(each -> !each.time().isAfter(until))
              .mapToDouble(Measurements.Size::bytes)
              .max()
              .orElse(before);
      if (bytes - before <= growth / PARTS / 3) {
        return null;
      }
      before = bytes;
    }
    double left = Math.max(0, end.quotaBytes() - end.bytes()) / growth * seconds;
    return seconds >= Heatmap.DAY.toSeconds() && left <= REACH * seconds
        ? Duration.ofSeconds(Math.round(left))
        : null;
  }
}
