package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.common.storage.Headroom;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.member.Buckets;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.HostShortage;
import io.etcdprobe.core.watch.fact.PathState;
import io.etcdprobe.core.watch.fact.ServerErrors;
import io.etcdprobe.core.watch.fact.Supplies;
import io.etcdprobe.core.watch.fact.WalSyncs;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides whether the verdict "no problems found" is final, so that watching longer would not help.
 * The verdict is final when every diagnosis rule has had enough responses to detect a problem, and
 * no response shows a symptom. More responses like these would give the same verdict.
 *
 * <p>The verdict is never final while any type of request to a member fails, is denied or is not
 * supported. It is also not final while the member list contains a member that is not watched or
 * was never started.
 */
public final class SettledVerdict {

  /**
   * The time that the probe needs for its two slow checks. It must evaluate the links between
   * followers, and detect whether a growing database will soon be full.
   */
  private static final long TRENDS_NANOS = Thresholds.TREND_NANOS + Thresholds.FRESH_NANOS;

  /**
   * The approximate interval at which etcd records round-trip times between members
   * (rafthttp/probing_status.go).
   */
  private static final long ROUND_TRIPS_NANOS = 25 * Lookback.SECOND;

  /** The calm that must follow a blip, so that a delay that recurs every 2s is seen again. */
  private static final long CALM_NANOS = 2 * Lookback.SECOND;

  private SettledVerdict() {}

  /**
   * Returns how long a watch must run before it may stop early, in nanoseconds. {@code lengthNanos}
   * is the duration that the user requested.
   *
   * <p>A short watch may stop at any time. A long watch must run for a minimum time, because some
   * problems take minutes to detect. These problems are database growth and slow links between
   * followers.
   */
  public static long neededNanos(long lengthNanos) {
    return lengthNanos < ROUND_TRIPS_NANOS ? 0 : Math.min(lengthNanos, TRENDS_NANOS);
  }

  /**
   * Returns whether the verdict "no problems found" is final, based on the responses so far.
   *
   * @param written whether the probe sends test writes. If it does, the verdict also needs enough
   *     responses to these writes
   * @param intervalNanos the polling interval. Each type of regular request must have had a
   *     response within the last 1.5 intervals
   */
  public static boolean is(Facts facts, boolean written, long intervalNanos) {
    ClusterWindow cluster = facts.window();
    return complete(cluster)
        && cluster.leaderChangesNanos().isEmpty()
        && cluster.members().stream()
            .allMatch(member ->
                answered(member, written)
                    && answersNow(member, written, cluster.nowNanos() - 3 * intervalNanos / 2)
                    && inTime(member, facts)
                    && (synced(member) || !committed(member, cluster) || facts.of(member).unsafe())
                    && fastDisk(member, cluster)
                    && hasRoom(member))
        && noSymptoms(facts);
  }

  /**
   * Returns whether every member has served reads and writes without a late heartbeat's delay in
   * the last {@code nanos}, and the latest ones within half a heartbeat interval.
   */
  public static boolean steady(Facts facts, long nanos) {
    ClusterWindow cluster = facts.window();
    return complete(cluster)
        && cluster.members().stream()
            .allMatch(member ->
                !member.metrics().isEmpty()
                    && member.metrics().getLast().ok()
                    && Stream.of(
                            member.raft(), member.canary().linearizable(), member.canary().puts())
                        .allMatch(results -> steady(results, member, cluster, nanos)))
        && noSymptoms(facts);
  }

  private static boolean steady(
      List<? extends ReadResult<?>> results,
      MemberWindow member,
      ClusterWindow cluster,
      long nanos) {
    ElectionTiming timing = cluster.timing(member);
    long distance = member.distanceNanos();
    return !results.isEmpty()
        && results.getLast().ok()
        && results.getLast().nanos() < distance + timing.heartbeatNanos() / 2
        && results.stream()
            .skip(1) // The first response includes the handshake.
            .filter(each -> cluster.nowNanos() - each.endNanos() < nanos)
            .allMatch(each -> each.ok() && each.nanos() < distance + timing.lateHeartbeatNanos());
  }

  /** Returns whether no disk, host, error counter or link shows the first sign of a problem. */
  private static boolean noSymptoms(Facts facts) {
    ClusterWindow cluster = facts.window();
    return cluster.members().stream()
        .allMatch(member ->
            !oftenSlow(member, cluster)
                && !stallsOften(member, cluster)
                && !HostShortage.of(member, cluster.nowNanos()).serious()
                && !ServerErrors.any(member, cluster)
                && facts.of(member).paths().stream().allMatch(SettledVerdict::lossless));
  }

  /** Returns whether more than one recent fsync was slow, and more than 1% of those around it. */
  private static boolean oftenSlow(MemberWindow member, ClusterWindow cluster) {
    Buckets syncs =
        Lookback.sum(
            Lookback.slowSteps(
                member,
                EtcdMetric.WAL_FSYNC,
                cluster.nowNanos(),
                Thresholds.FRESH_NANOS,
                WalSyncs.SLOW_SECONDS));
    return syncs != null
        && syncs.surelyOver(WalSyncs.SLOW_SECONDS) > Math.max(1, syncs.count() / 100);
  }

  private static boolean complete(ClusterWindow cluster) {
    return !cluster.members().isEmpty()
        && cluster.leader().isPresent()
        && cluster.membership().unwatched().isEmpty()
        && cluster.membership().neverStarted().isEmpty();
  }

