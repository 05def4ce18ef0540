package io.etcdprobe.export.monitor;

import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.explain.Explanation;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.finding.WatchStatus;
import io.etcdprobe.core.preflight.PreflightReport;
import java.util.List;

/**
 * A report in the form for a monitoring system.
 *
 * @param status its names are those of the Monitoring Plugins
 * @param brief what is wrong, the most important words first, as it may be cut off
 * @param text the same with the reasons and what to do
 * @param figures values to graph, in an order that does not change
 */
public record CheckResult(
    WatchStatus status, String brief, String text, List<PerformanceData> figures) {

  /** Takes a copy of the list, without figures that are not known. */
  public CheckResult {
    figures = figures.stream().filter(PerformanceData::known).toList();
  }

  /** The result if there is no report. */
  public static CheckResult unknown(String reason) {
    return new CheckResult(WatchStatus.UNKNOWN, reason, reason, List.of());
  }

  /** Returns the result of {@code check}. */
  public static CheckResult of(CheckReport report) {
    WatchReport watch = report.watch();
    return watch != null
        ? of(watch)
        : new CheckResult(
            report.status(),
            report.headline(),
            report.headline() + ". " + report.next(),
            List.of());
  }

  /** The result of {@code disk}. */
  public static CheckResult of(DiskReport report) {
    return DiskCheck.of(report);
  }

  /** The result of {@code watch}. */
  public static CheckResult of(WatchReport report) {
    return new WatchCheck(report).result();
  }

  /** The result of {@code preflight run}. */
  public static CheckResult of(PreflightReport report) {
    return new PreflightCheck(report).result();
  }

  /** The result of {@code explain}. */
  public static CheckResult of(Explanation explanation) {
    return ExplainCheck.of(explanation);
  }
}
