package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Doubt;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.UnwatchedMember;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.HarmedRequests;
import io.etcdprobe.core.watch.fact.QuotaForecast;
import io.etcdprobe.core.watch.fact.RequestWait;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.DatabaseSize;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.core.watch.window.WatchReadings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the reasons why the readings of a cluster do not yet prove that it is healthy. */
final class Doubts {

  /**
   * The minimum number of failed test requests that indicates a problem. Fewer failures can be
   * caused by a normal election.
   */
  private static final int FAILURES = 3;

  private static final int RECENT = 10;

  /** The causes that account for failed requests even if they need no action. */
  private static final Set<Cause> UNAVAILABLE =
      EnumSet.of(Cause.DEFRAGMENTATION, Cause.NOT_REACHABLE, Cause.NOT_SERVING, Cause.NOT_STARTED);

  private static final Set<Cause> ROUTINE = EnumSet.of(Cause.MAINTENANCE, Cause.FOLLOWER_LAGGING);

  private Doubts() {}

  static List<Doubt> of(WatchReadings readings, Evaluation evaluation, List<Finding> findings) {
    ClusterWindow window = readings.window();
    List<Doubt> doubts = new ArrayList<>(unconfirmed(evaluation, findings));

    boolean tested =
        window.members().stream()
            .anyMatch(member ->
                MemberReports.reachable(member, window.nowNanos()) && answersGrpc(member));
    long now = window.nowNanos();
    boolean starved = evaluation.facts().probe().starved(now - Thresholds.FRESH_NANOS, now);
    for (MemberWindow member : window.members()) {
      if (growsFast(member)) {
        doubts.add(new Doubt(Doubt.Kind.GROWING, member.name()));
      }
      if (tested
          && (explained(member.name(), findings)
              || harmlessRoutine(member, findings, evaluation.facts()))) {
        continue;
      }
      if ((starved && waitedLong(member, window))
          || slowAndExcused(member, findings, evaluation.facts())) {
        doubts.add(new Doubt(Doubt.Kind.PROBE_STARVED, member.name()));
      } else if (!MemberReports.reachable(member, window.nowNanos()) || refuses(member)) {
        boolean failed = !member.raft().isEmpty() && !member.raft().getLast().ok();
        doubts.add(new Doubt(failed ? Doubt.Kind.NO_RESPONSE : Doubt.Kind.WAITING, member.name()));
      } else if (!tested || testsFail(member)) {
        doubts.add(new Doubt(withoutSuccess(member, window), member.name()));
      } else if (testsSlow(member, window)
          || harmed(member, evaluation.facts())
          || keepsStalling(member, evaluation.facts())) {
        doubts.add(new Doubt(Doubt.Kind.TESTS_SLOW, member.name()));
      }
    }
    for (UnwatchedMember member : readings.unwatched()) {
      if (member.kind() == UnwatchedMember.Kind.NEVER_STARTED
          && !member.learner()
          && findings.stream().noneMatch(found -> found.member().equals(member.name()))) {
        doubts.add(new Doubt(Doubt.Kind.NOT_STARTED, member.name()));
      }
    }
    if (window.members().isEmpty()) {
      boolean proxy =
          readings.unwatched().stream()
              .anyMatch(other -> other.kind() == UnwatchedMember.Kind.PROXY);
      doubts.add(new Doubt(proxy ? Doubt.Kind.PROXY : Doubt.Kind.NO_RESPONSE, Finding.CLUSTER));
    }
    for (String name : readings.awaited()) {
      doubts.add(
          new Doubt(
              name.equals(Finding.CLUSTER) ? Doubt.Kind.TOO_EARLY : Doubt.Kind.WAITING, name));
    }
    return doubts.stream().distinct().toList();
  }

  /**
   * A snapshot, a compaction or catching up may delay the probe's other requests, but not the
   * clients.
   */
  private static boolean harmlessRoutine(MemberWindow member, List<Finding> findings, Facts facts) {
    return findings.stream()
            .anyMatch(
                found -> found.member().equals(member.name()) && ROUTINE.contains(found.cause()))
        && !harmed(member, facts)
        && !testsSlow(member, facts.window());
  }

