package io.etcdprobe.core.watch.rule.process;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.member.StatusReading;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.ServerErrors;
import io.etcdprobe.core.watch.rule.Rule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reports members whose requests queue up or fail. Only a long queue of proposals shows overload.
 * Without one, failures have an unknown cause, such as a link that only another node can measure.
 */
public final class LoadRule implements Rule {

  /**
   * The fraction of failed requests at which the Prometheus alert
   * etcdHighNumberOfFailedGRPCRequests becomes critical (etcd mixin).
   */
  private static final double FAILED = 0.05;

  /**
   * When a request from the probe fails with one of these errors, the member counts it as a server
   * error.
   */
  private static final Set<ReadError.Kind> OURS =
      Set.of(ReadError.Kind.UNAVAILABLE, ReadError.Kind.TIMEOUT);

  /** etcd's request timeout with the default timing (ReqTimeout in config.go). */
  private static final long LOST_REQUEST_NANOS = 7 * Lookback.SECOND;

  @Override
  public List<Suspicion> suspect(Facts facts) {
    ClusterWindow cluster = facts.window();
    List<Suspicion> suspicions = new ArrayList<>();
    boolean changed =
        cluster.leaderChangedWithin(Thresholds.EVENT_WINDOW_NANOS + Thresholds.FRESH_NANOS);
    for (MemberWindow member : cluster.members()) {
      MetricsReading metrics = Lookback.fresh(member.metrics(), cluster.nowNanos());
      if (metrics == null) {
        continue;
      }
      boolean elected = changed || mayFollowUnseenElection(member, metrics);
      double pending = metrics.value(EtcdMetric.PROPOSALS_PENDING);
      // etcd also counts slow or failed reads as slow applies.
      double slowRequests =
          Lookback.growthOf(
              member, EtcdMetric.SLOW_APPLY, cluster.nowNanos(), Thresholds.EVENT_WINDOW_NANOS);
      // Proposals that are lost in an election do not indicate overload.
      double failed =
          elected
              ? 0
              : Lookback.growthOf(
                  member,
                  EtcdMetric.PROPOSALS_FAILED,
                  cluster.nowNanos(),
                  Thresholds.EVENT_WINDOW_NANOS);
      boolean queued =
          pending >= Thresholds.PENDING_PROPOSALS
              && pendingProposalsWaitLong(member, pending, cluster);
      Cause cause = queued ? Cause.OVERLOAD : Cause.REQUESTS_FAIL;
      if (queued || failed > Thresholds.MANY_EVENTS) {
        suspicions.add(
            Suspicion.of(
                    member,
                    cause,
                    failed > Thresholds.MANY_EVENTS && cluster.leads(member)
                        ? Severity.WARNING
                        : Severity.INFO)
                .text(
                    "%s proposals are pending, %s failed and %s requests were slow in the last 20s"
                        .formatted(
                            Math.round(pending), Math.round(failed), Math.round(slowRequests)))
                .evidence("proposals_pending", pending, EtcdMetric.PROPOSALS_PENDING)
                .evidence("proposals_failed", failed, EtcdMetric.PROPOSALS_FAILED)
                .evidence("slow_requests", slowRequests, EtcdMetric.SLOW_APPLY)
                .after(Thresholds.LASTING_NANOS));
      }
      failedRequests(member, cause, cluster, elected, suspicions);
    }
    return suspicions;
  }

  /**
   * Returns whether a member's failures can all come from an election just before the watch. The
   * requests that were lost in it fail only when they time out, so these failures end soon.
   */
  private static boolean mayFollowUnseenElection(MemberWindow member, MetricsReading latest) {
    long lostUntil = member.metrics().getFirst().startNanos() + LOST_REQUEST_NANOS;
    MetricsReading then =
        member.metrics().stream()
            .filter(page -> page.endNanos() - lostUntil >= 0)
            .flatMap(page -> Stream.ofNullable(page.answer()))
            .findFirst()
            .orElse(latest);
    return latest.value(EtcdMetric.LEADER_CHANGES) > 1
        && latest.value(EtcdMetric.PROPOSALS_FAILED) <= then.value(EtcdMetric.PROPOSALS_FAILED)
        && ServerErrors.count(latest.growthByLabel(EtcdMetric.HANDLED, then)) == 0;
  }

  /**
   * Returns whether the pending proposals need 500ms or more to commit. That time is their number
   * divided by the current commit rate (Little's law). The number alone proves nothing. A cluster
   * with tens of thousands of writes per second always has hundreds of pending proposals. Returns
   * true if the rate is unknown.
   */
  private static boolean pendingProposalsWaitLong(
      MemberWindow member, double pending, ClusterWindow cluster) {
    List<ReadResult<MetricsReading>> readings =
        Lookback.within(member.metrics(), cluster.nowNanos(), Thresholds.EVENT_WINDOW_NANOS)
            .stream()
            .filter(ReadResult::ok)
            .toList();
    double committed =
        Lookback.growthOf(
            member,
            EtcdMetric.PROPOSALS_COMMITTED,
            cluster.nowNanos(),
            Thresholds.EVENT_WINDOW_NANOS);
    double seconds =
        readings.isEmpty()
            ? 0
            : (readings.getLast().endNanos() - readings.getFirst().endNanos()) / 1e9;
    return pending * seconds >= Thresholds.PENDING_SECONDS * committed;
  }

