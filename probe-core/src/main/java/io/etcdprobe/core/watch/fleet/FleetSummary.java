package io.etcdprobe.core.watch.fleet;

import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.finding.WatchStatus;
import java.time.Instant;
import java.util.List;

/**
 * Many clusters at one moment, in JSON.
 *
 * @param time when, UTC
 * @param status that of the first cluster
 * @param clusters each as {@code watch} writes it, worst first
 */
public record FleetSummary(Instant time, WatchStatus status, List<WatchReport> clusters) {

  /** Those of a report. */
  public static FleetSummary of(FleetReport report) {
    return new FleetSummary(
        report.time(),
        report.status(),
        report.clusters().stream().map(cluster -> cluster.summary(report.time())).toList());
  }
}
