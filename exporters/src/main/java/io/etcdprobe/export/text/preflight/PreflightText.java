package io.etcdprobe.export.text.preflight;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.preflight.MeshGroups;
import io.etcdprobe.core.preflight.PairedDifference;
import io.etcdprobe.core.preflight.PathCheck;
import io.etcdprobe.core.preflight.PathResult;
import io.etcdprobe.core.preflight.PreflightReport;
import io.etcdprobe.export.text.CommandText;
import io.etcdprobe.export.text.Page;
import io.etcdprobe.export.text.StepText;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.TextWidth;
import io.etcdprobe.export.text.preflight.PreflightSummary.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Prints the result of {@code preflight run}: the verdict, the links, and what to do next. */
public final class PreflightText {

  private static final int STATUS_COLUMNS = 10;

  /**
   * Without {@code -v}, the table of links between members is shown only for up to this many
   * members. A larger table does not fit on a screen.
   */
  private static final int MATRIX_MEMBERS = 5;

  private static final int GAP = 2;
  private static final Duration LONG_RUN = Duration.ofMinutes(5);

  private final PreflightReport report;
  private final Page page;

  private PreflightText(PreflightReport report, Page page) {
    this.report = report;
    this.page = page;
  }

  /**
   * Writes the report.
   *
   * @throws java.io.UncheckedIOException if {@code out} fails
   */
  public static void render(PreflightReport report, Style style, Appendable out) {
    new PreflightText(report, new Page(out, style)).render();
  }

  private void render() {
    page.verdict(report.status(), PreflightSummary.reason(report));
    boolean verbose = page.style().verbose();
    if (!report.pairs().isEmpty() && (verbose || report.members().size() <= MATRIX_MEMBERS)) {
      MeshGroups meshes = new MeshGroups(report.members());
      report.pairs().forEach(pair -> meshes.pair(pair.ends().from(), pair.ends().to()));
      meshes.all().stream().filter(mesh -> mesh.size() > 1).forEach(this::matrix);
    }
    if (verbose) {
      overlays();
      allProblems();
      timing();
    } else {
      worstProblems();
    }
    String impact = PreflightSummary.impact(report);
    List<Step> next = PreflightSummary.next(report);
    if (!impact.isEmpty() || !next.isEmpty()) {
      page.blank();
    }
    page.footer("Impact", impact);
    page.footer("Next", next);
    blindSpot();
  }

  /** Says what a short run without findings cannot rule out. */
  private void blindSpot() {
    if (report.status() != Status.OK || report.pairs().isEmpty()) {
      return;
    }
    long nanos =
        report.pairs().getFirst().tcp().heartbeats().sent() * report.timing().heartbeatNanos();
    if (nanos < LONG_RUN.toNanos()) {
      page.blank();
      page.text(
          "A test of "
              + LatencyText.of(nanos)
              + " can miss rare loss and stalls. To find them, add --duration 10m.");
    }
  }

  /** Prints a matrix with the worst status and the p99 round-trip time of each pair of members. */
  private void matrix(List<String> members) {
    List<String> columns = columns(members);
    List<List<String>> cells = new ArrayList<>();
    List<List<Status>> statuses = new ArrayList<>();
    for (String from : members) {
      List<String> row = new ArrayList<>();
      List<Status> rowStatuses = new ArrayList<>();
      for (String column : columns) {
        PathResult pair = pair(from, column);
        row.add(pair == null ? "-" : cell(pair));
        rowStatuses.add(pair == null ? Status.OK : pair.status());
      }
      cells.add(row);
      statuses.add(rowStatuses);
    }
    List<String> names = members.stream().map(this::shown).toList();
    int first = names.stream().mapToInt(TextWidth::of).max().orElse(0);
    int[] widths = new int[columns.size()];
    StringBuilder head = new StringBuilder("  " + " ".repeat(first));
    for (int c = 0; c < widths.length; c++) {
      String column = shown(columns.get(c));
      widths[c] = TextWidth.of(column);
      for (List<String> row : cells) {
        widths[c] = Math.max(widths[c], TextWidth.of(row.get(c)));
      }
      head.append(padded(column, widths[c]));
    }
    if (!page.style().verbose() && TextWidth.of(head.toString()) > page.style().width()) {
      return;
    }
    page.blank();
    page.heading("Round trip p99, from row to column");
    page.raw(page.style().faint(head.toString().stripTrailing()));
    for (int r = 0; r < cells.size(); r++) {
      StringBuilder line = new StringBuilder("  ").append(names.get(r));
      line.append(" ".repeat(first - TextWidth.of(names.get(r))));
      for (int c = 0; c < widths.length; c++) {
        String cell = page.style().plain(cells.get(r).get(c));
        line.append(" ".repeat(GAP))
            .append(page.style().status(statuses.get(r).get(c), cell))
            .append(" ".repeat(widths[c] - TextWidth.of(cell)));
      }
      page.raw(line.toString().stripTrailing());
    }
  }

  /** Returns an externally supplied name with its control characters replaced. */
  private String shown(String name) {
    return page.style().plain(Page.printable(name));
  }

