package io.etcdprobe.watch.trace;

import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.judge.ClusterJudge;
import io.etcdprobe.core.watch.judge.ClusterReport;
import io.etcdprobe.core.watch.judge.Evaluation;
import io.etcdprobe.core.watch.window.WatchReadings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Runs the rules over a trace, with the clock readings that it recorded. Not thread-safe. */
public final class Replay implements AutoCloseable {

  /**
   * One evaluation of a trace.
   *
   * @param elapsedNanos the time since the first evaluation
   * @param report without key names, host processes and {@code can-stop} checks, which a trace
   *     lacks
   */
  public record Step(long elapsedNanos, Evaluation evaluation, WatchReport report) {}

  private final TraceReader trace;
  private final ClusterJudge judge = new ClusterJudge(0, () -> {});
  private @Nullable Long startNanos;

  /**
   * Opens a trace.
   *
   * @throws IOException if the file is unreadable, not a trace or too new, with a line for the user
   */
  public Replay(Path file) throws IOException {
    this(TraceReader.open(file));
  }

  /** Replays an open trace, and closes it when this is closed. */
  public Replay(TraceReader trace) {
    this.trace = trace;
  }

  /**
   * Returns the next evaluation, or null after the last one.
   *
   * @throws IOException if the rest cannot be read, with a line for the user
   */
  public @Nullable Step next() throws IOException {
    WatchReadings readings = trace.next();
    if (readings == null) {
      return null;
    }
    long now = readings.window().nowNanos();
    startNanos = Objects.requireNonNullElse(startNanos, now);
    try {
      Evaluation evaluation = judge.evaluate(readings.window());
      return new Step(
          now - startNanos,
          evaluation,
          ClusterReport.of(readings, evaluation, evaluation.findings(), null));
    } catch (RuntimeException rejected) {
      // The rules expect values that the samplers can produce. An edited trace may have others.
      throw trace.impossibleValue(rejected);
    }
  }

  @Override
  public void close() throws IOException {
    trace.close();
  }
}
