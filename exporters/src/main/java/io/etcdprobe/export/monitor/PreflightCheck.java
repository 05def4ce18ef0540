package io.etcdprobe.export.monitor;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.WatchStatus;
import io.etcdprobe.core.preflight.DatagramResult;
import io.etcdprobe.core.preflight.PathCheck;
import io.etcdprobe.core.preflight.PathResult;
import io.etcdprobe.core.preflight.PreflightReport;
import io.etcdprobe.export.text.Quantity;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** The paths between members for monitoring systems: the worst path, and the worst figures. */
final class PreflightCheck {

  private final PreflightReport report;
  private final Status status;

  /** The paths that have led to the status. */
  private final List<PathResult> matching;

  PreflightCheck(PreflightReport report) {
    this.report = report;
    status = report.status();
    matching = report.deciding().stream().filter(pair -> pair.status() == status).toList();
  }

  CheckResult result() {
    if (status == Status.PASS) {
      return result("all " + matching.size() + " paths carry etcd", "");
    }
    return matching.isEmpty()
        ? result("stopped before all pairs were probed", "")
        : wrong(matching.getFirst());
  }

  private CheckResult wrong(PathResult pair) {
    PathCheck check =
        pair.checks().stream().filter(each -> each.counted() == status).findFirst().orElseThrow();
    return result(
        pair.ends().from()
            + " to "
            + pair.ends().to()
            + ": "
            + check.name().key()
            + ": "
            + check.reason(),
        (check.advice() == null ? "" : ". What to do: " + check.advice())
            + (matching.size() == 1
                ? ""
                : ". Also: " + Quantity.count(matching.size() - 1, "other path", "other paths")));
  }

  private CheckResult result(String brief, String more) {
    return new CheckResult(
        WatchStatus.of(status),
        brief,
        brief + more,
        List.of(
            PerformanceData.number("paths", report.pairs().size()),
            PerformanceData.time("rtt_p99", worst(udp -> udp.rtt().quantileNanos(0.99))),
            PerformanceData.percent("loss", worst(DatagramResult::lossShare)),
            PerformanceData.time("outage", worst(DatagramResult::longestBurstNanos))));
  }

  /** The largest value of the paths on which datagrams pass; NaN if they pass on none. */
  private double worst(ToDoubleFunction<DatagramResult> value) {
    return report.pairs().stream()
        .map(PathResult::udp)
        .filter(udp -> !udp.rtt().isEmpty())
        .mapToDouble(value)
        .max()
        .orElse(Double.NaN);
  }
}
