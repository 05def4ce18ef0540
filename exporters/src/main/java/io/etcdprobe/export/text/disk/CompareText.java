package io.etcdprobe.export.text.disk;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.disk.Bound;
import io.etcdprobe.core.disk.Reason;
import io.etcdprobe.core.disk.compare.ComparedRun;
import io.etcdprobe.core.disk.compare.Comparison;
import io.etcdprobe.export.text.Page;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.TextWidth;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Prints the result of {@code compare}: a ranked table of values and their intervals. */
public final class CompareText {

  private record Column(String heading, Bound bound, int width) {}

  /** The most important column comes first, because a narrow terminal loses the last ones. */
  private static final List<Column> COLUMNS =
      List.of(
          new Column("fsync p99", Bound.WAL_FSYNC_P99, 15),
          new Column("writes/s", Bound.SEQUENTIAL_IOPS, 14),
          new Column("commit p99", Bound.BACKEND_COMMIT_P99, 15),
          new Column("stall", Bound.STALL, 8));

  private static final int RANK_COLUMNS = 3;
  private static final int NOTE_COLUMNS = 6;
  private static final int STATUS_COLUMNS = 8;
  private static final int LONGEST_NAME = 15;
  private static final String SEPARATORS = "/.-_ ";

  private final Comparison comparison;
  private final Page page;

  private CompareText(Comparison comparison, Page page) {
    this.comparison = comparison;
    this.page = page;
  }

  /**
   * Writes the comparison.
   *
   * @throws java.io.UncheckedIOException if {@code out} fails
   */
  public static void render(Comparison comparison, Style style, Appendable out) {
    new CompareText(comparison, new Page(out, style)).render();
  }

  private void render() {
    page.text(comparison.summary());
    page.blank();
    table();
    page.blank();
    page.text("Below each value is its 95% confidence interval. The stall is the longest one.");
    if (page.style().verbose()) {
      page.blank();
      comparison.runs().forEach(run -> page.text(run.name() + " tested " + measured(run)));
    }
    if (!comparison.notes().isEmpty()) {
      page.blank();
    }
    for (String note : comparison.notes()) {
      page.labelled(page.style().faint("note"), "note".length(), note, NOTE_COLUMNS);
    }
  }

  /**
   * Returns a unique name for each run. Names are shortened to the given width.
   *
   * <p>If any name is too wide, the suffix that all names share is removed first. If two shortened
   * names are equal, the whole names are returned instead.
   */
  private List<String> names(int columns) {
    List<String> whole =
        comparison.runs().stream()
            .map(run -> page.style().plain(Page.printable(run.name())))
            .toList();
    int ending =
        whole.stream().allMatch(name -> TextWidth.of(name) <= columns)
            ? 0
            : commonSuffixLength(whole);
    List<String> names =
        whole.stream()
            .map(name -> TextWidth.shortened(name.substring(0, name.length() - ending), columns))
            .toList();
    return Set.copyOf(names).size() == names.size() ? names : whole;
  }

  /**
   * Returns the length of the longest suffix that all names share. The suffix must start with a
   * separator. Returns 0 if there is no such suffix.
   */
  private static int commonSuffixLength(List<String> names) {
    String first = names.getFirst();
    for (int at = 1; at < first.length(); at++) {
      String ending = first.substring(at);
      if (SEPARATORS.indexOf(first.charAt(at)) >= 0
          && names.stream()
              .allMatch(name -> name.length() > ending.length() && name.endsWith(ending))) {
        return ending.length();
      }
    }
    return 0;
  }

  private void table() {
    List<String> names = names(Math.min(LONGEST_NAME, page.style().width() / 4));
    int nameColumns = names.stream().mapToInt(TextWidth::of).reduce(3, Math::max) + 2;
    int left = RANK_COLUMNS + nameColumns + STATUS_COLUMNS;
    page.heading(
        TextWidth.padded("#", RANK_COLUMNS)
            + TextWidth.padded("run", nameColumns)
            + TextWidth.padded("verdict", STATUS_COLUMNS)
            + cells(left, Column::heading));
    for (int place = 0; place < names.size(); place++) {
      ComparedRun run = comparison.runs().get(place);
      page.raw(
          TextWidth.padded(Integer.toString(place + 1), RANK_COLUMNS)
              + TextWidth.padded(names.get(place), nameColumns)
              + page.style()
                  .status(run.status(), TextWidth.padded(run.status().name(), STATUS_COLUMNS))
              + cells(left, column -> value(run, column.bound())));
      page.raw(
          " ".repeat(left)
              + page.style().faint(cells(left, column -> interval(run, column.bound()))));
    }
  }

  private String cells(int left, Function<Column, String> text) {
    StringBuilder row = new StringBuilder();
    int end = left;
    for (Column column : COLUMNS) {
      end += column.width();
      if (end <= page.style().width()) {
        row.append(' ')
            .append(TextWidth.aligned(page.style().plain(text.apply(column)), column.width() - 1));
      }
    }
    return row.toString().stripTrailing();
  }

  private static String value(ComparedRun run, Bound bound) {
    return run.measurement(bound).map(found -> number(bound, found.measured())).orElse("-");
  }

  private static String interval(ComparedRun run, Bound bound) {
    Reason.Decision found = run.measurement(bound).orElse(null);
    if (found == null || bound == Bound.STALL) {
      return "";
    }
    String low = number(bound, found.low());
    return found.ci95().bounded() ? low + "-" + number(bound, found.high()) : low + " or more";
  }

  private static String number(Bound bound, double value) {
    return bound == Bound.SEQUENTIAL_IOPS ? LatencyText.significant(value) : LatencyText.of(value);
  }

  private static String measured(ComparedRun run) {
    return run.path()
        + ": "
        + run.fileSystem()
        + (run.device() == null ? "" : " on " + run.device())
        + (run.model() == null ? "" : " (" + run.model() + ")")
        + ", "
        + LatencyText.of(run.measuredNanos());
  }
}
