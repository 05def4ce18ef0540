package io.etcdprobe.cli.defrag;

import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.export.text.Page;
import io.etcdprobe.export.text.Style;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Shows the current step. On a terminal, it uses one line with the elapsed time, and closing this
 * object removes the line. Otherwise, it prints one line per step.
 */
final class Progress implements AutoCloseable {

  private static final String CLEAR_LINE = "\r\u001b[K";
  private static final int TIME_COLUMNS = 8;

  private final PrintStream out;
  private final boolean terminal;
  private final Style style;
  private String step = "";
  private long startNanos;
  private boolean closed;

  Progress(PrintStream out, boolean terminal, Style style) {
    this.out = out;
    this.terminal = terminal;
    this.style = style;
    if (terminal) {
      Thread.ofPlatform().daemon().name("progress").start(this::tick);
    }
  }

  synchronized void show(String text) {
    String line = style.plain(OneLine.of(text));
    if (line.equals(step)) {
      return;
    }
    step = line;
    startNanos = System.nanoTime();
    if (terminal) {
      draw();
    } else {
      out.println(line);
    }
  }

  /** Prints a line that stays on the screen. */
  synchronized void keep(String text) {
    out.println((terminal ? CLEAR_LINE : "") + style.plain(OneLine.of(text)));
  }

  private void tick() {
    try {
      do {
        Thread.sleep(Duration.ofMillis(500));
      } while (draw());
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized boolean draw() {
    if (!closed && !step.isEmpty()) {
      long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos);
      String fitting = Page.wrap(step, style.width() - TIME_COLUMNS).getFirst();
      out.print(CLEAR_LINE + fitting + " (" + seconds + "s)");
      out.flush();
    }
    return !closed;
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (terminal) {
      out.print(CLEAR_LINE);
      out.flush();
    }
  }
}
