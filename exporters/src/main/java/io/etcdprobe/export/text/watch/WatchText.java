package io.etcdprobe.export.text.watch;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.PeersReport;
import io.etcdprobe.core.finding.Protection;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.export.text.CulpritText;
import io.etcdprobe.export.text.FindingAge;
import io.etcdprobe.export.text.FindingImpactText;
import io.etcdprobe.export.text.Page;
import io.etcdprobe.export.text.ProtectionText;
import io.etcdprobe.export.text.Quantity;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.TextWidth;
import io.etcdprobe.export.text.WaitText;
import io.etcdprobe.export.text.screen.Frame;
import io.etcdprobe.export.text.screen.View;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats a watch report with the verdict, the members, and the findings with their next steps. */
public final class WatchText {

  private static final DateTimeFormatter MOMENT =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ssXXX", Locale.ROOT);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);
  private static final int LABEL_WIDTH = 6;
  private static final int STATUS_WIDTH = "CRITICAL".length();

  private final WatchReport report;
  private final Page page;
  private final Style style;
  private final ZoneId zone;

  /** The warnings and critical findings, starting with the finding in the headline. */
  private final List<Finding> problems;

  private WatchText(WatchReport report, Page page, ZoneId zone) {
    this.report = report;
    this.page = page;
    this.style = page.style();
    this.zone = zone;
    this.problems =
        report.findings().stream().filter(finding -> finding.severity() != Severity.INFO).toList();
  }

  /**
   * Writes the table of members and all findings, but no verdict. The caller has already written
   * the verdict.
   */
  public static void details(WatchReport report, Style style, ZoneId zone, Appendable out) {
    WatchText text = new WatchText(report, new Page(out, style), zone);
    new WatchTable(report, text.page).render(null);
    text.body(true);
  }

  /**
   * Returns the screen that is shown in the first seconds, when there is not enough data yet to
   * report OK.
   */
  public static View measuring(Instant now) {
    return new View() {
      @Override
      public Frame frame(Style style) {
        return Frame.of(
            style,
            page -> page.text("Measuring. The first verdict takes 5 to 20 seconds."),
            _ -> {},
            now);
      }

      @Override
      public String summary(Style style) {
        return "Stopped before the first verdict.\n";
      }
    };
  }

  /**
   * Returns the report as a live screen.
   *
   * @param history the earlier reports and this report
   * @param recording a description of the recording that is being replayed. It is empty for a live
   *     cluster
   */
  public static View view(WatchReport report, WatchHistory history, String recording, ZoneId zone) {
    return new View() {
      @Override
      public Frame frame(Style style) {
        return Frame.of(
            style,
            page -> new WatchText(report, page, zone).head(history, recording),
            page -> {
              WatchText text = new WatchText(report, page, zone);
              text.body(true);
              text.events(history);
            },
            report.time());
      }

      @Override
      public String summary(Style style) {
        StringBuilder out = new StringBuilder();
        WatchText text = new WatchText(report, new Page(out, style), zone);
        text.head(null, recording);
        text.body(style.verbose());
        return out.toString();
      }
    };
  }

  private void head(@Nullable WatchHistory history, String recording) {
    page.verdict(report.status(), reason());
    if (!recording.isEmpty()) {
      page.beside(style.inverse("RECORDING"), "RECORDING".length(), 1, recording);
    }
    page.indented(0, overview(report));
    Protection protection = report.protection();
    if (protection != null) {
      ProtectionText text = new ProtectionText(protection, report.time());
      String line =
          style.plain(TextWidth.cut(style.plain(Page.printable(text.line())), style.width()));
      page.raw(text.suspended() ? style.severity(Severity.WARNING, line) : style.faint(line));
    }
    page.blank();
    new WatchTable(report, page).render(history);
  }

  /**
   * Returns the headline, followed by the titles of the other problems. Titles are added only while
   * they fit on the same line.
   */
  private String reason() {
    String two = Headline.of(report, 2, Headline::title).title();
    return TextWidth.of(two) <= style.width() - STATUS_WIDTH ? two : Headline.of(report).title();
  }

