package io.etcdprobe.core.watch.fleet;

import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.finding.WatchStatus;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The latest state of one of many clusters.
 *
 * @param name as in the user's list
 * @param labels from the user's list, by name
 * @param report null before the first report
 * @param trouble why it cannot be watched properly, one sentence; empty without a problem
 */
public record ClusterState(
    String name, Map<String, String> labels, @Nullable WatchReport report, String trouble) {

  /** Takes a copy of the labels, sorted by their names. */
  public ClusterState {
    labels = Collections.unmodifiableMap(new TreeMap<>(labels));
  }

  /** The status of the latest report; {@link WatchStatus#UNKNOWN} before the first one. */
  public WatchStatus status() {
    return report == null ? WatchStatus.UNKNOWN : report.status();
  }

  /** The worst finding that needs action. */
  public Optional<Finding> worst() {
    return report == null
        ? Optional.empty()
        : report.findings().stream()
            .filter(finding -> finding.severity() != Severity.INFO)
            .findFirst();
  }

  /**
   * The trouble if it is new; empty without one.
   *
   * @param before an earlier state of the same cluster; null if there is none
   */
  public String newTrouble(@Nullable ClusterState before) {
    return before != null && before.trouble().equals(trouble) ? "" : trouble;
  }

  /**
   * The cluster in JSON.
   *
   * @param now the time of a cluster that was not judged yet
   */
  public WatchReport summary(Instant now) {
    return (report == null ? WatchReport.unknown(now) : report).named(name, labels, trouble);
  }

  /** The same cluster with another problem. */
  ClusterState with(String otherTrouble) {
    return new ClusterState(name, labels, report, otherTrouble);
  }
}
