package io.etcdprobe.core.risk;

import io.etcdprobe.core.common.timing.ElectionLaw;
import io.etcdprobe.core.common.timing.ElectionTiming;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Two weeks of one member, in steps of five minutes. A ranking sees the first week, and the second
 * is the truth.
 */
final class SimulatedMember {

  static final int WEEK = 7 * 288;
  static final int STEP_SECONDS = 300;

  enum Pattern {
    HEALTHY,
    STEADILY_SLOW,
    RARE_LONG_STALLS,
    FREQUENT_SHORT_STALLS,
    WORSENING,
    ON_A_SCHEDULE,
    PAUSES,
    LOSSY_LINK,
    REPAIRED
  }

  record Stall(Stalls.Kind kind, double seconds) {}

  /**
   * One step.
   *
   * @param meanSeconds the mean of the calls that are no stalls
   */
  record Step(long calls, double meanSeconds, List<Stall> stalls, boolean restart) {}

  final Pattern pattern;
  final List<Step> steps = new ArrayList<>();
  private final Random random;

  /**
   * Draws a member. Each has short stalls at random times, perhaps a nightly backup, and restarts.
   *
   * @param load the cluster's fdatasync calls per second in each step
   * @param diskSeconds the usual fdatasync of the cluster's kind of disk
   */
  SimulatedMember(Pattern pattern, double[] load, double diskSeconds, Random random) {
    this.pattern = pattern;
    this.random = random;
    double usual =
        pattern == Pattern.STEADILY_SLOW ? between(0.012, 0.04) : diskSeconds * between(0.85, 1.2);
    double hiccups = between(0.1, 30) / 288;
    int backup = random.nextBoolean() ? random.nextInt(280) : -10;
    int first = random.nextInt(WEEK * 3 / 4);
    int last = first + (int) between(1, 288);
    int period = List.of(12, 72, 288).get(random.nextInt(3));
    double rate = rate();
    double length = length();
    double drift = 0;
    for (int i = 0; i < 2 * WEEK; i++) {
      drift = 0.98 * drift + 0.02 * random.nextGaussian();
      boolean copying = i % 288 >= backup && i % 288 < backup + 6;
      boolean restart = random.nextDouble() < 1.0 / WEEK;
      List<Stall> stalls = new ArrayList<>();
      for (int n = poisson(hiccups + (copying ? 2 : 0)); n > 0; n--) {
        stalls.add(new Stall(Stalls.Kind.DISK, between(0.05, 0.45)));
      }
      if (restart) {
        stalls.add(new Stall(Stalls.Kind.DISK, between(0.5, 3)));
      }
      double grown = Math.max(0, (double) (i - first) / (WEEK - first));
      double factor =
          switch (pattern) {
            case WORSENING -> Math.min(2, grown);
            case ON_A_SCHEDULE -> (i + first) % period == 0 ? 1 : 0;
            case REPAIRED -> i >= first && i < last ? 1 : 0;
            default -> 1;
          };
      for (int n = poisson(rate * factor); n > 0; n--) {
        stalls.add(new Stall(kind(), length * Math.exp(0.35 * random.nextGaussian())));
      }
      double mean =
          usual
              * Math.exp(drift + 0.08 * random.nextGaussian())
              * (1 + load[i] / 300)
              * (copying ? 3 : 1);
      steps.add(
          new Step(Math.round(STEP_SECONDS * Math.min(load[i], 1 / mean)), mean, stalls, restart));
    }
  }

  /** Returns the pattern's stalls per step. */
  private double rate() {
    return switch (pattern) {
      case HEALTHY, STEADILY_SLOW -> 0;
      case RARE_LONG_STALLS -> between(0.5, 4) / 288;
      case FREQUENT_SHORT_STALLS -> between(1, 10);
      case WORSENING, PAUSES -> between(0.05, 1);
      case LOSSY_LINK -> between(0.5, 5);
      case ON_A_SCHEDULE, REPAIRED -> between(1, 5);
    };
  }

  /** Returns their median length in seconds. */
  private double length() {
    return switch (pattern) {
      case RARE_LONG_STALLS, REPAIRED -> between(1.2, 6);
      case FREQUENT_SHORT_STALLS, LOSSY_LINK -> between(0.2, 0.45);
      default -> between(0.4, 1.2);
    };
  }

  private Stalls.Kind kind() {
    return switch (pattern) {
      case PAUSES -> Stalls.Kind.PAUSE;
      case LOSSY_LINK -> Stalls.Kind.LINK;
      default -> Stalls.Kind.DISK;
    };
  }

  private double between(double least, double most) {
    return least * Math.pow(most / least, random.nextDouble());
  }

  private int poisson(double mean) {
    int count = 0;
    for (double time = random.nextExponential(); time < mean; time += random.nextExponential()) {
      count++;
    }
    return count;
  }

  private Stream<Stall> laterStalls() {
    return steps.subList(WEEK, 2 * WEEK).stream()
        .filter(each -> !each.restart)
        .flatMap(each -> each.stalls.stream());
  }

  /** Returns the elections of the second week if it led throughout. */
  double elections(ElectionTiming timing) {
    return laterStalls()
        .mapToDouble(each ->
            ElectionLaw.leadershipLossProbability(Math.round(each.seconds * 1e9), timing, 3))
        .sum();
  }

  /** Returns the seconds that a client with one write per second would lose in the second week. */
  double lostSeconds() {
    return laterStalls().mapToDouble(each -> Math.min(each.seconds, 1.4)).sum()
        + steps.subList(WEEK, 2 * WEEK).stream()
            .mapToDouble(each -> each.meanSeconds * STEP_SECONDS)
            .sum();
  }
}
