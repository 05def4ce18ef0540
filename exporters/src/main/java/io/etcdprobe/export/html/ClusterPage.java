package io.etcdprobe.export.html;

import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.finding.WatchStatus;
import io.etcdprobe.core.watch.fleet.ClusterState;
import io.etcdprobe.core.watch.heatmap.Heatmap;
import io.etcdprobe.export.text.Quantity;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The page of one of many clusters: its findings with advice, its fdatasyncs, and its members. */
public final class ClusterPage {

  private static final StyleSheet STYLE = StyleSheet.of(ClusterPage.class, "status.css");

  /** The {@code Content-Security-Policy} that the page must be served with. */
  public static final String CONTENT_SECURITY_POLICY = STYLE.policy() + "; frame-ancestors 'none'";

  private ClusterPage() {}

  /**
   * Returns the page.
   *
   * @param heatmap the fdatasyncs of its members in the last day; null if it is not watched yet
   * @param now wall clock, for the report's age
   */
  public static String render(ClusterState cluster, @Nullable Heatmap heatmap, Instant now) {
    StatusStyle look = StatusStyle.of(cluster.status());
    Html html = new Html();
    html.begin(
        look.word() + ": " + cluster.name(),
        look,
        STYLE,
        "refresh",
        Integer.toString(StatusPage.RENEWAL_SECONDS));
    html.add("<header><h1><bdi>{}</bdi></h1>", cluster.name());
    WatchReport report = cluster.report();
    if (report != null) {
      html.add(
          "<p class='muted'>Judged {}, {} ago</p>",
          report.time(),
          Quantity.span(Duration.between(report.time(), now)));
    }
    html.add("</header>\n<p class='muted'><a href='./'>All clusters</a>");
    cluster
        .labels()
        .forEach((name, value) -> html.add(" <span class='tag'>{}: {}</span>", name, value));
    html.add("</p><main>\n");
    if (!cluster.trouble().isEmpty()) {
      html.add("<p class='hangs'><bdi>{}</bdi></p>", cluster.trouble());
    }
    if (report == null) {
      html.add("<p class='card quiet'>Not judged yet.</p>");
    } else {
      Banner.render(html, report);
      if (report.status() != WatchStatus.UNKNOWN || !report.findings().isEmpty()) {
        FindingCards.render(html, report);
      }
      if (heatmap != null) {
        new HeatmapPicture(html, heatmap).section();
      }
      MemberTable.render(html, report, "");
    }
    return html.add("</main>\n").end().toString();
  }
}
