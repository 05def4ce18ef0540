package io.etcdprobe.export.html;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.fleet.ClusterState;
import io.etcdprobe.core.watch.fleet.FleetReport;
import io.etcdprobe.core.watch.history.ClusterHistory;
import io.etcdprobe.export.text.CulpritText;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The view model of {@code watch/fleet.jte}, which lists many clusters, worst first.
 *
 * @param histories a function that takes a cluster's name and returns the cluster's history
 * @param search the search words, separated by spaces. A cluster matches if every word occurs in
 *     its name, labels, members or findings. An empty search matches all clusters.
 * @param now the current time
 */
public record FleetPage(
    FleetReport report, Function<String, ClusterHistory> histories, String search, Instant now) {

  /** The page's CSS. */
  public static final StyleSheet STYLE = StyleSheet.live("fleet.css");

  /** The {@code Content-Security-Policy} that the page must be served with. */
  public static final String CONTENT_SECURITY_POLICY = STYLE.livePolicy();

  /** The statuses, in the order in which the page shows their counts. */
  public static final List<Status> STATUSES =
      List.of(Status.CRITICAL, Status.WARNING, Status.UNKNOWN, Status.OK);

  public FleetPage {
    search = search.strip();
  }

  /** Renders the page. */
  public String render() {
    return Templates.render("watch/fleet.jte", this);
  }

  /** Returns the style of the fleet's status. */
  public StatusStyle look() {
    return StatusStyle.of(report.status());
  }

  /** Returns the title for the browser's tab. */
  public String title() {
    return look().word() + ": " + headline();
  }

  /**
   * Returns a headline that names the most urgent cluster and its problem, or says that all
   * clusters are healthy.
   */
  public String headline() {
    int count = report.clusters().size();
    if (count == 0) {
      return "No clusters are configured";
    }
    ClusterState first = report.clusters().getFirst();
    return report.status() == Status.OK && count > 1
        ? (count == 2 ? "Both" : "All " + count) + " clusters are healthy"
        : first.name() + ", " + new ClusterRow(first).headline();
  }

  /** Returns the colored strip that shows a cluster's status over time. */
  public StatusStrip strip(ClusterRow row) {
    return new StatusStrip(histories.apply(row.cluster().name()).statuses());
  }

  /** Returns the clusters that match the search. */
  public List<ClusterRow> rows() {
    return report.clusters().stream().filter(this::matches).map(ClusterRow::new).toList();
  }

  private boolean matches(ClusterState cluster) {
    String text = text(cluster).toLowerCase(Locale.ROOT);
    return List.of(search.toLowerCase(Locale.ROOT).split("\\s+")).stream().allMatch(text::contains);
  }

  private static String text(ClusterState cluster) {
    WatchReport report = cluster.report();
    String known =
        report == null
            ? ""
            : report.members().stream()
                    .map(member -> member.name() + " " + member.endpoint() + " " + member.version())
                    .collect(Collectors.joining(" "))
                + report.findings().stream()
                    .map(finding ->
                        " "
                            + finding.cause().key()
                            + " "
                            + finding.cause().text()
                            + " "
                            + CulpritText.contributors(finding))
                    .collect(Collectors.joining());
    return String.join(
        " ",
        cluster.name(),
        cluster.labels().toString(),
        cluster.status().key(),
        cluster.error(),
        known);
  }
}
