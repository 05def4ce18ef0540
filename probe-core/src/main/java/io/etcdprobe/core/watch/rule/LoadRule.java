package io.etcdprobe.core.watch.rule;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.member.EtcdMetric;
import io.etcdprobe.core.watch.member.MetricsReading;
import io.etcdprobe.core.watch.member.ReadError;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.member.StatusReading;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.FigureText;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Overloaded members, without a fault of disk, processor or network. */
final class LoadRule implements Rule {

  private static final long WINDOW_NANOS = 20 * Lookback.SECOND;
  private static final double MANY_PENDING = 500;

  /** Proposals that wait for less than this are many, but not too many. */
  private static final double LONG_PENDING_SECONDS = 0.5;

  private static final double DESCRIPTORS_FULL = 0.9;
  private static final double FAILED = 0.05;
  private static final double ENOUGH_FAILED = 20;

  /**
   * The codes in etcd's alert, for errors of the server, not of a client. ResourceExhausted is left
   * out: it means an exhausted quota, which has a finding of its own.
   */
  private static final Set<String> OF_THE_SERVER =
      Set.of(
          "Unknown",
          "FailedPrecondition",
          "Internal",
          "Unavailable",
          "DataLoss",
          "DeadlineExceeded");

  /** Failures of the probe's own requests that the member counts with these codes. */
  private static final Set<ReadError.Kind> OURS =
      Set.of(ReadError.Kind.UNAVAILABLE, ReadError.Kind.TIMEOUT);

  @Override
  public List<Suspicion> suspect(ClusterWindow cluster) {
    List<Suspicion> suspicions = new ArrayList<>();
    boolean elected = cluster.electedWithin(WINDOW_NANOS + 5 * Lookback.SECOND);
    for (MemberWindow member : cluster.members()) {
      MetricsReading metrics = Lookback.fresh(member.metrics(), cluster.nowNanos());
      if (metrics == null) {
        continue;
      }
      double pending = metrics.value(EtcdMetric.PROPOSALS_PENDING);
      // Reads that were slow or failed count as slow applies, too.
      double slowRequests =
          Lookback.growthOf(member, EtcdMetric.SLOW_APPLY, cluster.nowNanos(), WINDOW_NANOS);
      // Proposals lost in an election are no overload.
      double failed =
          elected
              ? 0
              : Lookback.growthOf(
                  member, EtcdMetric.PROPOSALS_FAILED, cluster.nowNanos(), WINDOW_NANOS);
      if ((pending >= MANY_PENDING && pendLong(member, pending, cluster)) || failed >= 5) {
        suspicions.add(
            Suspicion.of(
                    member,
                    Cause.OVERLOAD,
                    failed >= 5 && cluster.leads(member) ? Severity.WARNING : Severity.INFO)
                .text(
                    "%s proposals are pending, %s failed and %s requests were slow in the last 20 s"
                        .formatted(
                            Math.round(pending), Math.round(failed), Math.round(slowRequests)))
                .evidence("proposals_pending", pending, EtcdMetric.PROPOSALS_PENDING)
                .evidence("proposals_failed", failed, EtcdMetric.PROPOSALS_FAILED)
                .evidence("slow_requests", slowRequests, EtcdMetric.SLOW_APPLY)
                .after(3 * Lookback.SECOND));
      }
      failedRequests(member, cluster, elected, suspicions);
      double descriptors =
          metrics.value(EtcdMetric.DESCRIPTORS) / metrics.value(EtcdMetric.DESCRIPTOR_LIMIT);
      if (descriptors >= DESCRIPTORS_FULL) {
        suspicions.add(
            Suspicion.of(member, Cause.OVERLOAD, Severity.WARNING)
                .text(
                    FigureText.percent(descriptors)
                        + " of its file descriptors are used; if none is left, it cannot open a"
                        + " segment")
                .evidence("descriptors_used_ratio", descriptors, EtcdMetric.DESCRIPTORS)
                .advice("raise the limit (LimitNOFILE) and check for clients that leak connections")
                .after(2 * Lookback.SECOND));
      }
    }
    return suspicions;
  }

