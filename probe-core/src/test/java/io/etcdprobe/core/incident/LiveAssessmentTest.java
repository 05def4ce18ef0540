package io.etcdprobe.core.incident;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.history.HistoryRecorder;
import io.etcdprobe.core.watch.history.RecordedFinding;
import io.etcdprobe.core.watch.history.WeekBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** m1's disk is slow for 30s of every minute, for hours. */
class LiveAssessmentTest {

  private final HistoryRecorder recorder = new HistoryRecorder(HistoryRecorder.Listener.NONE);
  private final LiveAssessment live = new LiveAssessment(recorder);

  private static Instant at(int minute) {
    return WeekBuilder.START.plusSeconds(60L * minute);
  }

  private static Finding slowDisk(int minute) {
    return new Finding(
        "m1", Cause.DISK_SLOW, Severity.WARNING, at(minute), "it is slow", List.of(), List.of());
  }

  private void save(int minute) {
    Instant to = at(minute).plusSeconds(30);
    HistoryRecord record =
        new HistoryRecord(
            at(minute).toString().replaceAll("[-:]", ""),
            "",
            "m1",
            to,
            true,
            Map.of(),
            List.of(),
            List.of(new RecordedFinding(slowDisk(minute), at(minute), to)),
            List.of(),
            List.of());
    recorder.restore(new History(to, List.of(), List.of(record)));
  }

  private Incident ongoing(int minute) {
    WatchReport report =
        WatchReport.unknown(at(minute)).judgedAgain(List.of(slowDisk(minute)), List.of());
    return live.of(report).ongoing().getFirst();
  }

  @Test
  void keepsTheStartOfAnIncidentWithoutReadingItsOldRecords() {
    for (int minute = 0; minute < 180; minute++) {
      assertThat(ongoing(minute).time().from()).as("minute " + minute).isEqualTo(at(0));
      save(minute);
    }

    assertThat(ongoing(180).findings()).hasSizeLessThan(80);
  }

  @Test
  void doesNotAddThatAMemberWhichIsDownCannotBeReached() {
    List<Finding> findings =
        Stream.of(Cause.MEMBER_DOWN, Cause.NOT_REACHABLE)
            .map(cause ->
                new Finding(
                    "m1", cause, Severity.WARNING, at(0), "no response", List.of(), List.of()))
            .toList();
    WatchReport report = WatchReport.unknown(at(1)).judgedAgain(findings, List.of());

    assertThat(live.of(report).ongoing().stream().flatMap(Assessment::shown))
        .extracting(Finding::cause)
        .containsExactly(Cause.MEMBER_DOWN);
  }

  @Test
  void findsTheStartInAHistoryThatIsLoadedAfterTheFirstReport() {
    assertThat(ongoing(180).time().from()).isEqualTo(at(180));
    IntStream.range(0, 181).forEach(this::save);

    assertThat(ongoing(181).time().from()).isEqualTo(at(0));
    save(181);
    assertThat(ongoing(182).time().from()).isEqualTo(at(0));
  }
}
