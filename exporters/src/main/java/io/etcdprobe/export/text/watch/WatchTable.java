package io.etcdprobe.export.text.watch;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.PeersReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.export.text.Page;
import io.etcdprobe.export.text.Quantity;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.TextWidth;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Prints the members, one per row and sorted by name. The columns depend only on the page width, so
 * the layout is stable while the values change.
 */
final class WatchTable {

  /** A cell's text, with a severity if the value indicates a problem. */
  private record Cell(String text, @Nullable Severity severity) {}

  /**
   * A table column of fixed width. It is shown only if the page is at least {@code minimumPage}
   * characters wide.
   */
  private record Column(
      String title, int width, int minimumPage, Function<MemberReport, Cell> cell) {}

  private static final Cell UNKNOWN = new Cell("-", null);
  private static final String GAP = "  ";
  private static final int ROLE_WIDTH = "unreachable".length();

  /**
   * The latency of the lowest bar in a member's small latency chart. All members use the same
   * logarithmic scale, from 2ms to 2s.
   */
  private static final double LOWEST_NANOS = 2e6;

  private static final double HIGHEST_NANOS = 2e9;
  private static final Set<Cause> DISK = Set.of(Cause.DISK_STALL, Cause.DISK_SLOW);
  private static final Set<Cause> NETWORK =
      Set.of(Cause.NETWORK_SLOW, Cause.NETWORK_LOSS, Cause.NETWORK_MTU, Cause.NETWORK_PARTITION);

  private final WatchReport report;
  private final Page page;
  private final Style style;
  private final int nameWidth;
  private final List<Column> columns;

  WatchTable(WatchReport report, Page page) {
    this.report = report;
    this.page = page;
    this.style = page.style();
    this.nameWidth =
        report.members().stream()
            .mapToInt(member -> TextWidth.of(name(member)))
            .reduce("MEMBER".length(), Math::max);
    this.columns =
        List.of(
                new Column("WRITE", 6, 0, member -> request(member, "put")),
                new Column("READ", 6, 80, member -> request(member, "linearizable-read")),
                new Column("FSYNC P99", 9, 56, this::fsync),
                new Column("DB SIZE", 11, 72, this::database),
                new Column("PEER RTT", 8, 100, this::roundTrip),
                new Column("VERSION", 7, 112, member -> word(member.version())))
            .stream()
            .filter(column -> style.width() >= column.minimumPage())
            .toList();
  }

  /** Writes the table, with sparklines if there is a history. */
  void render(@Nullable WatchHistory history) {
    if (report.members().isEmpty()) {
      return;
    }
    StringBuilder titles = new StringBuilder(TextWidth.padded("MEMBER", nameWidth));
    titles.append(GAP).append(TextWidth.padded("ROLE", ROLE_WIDTH));
    columns.forEach(column -> titles.append(cell(new Cell(column.title(), null), column.width())));
    int samples = style.width() - titles.length() - GAP.length();
    if (history != null) {
      titles
          .append(GAP)
          .append(samples >= "LATENCY HISTORY".length() ? "LATENCY HISTORY" : "HISTORY");
    }
    page.heading(titles.toString());
    for (MemberReport member : sorted(report)) {
      String sparkline = history == null ? "" : GAP + sparkline(member, history, samples);
      page.raw((row(member) + sparkline).stripTrailing());
    }
  }

  static List<MemberReport> sorted(WatchReport report) {
    return report.members().stream().sorted(Comparator.comparing(MemberReport::name)).toList();
  }

  private String row(MemberReport member) {
    Cell name = new Cell(name(member), severity(member, _ -> true));
    StringBuilder row = new StringBuilder(left(name, nameWidth));
    row.append(GAP).append(left(role(member), ROLE_WIDTH));
    for (Column column : columns) {
      row.append(cell(member.reachable() ? column.cell().apply(member) : UNKNOWN, column.width()));
    }
    return row.toString();
  }

  private String left(Cell cell, int width) {
    String text = fitted(cell, width);
    return paint(cell.severity(), text) + " ".repeat(width - TextWidth.of(text));
  }

  private String cell(Cell cell, int width) {
    String text = fitted(cell, width);
    return GAP + " ".repeat(width - TextWidth.of(text)) + paint(cell.severity(), text);
  }

  private String fitted(Cell cell, int width) {
    return style.plain(TextWidth.cut(style.plain(Page.printable(cell.text())), width));
  }

  private String paint(@Nullable Severity severity, String text) {
    return severity == null ? text : style.severity(severity, text);
  }

