package io.etcdprobe.export.text.disk;

import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.disk.DiskObserver;
import io.etcdprobe.core.disk.DiskProgress;
import io.etcdprobe.export.text.Quantity;
import io.etcdprobe.export.text.Style;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Shows one terminal line that is updated about once a second. The line has the run's progress, the
 * statistics so far, and a sparkline of recent p99 values. Closing removes the line.
 */
public final class LiveProgress implements DiskObserver, AutoCloseable {

  private static final String CLEAR_LINE = "\r\u001b[K";
  private static final int SPARKS = 20;

  private final Appendable terminal;
  private final Style style;
  private final Deque<Long> p99s = new ArrayDeque<>();
  private boolean shown;
  private boolean closed;

  /**
   * Creates a progress line.
   *
   * @param terminal a terminal that supports ANSI escape sequences
   */
  public LiveProgress(Appendable terminal, Style style) {
    this.terminal = terminal;
    this.style = style;
  }

  @Override
  public synchronized void progress(DiskProgress progress) {
    if (closed) {
      return;
    }
    if (progress.part() == DiskProgress.Part.MEASURED
        && progress.intervalFsync().getTotalCount() > 0) {
      p99s.addLast(progress.intervalFsync().getValueAtPercentile(99));
      if (p99s.size() > SPARKS) {
        p99s.removeFirst();
      }
    }
    String line = line(progress);
    show(CLEAR_LINE + line.substring(0, Math.min(line.length(), style.width() - 1)));
    shown = true;
  }

  private String line(DiskProgress progress) {
    StringBuilder line =
        new StringBuilder(
            switch (progress.part()) {
              case WARM_UP -> "warming up ";
              case MEASURED -> "measuring ";
              case BURST -> "measuring the write rate ";
            });
    line.append(LatencyText.of(Math.rint(progress.elapsedNanos() / 1e9) * 1e9));
    if (progress.plannedNanos() > 0) {
      line.append(" of up to ").append(LatencyText.of(progress.plannedNanos()));
    }
    line.append("  ").append(progress.batches()).append(" writes");
    if (progress.totalFsync().getTotalCount() > 0) {
      line.append("  p50 ").append(LatencyText.of(progress.totalFsync().getValueAtPercentile(50)));
    }
    if (LatencyProfile.supports(progress.totalFsync().getTotalCount(), 0.99)) {
      line.append("  p99 ").append(LatencyText.of(progress.totalFsync().getValueAtPercentile(99)));
    }
    if (progress.stalls() > 0) {
      line.append("  ").append(Quantity.count(progress.stalls(), "stall", "stalls"));
    }
    String sparks = Sparkline.of(p99s, style.unicode());
    return style.plain(line.append("  ").toString()) + sparks;
  }

  private void show(String text) {
    try {
      terminal.append(text);
      if (terminal instanceof java.io.Flushable flushable) {
        flushable.flush();
      }
    } catch (IOException gone) {
      closed = true;
    }
  }

  @Override
  public synchronized void close() {
    if (shown && !closed) {
      show(CLEAR_LINE);
    }
    closed = true;
  }
}