  /**
   * Returns why a member's test requests prove nothing. They have not failed while they are only
   * late.
   */
  private static Doubt.Kind withoutSuccess(MemberWindow member, ClusterWindow window) {
    if (member.canary().linearizable().isEmpty()) {
      return Doubt.Kind.WAITING;
    }
    List<List<ReadResult<Long>>> unanswered =
        Stream.of(member.canary().puts(), member.canary().linearizable())
            .filter(results -> Lookback.failures(results) > 0)
            .toList();
    return !unanswered.isEmpty()
            && unanswered.stream().allMatch(each -> RequestWait.stillOpen(each, member, window) > 0)
        ? Doubt.Kind.TESTS_SLOW
        : Doubt.Kind.TESTS_FAIL;
  }

  /** Returns whether the member's port has closed, which outdates its other recent responses. */
  private static boolean refuses(MemberWindow member) {
    ReadError error = member.raft().isEmpty() ? null : member.raft().getLast().error();
    return error != null && error.kind() == ReadError.Kind.REFUSED;
  }

  private static boolean harmed(MemberWindow member, Facts facts) {
    return HarmedRequests.justNow(member, facts) || HarmedRequests.often(member, facts);
  }

  /** Returns whether a recent request took as long as a stall that triggers an election. */
  private static boolean waitedLong(MemberWindow member, ClusterWindow window) {
    return Stream.of(
            member.raft(), member.metrics(), member.canary().linearizable(), member.canary().puts())
        .flatMap(List::stream)
        .filter(each -> window.nowNanos() - each.endNanos() <= Thresholds.RESPONSE_WINDOW_NANOS)
        .anyMatch(each -> each.nanos() >= window.timing(member).leadershipAtRiskNanos());
  }

  /**
   * Returns whether all recent reads were slow, and the rules excuse that with the probe's own
   * delays.
   */
  private static boolean slowAndExcused(MemberWindow member, List<Finding> findings, Facts facts) {
    ClusterWindow window = facts.window();
    List<ReadResult<Long>> reads =
        Lookback.within(
            member.canary().linearizable(), window.nowNanos(), Thresholds.SHORT_WINDOW_NANOS);
    long extra =
        Lookback.fastest(reads).orElse(0)
            - Lookback.fastest(member.canary().serializable()).orElse(member.distanceNanos());
    return reads.size() >= Thresholds.ENOUGH_SAMPLES
        && 4 * extra >= 3 * window.timing(member).heartbeatNanos()
        && facts.probe().recentlyExplains(extra)
        && findings.stream().noneMatch(each -> each.cause() == Cause.NETWORK_SLOW);
  }

  private static boolean growsFast(MemberWindow member) {
    MetricsReading metrics = Lookback.last(member.metrics());
    DatabaseSize now = metrics == null ? null : DatabaseSize.of(member.metrics().getLast());
    return metrics != null
        && now != null
        && !member.sizes().isEmpty()
        && QuotaForecast.expectedSoon(member.sizes().getFirst(), now, metrics.quotaBytes());
  }

  /** Returns the suspicions that are more severe than all findings about their member. */
  private static List<Doubt> unconfirmed(Evaluation evaluation, List<Finding> findings) {
    Instant now = evaluation.facts().window().now();
    return ClusterJudge.remaining(evaluation.fired(), evaluation.facts()).stream()
        .filter(suspicion -> suspicion.severity() != Severity.INFO)
        .filter(suspicion ->
            findings.stream()
                .noneMatch(found ->
                    found.member().equals(suspicion.member())
                        && found.severity().atLeast(suspicion.severity())))
        .map(suspicion ->
            ClusterJudge.unprovable(suspicion, evaluation.facts())
                ? new Doubt(Doubt.Kind.PROBE_STARVED, suspicion.member())
                : new Doubt(
                    Doubt.Kind.UNCONFIRMED,
                    suspicion.member(),
                    new Finding(
                        suspicion.member(),
                        suspicion.cause(),
                        suspicion.severity(),
                        now,
                        suspicion.text(),
                        suspicion.evidence(),
                        suspicion.advice())))
        .toList();
  }