  private String name(MemberReport member) {
    // A member that has never responded is named by its URL.
    String name = Page.printable(member.name()).replaceFirst("^https?://", "");
    return style.plain(TextWidth.shortened(name, style.width() / 5));
  }

  private static Cell role(MemberReport member) {
    if (member.reachable()) {
      return word(member.role());
    }
    return member.errors().isEmpty()
        ? new Cell("connecting", null)
        : new Cell("unreachable", Severity.CRITICAL);
  }

  private static Cell word(String text) {
    return text.isEmpty() ? UNKNOWN : new Cell(text, null);
  }

  private static Cell request(MemberReport member, String source) {
    if (member.errors().containsKey(source)) {
      return new Cell("failed", Severity.CRITICAL);
    }
    Long nanos = member.latency().get(source);
    return nanos == null ? UNKNOWN : new Cell(LatencyText.of(nanos), slowness(member, nanos));
  }

  /**
   * Returns CRITICAL if the latency reaches the member's election timeout. Returns WARNING if it
   * reaches the heartbeat interval, and null for a lower latency.
   */
  private static @Nullable Severity slowness(MemberReport member, long nanos) {
    ElectionTiming timing =
        member.timing() == null ? ElectionTiming.DEFAULT : member.timing().timing();
    if (nanos >= timing.election().toNanos()) {
      return Severity.CRITICAL;
    }
    return nanos >= timing.heartbeatNanos() ? Severity.WARNING : null;
  }

  /**
   * Returns the table cell for fsync, which normally shows the p99. If the member has a disk
   * finding, the cell shows "stalls" or "slow" instead. The p99 would miss single stalls, because
   * it covers a longer time.
   */
  private Cell fsync(MemberReport member) {
    Optional<Finding> found = worst(member, DISK::contains);
    if (found.isPresent()) {
      return new Cell(
          found.get().cause() == Cause.DISK_STALL ? "stalls" : "slow", found.get().severity());
    }
    Long nanos = member.latency().get(MemberReport.DISK);
    return nanos == null ? UNKNOWN : new Cell(LatencyText.of(nanos), null);
  }

  private Cell database(MemberReport member) {
    if (member.dbBytes() == 0) {
      return UNKNOWN;
    }
    String used =
        member.quotaBytes() == 0
            ? ""
            : TextWidth.aligned(
                Math.round(100.0 * member.dbBytes() / member.quotaBytes()) + "%", 4);
    return new Cell(
        Quantity.bytes(member.dbBytes()) + used, severity(member, cause -> cause == Cause.QUOTA));
  }

  private Cell roundTrip(MemberReport member) {
    return path(report, member)
        .flatMap(path -> Optional.ofNullable(path.roundTripNanos()))
        .map(nanos -> new Cell(LatencyText.of(nanos), severity(member, NETWORK::contains)))
        .orElse(UNKNOWN);
  }

  /**
   * Returns the network statistics of one link, or empty if the link is not measured. The link goes
   * from the local member to the given member.
   */
  static Optional<PeersReport.Peer> path(WatchReport report, MemberReport member) {
    return Optional.ofNullable(report.peers()).stream()
        .flatMap(peers -> peers.paths().stream())
        .filter(path -> path.name().equals(member.name()))
        .findFirst();
  }

  private @Nullable Severity severity(MemberReport member, Predicate<Cause> causes) {
    return worst(member, causes).map(Finding::severity).orElse(null);
  }

  private Optional<Finding> worst(MemberReport member, Predicate<Cause> causes) {
    return report.findings().stream()
        .filter(finding -> finding.severity() != Severity.INFO)
        .filter(finding -> finding.member().equals(member.name()) && causes.test(finding.cause()))
        .max(Ranked.by(Finding::severity));
  }

  private String sparkline(MemberReport member, WatchHistory history, int samples) {
    String bars = style.unicode() ? "▁▂▃▄▅▆▇█" : "_.-=+*#@";
    StringBuilder line = new StringBuilder();
    for (long nanos : WatchHistory.newest(history.latencies(member), samples)) {
      if (nanos == WatchHistory.FAILED) {
        line.append(paint(Severity.CRITICAL, style.unicode() ? "×" : "x"));
      } else if (nanos == WatchHistory.NONE) {
        line.append(' ');
      } else {
        double height = Math.log(nanos / LOWEST_NANOS) / Math.log(HIGHEST_NANOS / LOWEST_NANOS);
        int bar = Math.clamp((long) (height * bars.length()), 0, bars.length() - 1);
        line.append(paint(slowness(member, nanos), bars.substring(bar, bar + 1)));
      }
    }
    return line.toString();
  }
}
