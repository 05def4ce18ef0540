package io.etcdprobe.export.html;

import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.finding.WatchStatus;
import io.etcdprobe.core.watch.fleet.ClusterState;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;

/** The view model of {@code watch/fleetRow.jte}, one cluster on the fleet page. */
public record ClusterRow(ClusterState cluster) {

  /** Returns the style of the cluster's status. */
  public StatusStyle look() {
    return StatusStyle.of(cluster.status());
  }

  /** Returns the relative URL of the cluster's page. */
  public String link() {
    return "cluster?name=" + URLEncoder.encode(cluster.name(), StandardCharsets.UTF_8);
  }

  /** Returns the labels on one line. */
  public String labels() {
    return cluster.labels().entrySet().stream()
        .map(label -> label.getKey() + ": " + label.getValue())
        .collect(Collectors.joining(", "));
  }

  /** Returns whether there is no problem to show. */
  public boolean healthy() {
    return cluster.status() == WatchStatus.OK && cluster.trouble().isEmpty();
  }

  /** Counts the other findings that are as severe as the worst one. */
  public long othersLike(Finding worst) {
    WatchReport report = cluster.report();
    return report == null
        ? 0
        : report.findings().stream()
                .filter(finding -> finding.severity().compareTo(worst.severity()) >= 0)
                .count()
            - 1;
  }

  /** Returns the leader's name, or a dash. */
  public String leader() {
    WatchReport report = cluster.report();
    return report == null || report.cluster().leader().isEmpty()
        ? Formats.UNKNOWN
        : report.cluster().leader();
  }

  /** Returns how many members respond, such as {@code 2 of 3}, or a dash. */
  public String responding() {
    WatchReport report = cluster.report();
    return report == null ? Formats.UNKNOWN : report.answering() + " of " + report.known();
  }
}
