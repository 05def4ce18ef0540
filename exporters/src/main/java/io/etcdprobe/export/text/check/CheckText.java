package io.etcdprobe.export.text.check;

import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.check.CheckReport.Item;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.finding.WatchStatus;
import io.etcdprobe.export.text.Page;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.TextWidth;
import io.etcdprobe.export.text.disk.DiskText;
import io.etcdprobe.export.text.watch.WatchText;
import java.time.ZoneId;

/**
 * Renders the result of {@code check}: the verdict, the checklist, the impact and the next step.
 */
public final class CheckText {

  /** A screen of 24 lines, less one for the prompt. */
  private static final int SCREEN_LINES = 23;

  private static final int MOST_LINES_PER_ITEM = 4;

  private CheckText() {}

  /**
   * Writes the result. Unless the style is verbose, long rows are shortened until it fits a screen.
   *
   * @param zone the reader's time zone
   * @throws java.io.UncheckedIOException if {@code out} fails
   */
  public static void render(CheckReport report, Style style, ZoneId zone, Appendable out) {
    Page page = new Page(out, style);
    if (style.verbose()) {
      summary(report, page, Integer.MAX_VALUE);
      details(report, page, zone);
      return;
    }
    int lines = MOST_LINES_PER_ITEM;
    while (lines > 1 && height(report, style, lines) > SCREEN_LINES) {
      lines--;
    }
    summary(report, page, lines);
  }

  private static long height(CheckReport report, Style style, int linesPerItem) {
    StringBuilder text = new StringBuilder();
    summary(report, new Page(text, style), linesPerItem);
    return text.toString().lines().count();
  }

  private static void summary(CheckReport report, Page page, int linesPerItem) {
    page.verdict(report.status(), report.headline() + ".");
    page.blank();
    page.text(report.subject() + ".");
    page.blank();
    int statusColumns =
        report.items().stream().mapToInt(item -> item.status().name().length()).max().orElse(0);
    int topicColumns =
        report.items().stream().mapToInt(item -> item.topic().title().length()).max().orElse(0);
    for (Item item : report.items()) {
      String status = TextWidth.padded(item.status().name(), statusColumns);
      String topic = "  " + TextWidth.padded(item.topic().title(), topicColumns);
      int columns = 2 + status.length() + topic.length();
      // Notes must not take the room that problems need.
      int lines =
          item.status() == WatchStatus.OK && !page.style().verbose()
              ? Math.max(1, linesPerItem - 1)
              : linesPerItem;
      page.beside(
          "  " + page.style().status(item.status(), status) + topic,
          columns,
          2,
          shortened(item.text(), page.style().width() - columns - 2, lines));
    }
    if (!report.impact().isEmpty() || !report.next().isEmpty()) {
      page.blank();
    }
    page.footer("Impact", report.impact());
    page.footer("Next", report.next());
  }

  /** Drops words from the end until the text takes at most so many lines. */
  private static String shortened(String text, int columns, int lines) {
    String kept = text;
    String shown = text;
    while (Page.wrap(shown, columns).size() > lines && kept.contains(" ")) {
      kept = kept.substring(0, kept.lastIndexOf(' '));
      shown = kept + " ... (see -v)";
    }
    return shown;
  }

  private static void details(CheckReport report, Page page, ZoneId zone) {
    WatchReport watch = report.watch();
    if (watch != null) {
      page.blank();
      WatchText.render(watch, page.style(), zone, page.out());
    }
    DiskReport disk = report.disk();
    if (disk != null) {
      page.blank();
      DiskText.render(disk, page.style(), page.out());
    }
  }
}
