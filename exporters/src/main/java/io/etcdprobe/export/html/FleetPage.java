package io.etcdprobe.export.html;

import io.etcdprobe.core.attribution.host.UsageText;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.finding.WatchStatus;
import io.etcdprobe.core.watch.fleet.ClusterState;
import io.etcdprobe.core.watch.fleet.FleetReport;
import io.etcdprobe.export.text.Quantity;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The page of many clusters: how many need action, and a row for each, worst first. A search finds
 * names, labels, members and findings with all its words. The page loads nothing else, runs no
 * script and reloads itself.
 */
public final class FleetPage {

  private static final StyleSheet STYLE = StyleSheet.of(FleetPage.class, "fleet.css");

  /** The {@code Content-Security-Policy} that the page must be served with. */
  public static final String CONTENT_SECURITY_POLICY =
      STYLE.policyWithForm() + "; frame-ancestors 'none'";

  private static final String UNKNOWN = "\u2013";

  private final Html html = new Html();
  private final FleetReport report;
  private final String search;

  private FleetPage(FleetReport report, String search) {
    this.report = report;
    this.search = search;
  }

  /**
   * Returns the page.
   *
   * @param search words with blanks between them; empty for all clusters
   * @param now wall clock
   */
  public static String render(FleetReport report, String search, Instant now) {
    FleetPage page = new FleetPage(report, search.strip());
    page.document(now);
    return page.html.toString();
  }

  private void document(Instant now) {
    StatusStyle look = StatusStyle.of(report.status());
    html.begin(
        look.word() + ": " + Quantity.count(report.clusters().size(), "cluster", "clusters"),
        look,
        STYLE,
        "refresh",
        Integer.toString(StatusPage.RENEWAL_SECONDS));
    html.add("<header><h1>etcd-probe</h1><p class='muted'>{}</p></header>\n<main>\n", now);
    counts();
    html.add(
        "<form role='search'><input type='search' name='q' value='{}'"
            + " placeholder='Name, label, member or cause' aria-label='Search'>"
            + "<button>Search</button></form>\n",
        search);
    List<ClusterState> found = report.clusters().stream().filter(this::matches).toList();
    if (found.isEmpty()) {
      html.add(
          "<p class='card quiet'>{}</p>",
          report.clusters().isEmpty() ? "No cluster is watched." : "No cluster has these words.");
    } else {
      table(found);
    }
    html.add("</main>\n<footer><nav aria-label='other formats'><a href='metrics'>Metrics</a>");
    html.add("<a href='api/v1/clusters'>Clusters as JSON</a></nav>");
    html.add("<p class='muted'>renewed every {} s</p></footer>\n", StatusPage.RENEWAL_SECONDS);
    html.end();
  }

  private void counts() {
    html.add("<ul class='counts'>");
    for (WatchStatus status :
        List.of(WatchStatus.CRITICAL, WatchStatus.WARNING, WatchStatus.UNKNOWN, WatchStatus.OK)) {
      int count = report.count(status);
      String style = (count == 0 ? "none " : "") + StatusStyle.of(status).style();
      html.add("<li class='{}'><b>{}</b> {}</li>", style, count, status.key());
    }
    html.add("</ul>\n");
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
                    .map(
                        finding ->
                            " "
                                + finding.cause().key()
                                + " "
                                + finding.cause().text()
                                + " "
                                + UsageText.of(finding.text()))
                    .collect(Collectors.joining());
    return String.join(
        " ",
        cluster.name(),
        cluster.labels().toString(),
        cluster.status().key(),
        cluster.trouble(),
        known);
  }

  private void table(List<ClusterState> clusters) {
    html.add(
        "<div class='card'><table class='members clusters'><thead><tr><th scope='col'>Cluster</th>"
            + "<th scope='col'>What is wrong</th><th scope='col'>Leader</th>"
            + "<th scope='col' class='number'>Answer</th>"
            + "<th scope='col' class='number'>Losses a day</th></tr></thead><tbody>\n");
    clusters.forEach(this::row);
    html.add("</tbody></table></div>\n");
  }

  private void row(ClusterState cluster) {
    StatusStyle look = StatusStyle.of(cluster.status());
    WatchReport known = cluster.report();
    html.add("<tr><th scope='row'><span class='dot {}'>{}</span>", look.style(), look.word());
    html.add(
        "<a href='cluster?name={}'><bdi>{}</bdi></a>",
        URLEncoder.encode(cluster.name(), StandardCharsets.UTF_8),
        cluster.name());
    if (!cluster.labels().isEmpty()) {
      html.add(
          "<span class='under'><bdi>{}</bdi></span>",
          cluster.labels().entrySet().stream()
              .map(label -> label.getKey() + ": " + label.getValue())
              .collect(Collectors.joining(", ")));
    }
    boolean quiet = cluster.status() == WatchStatus.OK && cluster.trouble().isEmpty();
    html.add("</th><td class='{}' data-title='What is wrong'>", quiet ? "word none" : "word");
    html.add("<span>");
    wrong(cluster);
    html.add(
        "</span></td><td class='word' data-title='Leader'><span><bdi>{}</bdi></span></td>",
        known == null || known.cluster().leader().isEmpty() ? UNKNOWN : known.cluster().leader());
    cell("Answer", known == null ? UNKNOWN : known.answering() + " of " + known.known());
    cell("Losses a day", known == null ? UNKNOWN : Quantity.perDay(cluster.risk()));
    html.add("</tr>\n");
  }

  private void wrong(ClusterState cluster) {
    Finding worst = cluster.worst().orElse(null);
    if (worst != null) {
      html.add("<bdi>{}</bdi>: {}", worst.member(), worst.cause().text());
      long others =
          cluster.report() == null
              ? 0
              : cluster.report().findings().stream()
                      .filter(finding -> finding.severity().compareTo(worst.severity()) >= 0)
                      .count()
                  - 1;
      if (others > 0) {
        html.add(", and {} more", others);
      }
      String users = UsageText.of(worst.text());
      if (!users.isEmpty()) {
        html.add("<span class='under'><bdi>while {}</bdi></span>", users);
      }
    } else if (cluster.report() == null && cluster.trouble().isEmpty()) {
      html.add("not judged yet");
    } else if (cluster.report() != null
        && cluster.status() == WatchStatus.UNKNOWN
        && cluster.trouble().isEmpty()) {
      html.add("<bdi>{}</bdi>", cluster.report().whyUnknown());
    }
    if (!cluster.trouble().isEmpty()) {
      html.add("<span class='under remark'><bdi>{}</bdi></span>", cluster.trouble());
    }
  }

  private void cell(String title, String text) {
    html.add("<td class='number' data-title='{}'><span>{}</span></td>", title, text);
  }
}
