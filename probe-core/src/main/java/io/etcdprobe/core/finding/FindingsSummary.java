package io.etcdprobe.core.finding;

import io.etcdprobe.core.common.limit.Status;
import java.time.Instant;
import java.util.List;

/**
 * A JSON summary with only the status and findings of a cluster.
 *
 * @param time when the findings were evaluated, in UTC
 * @param status the worst severity
 * @param findings the findings, worst first
 */
public record FindingsSummary(Instant time, Status status, List<Finding> findings) {

  /** Creates the summary of a report. */
  public static FindingsSummary of(WatchReport report) {
    return new FindingsSummary(report.time(), report.status(), report.findings());
  }
}
