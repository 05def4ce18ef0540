package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the test requests that failed or were slow, but not from planned work or a late probe. */
public final class HarmedRequests {

  private static final int MOST_SECONDS = 4;

  private HarmedRequests() {}

  /** Returns those of the last 20s through a member. */
  public static Stream<ReadResult<Long>> of(MemberWindow member, Facts facts) {
    ClusterWindow cluster = facts.window();
    long slow = member.distanceNanos() + cluster.timing(member).lateHeartbeatNanos();
    return Stream.of(member.canary().puts(), member.canary().linearizable())
        .flatMap(HarmedRequests::warm)
        .filter(each -> cluster.nowNanos() - each.endNanos() <= Thresholds.EVENT_WINDOW_NANOS)
        .filter(each ->
            each.ok()
                ? each.nanos() >= slow
                : RequestWait.waited(each) || Objects.requireNonNull(each.error()).alarm())
        .filter(each -> !facts.probe().explains(each) && !planned(each, member, facts));
  }

  /** Returns the test requests through a member that fail for a client that waits that long. */
  public static Set<ReadResult<Long>> failed(MemberWindow member, long now, long limitNanos) {
    return Stream.of(member.canary().puts(), member.canary().linearizable())
        .flatMap(results -> RequestWait.failed(results, now, limitNanos).stream())
        .collect(Collectors.toSet());
  }

  /**
   * Returns whether a request through a member has just taken 1s, or has been waiting for that
   * long. That rules out OK even if an earlier problem, a busy machine or our own link may explain
   * it.
   */
  public static boolean justNow(MemberWindow member, Facts facts) {
    long now = facts.window().nowNanos();
    long waiting = facts.of(member).waitNanos();
    if (waiting >= Lookback.SECOND
        && !planned(ReadResult.answered(now - waiting, now, 0L), member, facts)) {
      return true;
    }
    return of(member, facts)
        .anyMatch(each ->
            each.nanos() >= Lookback.SECOND && now - each.endNanos() <= Thresholds.FRESH_NANOS);
  }

  /**
   * Returns whether requests were harmed in four of the last five seconds, some through this
   * member. Packet loss spares too many for five in a row, and one hiccup delays many in the same
   * second.
   */
  public static boolean often(MemberWindow member, Facts facts) {
    return secondsAgo(member, facts).findAny().isPresent()
        && facts.window().members().stream()
                .flatMap(each -> secondsAgo(each, facts))
                .distinct()
                .count()
            >= MOST_SECONDS;
  }

  private static Stream<Long> secondsAgo(MemberWindow member, Facts facts) {
    return of(member, facts)
        .map(each -> facts.window().nowNanos() - each.endNanos())
        .filter(age -> age < Thresholds.FRESH_NANOS)
        .map(age -> age / Lookback.SECOND);
  }

  /** Skips the first requests, which include the time to connect and to log in. */
  private static Stream<ReadResult<Long>> warm(List<ReadResult<Long>> results) {
    boolean connected = results.stream().anyMatch(ReadResult::ok);
    return results.stream()
        .dropWhile(each -> connected && !each.ok())
        .skip(Thresholds.WARM_UP_RESPONSES);
  }

  /**
   * Returns whether planned work normally harms such a request. A leader drops the proposals during
   * a transfer, and a member holds its own requests while it starts or defragments.
   */
  private static boolean planned(ReadResult<Long> request, MemberWindow member, Facts facts) {
    ClusterWindow cluster = facts.window();
    long age = cluster.nowNanos() - request.startNanos();
    return member.learner()
        || facts.of(member).defragmentations().stream()
            .filter(each -> request.endNanos() - each.fromNanos() >= 0)
            .filter(each ->
                each.underWay() || request.startNanos() - each.toNanos() <= Thresholds.FRESH_NANOS)
            .anyMatch(each -> request.ok() || !each.underWay())
        || Lookback.startedWithin(member.raft(), cluster.nowNanos(), age + Thresholds.FRESH_NANOS)
        || cluster.leaderMovesNanos().stream()
            .anyMatch(move -> Math.abs(move - request.startNanos()) <= Thresholds.LASTING_NANOS);
  }
}
