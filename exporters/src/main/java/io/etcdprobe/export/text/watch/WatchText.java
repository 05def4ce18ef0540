package io.etcdprobe.export.text.watch;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.UnwatchedMember;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.finding.WatchReport.Cluster;
import io.etcdprobe.core.finding.WatchStatus;
import io.etcdprobe.core.watch.member.ApiServer;
import io.etcdprobe.export.text.Page;
import io.etcdprobe.export.text.Quantity;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.TextWidth;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A watch report as text: the status in a sentence, the members, worst first, and the findings,
 * worst first, with advice.
 */
public final class WatchText {

  private static final int SEVERITY_COLUMNS = 10;
  private static final DateTimeFormatter MOMENT =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ssXXX", Locale.ROOT);
  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);

  private final WatchReport report;
  private final Page page;
  private final ZoneId zone;

  private WatchText(WatchReport report, Page page, ZoneId zone) {
    this.report = report;
    this.page = page;
    this.zone = zone;
  }

  /**
   * Writes the report.
   *
   * @param zone the reader's time zone, for times of day
   * @throws java.io.UncheckedIOException if {@code out} fails
   */
  public static void render(WatchReport report, Style style, ZoneId zone, Appendable out) {
    new WatchText(report, new Page(out, style), zone).render();
  }

  private void render() {
    String word = report.status().key().toUpperCase(Locale.ROOT);
    page.begun(
        page.style().status(report.status(), word),
        word.length(),
        " at " + MOMENT.format(report.time().atZone(zone)) + ": " + cluster());
    page.blank();
    new WatchTable(report, page).render();
    if (!ReachabilityText.assumption(report).isEmpty()) {
      page.text(ReachabilityText.assumption(report));
      page.blank();
    }
    apiServers();
    unwatched();
    if (report.findings().isEmpty()) {
      page.text(nothing());
      return;
    }
    page.heading("findings");
    for (Finding finding : report.findings()) {
      finding(finding);
    }
    if (report.status() == WatchStatus.UNKNOWN && report.answering() > 0) {
      page.text("Unknown: " + report.whyUnknown() + ".");
    }
  }

  private String cluster() {
    Cluster cluster = report.cluster();
    StringBuilder sentence = new StringBuilder();
    sentence.append(
        cluster.leader().isEmpty() ? "no leader is known" : cluster.leader() + " is the leader");
    if (cluster.term() > 0) {
      sentence.append(" in term ").append(cluster.term());
    }
    if (!cluster.id().isEmpty()) {
      sentence.append(" of cluster ").append(cluster.id());
    }
    sentence.append("; ").append(ReachabilityText.of(report));
    return sentence
        .append("; ")
        .append(leaderChanges(cluster))
        .append(" since the watch began")
        .toString();
  }

  /** Returns a phrase such as "1 leader change" or "no election and 2 planned leader moves". */
  public static String leaderChanges(WatchReport.Cluster cluster) {
    long moves = cluster.leaderMoves();
    long others = cluster.leaderChanges() - moves;
    if (moves == 0) {
      return others == 0
          ? "no leader change"
          : Quantity.count(others, "leader change", "leader changes");
    }
    return (others == 0 ? "no election" : Quantity.count(others, "election", "elections"))
        + " and "
        + Quantity.count(moves, "planned leader move", "planned leader moves");
  }

  private void apiServers() {
    List<ApiServer> servers = report.cluster().apiServers();
    if (servers == null) {
      return;
    }
    String names =
        servers.stream()
            .map(server -> server.displayName() + (server.alive() ? "" : " (lease expired)"))
            .collect(Collectors.joining(", "));
    page.text("Kubernetes API servers: " + (names.isEmpty() ? "none seen" : names));
    page.blank();
  }

  private void unwatched() {
    if (report.unwatched().isEmpty()) {
      return;
    }
    page.heading("not watched");
    for (UnwatchedMember missing : report.unwatched()) {
      String name = TextWidth.shortened(Page.printable(missing.name()), page.style().width() / 3);
      page.beside(
          page.style().plain(name), TextWidth.of(page.style().plain(name)), 2, missing.reason());
    }
    page.blank();
  }

  private void finding(Finding finding) {
    String severity = finding.severity().key();
    page.labelled(
        page.style().severity(finding.severity(), severity),
        severity.length(),
        finding.member() + ": " + finding.cause().text() + since(finding.since()),
        SEVERITY_COLUMNS);
    page.labelled("", 0, finding.text(), SEVERITY_COLUMNS);
    if (!finding.impact().isEmpty()) {
      page.labelled(
          page.style().faint("impact"), "impact".length(), finding.impact(), SEVERITY_COLUMNS);
    }
    if (!finding.advice().isEmpty()) {
      page.labelled(
          page.style().faint("advice"), "advice".length(), finding.advice(), SEVERITY_COLUMNS);
    }
  }

  private String since(Instant since) {
    boolean today =
        since.atZone(zone).toLocalDate().equals(report.time().atZone(zone).toLocalDate());
    return ", since %s (%s ago)"
        .formatted(
            (today ? TIME : DAY).format(since.atZone(zone)),
            LatencyText.span(Duration.between(since, report.time())));
  }

  private String nothing() {
    TreeSet<String> sources = new TreeSet<>();
    report
        .members()
        .forEach(member ->
            member.latency().keySet().forEach(source -> sources.add(source.replace('-', ' '))));
    List<String> seen = names(false);
    List<String> unseen = new ArrayList<>(names(true));
    report.unwatched().forEach(missing -> unseen.add(missing.name()));
    if (seen.isEmpty()) {
      return "Unknown: no member answered with figures.";
    }
    if (report.status() == WatchStatus.UNKNOWN) {
      return "Unknown: " + report.whyUnknown() + ".";
    }
    return "Nothing was found in "
        + String.join(", ", sources)
        + " of "
        + String.join(", ", seen)
        + (unseen.isEmpty() ? "." : "; nothing was seen of " + String.join(", ", unseen) + ".");
  }

  private List<String> names(boolean unseen) {
    return report.members().stream()
        .filter(member -> member.latency().isEmpty() == unseen)
        .map(MemberReport::name)
        .toList();
  }
}
