package io.etcdprobe.export.monitor;

import io.etcdprobe.core.preflight.DatagramResult;
import io.etcdprobe.core.preflight.PathResult;
import io.etcdprobe.core.preflight.PreflightReport;
import io.etcdprobe.export.text.preflight.PreflightSummary;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * Converts a preflight report into a check result for a monitoring system. The result names the
 * worst network path and contains the worst measured values.
 */
final class PreflightCheck {

  private final PreflightReport report;

  PreflightCheck(PreflightReport report) {
    this.report = report;
  }

  CheckResult result() {
    String brief = PreflightSummary.reason(report);
    String detail =
        PreflightSummary.mainProblem(report)
            .map(problem -> "; " + problem.check().reason())
            .orElse("");
    String next = MonitorLine.advice(PreflightSummary.next(report));
    return new CheckResult(
        report.status(),
        brief,
        brief + detail + (next.isEmpty() ? "" : ". Next: " + next),
        List.of(
            PerformanceData.number("paths", report.pairs().size()),
            PerformanceData.time("rtt_p99", worst(udp -> udp.rtt().quantileNanos(0.99))),
            PerformanceData.percent("loss", worst(DatagramResult::lossShare)),
            PerformanceData.time("outage", worst(DatagramResult::longestBurstNanos))));
  }

  /**
   * Returns the highest value among the network paths. Paths that delivered no UDP packets are
   * ignored. Returns NaN if all paths are ignored.
   */
  private double worst(ToDoubleFunction<DatagramResult> value) {
    return report.pairs().stream()
        .map(PathResult::udp)
        .filter(udp -> !udp.rtt().isEmpty())
        .mapToDouble(value)
        .max()
        .orElse(Double.NaN);
  }
}
