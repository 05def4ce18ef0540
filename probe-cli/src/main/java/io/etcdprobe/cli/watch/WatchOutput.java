package io.etcdprobe.cli.watch;

import io.etcdprobe.cli.common.Format;
import io.etcdprobe.cli.common.Screen;
import io.etcdprobe.cli.common.StopSignals;
import io.etcdprobe.cli.screen.LiveScreen;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.judge.Evaluation;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.watch.WatchHistory;
import io.etcdprobe.export.text.watch.WatchLine;
import io.etcdprobe.export.text.watch.WatchText;
import io.etcdprobe.export.text.watch.WhyText;
import io.etcdprobe.fsync.ProbeException;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Instant;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/**
 * Prints the reports of {@code etcd-probe watch}. The text format uses the live screen if it is
 * open. Without the live screen, it prints one line per change. JSON has each report in full.
 */
final class WatchOutput implements AutoCloseable {

  private final PrintStream out = System.out;
  private final Format format;
  private final Style style;
  private final @Nullable WhyText why;

  private @Nullable LiveScreen screen;
  private String recording = "";
  private WatchHistory history = WatchHistory.EMPTY;
  private @Nullable WatchReport before;

  WatchOutput(Format format, Style style, boolean why) {
    this.format = format;
    this.style = style;
    this.why = why ? new WhyText() : null;
  }

  /**
   * Opens the live screen if the terminal and the options allow it, and returns whether it was
   * opened.
   *
   * @param replayed a description of the recording being replayed, or empty for a live cluster
   * @param stop runs when the user quits or a signal arrives, and must not block
   */
  boolean openScreen(String replayed, Runnable stop) throws IOException {
    if (format != Format.text || why != null || !Screen.live()) {
      return false;
    }
    recording = replayed;
    screen = LiveScreen.open(style, stop);
    StopSignals.handle(stop, screen::close);
    return true;
  }

  /** Changes the description of the recording, from the next report on. */
  void describe(String replayed) {
    recording = replayed;
  }

  /** Adds a report to the screen's history without showing it. */
  void skip(WatchReport report) {
    history = history.with(report);
  }

  /** Shows on the live screen that etcd-probe is still measuring and has no result yet. */
  void showMeasuring() {
    if (screen != null) {
      screen.show(WatchText.measuring(Instant.now()));
    }
  }

  /**
   * Handles a report from the first seconds of monitoring. The text output does not show the status
   * OK this early. etcd-probe needs some time to confirm a problem, even if the problem existed
   * from the start.
   */
  void showEarly(WatchReport report, @Nullable Evaluation evaluation)
      throws IOException, ProbeException {
    if (format != Format.text
        || before != null
        || (report.status() != Status.OK && !report.provisional())) {
      show(report, evaluation);
      return;
    }

    skip(report);
    showMeasuring();
  }

  /** Shows a report. A log of changes waits until a doubt is resolved, since most are brief. */
  void show(WatchReport report, @Nullable Evaluation evaluation)
      throws IOException, ProbeException {
    if (!report.provisional() || format != Format.text || screen != null || why != null) {
      showLast(report, evaluation);
    }
  }

  /** Shows a report even if it is provisional. */
  void showLast(WatchReport report, @Nullable Evaluation evaluation)
      throws IOException, ProbeException {

    if (screen != null) {
      history = history.with(report);
      screen.show(WatchText.view(report, history, recording, ZoneId.systemDefault()));
    } else if (format == Format.text) {
      WatchLine.changes(before, report).forEach(out::println);
    } else {
      DocumentType.WATCH.writeLine(report, out);
    }
    if (why != null && evaluation != null) {
      why.ifChanged(evaluation).forEach(out::println);
    }
    before = report;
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
