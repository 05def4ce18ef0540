package io.etcdprobe.export.text.check;

import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.check.CheckReport.Item;
import io.etcdprobe.core.check.PastReport;
import io.etcdprobe.core.check.Topic;
import io.etcdprobe.core.check.TopicStatus;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.LookbackPeriod;
import io.etcdprobe.export.text.Page;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.TextWidth;
import io.etcdprobe.export.text.disk.DiskText;
import io.etcdprobe.export.text.watch.WatchText;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Renders the result of {@code check}: the verdict, the checklist, the impact and the next step.
 */
public final class CheckText {

  /** The height of a 24-line screen, minus two lines for the prompt. */
  private static final int SCREEN_LINES = 22;

  /**
   * What is shown beside the problems, whose rows are always whole.
   *
   * @param listsOk true if each OK item has its own line, false if all OK items share one line
   * @param subject whether to print the line that says which cluster or machine was checked
   */
  private record Layout(boolean listsOk, boolean subject) {}

  /** The layouts to try, from the most detailed to the shortest. */
  private static final List<Layout> LAYOUTS =
      List.of(new Layout(true, true), new Layout(false, true), new Layout(false, false));

  private CheckText() {}

  /**
   * Writes the result. Unless the style is verbose, it leaves out what is least needed to fit one
   * screen. If the problems and the steps need more room, the result is longer.
   *
   * @param zone the reader's time zone
   * @throws java.io.UncheckedIOException if {@code out} fails
   */
  public static void render(CheckReport report, Style style, ZoneId zone, Appendable out) {
    Page page = new Page(out, style);
    if (style.verbose()) {
      summary(report, page, LAYOUTS.getFirst());
      details(report, page, zone);
      return;
    }
    summary(
        report,
        page,
        LAYOUTS.stream()
            .filter(layout -> fits(report, style, layout))
            .findFirst()
            .orElse(LAYOUTS.getLast()));
  }

  private static boolean fits(CheckReport report, Style style, Layout layout) {
    StringBuilder text = new StringBuilder();
    summary(report, new Page(text, style), layout);
    return text.toString().lines().count() <= SCREEN_LINES;
  }

  private static void summary(CheckReport report, Page page, Layout layout) {
    page.verdict(report.status(), report.headline() + ".");
    page.blank();
    String scope = layout.subject() ? report.scope() : report.remark();
    if (!scope.isEmpty()) {
      page.text(scope + ".");
      page.blank();
    }
    int statusColumns =
        report.items().stream().mapToInt(item -> label(item.status()).length()).max().orElse(0);
    int topicColumns =
        report.items().stream().mapToInt(item -> item.topic().title().length()).max().orElse(0);
    List<String> merged = new ArrayList<>();
    for (Item item : report.items()) {
      if (item.status() == Status.OK && !layout.listsOk()) {
        // A bare "OK Disk" would seem to include the member that is down because of its disk.
        if (report.watch() == null || !new TopicStatus(report.watch()).partial(item.topic())) {
          merged.add(item.topic().title() + (item.topic() == Topic.EARLIER ? young(report) : ""));
        }
        continue;
      }
      String topic = "  " + TextWidth.padded(item.topic().title(), topicColumns);
      int columns = 2 + statusColumns + topic.length();
      page.beside(status(item.status(), statusColumns, page) + topic, columns, 2, item.text());
    }
    if (!merged.isEmpty()) {
      page.beside(
          status(Status.OK, statusColumns, page), 2 + statusColumns, 2, String.join(", ", merged));
    }
    // Verbose output already shows the impact and advice of each finding in the details below.
    boolean repeated =
        page.style().verbose()
            && report.watch() != null
            && report.watch().status().atLeast(Status.WARNING)
            && report.items().stream().noneMatch(item -> item.topic() == Topic.LOG);
    if (repeated || (report.impact().isEmpty() && report.next().isEmpty())) {
      return;
    }
    page.blank();
    page.footer("Impact", report.impact());
    page.footer("Next", report.next());
  }

  /** Says how short a sidecar's history is, if it is shorter than the time that counts most. */
  private static String young(CheckReport report) {
    return Optional.ofNullable(report.earlier()).stream()
        .flatMap(past -> past.coverage().stream())
        .filter(each -> each.source() == PastReport.Source.HISTORY)
        .filter(each -> each.length().compareTo(LookbackPeriod.DEFAULT.recent()) < 0)
        .map(each -> " (" + LatencyText.span(each.length()) + " of history)")
        .findFirst()
        .orElse("");
  }

  private static String status(@Nullable Status status, int columns, Page page) {
    String label = TextWidth.padded(label(status), columns);
    return "  " + (status == null ? page.style().faint(label) : page.style().status(status, label));
  }

  /** Returns the word in front of a row. */
  public static String label(@Nullable Status status) {
    return status == null ? "NO DATA" : status.name();
  }

  private static void details(CheckReport report, Page page, ZoneId zone) {
    WatchReport watch = report.watch();
    if (watch != null) {
      page.blank();
      WatchText.details(watch, page.style(), zone, page.out());
    }
    DiskReport disk = report.disk();
    if (disk != null) {
      page.blank();
      DiskText.render(disk, page.style(), page.out());
    }
  }
}
