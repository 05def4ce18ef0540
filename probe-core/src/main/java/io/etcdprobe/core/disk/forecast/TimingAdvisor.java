package io.etcdprobe.core.disk.forecast;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.timing.ElectionTiming;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Recommends a heartbeat interval and election timeout. Future stalls are unknown, so the
 * recommendation includes a margin. The leader must survive a stall that is twice as long as the
 * longest observed stall. If a distribution was fitted to the stall lengths, the leader must also
 * survive a stall that is expected once a month. The election timeout is about ten heartbeat
 * intervals or more, as etcd's tuning guide recommends.
 */
public final class TimingAdvisor {

  private static final int SAFETY_FACTOR = 2;
  private static final double MONTH_NANOS = 30 * 86_400e9;
  private static final int HEARTBEATS = 10;
  private static final long ELECTION_STEP_MILLIS = 100;
  private static final long HEARTBEAT_STEP_MILLIS = 10;

  private TimingAdvisor() {}

  static TimingAdvice of(
      StallHistory history, ElectionTiming timing, int members, @Nullable StallTail tail) {
    return advise(
        history.longestNanos(),
        stallToTolerate(history, tail),
        history.exposureNanos(),
        timing,
        members);
  }

  /**
   * Returns the advice for stalls whose lengths are too rough to fit a distribution, as in etcd's
   * histogram.
   */
  public static TimingAdvice forLongest(
      long longestNanos, long watchedNanos, ElectionTiming timing, int members) {
    return advise(
        longestNanos, (double) SAFETY_FACTOR * longestNanos, watchedNanos, timing, members);
  }

  private static TimingAdvice advise(
      long longest, double stallToTolerate, long watchedNanos, ElectionTiming timing, int members) {
    String watched = LatencyText.of(watchedNanos);
    if (longest == 0) {
      return new TimingAdvice(timing, false, "there were no stalls in " + watched);
    }
    if (members < 3) {
      return new TimingAdvice(
          timing, false, "with fewer than 3 members, a stall cannot trigger an election");
    }
    String seen = "the longest stall in " + watched + " took " + LatencyText.of(longest);
    if (stallToTolerate <= timing.leadershipAtRiskNanos()) {
      return new TimingAdvice(
          timing,
          false,
          seen + ", and the current timing tolerates " + LatencyText.of(stallToTolerate));
    }
    ElectionTiming advised = tolerating(stallToTolerate, timing);
    if (advised == null) {
      return new TimingAdvice(
          null,
          true,
          seen + ", and no timing that etcd accepts tolerates " + LatencyText.of(stallToTolerate));
    }
    return new TimingAdvice(
        advised,
        true,
        seen
            + "; this timing tolerates "
            + LatencyText.of(stallToTolerate)
            + ", but replacing a dead leader then takes "
            + LatencyText.of(advised.election().toNanos())
            + " or more");
  }

  /**
   * Returns the smallest heartbeat interval and election timeout at which a stall of {@code nanos}
   * cannot trigger an election. Both values are at least as high as their current settings. Returns
   * null if the values would be higher than etcd allows.
   */
  private static @Nullable ElectionTiming tolerating(double nanos, ElectionTiming present) {
    long least = Math.max(present.election().toMillis(), roundedUp(nanos, ELECTION_STEP_MILLIS));
    for (long election = least;
        election <= ElectionTiming.MAX_ELECTION.toMillis();
        election += ELECTION_STEP_MILLIS) {
      long heartbeat =
          Math.max(
              present.heartbeat().toMillis(),
              roundedUp(election * 1e6 / HEARTBEATS, HEARTBEAT_STEP_MILLIS));
      ElectionTiming timing =
          new ElectionTiming(Duration.ofMillis(heartbeat), Duration.ofMillis(election));
      if (timing.leadershipAtRiskNanos() >= nanos) {
        return timing;
      }
    }
    return null;
  }

  private static double stallToTolerate(StallHistory history, @Nullable StallTail tail) {
    double longest = history.longestNanos();
    if (tail == null) {
      return SAFETY_FACTOR * longest;
    }
    double aMonth = history.spells().size() * MONTH_NANOS / history.exposureNanos();
    double rare = Math.min(StallTail.REACH * longest, tail.exceededOnceIn(aMonth));
    return Math.max(SAFETY_FACTOR * longest, rare);
  }

  private static long roundedUp(double nanos, long stepMillis) {
    return (long) Math.ceil(nanos / 1e6 / stepMillis) * stepMillis;
  }
}