  /**
   * Returns whether the member responds to at least one type of gRPC request. Only the latest
   * request of each type counts. A member may deny status requests but serve reads, because the two
   * need different permissions.
   */
  static boolean answersGrpc(MemberWindow member) {
    return Stream.of(
            member.status(),
            member.canary().linearizable(),
            member.canary().serializable(),
            member.canary().puts())
        .anyMatch(outcomes -> !outcomes.isEmpty() && outcomes.getLast().ok());
  }

  /**
   * Returns whether a finding, such as a defragmentation, may explain a member's failed requests.
   */
  private static boolean explained(String member, List<Finding> findings) {
    return findings.stream()
        .anyMatch(finding ->
            finding.member().equals(member)
                && !finding.cause().permanent()
                && (finding.severity() != Severity.INFO || UNAVAILABLE.contains(finding.cause())));
  }

  /**
   * Returns whether the test writes or the test reads through this member keep failing, or cannot
   * be made without a login. Always returns false for a learner.
   */
  private static boolean testsFail(MemberWindow member) {
    List<ReadResult<Long>> reads = member.canary().linearizable();
    ReadError error = reads.isEmpty() ? null : reads.getLast().error();
    return !member.learner()
        && ((error != null && error.kind() == ReadError.Kind.UNAUTHENTICATED)
            || Stream.of(member.canary().puts(), reads).anyMatch(Doubts::keepFailing));
  }

  /**
   * Returns whether each of the latest test writes or reads took half as long as a stall that
   * triggers an election. Each rule may have a reason to stay silent, but that is not healthy.
   */
  private static boolean testsSlow(MemberWindow member, ClusterWindow window) {
    // A local read shows how much of the time is the distance, or a delay of the probe itself.
    List<ReadResult<Long>> local = member.canary().serializable();
    long limit =
        Math.max(member.distanceNanos(), local.isEmpty() ? 0 : local.getLast().nanos())
            + window.timing(member).leadershipAtRiskNanos() / 2;
    return Stream.of(member.canary().puts(), member.canary().linearizable())
        .anyMatch(results ->
            results.reversed().stream()
                    .limit(FAILURES)
                    .filter(each -> each.nanos() >= limit)
                    .count()
                == FAILURES);
  }

  /**
   * Returns whether responses that need no disk keep being as late as a missed heartbeat. If the
   * pauses recur in step with the polling, they delay only this one connection, which proves no
   * pause. But it does not prove health either.
   */
  private static boolean keepsStalling(MemberWindow member, Facts facts) {
    ClusterWindow window = facts.window();
    long limit = member.distanceNanos() + window.timing(member).lateHeartbeatNanos();
    List<Long> ages =
        member.raft().stream()
            .skip(Thresholds.WARM_UP_RESPONSES)
            .filter(each -> each.ok() && each.nanos() >= limit && !facts.probe().explains(each))
            .map(each -> window.nowNanos() - each.endNanos())
            .filter(age -> age <= Thresholds.RESPONSE_WINDOW_NANOS)
            .toList();
    return ages.size() >= FAILURES && ages.getLast() <= Thresholds.SETTLING_NANOS;
  }

  /**
   * Returns whether requests keep failing. This is true if the latest request failed and at least
   * three of the last ten requests failed. If there are fewer than three requests, all of them must
   * have failed.
   */
  private static boolean keepFailing(List<ReadResult<Long>> results) {
    List<ReadResult<Long>> recent =
        results.subList(Math.max(0, results.size() - RECENT), results.size());
    long failed = recent.stream().filter(result -> !result.ok()).count();
    return Lookback.failures(recent) > 0 && failed >= Math.min(FAILURES, recent.size());
  }
}
