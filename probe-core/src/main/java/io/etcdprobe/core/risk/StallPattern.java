package io.etcdprobe.core.risk;

import io.etcdprobe.core.common.timing.ElectionLaw;
import io.etcdprobe.core.common.timing.ElectionTiming;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Separates a member's stalls that keep coming from those that have not come back. */
final class StallPattern {

  /**
   * Some stalls in a slot.
   *
   * @param from the watched time until they began, in seconds. Gaps do not count
   * @param to the same until they ended
   */
  private record Seen(Slot slot, double from, double to, Stalls stalls) {

    double at() {
      return (from + to) / 2;
    }

    /** Returns a number that grows by two when the length doubles. */
    int level() {
      return (int) Math.floor(2 * Math.log((double) stalls.nanos()) / Math.log(2));
    }
  }

  /** The next stall is taken to be log-normal around an earlier one, with a sigma up to 0.4. */
  private static final double[] FACTORS = {0.5, 0.71, 1, 1.41, 2, 2.83};

  private static final double[] CHANCES = {0.097, 0.235, 0.336, 0.235, 0.082, 0.015};

  /** A few stalls close together say little about the gap until the next. */
  private static final double LEAST_GAP_SECONDS = 60;

  private static final double DAY_SECONDS = 86_400;

  private final double watched;
  private final List<Seen> all = new ArrayList<>();
  private final List<Seen> recurring = new ArrayList<>();

  /** Finds the pattern in slots, oldest first. */
  StallPattern(List<Slot> slots) {
    double at = 0;
    for (Slot slot : slots) {
      for (Stalls stalls : slot.stalls()) {
        double[] during = slot.during(stalls);
        all.add(new Seen(slot, at + during[0], at + during[1], stalls));
      }
      at += slot.seconds();
    }
    all.sort(Comparator.comparingDouble(Seen::at));
    watched = at;
    Map<Integer, Boolean> recurs = new HashMap<>();
    all.stream()
        .filter(each -> recurs.computeIfAbsent(each.level(), this::recurs))
        .forEach(recurring::add);
    if (count(recurring) < 2) {
      recurring.clear();
    }
  }

  /**
   * The longest stall has no longer one to recur with, so it is judged with those of half its
   * length.
   */
  private boolean recurs(int level) {
    List<Seen> longer = matching(each -> each.level() >= level);
    return recur(count(longer) > 1 ? longer : matching(each -> each.level() >= level - 2));
  }

  private List<Seen> matching(Predicate<Seen> test) {
    return all.stream().filter(test).toList();
  }

  private boolean recur(List<Seen> some) {
    long count = count(some);
    if (count < 2 || watched / count > RiskPolicy.RAREST.toSeconds()) {
      return false;
    }
    double quiet = watched - some.stream().mapToDouble(Seen::to).max().orElseThrow();
    return quiet <= RiskPolicy.QUIET_GAPS * Math.max(LEAST_GAP_SECONDS, longestGap(some));
  }

  /** Stalls within one slot are taken to be evenly spread. */
  private static double longestGap(List<Seen> some) {
    double gap = 0;
    for (int i = 1; i < some.size(); i++) {
      gap = Math.max(gap, some.get(i).at() - some.get(i - 1).at());
    }
    return gap > 0 || some.isEmpty()
        ? gap
        : (some.getFirst().to - some.getFirst().from) / count(some);
  }

  /** Returns the longest watched time between two stalls, in seconds. */
  double longestGap() {
    return longestGap(all);
  }

  private static long count(List<Seen> some) {
    return some.stream().mapToLong(each -> each.stalls.count()).sum();
  }

  /** Returns whether stalls of at least a length keep coming. */
  boolean recursFrom(double nanos) {
    return recur(recurring.stream().filter(each -> each.stalls.nanos() >= nanos).toList());
  }

  /** Returns the share of the time that the recurring stalls take. */
  double share() {
    return recurring.stream().mapToDouble(each -> each.stalls.seconds()).sum()
        / Math.max(1, watched);
  }

  /** Returns the slots with a recurring stall of the disk. */
  List<Slot> diskSlots() {
    return recurring.stream()
        .filter(each -> each.stalls.kind() == Stalls.Kind.DISK)
        .map(Seen::slot)
        .distinct()
        .toList();
  }

