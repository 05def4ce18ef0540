package io.etcdprobe.export.text.watch;

import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.fleet.FleetReport;
import io.etcdprobe.export.text.Quantity;
import io.etcdprobe.export.text.Style;
import java.io.PrintStream;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;

/**
 * Shows reports on a terminal, each in the place of the one before. Earlier output of the terminal
 * stays, and so does the last report after closing. Nothing else may write to the terminal
 * meanwhile.
 */
public final class WatchScreen implements AutoCloseable {

  private static final String CLEAR_LINE = "\u001b[K";
  private static final String CLEAR_BELOW = "\u001b[J";
  private static final int DEFAULT_ROWS = 24;

  private final PrintStream terminal;
  private final Style style;
  private final ZoneId zone;
  private final IntSupplier rows;
  private int shown;
  private boolean closed;

  /**
   * @param terminal a terminal with ANSI escapes
   * @param zone the reader's time zone
   * @param rows how many lines the terminal has now, 0 if that is unknown
   */
  public WatchScreen(PrintStream terminal, Style style, ZoneId zone, IntSupplier rows) {
    this.terminal = terminal;
    this.style = style;
    this.zone = zone;
    this.rows = rows;
  }

  /** Draws a report over the last one; does nothing after closing. */
  public void show(WatchReport report) {
    StringBuilder page = new StringBuilder();
    WatchText.render(report, style, zone, page);
    draw(page);
  }

  /** The same with the report of many clusters. */
  public void show(FleetReport report) {
    StringBuilder page = new StringBuilder();
    FleetText.render(report, style, zone, room(), page);
    draw(page);
  }

  /** The same with plain text. A line that is too long goes on in the next one. */
  public void show(String text) {
    StringBuilder page = new StringBuilder();
    int column = 0;
    for (int character : text.codePoints().toArray()) {
      // From here on a character may take two columns.
      int width = character >= 0x1100 ? 2 : 1;
      column = character == '\n' ? 0 : column + width;
      if (column > style.width()) {
        page.append('\n');
        column = width;
      }
      page.appendCodePoint(character);
    }
    draw(page);
  }

  private synchronized void draw(StringBuilder page) {
    if (closed) {
      return;
    }
    List<String> lines = cut(page.toString().lines().toList());
    StringBuilder frame = new StringBuilder("\r");
    if (shown > 0) {
      frame.append("\u001b[").append(shown).append('A');
    }
    // Clear line by line: some terminals save in their history what is cleared from the top left.
    lines.forEach(line -> frame.append(CLEAR_LINE).append(line).append('\n'));
    frame.append(CLEAR_BELOW);
    terminal.print(frame);
    terminal.flush();
    shown = lines.size();
  }

  /**
   * Cuts lines that do not fit. One line of the terminal stays free for the cursor below the frame.
   */
  private List<String> cut(List<String> lines) {
    int room = room();
    if (lines.size() <= room) {
      return lines;
    }
    List<String> top = new ArrayList<>(lines.subList(0, Math.max(1, room - 1)));
    if (room > 1) {
      top.add("and " + Quantity.count(lines.size() - top.size(), "more line", "more lines"));
    }
    return top;
  }

  private int room() {
    int rowsNow = rows.getAsInt();
    return Math.max(1, (rowsNow > 0 ? rowsNow : DEFAULT_ROWS) - 1);
  }

  /** Leaves the last report on the terminal and the cursor below it. */
  @Override
  public synchronized void close() {
    if (!closed && shown > 0) {
      // The terminal may have echoed ^C in the cursor's line.
      terminal.print("\r" + CLEAR_BELOW);
      terminal.flush();
    }
    closed = true;
  }
}
