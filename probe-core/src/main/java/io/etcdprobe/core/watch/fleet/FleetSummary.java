package io.etcdprobe.core.watch.fleet;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.WatchReport;
import java.time.Instant;
import java.util.List;

/**
 * The state of many clusters at one moment, as written to JSON.
 *
 * @param time the time of the report, in UTC
 * @param status the status of the first cluster, which is the most urgent
 * @param clusters the report of each cluster in the format of {@code watch}, worst first
 */
public record FleetSummary(Instant time, Status status, List<WatchReport> clusters) {

  /** Converts a fleet report to its JSON representation. */
  public static FleetSummary of(FleetReport report) {
    return new FleetSummary(
        report.time(),
        report.status(),
        report.clusters().stream().map(cluster -> cluster.summary(report.time())).toList());
  }
}