  /**
   * Returns whether the member was recently a learner. A learner rejects most requests ("rpc not
   * supported for learner"). etcd counts those requests as Unavailable, although there is no
   * overload.
   */
  private static boolean recentlyLearner(MemberWindow member, ClusterWindow cluster) {
    return member.learner()
        || Lookback.responses(member.status(), cluster.nowNanos(), Thresholds.EVENT_WINDOW_NANOS)
            .stream()
            .anyMatch(StatusReading::learner);
  }

  /**
   * Returns whether the member recently refused the probe's login. etcd counts some such refusals
   * as server errors, and they can come from any of the probe's requests.
   */
  private static boolean recentlyRefusedLogin(MemberWindow member, ClusterWindow cluster) {
    return Lookback.within(
            member.canary().linearizable(), cluster.nowNanos(), Thresholds.EVENT_WINDOW_NANOS)
        .stream()
        .flatMap(read -> Stream.ofNullable(read.error()))
        .anyMatch(error -> error.kind() == ReadError.Kind.UNAUTHENTICATED);
  }

  /**
   * Returns how many of the probe's own requests failed with a server error in the last 20s. The
   * member counts these failures in its metrics, but they are not evidence of overload. Permission
   * and quota errors are not included, because they have other gRPC codes.
   */
  private static long ourFailures(MemberWindow member, ClusterWindow cluster) {
    List<ReadResult<MetricsReading>> readings =
        Lookback.within(member.metrics(), cluster.nowNanos(), Thresholds.EVENT_WINDOW_NANOS)
            .stream()
            .filter(ReadResult::ok)
            .toList();
    long from = readings.getFirst().endNanos();
    long to = readings.getLast().endNanos();
    return Stream.of(
            member.canary().puts(), member.canary().linearizable(), member.canary().serializable())
        .flatMap(List::stream)
        .filter(result -> result.endNanos() - from >= 0 && result.endNanos() - to <= 0)
        .filter(result -> result.error() != null && OURS.contains(result.error().kind()))
        .count();
  }

  /**
   * Adds a {@link Suspicion} if many requests failed with a server error. Streaming requests are
   * not counted (see {@link EtcdMetric#HANDLED}). Failed requests from the probe itself are not
   * counted either.
   *
   * <p>etcd's own alert fires when 5% of the requests fail in five minutes
   * (etcdHighNumberOfFailedGRPCRequests in the etcd mixin). This rule looks at only 20s, so it also
   * requires a minimum number of failures.
   */
  private static void failedRequests(
      MemberWindow member,
      Cause cause,
      ClusterWindow cluster,
      boolean elected,
      List<Suspicion> suspicions) {
    List<MetricsReading> readings =
        Lookback.responses(member.metrics(), cluster.nowNanos(), Thresholds.EVENT_WINDOW_NANOS);
    if (elected
        || recentlyLearner(member, cluster)
        || recentlyRefusedLogin(member, cluster)
        || readings.size() < 2
        || !readings.getLast().sameProcess(readings.getFirst())) {
      return;
    }
    Map<String, Double> growth =
        readings.getLast().growthByLabel(EtcdMetric.HANDLED, readings.getFirst());
    double all = growth.values().stream().mapToDouble(Double::doubleValue).sum();
    double counted = ServerErrors.count(growth);
    double ours = Math.min(counted, ourFailures(member, cluster));
    double failed = counted - ours;
    all -= ours;
    if (failed < Thresholds.FAILED_REQUESTS || failed < FAILED * all) {
      return;
    }
    suspicions.add(
        Suspicion.of(member, cause, Severity.WARNING)
            .text(
                "%s of its requests failed in the last 20s (%s of %s)"
                    .formatted(
                        ValueText.percent(failed / all), Math.round(failed), Math.round(all)))
            .evidence("requests_failed", failed, EtcdMetric.HANDLED)
            .evidence("requests", all, EtcdMetric.HANDLED)
            .advice(advice(member, cause, cluster))
            .after(Thresholds.SUSTAINED_NANOS));
  }

  /** Only the sender sees that its packets are lost, and most of them come from the leader. */
  private static List<Step> advice(MemberWindow member, Cause cause, ClusterWindow cluster) {
    List<Step> own = cause.advice(member.name());
    String leader = cluster.leaderName();
    if (cause == Cause.OVERLOAD || leader.isEmpty() || cluster.leads(member)) {
      return own;
    }
    return Step.concat(List.of(Step.check("Check the link from the leader", leader)), own);
  }
}
