package io.etcdprobe.cli.watch;

import io.etcdprobe.cli.common.Format;
import io.etcdprobe.cli.common.Screen;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.judge.Evaluation;
import io.etcdprobe.export.log.WatchRecord;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.watch.WatchLine;
import io.etcdprobe.export.text.watch.WatchScreen;
import io.etcdprobe.export.text.watch.WhyText;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.fsync.posix.Terminal;
import java.io.IOException;
import java.io.PrintStream;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/**
 * Where reports go. As text they are a table on a terminal, or lines with the changes in a pipe. In
 * any other format they are whole reports, one after the other.
 */
final class WatchOutput implements AutoCloseable {

  /** When reports are printed. */
  enum Mode {
    /** As they come, on a screen that is redrawn if there is a terminal. */
    LIVE,
    /** As they come, line by line. */
    LOG
  }

  private final PrintStream out = System.out;
  private final Format format;
  private final @Nullable WhyText why;
  private final WatchRecord record;
  private final Style style;
  private final @Nullable WatchScreen screen;
  private @Nullable WatchReport before;

  WatchOutput(Format format, Mode mode, boolean noColor, boolean why, WatchRecord record) {
    this.format = format;
    this.why = why ? new WhyText() : null;
    this.record = record;
    style = Screen.style(noColor);
    boolean live =
        format == Format.text && mode == Mode.LIVE && !why && Terminal.STDOUT.interactive();
    screen =
        live ? new WatchScreen(out, style, ZoneId.systemDefault(), Terminal.STDOUT::rows) : null;
  }

  /** Shows the latest report. */
  void show(WatchReport report, @Nullable Evaluation evaluation)
      throws IOException, ProbeException {
    record.take(report);
    if (format == Format.text) {
      showText(report);
    } else {
      format.print(report, style, out);
    }
    if (why != null && evaluation != null) {
      why.ifChanged(evaluation).forEach(out::println);
    }
    before = report;
    check();
  }

  private void showText(WatchReport report) {
    if (screen != null) {
      screen.show(report);
    } else if (before == null) {
      out.println(WatchLine.of(report));
    } else {
      WatchLine.changes(before, report).forEach(out::println);
    }
  }

  private void check() throws ProbeException {
    if (out.checkError()) {
      throw new ProbeException("standard output is closed or full");
    }
  }

  @Override
  public void close() {
    if (screen != null) {
      screen.close();
    }
  }
}
