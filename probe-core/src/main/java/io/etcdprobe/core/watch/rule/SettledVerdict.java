package io.etcdprobe.core.watch.rule;

import io.etcdprobe.core.watch.member.Buckets;
import io.etcdprobe.core.watch.member.EtcdMetric;
import io.etcdprobe.core.watch.member.MetricsReading;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.core.watch.window.PeerPath;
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

  /** The first answers are slow because the connections are new and our code is not compiled. */
  private static final int FIRST = 2;

  /** A disk that stalled at least once in this time on average may do so again before the end. */
  private static final double OFTEN_SECONDS = 600;

  /** By then links between followers are judged, and growth that fills a database soon. */
  private static final long TRENDS_NANOS = 185 * Lookback.SECOND;

  private SettledVerdict() {}

  /**
   * How much of a watch of this length has to pass whatever the answers are, nanoseconds. Slow
   * links between followers and a database that grows show only over minutes, so a longer watch is
   * for them.
   */
  public static long neededNanos(long lengthNanos) {
    return lengthNanos < RoundTripRule.APART_NANOS ? 0 : Math.min(lengthNanos, TRENDS_NANOS);
  }

  /**
   * Whether the judgement of this window is settled.
   *
   * @param written whether members are asked to write, so that their answers to that are needed
   * @param intervalNanos between two questions to a source; a source whose last answer is older
   *     than one and a half of them does not answer
   */
  public static boolean is(ClusterWindow cluster, boolean written, long intervalNanos) {
    return !cluster.members().isEmpty()
        && cluster.leader().isPresent()
        && cluster.leaderChangesNanos().isEmpty()
        && cluster.membership().unwatched().isEmpty()
        && cluster.membership().neverStarted().isEmpty()
        && cluster.members().stream()
            .allMatch(
                member ->
                    answered(member, written)
                        && answersNow(member, written, cluster.nowNanos() - 3 * intervalNanos / 2)
                        && inTime(member, cluster)
                        && quickDisk(member, cluster)
                        && !stallsOften(member, cluster)
                        && !LoadRule.anyFailed(member, cluster)
                        && member.local().paths(cluster.nowNanos()).stream()
                            .allMatch(SettledVerdict::lossless));
  }

  private static boolean answered(MemberWindow member, boolean written) {
    return enough(member.raft(), ProcessorTimeRule.ENOUGH)
        && enough(member.metrics(), ClockRule.ENOUGH)
        && enough(member.canary().linearizable(), NetworkRule.ENOUGH)
        && (!written || enough(member.canary().puts(), NetworkRule.ENOUGH))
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

  /**
   * Whether no answer was so late that a rule would count it. If the prober itself stood still for
   * half of that time, no rule would.
   */
  private static boolean inTime(MemberWindow member, ClusterWindow cluster) {
    long heartbeat = cluster.timing(member).heartbeatNanos();
    long own = 2 * cluster.ownDelayNanos();
    long alone = Lookback.median(member.canary().serializable());
    return latest(member.raft(), quickest(member.raft()))
            < Math.max(own, ProcessorTimeRule.VERY_LATE_NANOS)
        && latest(member.canary().linearizable(), alone) < Math.max(own, heartbeat / 2)
        && latest(member.canary().puts(), alone) < Math.max(own, heartbeat / 2);
  }

  private static <T> long quickest(List<ReadResult<T>> results) {
    return results.stream().mapToLong(ReadResult::nanos).min().orElse(0);
  }

  /** How much longer than usual the slowest answer took, nanoseconds. */
  private static <T> long latest(List<ReadResult<T>> results, long usual) {
    return results.stream().skip(FIRST).mapToLong(ReadResult::nanos).max().orElse(0) - usual;
  }

  private static boolean quickDisk(MemberWindow member, ClusterWindow cluster) {
    long now = cluster.nowNanos();
    return Lookback.slowSteps(
                member,
                EtcdMetric.WAL_FSYNC,
                now,
                DiskSlowRule.MINUTE_NANOS,
                Rules.SLOW_FSYNC_SECONDS)
            .isEmpty()
        && Lookback.slowSteps(
                member,
                EtcdMetric.BACKEND_COMMIT,
                now,
                DiskSlowRule.MINUTE_NANOS,
                DiskSlowRule.COMMIT_LIMIT)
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
    return syncs.surelyOver(late) * OFTEN_SECONDS > runs;
  }

  private static boolean lossless(PeerPath path) {
    return path.stuck(1).isEmpty() && path.loss(PathRule.STUCK).resent() == 0;
  }
}