  private static String padded(String text, int width) {
    return " ".repeat(GAP) + text + " ".repeat(width - TextWidth.of(text));
  }

  /**
   * Returns the column names. Each member has a column, and each additional address of a member has
   * another column.
   */
  private List<String> columns(List<String> members) {
    List<String> columns = new ArrayList<>();
    for (String member : members) {
      columns.add(member);
      report.pairs().stream()
          .filter(pair -> pair.ends().to().equals(member) && pair.ends().index() > 0)
          .map(pair -> label(pair))
          .distinct()
          .forEach(columns::add);
    }
    return columns;
  }

  private static String label(PathResult path) {
    return path.ends().to() + "/" + path.ends().address();
  }

  private @Nullable PathResult pair(String from, String column) {
    return report.pairs().stream()
        .filter(pair -> pair.ends().from().equals(from))
        .filter(pair ->
            pair.ends().index() == 0 ? pair.ends().to().equals(column) : label(pair).equals(column))
        .findFirst()
        .orElse(null);
  }

  private static String cell(PathResult pair) {
    return pair.status().name()
        + (!pair.udp().rtt().isEmpty()
            ? " " + LatencyText.of(pair.udp().rtt().quantileNanos(0.99))
            : "");
  }

  private void overlays() {
    boolean any = false;
    for (PathResult pair : report.pairs()) {
      PairedDifference over = pair.overFirstAddress();
      if (over != null) {
        if (!any) {
          page.blank();
          page.heading("Round trip over the second address, compared with the first");
        }
        any = true;
        page.labelled(
            shown(pair.ends().from() + " to " + pair.ends().to()),
            "%s (95%%: %s to %s) over %s"
                .formatted(
                    signed(over.medianNanos()),
                    signed(over.lowNanos()),
                    signed(over.highNanos()),
                    pair.ends().address()));
      }
    }
    if (any) {
      page.text(
          "Only the first address counts for the verdict, so list the one that etcd will use"
              + " first.");
    }
  }

  private static String signed(long nanos) {
    return (nanos < 0 ? "-" : "+") + LatencyText.of(Math.abs((double) nanos));
  }

  private static String heading(PathResult path) {
    boolean named =
        path.ends().address().isEmpty() || path.ends().address().equals(path.ends().to());
    return path.ends().from()
        + " to "
        + path.ends().to()
        + (named ? "" : " (" + path.ends().address() + ")");
  }

  /**
   * Prints at most two problems. The first is the main problem. The second is the worst problem on
   * the remaining links. These are the links where the main problem does not occur.
   */
  private void worstProblems() {
    List<Problem> all =
        report.pairs().stream()
            .flatMap(link -> link.open().stream().map(check -> new Problem(link, check)))
            .sorted(Ranked.by((Problem each) -> each.check().counted()).reversed())
            .toList();
    if (all.isEmpty()) {
      return;
    }
    Problem main = PreflightSummary.mainProblem(report).orElse(all.getFirst());
    Optional<Problem> other =
        all.stream()
            .filter(each ->
                each.link().open().stream().noneMatch(check -> check.name() == main.check().name()))
            .findFirst();
    page.blank();
    problem(main);
    other.ifPresent(this::problem);
    int hidden = all.size() - (other.isPresent() ? 2 : 1);
    if (hidden > 0) {
      page.indented(STATUS_COLUMNS + GAP, "and " + hidden + " more (-v shows all)");
    }
  }

  private void problem(Problem problem) {
    PathResult link = problem.link();
    boolean directed = link.ends().index() == 0 && problem.check().directed();
    check(directed ? "" : link.ends().from() + " to " + link.target() + ", ", problem.check());
  }

  private void allProblems() {
    // If one member has a problem, every link to that member reports it. Group these links to print
    // the problem only once.
    Map<List<PathCheck>, List<String>> alike = new LinkedHashMap<>();
    for (PathResult pair : report.pairs()) {
      alike.computeIfAbsent(pair.open(), first -> new ArrayList<>()).add(heading(pair));
    }
    alike.remove(List.of());
    alike.forEach((checks, links) -> {
      page.blank();
      page.heading(shown(String.join(", ", links)));
      for (PathCheck check : checks) {
        check("", check);
        if (!check.advice().isEmpty() && !check.ignored()) {
          page.indented(STATUS_COLUMNS + GAP, StepText.line(check.advice()));
        }
      }
    });
  }

  private void check(String prefix, PathCheck check) {
    String word = check.status().name();
    page.labelled(
        page.style().status(check.status(), word),
        word.length(),
        prefix + check.name().key() + ": " + check.reason() + (check.ignored() ? " (ignored)" : ""),
        STATUS_COLUMNS);
  }

  private void timing() {
    if (report.pairs().stream().noneMatch(PathResult::measured)) {
      return;
    }
    ElectionTiming advised = report.advice().timing();
    page.blank();
    page.heading("Timing");
    page.text(
        (advised != null && report.advice().changes() ? CommandText.etcdFlags(advised) + ": " : "")
            + report.advice().reason());
  }
}