  /**
   * Whether so many proposals need long to be committed at the present rate (Little's law). A
   * cluster with tens of thousands of writes a second always has hundreds on their way. Without the
   * rate, their number counts.
   */
  private static boolean pendLong(MemberWindow member, double pending, ClusterWindow cluster) {
    List<ReadResult<MetricsReading>> readings =
        Lookback.within(member.metrics(), cluster.nowNanos(), WINDOW_NANOS).stream()
            .filter(ReadResult::ok)
            .toList();
    double committed =
        Lookback.growthOf(member, EtcdMetric.PROPOSALS_COMMITTED, cluster.nowNanos(), WINDOW_NANOS);
    double seconds =
        readings.isEmpty()
            ? 0
            : (readings.getLast().endNanos() - readings.getFirst().endNanos()) / 1e9;
    return pending * seconds >= LONG_PENDING_SECONDS * committed;
  }

  /**
   * Whether it was a learner in the window. A learner refuses most requests ("rpc not supported for
   * learner"), and etcd counts them as Unavailable. That is no overload.
   */
  private static boolean learnerLately(MemberWindow member, ClusterWindow cluster) {
    return member.learner()
        || Lookback.answers(member.status(), cluster.nowNanos(), WINDOW_NANOS).stream()
            .anyMatch(StatusReading::learner);
  }

  /**
   * The probe's own requests that the member counts as failed in the window. They are no evidence.
   * Refusals (rights, space) have other codes.
   */
  private static long ourFailures(MemberWindow member, ClusterWindow cluster) {
    List<ReadResult<MetricsReading>> readings =
        Lookback.within(member.metrics(), cluster.nowNanos(), WINDOW_NANOS).stream()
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

  private static double ofTheServer(Map<String, Double> growth) {
    return growth.entrySet().stream()
        .filter(code -> OF_THE_SERVER.contains(code.getKey()))
        .mapToDouble(Map.Entry::getValue)
        .sum();
  }

  /** Whether a proposal failed in the window, or a request with an error of the server. */
  static boolean anyFailed(MemberWindow member, ClusterWindow cluster) {
    List<MetricsReading> readings =
        Lookback.answers(member.metrics(), cluster.nowNanos(), WINDOW_NANOS);
    return Lookback.growthOf(member, EtcdMetric.PROPOSALS_FAILED, cluster.nowNanos(), WINDOW_NANOS)
            > 0
        || (!readings.isEmpty()
            && ofTheServer(
                    readings.getLast().growthByLabel(EtcdMetric.HANDLED, readings.getFirst()))
                > 0);
  }

  /**
   * Requests that failed with an error of the server. The probe's own failures are left out, and
   * streams are not among the requests ({@link EtcdMetric#HANDLED}). etcd's alert (mixin,
   * etcdHighNumberOfFailedGRPCRequests) needs 5 % in five minutes. This window is shorter, so there
   * is a minimum number too.
   */
  private static void failedRequests(
      MemberWindow member, ClusterWindow cluster, boolean elected, List<Suspicion> suspicions) {
    List<MetricsReading> readings =
        Lookback.answers(member.metrics(), cluster.nowNanos(), WINDOW_NANOS);
    if (elected
        || learnerLately(member, cluster)
        || readings.size() < 2
        || !readings.getLast().sameProcess(readings.getFirst())) {
      return;
    }
    Map<String, Double> growth =
        readings.getLast().growthByLabel(EtcdMetric.HANDLED, readings.getFirst());
    double all = growth.values().stream().mapToDouble(Double::doubleValue).sum();
    double counted = ofTheServer(growth);
    double ours = Math.min(counted, ourFailures(member, cluster));
    double failed = counted - ours;
    all -= ours;
    if (failed < ENOUGH_FAILED || failed < FAILED * all) {
      return;
    }
    suspicions.add(
        Suspicion.of(member, Cause.OVERLOAD, Severity.WARNING)
            .text(
                "%s of the requests that it finished in the last 20 s failed (%s of %s)"
                    .formatted(
                        FigureText.percent(failed / all), Math.round(failed), Math.round(all)))
            .evidence("requests_failed", failed, EtcdMetric.HANDLED)
            .evidence("requests", all, EtcdMetric.HANDLED)
            .advice(
                ("see the members' other findings; if there are none, check the clients' requests"
                        + " (its log and grpc_code of %s)")
                    .formatted(EtcdMetric.HANDLED))
            .after(5 * Lookback.SECOND));
  }
}