  private static boolean answered(MemberWindow member, boolean written) {
    return enough(member.raft(), Thresholds.ENOUGH_RESPONSES)
        && enough(member.metrics(), synced(member) ? 2 : Thresholds.ENOUGH_SAMPLES)
        && enough(member.canary().linearizable(), Thresholds.ENOUGH_SAMPLES)
        && (!written || enough(member.canary().puts(), Thresholds.ENOUGH_SAMPLES))
        // One status response and one serializable read are enough. The requests above return the
        // same data, and they are sent more often.
        && enough(member.status(), 1)
        && enough(member.canary().serializable(), 1);
  }

  /**
   * Returns whether an fsync was counted. It takes more pages to show that a member never syncs.
   */
  private static boolean synced(MemberWindow member) {
    MetricsReading last = Lookback.last(member.metrics());
    MetricsReading first = last == null ? null : member.metrics().getFirst().answer();
    Buckets syncs =
        last == null || first == null ? null : last.histogramGrowth(EtcdMetric.WAL_FSYNC, first);
    return syncs != null && syncs.count() > 0;
  }

  private static boolean committed(MemberWindow member, ClusterWindow cluster) {
    return Lookback.growthOf(
            member, EtcdMetric.PROPOSALS_COMMITTED, cluster.nowNanos(), Thresholds.FRESH_NANOS)
        > 0;
  }

  private static <T> boolean enough(List<ReadResult<T>> results, int least) {
    return results.size() >= least && results.stream().allMatch(ReadResult::ok);
  }

  /**
   * Returns whether the probe has completed every type of regular request since the given time. The
   * types are Raft state, metrics, test read and, if enabled, test write.
   */
  private static boolean answersNow(MemberWindow member, boolean written, long since) {
    return member.raft().getLast().endNanos() - since >= 0
        && member.metrics().getLast().endNanos() - since >= 0
        && member.canary().linearizable().getLast().endNanos() - since >= 0
        && (!written || member.canary().puts().getLast().endNanos() - since >= 0);
  }

  /**
   * Returns whether all of a member's responses were on time. A response is on time if no diagnosis
   * rule would count it as late.
   */
  private static boolean inTime(MemberWindow member, Facts facts) {
    ElectionTiming timing = facts.window().timing(member);
    long distance = member.distanceNanos();
    long slow = distance + timing.heartbeatNanos() / 2;
    long stalled = distance + timing.lateHeartbeatNanos();
    // The second response needs no new connection, so a cold JVM does not explain a long wait.
    return member.raft().get(1).nanos() < stalled
        && Math.max(member.canary().putWaitingNanos(), member.canary().linearizableWaitingNanos())
            < stalled
        // The result shows the latest read, so nothing excuses that one.
        && member.canary().linearizable().getLast().nanos() < distance + timing.heartbeatNanos()
        && within(member.raft(), distance + Thresholds.VERY_LATE_NANOS, stalled, facts)
        && within(member.canary().linearizable(), slow, stalled, facts)
        && within(member.canary().puts(), slow, stalled, facts);
  }

  /**
   * Returns whether the responses were faster than {@code limitNanos}, or were delayed by the probe
   * itself. A blip is allowed too: one response in eight may be late, if that was 2s ago. Nothing
   * excuses a wait of {@code stalledNanos}, because a probe is often late while it starts, and the
   * member may have paused at the same time.
   */
  private static <T> boolean within(
      List<ReadResult<T>> results, long limitNanos, long stalledNanos, Facts facts) {
    List<ReadResult<T>> warm = results.stream().skip(Thresholds.WARM_UP_RESPONSES).toList();
    Predicate<ReadResult<T>> late =
        each -> each.nanos() >= limitNanos && !facts.probe().recentlyExplains(each.nanos());
    return warm.stream().allMatch(each -> each.nanos() < stalledNanos)
        && warm.stream().filter(late).count() * Thresholds.ENOUGH_RESPONSES <= warm.size()
        && warm.stream()
            .filter(late)
            .allMatch(each -> facts.window().nowNanos() - each.endNanos() >= CALM_NANOS);
  }

  /** It takes longer to see whether a nearly full volume is filling up. */
  private static boolean hasRoom(MemberWindow member) {
    HostReading host = Lookback.last(member.local().host());
    return host == null || Supplies.of(host).stream().noneMatch(Headroom::tight);
  }

  private static boolean lossless(PathState state) {
    return state.path().stuck(1).isEmpty() && state.loss().lost() == 0;
  }

  private static boolean fastDisk(MemberWindow member, ClusterWindow cluster) {
    return atMostABlip(member, EtcdMetric.WAL_FSYNC, WalSyncs.SLOW_SECONDS, cluster)
        && atMostABlip(member, EtcdMetric.BACKEND_COMMIT, WalSyncs.SLOW_COMMIT_SECONDS, cluster);
  }

  /**
   * Allows one slow call that was shorter than two heartbeat intervals, if no other has followed.
   */
  private static boolean atMostABlip(
      MemberWindow member, String metric, double slowSeconds, ClusterWindow cluster) {
    long now = cluster.nowNanos();
    var steps =
        Lookback.slowSteps(member, metric, now, Thresholds.LONG_WINDOW_NANOS, slowSeconds).stream()
            .filter(step -> step.events().surelyOver(slowSeconds) > 0)
            .toList();
    Buckets calls = Lookback.sum(steps);
    return calls == null
        || (calls.surelyOver(slowSeconds) == 1
            && calls.maybeOver(cluster.timing(member).lateHeartbeatNanos() / 1e9) == 0
            && member.metrics().getLast().endNanos() - steps.getLast().toNanos() >= CALM_NANOS);
  }

  /**
   * Returns whether the member's fsyncs have often taken longer than two heartbeat intervals since
   * its process started.
   */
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
