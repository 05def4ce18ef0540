package io.etcdprobe.export.html;

import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.fleet.ClusterState;
import io.etcdprobe.export.text.watch.FleetText;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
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

  /** Returns the leader's name, or a dash if no leader is known. */
  public String leader() {
    WatchReport report = cluster.report();
    return report == null || report.cluster().leader().isEmpty()
        ? Formats.UNKNOWN
        : report.cluster().leader();
  }

  /** Returns how many members respond, such as {@code 2 of 3}, or a dash if there is no report. */
  public String responding() {
    WatchReport report = cluster.report();
    return report == null ? Formats.UNKNOWN : report.respondingCount() + " of " + report.known();
  }

  /** Returns the least headroom of any member, such as "30%", or a dash if it is unknown. */
  public String headroom() {
    return cluster.leastHeadroom().isEmpty() ? Formats.UNKNOWN : FleetText.headroom(cluster);
  }

  /** Returns the name of the member with the least headroom, or an empty string. */
  public String headroomMember() {
    return cluster.leastHeadroom().map(MemberReport::name).orElse("");
  }

  /** Returns the most urgent finding, or empty if the cluster is healthy or unreachable. */
  public Optional<Finding> lead() {
    WatchReport report = cluster.report();
    return report == null || report.respondingCount() == 0
        ? Optional.empty()
        : Headline.of(report).finding();
  }

  /** Returns a short summary of the cluster's state. */
  public String headline() {
    WatchReport report = cluster.report();
    if (report == null) {
      return cluster.error().isEmpty() ? "No report yet" : "Not monitored";
    }
    return report.respondingCount() == 0 ? "No member responds" : Headline.of(report).title();
  }

  /** Counts the warnings and critical findings, excluding the finding in the headline. */
  public long otherFindings() {
    WatchReport report = cluster.report();
    return report == null || lead().isEmpty()
        ? 0
        : report.findings().stream().filter(finding -> finding.severity() != Severity.INFO).count()
            - 1;
  }
}