  /**
   * Returns a summary such as {@code Leader m1, 2 of 3 members responding (quorum 2), 1 leader
   * change}.
   */
  static String overview(WatchReport report) {
    WatchReport.Cluster cluster = report.cluster();
    return (cluster.leader().isEmpty() ? "No known leader" : "Leader " + cluster.leader())
        + ", "
        + report.respondingCount()
        + " of "
        + Quantity.count(report.known(), "member", "members")
        + " responding"
        + (cluster.size() > 0 ? " (quorum " + cluster.quorum() + ")" : "")
        + (cluster.leaderChanges() > 0 ? ", " + leaderChanges(cluster) : "");
  }

  /** Returns a phrase such as "1 leader change" or "no election and 2 planned leader moves". */
  private static String leaderChanges(WatchReport.Cluster cluster) {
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

  private void body(boolean allInFull) {
    int inFull = allInFull ? problems.size() : Math.min(1, problems.size());
    problems.subList(0, inFull).forEach(this::finding);
    if (inFull < problems.size()) {
      page.blank();
    }
    for (Finding other : problems.subList(inFull, problems.size())) {
      labeled("Also", Headline.title(other) + " - " + CulpritText.detail(other));
    }
    if (style.verbose()) {
      notices().forEach(this::finding);
    }
    List<String> notes = notes();
    if (!notes.isEmpty()) {
      page.blank();
      notes.forEach(note -> labeled("Note", note));
    }
    if (style.verbose()) {
      details();
    }
  }

  private List<Finding> notices() {
    return report.findings().stream()
        .filter(finding -> finding.severity() == Severity.INFO)
        .toList();
  }

  private void finding(Finding finding) {
    String word = finding.severity().name();
    String age = LatencyText.span(FindingAge.of(finding, report));
    String title = Headline.title(finding) + " (began " + age + " ago)";
    page.blank();
    rule(style.severity(finding.severity(), word) + " ", word.length() + 1, title);
    labeled("Detail", CulpritText.detail(finding));
    StallReason reason = finding.reason();
    if (reason != null && style.verbose()) {
      WaitText waits = new WaitText(reason);
      page.footer("Waits", waits.division());
      page.footer("Where", waits.where());
    }
    page.footer("Impact", FindingImpactText.of(finding));
    page.footer("Next", finding.advice());
  }

  /** Writes a horizontal line across the page, with a title near its left end. */
  private void rule(String painted, int paintedWidth, String title) {
    int room = style.width() - paintedWidth - "--  --".length();
    String text = style.plain(TextWidth.cut(style.plain(Page.printable(title)), room));
    // Use the heavy line character. JLine would replace the light one (U+2500) with a hyphen, or
    // draw it with the terminal's alternate character set.
    String line = style.unicode() ? "━" : "-";
    page.raw(
        style.faint(line.repeat(2) + " ")
            + painted
            + style.heading(text)
            + style.faint(" " + line.repeat(2 + room - TextWidth.of(text))));
  }

  private void labeled(String label, String text) {
    page.beside(style.heading(TextWidth.padded(label, LABEL_WIDTH)), LABEL_WIDTH, 2, text);
  }

  /**
   * Returns notes about failed requests, missing data and assumptions, followed by the titles of
   * minor findings.
   */
  private List<String> notes() {
    List<String> notes = new ArrayList<>();
    for (MemberReport member : WatchTable.sorted(report)) {
      if (problems.stream().noneMatch(finding -> finding.member().equals(member.name()))) {
        String failure = failure(member);
        // If another member has a problem, that problem is why this member's test requests fail.
        // Omit those failures.
        if (!failure.isEmpty() && (!member.reachable() || problems.isEmpty())) {
          notes.add(failure);
        }
      }
    }
    notes.addAll(gaps(report));
    if (!notices().isEmpty() && !style.verbose()) {
      notes.add(
          "Minor findings: "
              + notices().stream().map(Headline::title).collect(Collectors.joining("; "))
              + ".");
    }
    return notes;
  }

  private static String failure(MemberReport member) {
    for (String source : List.of("status", "put", "linearizable-read", "raft-status", "metrics")) {
      String error = member.errors().get(source);
      if (error != null && !member.reachable()) {
        return member.name() + " is unreachable: " + error;
      }
      if (error != null && WatchHistory.REQUESTS.contains(source)) {
        return "A test %s through %s failed: %s"
            .formatted(source.equals("put") ? "write" : "read", member.name(), error);
      }
    }
    return "";
  }

  /**
   * Returns one sentence for each kind of data that {@code watch} could not read. Also returns one
   * sentence for each etcd setting whose value {@code watch} had to assume.
   */
  static List<String> gaps(WatchReport report) {
    List<String> gaps = new ArrayList<>();
    report
        .unwatched()
        .forEach(member -> gaps.add(member.name() + " is not watched: " + member.reason() + "."));
    Map<String, List<String>> withoutDisk = new TreeMap<>();
    for (MemberReport member : WatchTable.sorted(report)) {
      if (member.diskUnseen()) {
        withoutDisk
            .computeIfAbsent(
                member.errors().getOrDefault(MemberReport.DISK, ""), _ -> new ArrayList<>())
            .add(member.name());
      }
    }
    withoutDisk.forEach((why, names) ->
        gaps.add("No disk metrics from " + String.join(", ", names) + ": " + why + "."));
    String assumption = AssumedTimingText.of(report);
    if (!assumption.isEmpty()) {
      gaps.add(assumption + ".");
    }
    return gaps;
  }

  private void details() {
    WatchReport.Cluster cluster = report.cluster();
    page.blank();
    rule("", 0, "Details");
    page.text("Read at " + MOMENT.format(report.time().atZone(zone)));
    if (!cluster.id().isEmpty()) {
      page.text("Cluster ID " + cluster.id() + ", Raft term " + cluster.term());
    }
    var servers = cluster.apiServers();
    if (servers != null) {
      String names =
          servers.stream()
              .map(server -> server.displayName() + (server.alive() ? "" : " (lease expired)"))
              .collect(Collectors.joining(", "));
      page.text("Kubernetes API servers: " + (names.isEmpty() ? "none seen" : names));
    }
    for (MemberReport member : WatchTable.sorted(report)) {
      page.text(
          member.name()
              + ": "
              + member.endpoint()
              + (member.version().isEmpty() ? "" : ", etcd " + member.version())
              + (member.quotaBytes() == 0 ? "" : ", quota " + Quantity.bytes(member.quotaBytes())));
      if (!member.latency().isEmpty()) {
        page.indented(
            2,
            member.latency().entrySet().stream()
                .map(source -> source.getKey() + " " + LatencyText.of(source.getValue()))
                .collect(Collectors.joining(", ")));
      }
      member.errors().forEach((source, error) -> page.indented(2, source + " failed: " + error));
      WatchTable.path(report, member).ifPresent(path -> page.indented(2, link(path)));
    }
  }

  private static String link(PeersReport.Peer path) {
    Long roundTrip = path.roundTripNanos();
    return ("link from this node: %s round trip, %d of %d segments retransmitted, %s longer than"
            + " two heartbeat intervals (%d longer than the election timeout)")
        .formatted(
            roundTrip == null ? "unknown" : LatencyText.of(roundTrip),
            path.retransmittedSegments(),
            path.sentSegments(),
            Quantity.count(path.silencesOverTwoHeartbeats(), "silence", "silences"),
            path.silencesOverElection());
  }

  private void events(WatchHistory history) {
    page.blank();
    rule("", 0, "Events");
    if (history.events().isEmpty()) {
      page.indented(0, "None since the watch started.");
    }
    for (WatchHistory.Event event : history.events()) {
      WatchLine.Change change = event.change();
      String time = TIME.format(event.time().atZone(zone));
      page.beside(
          style.faint(time)
              + "  "
              + change.paintedLabel(style)
              + " ".repeat(STATUS_WIDTH - change.label().length()),
          time.length() + 2 + STATUS_WIDTH,
          2,
          change.title());
    }
  }
}
