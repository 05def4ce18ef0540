package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.common.timing.ElectionLaw;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.Pause;
import io.etcdprobe.core.watch.member.EtcdMetric;
import io.etcdprobe.core.watch.member.MetricsReading;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;

/**
 * The expected leadership losses per day of a member, from the observed stalls of its disk and
 * process. Each stall counts with the probability that it costs a leader its leadership ({@link
 * ElectionLaw}). The sum is scaled from the time watched to a day. A follower counts for the part
 * of the time in which it may become leader. Without a spare member, the loss of one costs the
 * quorum, and every member counts in full.
 */
final class LeadershipRisk {

  private static final double DAY_SECONDS = 86_400;

  /** Shortest observation. In less time, a single stall would become thousands a day. */
  private static final double ENOUGH_SECONDS = 10;

  private LeadershipRisk() {}

  /** Expected losses per day; 0 without a stall. */
  static double lossesPerDay(MemberWindow member, Facts facts) {
    ClusterWindow cluster = facts.window();
    ElectionTiming timing = cluster.timing(member);
    List<MetricsReading> readings =
        Lookback.answers(member.metrics(), cluster.nowNanos(), Long.MAX_VALUE);
    if (readings.size() < 2 || cluster.voters() < 2) {
      return 0;
    }
    double watched =
        (member.metrics().getLast().endNanos() - member.metrics().getFirst().endNanos()) / 1e9;
    double losses = 0;
    int voters = Math.min(ElectionLaw.MOST_MEMBERS, cluster.voters());
    double atRisk = timing.leadershipAtRiskNanos() / 1e9;
    List<Pause> pauses = facts.of(member).pauses();
    for (Lookback.Step step :
        Lookback.slowSteps(
            member, EtcdMetric.WAL_FSYNC, cluster.nowNanos(), Long.MAX_VALUE, atRisk)) {
      double length =
          Lookback.slowest(member, EtcdMetric.WAL_FSYNC, cluster.nowNanos(), step) * 1e9;
      boolean disk = pauses.stream().noneMatch(pause -> pause.overlaps(step));
      if (disk && length >= timing.leadershipAtRiskNanos()) {
        losses += loss(length, timing, voters);
      }
    }
    boolean spare = facts.quorum().margin() > 0;
    double leads = cluster.leads(member) || !spare ? 1 : 1.0 / cluster.voters();
    double ofDisk = watched < ENOUGH_SECONDS ? 0 : losses / watched;
    return (ofDisk + ofPauses(pauses, member, timing, voters)) * leads * DAY_SECONDS;
  }

  /**
   * Losses per second by pauses. Pauses show in answers, which are kept for a shorter time than
   * metrics.
   */
  private static double ofPauses(
      List<Pause> pauses, MemberWindow member, ElectionTiming timing, int voters) {
    if (pauses.isEmpty()) {
      return 0;
    }
    double watched =
        (member.raft().getLast().endNanos() - member.raft().getFirst().endNanos()) / 1e9;
    double losses = 0;
    for (Pause pause : pauses) {
      losses += loss(pause.aboutNanos(), timing, voters);
    }
    return watched < ENOUGH_SECONDS ? 0 : losses / watched;
  }

  private static double loss(double stallNanos, ElectionTiming timing, int voters) {
    // Rounded to a hundredth of a second: smaller differences do not matter for the result.
    long nanos = Math.round(Math.min(stallNanos, 1e12) / 1e7) * 10_000_000L;
    return ElectionLaw.leadershipLossProbability(nanos, timing, voters);
  }
}
