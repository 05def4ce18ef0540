package io.etcdprobe.export.text.risk;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.risk.RiskReport;
import io.etcdprobe.export.text.Page;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.TextWidth;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Formats the result of {@code risk} for a terminal. */
public record RiskText(RiskReport report) {

  private static final String BARS = "▁▂▃▄▅▆▇█";
  private static final String PLAIN_BARS = "_.-=+*%#";

  /** Returns the whole result. */
  public String text(Style style) {
    StringBuilder out = new StringBuilder();
    Page page = new Page(out, style);
    RiskSummary summary = new RiskSummary(report);
    page.verdict(report.status(), summary.headline() + ".");
    List<RiskRow> rows = RiskRow.of(report);
    if (!rows.isEmpty()) {
      page.blank();
      table(page, rows, summary.chartHeading());
      page.blank();
    }
    summary
        .change()
        .forEach(
            each -> page.footer(each.equals(summary.change().getFirst()) ? "Change" : "", each));
    page.footer("Timing", summary.timing());
    page.footer("Load", summary.load());
    page.footer("Data", summary.data());
    page.footer("Next", report.next());
    return out.toString();
  }

  private static void table(Page page, List<RiskRow> rows, String chart) {
    Style style = page.style();
    List<Integer> widths =
        IntStream.range(0, RiskRow.HEADINGS.size())
            .mapToObj(i ->
                Math.max(
                    RiskRow.HEADINGS.get(i).length(),
                    rows.stream().mapToInt(each -> each.cells().get(i).length()).max().orElse(0)))
            .toList();
    String heading = line(RiskRow.HEADINGS, widths, chart);
    int longest = rows.stream().mapToInt(each -> TextWidth.of(name(each, style))).max().orElse(0);
    // A name that does not fit beside its numbers gets a line of its own.
    int column = Math.max(6, Math.min(longest, style.width() - 2 - heading.length()));
    page.raw(style.faint("  " + padded("Member", column) + heading));
    for (RiskRow row : rows) {
      String name = name(row, style);
      if (TextWidth.of(name) > column) {
        Page.wrap(name, style.width() - 2).forEach(part -> page.raw("  " + part));
        name = "";
      }
      String shown = padded(name, column);
      Status status = row.member().status();
      page.raw(
          "  "
              + (status == Status.WARNING ? style.status(status, shown) : shown)
              + style.plain(line(row.cells(), widths, bars(row, style))));
      List<String> remarks = new ArrayList<>(row.remarks());
      if (status == Status.WARNING
          && !row.equals(rows.getFirst())
          && !row.report().sharedStorage()) {
        remarks.addFirst("also at risk: " + row.concern());
      }
      remarks.forEach(each -> page.indented(4, each));
    }
  }

  private static String name(RiskRow row, Style style) {
    return style.plain(Page.printable(row.member().name()));
  }

  private static String line(List<String> cells, List<Integer> widths, String end) {
    StringBuilder line = new StringBuilder();
    for (int i = 0; i < cells.size(); i++) {
      line.append("  ").append(padded(cells.get(i), widths.get(i)));
    }
    return (line + "  " + end).stripTrailing();
  }

  private static String padded(String text, int width) {
    return text + " ".repeat(Math.max(0, width - TextWidth.of(text)));
  }

  private static String bars(RiskRow row, Style style) {
    String signs = style.unicode() ? BARS : PLAIN_BARS;
    return row.bars().stream()
        .map(each ->
            each < 0
                ? " "
                : String.valueOf(signs.charAt((int) Math.ceil(each * (signs.length() - 1)))))
        .collect(Collectors.joining());
  }
}