  /** Describes the stalls that keep coming, or returns null if there are none. */
  MemberRisk.@Nullable Recurring recurring(ElectionTiming timing, int voters) {
    if (recurring.isEmpty()) {
      return null;
    }
    long longest = recurring.stream().mapToLong(each -> each.stalls.nanos()).max().orElseThrow();
    return new MemberRisk.Recurring(
        mainKind(),
        count(recurring),
        count(recurring) * 3600 / Math.max(1, watched),
        longest,
        1 - (double) longest / timing.election().toNanos(),
        elections(timing, voters),
        recurring.getLast().slot.to(),
        schedule(longest),
        mostly(Slot::culprit),
        mostly(Slot::reason));
  }

  /** Returns what at least half of the slots with the longer stalls have in common, or null. */
  private @Nullable String mostly(Function<Slot, Optional<String>> fact) {
    long least = recurring.stream().mapToLong(each -> each.stalls.nanos()).max().orElse(0) / 2;
    List<Slot> slots =
        recurring.stream()
            .filter(each -> each.stalls.nanos() >= least)
            .map(Seen::slot)
            .distinct()
            .toList();
    return slots.stream()
        .flatMap(each -> fact.apply(each).stream())
        .collect(Collectors.groupingBy(each -> each, TreeMap::new, Collectors.counting()))
        .entrySet()
        .stream()
        .filter(each -> 2 * each.getValue() >= slots.size())
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(null);
  }

  private Stalls.Kind mainKind() {
    return recurring.stream()
        .collect(
            Collectors.groupingBy(
                each -> each.stalls.kind(),
                TreeMap::new,
                Collectors.summingDouble(each -> each.stalls.seconds())))
        .entrySet()
        .stream()
        .max(Map.Entry.comparingByValue())
        .orElseThrow()
        .getKey();
  }

  /** Tries the longest stalls first, because a job's stalls may be hidden among shorter ones. */
  private MemberRisk.@Nullable Schedule schedule(long longest) {
    for (double least : new double[] {0.7 * longest, 0.35 * longest, 0}) {
      MemberRisk.Schedule found =
          Schedules.of(
              recurring.stream()
                  .filter(each -> each.stalls.nanos() >= least)
                  .map(Seen::slot)
                  .distinct()
                  .toList());
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  /** Returns the elections in a day as the leader, if each stall meets new random timeouts. */
  private double elections(ElectionTiming timing, int voters) {
    double halfLife = Math.max(1, watched * RiskPolicy.HALF_LIFE);
    double weightedSeconds = halfLife / Math.log(2) * (1 - Math.pow(2, -watched / halfLife));
    // The more stalls were seen, the less the next can differ from all of them (Silverman's rule).
    double spread = Math.pow((double) count(recurring), -0.2);
    int members = Math.clamp(voters, 1, ElectionLaw.MAX_MEMBERS);
    double elections = 0;
    for (Seen each : recurring) {
      // A long slot has stalls of all ages.
      double weight =
          each.slot.seconds() > halfLife
              ? 1 / Math.max(1, watched)
              : Math.pow(2, (each.at() - watched) / halfLife) / Math.max(1, weightedSeconds);
      for (int i = 0; i < FACTORS.length; i++) {
        long nanos = Math.round(each.stalls.nanos() * Math.pow(FACTORS[i], spread));
        elections +=
            weight
                * each.stalls.count()
                * CHANCES[i]
                * ElectionLaw.leadershipLossProbability(nanos, timing, members);
      }
    }
    return elections * DAY_SECONDS;
  }

  /**
   * Describes the longest stalls in some slots, if they are longer than those that keep coming.
   *
   * @param slots all slots of the member, which may begin before those of this pattern
   */
  MemberRisk.@Nullable Past past(List<Slot> slots) {
    long longest = slots.stream().mapToLong(Slot::longestStallNanos).max().orElse(0);
    long known = recurring.stream().mapToLong(each -> each.stalls.nanos()).max().orElse(0);
    if (longest <= known) {
      return null;
    }
    long least = Math.max(known + 1, longest / 2);
    List<Slot> hit = slots.stream().filter(each -> each.longestStallNanos() >= least).toList();
    return new MemberRisk.Past(
        hit.stream()
            .flatMap(each -> each.stalls().stream())
            .filter(each -> each.nanos() >= least)
            .mapToLong(Stalls::count)
            .sum(),
        longest,
        hit.getLast().to());
  }
}
