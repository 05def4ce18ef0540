package io.etcdprobe.core.explain;

import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.history.HistoryRecorder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Gives the {@link Assessment} for each report of a running watch. To save CPU time, it reads only
 * the part of the history that the present depends on. Not thread-safe.
 */
public final class LiveAssessment {

  /** A crash loop has five rounds, which can be 15 minutes apart. */
  private static final Duration RECENT = Duration.ofMinutes(75);

  private final HistoryRecorder recorder;

  /** The start of the oldest incident that went on at the last report. */
  private Instant oldest = Instant.MAX;

  private @Nullable Assessment latest;
  private List<HistoryRecord> records = List.of();

  /** Reads from a recorder, to which the caller adds each report. */
  public LiveAssessment(HistoryRecorder recorder) {
    this.recorder = recorder;
  }

  /** Concludes from the history and its latest report. */
  public Assessment of(WatchReport report) {
    Instant now = report.time();
    History history = recorder.snapshot(now, (oldest.isBefore(now) ? oldest : now).minus(RECENT));
    // Without a problem, only a change of the records can change the incidents.
    if (latest != null
        && report.lead().isEmpty()
        && latest.ongoing().isEmpty()
        && history.records().equals(records)) {
      return latest;
    }
    Assessment assessment = Assessment.of(history, report);
    latest = assessment;
    records = history.records();
    oldest =
        assessment.ongoing().stream()
            .filter(each -> each.open().stream().allMatch(open -> open.cause().delays()))
            .map(each -> each.time().from())
            .reduce(Instant.MAX, BinaryOperator.minBy(Instant::compareTo));
    return assessment;
  }
}
