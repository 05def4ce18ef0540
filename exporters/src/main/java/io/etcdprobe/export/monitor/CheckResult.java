package io.etcdprobe.export.monitor;

import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.WatchReport;
import java.util.List;

/**
 * Holds a report in the form that a monitoring system needs.
 *
 * @param status the status. Its names come from the Monitoring Plugins guidelines.
 * @param brief a short description of the problem. The most important words come first because the
 *     text may be truncated.
 * @param text the full description, including the reasons and the recommended action
 * @param figures the performance data to graph, in a stable order
 */
public record CheckResult(Status status, String brief, String text, List<PerformanceData> figures) {

  /** Copies the performance data and omits entries with unknown values. */
  public CheckResult {
    figures = figures.stream().filter(PerformanceData::known).toList();
  }

  /** Returns an UNKNOWN result for use when no report is available. */
  public static CheckResult unknown(String reason) {
    return new CheckResult(Status.UNKNOWN, reason, reason, List.of());
  }

  /** Converts a report of the {@code check} command. */
  public static CheckResult of(CheckReport report) {
    WatchReport watch = report.watch();
    return watch != null
        ? of(watch).withRemark(report.remark())
        : new CheckResult(
            report.status(),
            report.headline(),
            report.headline() + ". " + MonitorLine.advice(report.next()),
            List.of());
  }

  private CheckResult withRemark(String remark) {
    return remark.isEmpty()
        ? this
        : new CheckResult(status, brief, text + " (" + remark + ")", figures);
  }

  /** Converts a report on a cluster. */
  public static CheckResult of(WatchReport report) {
    return new WatchCheck(report).result();
  }
}
