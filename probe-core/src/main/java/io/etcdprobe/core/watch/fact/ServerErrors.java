package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.member.EtcdMetric;
import io.etcdprobe.core.watch.member.MetricsReading;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Counts the requests that failed because of the server, not the client. */
public final class ServerErrors {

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

  private ServerErrors() {}

  /** Counts the server errors among requests by status code. */
  public static double count(Map<String, Double> growth) {
    return growth.entrySet().stream()
        .filter(code -> OF_THE_SERVER.contains(code.getKey()))
        .mapToDouble(Map.Entry::getValue)
        .sum();
  }

  /** Whether a proposal failed in the window, or a request with an error of the server. */
  public static boolean any(MemberWindow member, ClusterWindow cluster) {
    List<MetricsReading> readings =
        Lookback.answers(member.metrics(), cluster.nowNanos(), Thresholds.EVENT_WINDOW_NANOS);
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
