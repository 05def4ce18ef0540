package io.etcdprobe.core.risk;

import io.etcdprobe.core.common.stall.Periodicity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds out whether stalls follow a schedule. */
final class Schedules {

  private static final Duration DAY = Duration.ofDays(1);

  /** Three random times of day are this close to each other in 1 of 1,700 cases. */
  private static final Duration SAME_TIME = Duration.ofMinutes(10);

  private static final int LEAST_DAYS = 3;

  /** A job's stalls are at most this far apart. */
  private static final Duration ONE_RUN = Duration.ofHours(1);

  private Schedules() {}

  /** Returns the schedule of slots with stalls, oldest first, or null if they show none. */
  static MemberRisk.@Nullable Schedule of(List<Slot> slots) {
    List<Instant> runs = starts(slots, ONE_RUN);
    if (runs.size() >= LEAST_DAYS
        && runs.stream().allMatch(each -> isSameTime(each, runs.getLast()))) {
      return new MemberRisk.Schedule(DAY, runs.getLast());
    }
    List<Instant> starts = starts(slots, Duration.ZERO);
    double slotSeconds = slots.stream().mapToDouble(Slot::seconds).max().orElse(0);
    return Periodicity.of(
            starts.stream().map(each -> each.toEpochMilli() * 1_000_000).toList(),
            Math.round(3e9 * slotSeconds))
        .map(
            each -> new MemberRisk.Schedule(Duration.ofNanos(each.periodNanos()), starts.getLast()))
        .orElse(null);
  }

  /** Returns when each run of slots begins. */
  private static List<Instant> starts(List<Slot> slots, Duration gap) {
    return IntStream.range(0, slots.size())
        .filter(i -> i == 0 || slots.get(i - 1).to().plus(gap).isBefore(slots.get(i).from()))
        .mapToObj(i -> slots.get(i).from())
        .toList();
  }

  private static boolean isSameTime(Instant one, Instant other) {
    long apart = Math.floorMod(Duration.between(one, other).toSeconds(), DAY.toSeconds());
    return Math.min(apart, DAY.toSeconds() - apart) <= SAME_TIME.toSeconds();
  }
}
