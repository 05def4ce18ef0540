package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Counts the requests that failed because of the server, not the client. */
public final class ServerErrors {

  /**
   * The gRPC status codes that etcd's alert treats as server errors. ResourceExhausted is omitted,
   * because it means an exhausted quota, which has its own finding.
   */
  private static final Set<String> SERVER_ERROR_CODES =
      Set.of(
          "Unknown",
          "FailedPrecondition",
          "Internal",
          "Unavailable",
          "DataLoss",
          "DeadlineExceeded");

  private ServerErrors() {}

  /** Returns the number of server errors, given the request counts by status code. */
  public static double count(Map<String, Double> growth) {
    return growth.entrySet().stream()
        .filter(code -> SERVER_ERROR_CODES.contains(code.getKey()))
        .mapToDouble(Map.Entry::getValue)
        .sum();
  }

  /** Returns whether a proposal failed recently, or a recent request got a server error. */
  public static boolean any(MemberWindow member, ClusterWindow cluster) {
    List<MetricsReading> readings =
        Lookback.responses(member.metrics(), cluster.nowNanos(), Thresholds.EVENT_WINDOW_NANOS);
    return Lookback.growthOf(
                member,
                EtcdMetric.PROPOSALS_FAILED,
                cluster.nowNanos(),
                Thresholds.EVENT_WINDOW_NANOS)
            > 0
        || (!readings.isEmpty()
            && count(readings.getLast().growthByLabel(EtcdMetric.HANDLED, readings.getFirst()))
                > 0);
  }
}
