package io.etcdprobe.core.incident;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.history.HistoryRecorder;
import io.etcdprobe.core.watch.history.RecordedFinding;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives the {@link Assessment} for each report of a running watch. To save CPU time, it reads only
 * the part of the history that the present depends on. Not thread-safe.
 */
public final class LiveAssessment {

  /** A crash loop has five rounds, which can be 15 minutes apart. */
  private static final Duration RECENT = Duration.ofMinutes(75);

  /** Longer than any pause within an incident. */
  private static final Duration OVERLAP = Duration.ofMinutes(2);

  private final HistoryRecorder recorder;

  private @Nullable Assessment latest;
  private List<HistoryRecord> records = List.of();

  /** Reads from a recorder, to which the caller adds each report. */
  public LiveAssessment(HistoryRecorder recorder) {
    this.recorder = recorder;
  }

  /** Concludes from the history and its latest report. */
  public Assessment of(WatchReport report) {
    Instant now = report.time();
    Instant start = now.minus(RECENT);
    History history = recorder.snapshot(now, start);
    // Without a problem, only a change of the records can change the incidents.
    if (latest != null
        && report.lead().isEmpty()
        && latest.ongoing().isEmpty()
        && history.records().equals(records)) {
      return latest;
    }
    List<Claim> earlier = latest == null ? List.of() : summary(latest, start);
    Observations older = new Observations(List.of(), earlier, 0);
    Assessment assessment =
        OwnHarm.keep(history, seen -> Assessment.of(seen.and(older), report.findings(), now));
    // After a restart, an incident can be older than anything that has been read.
    if (!starts(earlier).containsAll(starts(summary(assessment, start)))) {
      assessment = Assessment.of(recorder.snapshot(now, now.minus(History.WEEK)), report);
    }
    latest = assessment;
    records = history.records();
    return assessment;
  }

  private static List<Instant> starts(List<Claim> claims) {
    return claims.stream().map(each -> each.time().from()).toList();
  }

  /**
   * Returns one claim for each cause of the delays that began before a time and go on. These keep
   * an incident's start without its old records, of which there can be hundreds.
   */
  private static List<Claim> summary(Assessment assessment, Instant before) {
    Instant until = before.plus(OVERLAP);
    return assessment.ongoing().stream()
        .filter(each -> each.time().from().isBefore(until))
        .filter(each -> each.open().stream().allMatch(open -> open.cause().delays()))
        .flatMap(
            each -> causes(each).map(one -> new RecordedFinding(one, each.time().from(), until)))
        .map(each -> Observations.claim(new Claim.Polled("", "", each, true, null)))
        .toList();
  }

  /** Returns the best-supported finding for each cause that has delayed an incident's member. */
  private static Stream<Finding> causes(Incident incident) {
    Map<Cause, Finding> best = new LinkedHashMap<>();
    incident.findings().stream()
        .map(RecordedFinding::finding)
        .filter(each -> each.member().equals(incident.member()) && each.cause().delays())
        .filter(each -> each.severity() != Severity.INFO)
        .forEach(each -> best.putIfAbsent(each.cause(), each));
    return best.values().stream();
  }
}
