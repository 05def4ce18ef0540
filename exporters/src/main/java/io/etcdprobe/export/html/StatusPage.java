package io.etcdprobe.export.html;

import io.etcdprobe.core.finding.WatchStatus;
import io.etcdprobe.core.watch.heatmap.Heatmap;
import io.etcdprobe.core.watch.sidecar.SidecarReport;
import io.etcdprobe.export.text.Quantity;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The sidecar's page for people: the state of the cluster, findings with advice, the fdatasyncs of
 * the last day, members, the disk's latencies against the cluster's timing, the machine, and
 * etcd-probe's resource usage. The page loads nothing else, runs no script and reloads itself.
 *
 * <p>Names of members, versions and texts are external: {@link Html} escapes them, and {@link
 * #CONTENT_SECURITY_POLICY} makes the browser refuse everything that the page does not need.
 */
public final class StatusPage {

  /** Seconds after which a browser reloads. */
  static final int RENEWAL_SECONDS = 10;

  /** Longest age of a current report. */
  private static final Duration STALE = Duration.ofSeconds(15);

  private static final StyleSheet STYLE = StyleSheet.of(StatusPage.class, "status.css");

  /**
   * The {@code Content-Security-Policy} that the page must be served with. It allows the page's own
   * style sheet by its hash, the icon, and nothing else.
   */
  public static final String CONTENT_SECURITY_POLICY = STYLE.policy() + "; frame-ancestors 'none'";

  private final Html html = new Html();
  private final Instant now;
  private final Map<String, String> links;

  private StatusPage(Instant now, Map<String, String> links) {
    this.now = now;
    this.links = links;
  }

  /**
   * Returns the page.
   *
   * @param report the latest report, or null before the first
   * @param heatmap the fdatasyncs of the last day, or null before the first report
   * @param now wall clock, for the report's age
   * @param links names of other pages by their addresses, as seen from this page
   */
  public static String render(
      @Nullable SidecarReport report,
      @Nullable Heatmap heatmap,
      Instant now,
      Map<String, String> links) {
    StatusPage page = new StatusPage(now, links);
    page.document(report, heatmap);
    return page.html.toString();
  }

  private void document(@Nullable SidecarReport report, @Nullable Heatmap heatmap) {
    StatusStyle look =
        StatusStyle.of(report == null ? WatchStatus.UNKNOWN : report.watch().status());
    String name = report == null || report.member().isEmpty() ? "etcd-probe" : report.member();
    html.begin(
        look.word() + ": " + name, look, STYLE, "refresh", Integer.toString(RENEWAL_SECONDS));
    header(report);
    html.add("<main>\n");
    if (report == null) {
      nothingYet(look);
    } else {
      Banner.render(html, report.watch());
      FindingCards.render(html, report.watch());
      if (heatmap != null) {
        new HeatmapPicture(html, heatmap).section();
      }
      MemberTable.render(html, report.watch(), report.member());
      if (report.watch().peers() != null) {
        PeerTable.render(html, report.watch().peers());
      }
      new DiskCard(html, report.probe(), report.timing().timing()).render();
      new MachineCards(html, now).render(report);
    }
    html.add("</main>\n");
    footer(report);
    html.end();
  }

  private void header(@Nullable SidecarReport report) {
    html.add("<header><h1>etcd-probe");
    if (report != null && !report.member().isEmpty()) {
      html.add(" beside <bdi>{}</bdi>", report.member());
    }
    html.add("</h1>");
    if (report != null) {
      html.add("<p class='muted'>{}", report.watch().time());
      Duration age = Duration.between(report.watch().time(), now);
      if (age.compareTo(STALE) > 0) {
        html.add(
            " <strong class='stale'>The last judgement is {} old.</strong>", Quantity.span(age));
      }
      html.add("</p>");
    }
    html.add("</header>\n");
  }

  private void nothingYet(StatusStyle look) {
    html.add("<section class='banner {}' aria-label='status'>", look.style());
    html.add("<span class='sign' aria-hidden='true'>{}</span>", look.sign());
    html.add(
        "<div><p class='word'>Not judged yet</p>"
            + "<p>The first judgement takes a few seconds; this page renews itself.</p></div>"
            + "</section>\n");
  }

  private void footer(@Nullable SidecarReport report) {
    html.add("<footer><nav aria-label='other formats'>");
    links.forEach((address, name) -> html.add("<a href='{}'>{}</a>", address, name));
    html.add("</nav><p class='muted'>etcd-probe");
    if (report != null) {
      html.add(" <bdi>{}</bdi>, revision <bdi>{}</bdi>", report.version(), report.revision());
    }
    html.add("; renewed every {} s</p></footer>\n", RENEWAL_SECONDS);
  }
}
