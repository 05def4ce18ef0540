package io.etcdprobe.watch.trace;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.finding.SafeSteps;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.Assessment;
import io.etcdprobe.core.incident.LiveAssessment;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryRecorder;
import io.etcdprobe.core.watch.judge.AvailabilityFacts;
import io.etcdprobe.core.watch.judge.ClusterJudge;
import io.etcdprobe.core.watch.judge.ClusterReport;
import io.etcdprobe.core.watch.judge.Evaluation;
import io.etcdprobe.core.watch.judge.Probation;
import io.etcdprobe.core.watch.window.Inspection;
import io.etcdprobe.core.watch.window.WatchReadings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Runs the diagnosis rules over a trace, which is a recording of a watch. It uses the times
 * recorded in the trace. This class is not thread-safe.
 */
public final class Replay implements AutoCloseable {

  /**
   * One evaluation of the cluster, replayed from a trace file.
   *
   * @param elapsedNanos the time since the first evaluation, in nanoseconds
   * @param report the report for this evaluation. It does not include the names of etcd keys, the
   *     processes on the host, or the {@code can-stop} checks. A trace does not record them.
   * @param availability the members' states, without what only {@code can-stop} reads
   */
  public record Step(
      long elapsedNanos,
      WatchReadings readings,
      Evaluation evaluation,
      WatchReport report,
      ClusterAvailability availability,
      Assessment assessment) {}

  private final TraceReader trace;
  private final ClusterJudge judge = new ClusterJudge(() -> {});
  private final Probation probation = new Probation();
  private final HistoryRecorder history = new HistoryRecorder(HistoryRecorder.Listener.NONE);
  private final LiveAssessment incidents = new LiveAssessment(history);
  private @Nullable Long startNanos;

  /**
   * Opens a trace.
   *
   * @throws IOException with a message for the user if the file is unreadable, is not a trace, or
   *     has a newer format
   */
  public Replay(Path file) throws IOException {
    this(TraceReader.open(file));
  }

  /** Replays an open trace. Closing the replay also closes the trace. */
  public Replay(TraceReader trace) {
    this.trace = trace;
  }

  /**
   * Returns the next evaluation, or null after the last one.
   *
   * @throws IOException with a message for the user if the rest of the trace cannot be read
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
      WatchReport report = ClusterReport.of(readings, evaluation, evaluation.findings(), null);
      ClusterAvailability availability =
          AvailabilityFacts.of(
              evaluation.facts(),
              readings.listed().isEmpty() ? null : ReadResult.answered(now, now, readings.listed()),
              evaluation.findings(),
              Inspection.NONE,
              probation);
      history.add(readings.window(), report);
      Assessment assessment = incidents.of(report);
      report = assessment.addTo(report);
      return new Step(
          now - startNanos,
          readings,
          evaluation,
          report.withFindings(new SafeSteps(report, availability).findings()),
          availability,
          assessment);
    } catch (RuntimeException rejected) {
      // The diagnosis rules only expect values that a live watch can produce, but an edited trace
      // file may contain other values.
      throw trace.impossibleValue(rejected);
    }
  }

  /** Returns the history that a sidecar would have at a time after the last step. */
  public History history(Instant now) {
    return history.snapshot(now);
  }

  /** Returns the recorder of the history, through which replays can exchange their views. */
  public HistoryRecorder recorder() {
    return history;
  }

  @Override
  public void close() throws IOException {
    trace.close();
  }
}
