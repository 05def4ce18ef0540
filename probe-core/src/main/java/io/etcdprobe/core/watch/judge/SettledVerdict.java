package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.PathState;
import io.etcdprobe.core.watch.fact.ServerErrors;
import io.etcdprobe.core.watch.fact.WalSyncs;
import io.etcdprobe.core.watch.member.Buckets;
import io.etcdprobe.core.watch.member.EtcdMetric;
import io.etcdprobe.core.watch.member.MetricsReading;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;

/**
 * Whether a judgement without findings is settled: each rule has had as many answers as it needs to
 * suspect something, and none of them is of the kind that a rule counts. More answers of the same
 * kind would give the same verdict.
 *
 * <p>The judgement is never settled while a member fails, refuses or does not serve a source, or
 * while the cluster lists a member that is not watched or was never started.
 */
public final class SettledVerdict {

  /** By then links between followers are judged, and growth that fills a database soon. */
  private static final long TRENDS_NANOS = Thresholds.TREND_NANOS + Thresholds.FRESH_NANOS;

  /** etcd records the round trips between members about this often (rafthttp/probing_status.go). */
  private static final long ROUND_TRIPS_NANOS = 25 * Lookback.SECOND;

  private SettledVerdict() {}

  /**
   * How much of a watch of this length has to pass whatever the answers are, nanoseconds. Slow
   * links between followers and a database that grows show only over minutes, so a longer watch is
   * for them.
   */
  public static long neededNanos(long lengthNanos) {
    return lengthNanos < ROUND_TRIPS_NANOS ? 0 : Math.min(lengthNanos, TRENDS_NANOS);
  }

  /**
   * Whether the judgement of this window is settled.
   *
   * @param written whether members are asked to write, so that their answers to that are needed
   * @param intervalNanos between two questions to a source; a source whose last answer is older
   *     than one and a half of them does not answer
   */
  public static boolean is(Facts facts, boolean written, long intervalNanos) {
    ClusterWindow cluster = facts.window();
    return !cluster.members().isEmpty()
        && cluster.leader().isPresent()
        && cluster.leaderChangesNanos().isEmpty()
        && cluster.membership().unwatched().isEmpty()
        && cluster.membership().neverStarted().isEmpty()
        && cluster.members().stream()
            .allMatch(member ->
                answered(member, written)
                    && answersNow(member, written, cluster.nowNanos() - 3 * intervalNanos / 2)
                    && inTime(member, facts)
                    && quickDisk(member, cluster)
                    && !stallsOften(member, cluster)
                    && !ServerErrors.any(member, cluster)
                    && facts.of(member).paths().stream().allMatch(SettledVerdict::lossless));
  }

  private static boolean answered(MemberWindow member, boolean written) {
    return enough(member.raft(), Thresholds.ENOUGH_RESPONSES)
        && enough(member.metrics(), Thresholds.ENOUGH_SAMPLES)
        && enough(member.canary().linearizable(), Thresholds.ENOUGH_SAMPLES)
        && (!written || enough(member.canary().puts(), Thresholds.ENOUGH_SAMPLES))
        // The others show the same more often.
        && enough(member.status(), 1)
        && enough(member.canary().serializable(), 1);
  }

  private static <T> boolean enough(List<ReadResult<T>> results, int least) {
    return results.size() >= least && results.stream().allMatch(ReadResult::ok);
  }

  /** Whether the latest answers of the sources that are always asked came after this time. */
  private static boolean answersNow(MemberWindow member, boolean written, long since) {
    return member.raft().getLast().endNanos() - since >= 0
        && member.metrics().getLast().endNanos() - since >= 0
        && member.canary().linearizable().getLast().endNanos() - since >= 0
        && (!written || member.canary().puts().getLast().endNanos() - since >= 0);
  }

  /** Returns whether no response was so late that a rule would count it. */
  private static boolean inTime(MemberWindow member, Facts facts) {
    long slow =
        facts.window().timing(member).heartbeatNanos() / 2
            + Lookback.median(member.canary().serializable());
    return within(member.raft(), quickest(member.raft()) + Thresholds.VERY_LATE_NANOS, facts)
        && within(member.canary().linearizable(), slow, facts)
        && within(member.canary().puts(), slow, facts);
  }

  private static <T> boolean within(List<ReadResult<T>> results, long limitNanos, Facts facts) {
    return results.stream()
        .skip(Thresholds.WARM_UP_RESPONSES)
        .allMatch(result ->
            result.nanos() < limitNanos || facts.probe().recentlyExplains(result.nanos()));
  }

  private static boolean lossless(PathState state) {
    return state.path().stuck(1).isEmpty() && state.loss().lost() == 0;
  }

  private static <T> long quickest(List<ReadResult<T>> results) {
    return results.stream().mapToLong(ReadResult::nanos).min().orElse(0);
  }

  private static boolean quickDisk(MemberWindow member, ClusterWindow cluster) {
    long now = cluster.nowNanos();
    return Lookback.slowSteps(
                member,
                EtcdMetric.WAL_FSYNC,
                now,
                Thresholds.LONG_WINDOW_NANOS,
                WalSyncs.SLOW_SECONDS)
            .isEmpty()
        && Lookback.slowSteps(
                member,
                EtcdMetric.BACKEND_COMMIT,
                now,
                Thresholds.LONG_WINDOW_NANOS,
                WalSyncs.SLOW_COMMIT_SECONDS)
            .isEmpty();
  }

  /** Whether its disk has often stalled beyond 2H since its process started. */
  private static boolean stallsOften(MemberWindow member, ClusterWindow cluster) {
    MetricsReading reading = Lookback.last(member.metrics());
    Buckets syncs = reading == null ? null : reading.histogram(EtcdMetric.WAL_FSYNC);
    if (reading == null || syncs == null) {
      return false;
    }
    double runs = cluster.now().getEpochSecond() - reading.value(EtcdMetric.PROCESS_START);
    double late = cluster.timing(member).lateHeartbeatNanos() / 1e9;
    return syncs.surelyOver(late) * Thresholds.FREQUENT_STALL_SECONDS > runs;
  }
}
