package io.etcdprobe.export.text.watch;

import io.etcdprobe.core.attribution.host.UsageText;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.finding.WatchStatus;
import io.etcdprobe.core.watch.fleet.ClusterState;
import io.etcdprobe.core.watch.fleet.FleetReport;
import io.etcdprobe.export.text.Page;
import io.etcdprobe.export.text.Quantity;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.TextWidth;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Many clusters as text: how many need action, and a line for each of these, worst first. Clusters
 * without findings follow as far as there is room.
 */
public final class FleetText {

  private static final DateTimeFormatter MOMENT =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ssXXX", Locale.ROOT);

  private static final int GAP = 2;
  private static final int NARROWEST = 20;
  private static final int STATUS_COLUMNS = "critical".length();
  private static final int ANSWER_COLUMNS = "answer".length();

  private final FleetReport report;
  private final Page page;
  private final int nameColumns;

  private FleetText(FleetReport report, Page page) {
    this.report = report;
    this.page = page;
    this.nameColumns =
        report.clusters().stream()
            .mapToInt(cluster -> TextWidth.of(name(cluster)))
            .reduce("cluster".length(), Math::max);
  }

  /**
   * Writes the report.
   *
   * @param zone the reader's time zone
   * @param room most lines for clusters without findings
   * @throws java.io.UncheckedIOException if {@code out} fails
   */
  public static void render(
      FleetReport report, Style style, ZoneId zone, int room, Appendable out) {
    new FleetText(report, new Page(out, style)).render(zone, room);
  }

  private void render(ZoneId zone, int room) {
    String word = report.status().key().toUpperCase(Locale.ROOT);
    page.begun(
        page.style().status(report.status(), word),
        word.length(),
        " at " + MOMENT.format(report.time().atZone(zone)) + ": " + counts());
    page.blank();
    List<ClusterState> shown = new ArrayList<>();
    int quiet = 0;
    for (ClusterState cluster : report.clusters()) {
      boolean wrong = cluster.status() != WatchStatus.OK || !cluster.trouble().isEmpty();
      if (wrong || quiet++ < room) {
        shown.add(cluster);
      }
    }
    if (!shown.isEmpty()) {
      page.heading(
          TextWidth.padded("cluster", nameColumns)
              + cell("status", STATUS_COLUMNS)
              + cell("answer", ANSWER_COLUMNS)
              + (room() > 0 ? " ".repeat(GAP) + "what is wrong" : ""));
      shown.forEach(this::row);
    }
    int rest = report.clusters().size() - shown.size();
    if (rest > 0) {
      page.text(
          (shown.isEmpty() ? "" : "and ")
              + Quantity.count(rest, "cluster", "clusters")
              + " in which nothing is wrong");
    }
  }

  private String counts() {
    List<String> counts = new ArrayList<>();
    for (WatchStatus status :
        new WatchStatus[] {
          WatchStatus.CRITICAL, WatchStatus.WARNING, WatchStatus.UNKNOWN, WatchStatus.OK
        }) {
      int count = report.count(status);
      if (count > 0) {
        counts.add(count + " " + status.key());
      }
    }
    return Quantity.count(report.clusters().size(), "cluster", "clusters")
        + " with "
        + Quantity.count(report.members(), "member", "members")
        + (counts.isEmpty() ? "" : ": " + String.join(", ", counts));
  }

  private void row(ClusterState cluster) {
    WatchReport known = cluster.report();
    String status = cluster.status().key();
    String begin =
        TextWidth.padded(name(cluster), nameColumns)
            + " ".repeat(GAP)
            + page.style().status(cluster.status(), status)
            + " ".repeat(STATUS_COLUMNS - status.length())
            + right(known == null ? "-" : known.answering() + "/" + known.known(), ANSWER_COLUMNS);
    int left = room();
    String wrong = Page.printable(wrong(cluster));
    if (left > 0) {
      page.raw((begin + " ".repeat(GAP) + page.style().plain(cut(wrong, left))).stripTrailing());
    } else {
      page.raw(begin);
      if (!wrong.isEmpty()) {
        page.indented(GAP, wrong);
      }
    }
    if (cluster.worst().isPresent() && !cluster.trouble().isEmpty()) {
      page.indented(GAP, cluster.trouble());
    }
  }

  /** The columns for the finding beside the figures; 0 if it has a separate line. */
  private int room() {
    int figures = nameColumns + STATUS_COLUMNS + ANSWER_COLUMNS + 3 * GAP;
    int left = page.style().width() - figures;
    return left >= NARROWEST ? left : 0;
  }

  private static String wrong(ClusterState cluster) {
    Finding worst = cluster.worst().orElse(null);
    if (worst != null) {
      // A row has little room: what disturbs the member comes before the figures.
      String users = UsageText.of(worst.text());
      return worst.member()
          + ": "
          + worst.cause().text()
          + (users.isEmpty() ? ": " + worst.text() : ", while " + users);
    }
    if (!cluster.trouble().isEmpty()) {
      return cluster.trouble();
    }
    return cluster.report() == null
        ? "not judged yet"
        : cluster.status() == WatchStatus.UNKNOWN ? cluster.report().whyUnknown() : "";
  }

  private static String cut(String text, int columns) {
    return TextWidth.of(text) <= columns
        ? text
        : text.substring(0, TextWidth.fitting(text, columns - 1)).stripTrailing() + "…";
  }

  private String name(ClusterState cluster) {
    return page.style()
        .plain(TextWidth.shortened(Page.printable(cluster.name()), page.style().width() / 3));
  }

  private static String cell(String text, int columns) {
    return " ".repeat(GAP) + TextWidth.padded(text, columns);
  }

  private static String right(String text, int columns) {
    return " ".repeat(GAP + Math.max(0, columns - text.length())) + text;
  }
}
