package io.etcdprobe.core.watch.fleet;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The latest state of one cluster in a fleet.
 *
 * @param name the cluster's name in the user's list
 * @param labels the cluster's labels in the user's list, by label name
 * @param report the latest report; null before the first one
 * @param error one sentence that explains why the cluster cannot be watched properly; empty if
 *     there is no problem
 */
public record ClusterState(
    String name, Map<String, String> labels, @Nullable WatchReport report, String error) {

  /** Copies the labels and sorts them by name. */
  public ClusterState {
    labels = Collections.unmodifiableMap(new TreeMap<>(labels));
  }

  /** Returns the status of the latest report, or {@link Status#UNKNOWN} before the first report. */
  public Status status() {
    return report == null ? Status.UNKNOWN : report.status();
  }

  /** Returns the worst finding that needs action. */
  public Optional<Finding> worst() {
    return report == null
        ? Optional.empty()
        : report.findings().stream()
            .filter(finding -> finding.severity() != Severity.INFO)
            .findFirst();
  }

  /**
   * Returns the error that explains why the cluster cannot be watched properly. Returns an empty
   * string if the earlier state had the same error.
   *
   * @param before an earlier state of the same cluster; null if there is none
   */
  public String newError(@Nullable ClusterState before) {
    return before != null && before.error().equals(error) ? "" : error;
  }

  /**
   * Returns the cluster's report for JSON output, including its name and labels.
   *
   * @param now the time to use if the cluster has no report yet
   */
  public WatchReport summary(Instant now) {
    return (report == null ? WatchReport.unknown(now) : report).named(name, labels, error);
  }

  /**
   * Returns a copy with a different error. The error explains why the cluster cannot be watched
   * properly.
   */
  ClusterState with(String otherError) {
    return new ClusterState(name, labels, report, otherError);
  }
}
