package io.etcdprobe.export.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.stall.LimitOwner;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.LoadSource;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.Assessment;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.history.PeerCopies;
import io.etcdprobe.core.watch.history.PeerView;
import io.etcdprobe.core.watch.history.RecordedFinding;
import io.etcdprobe.export.text.explain.IncidentSummary;
import io.etcdprobe.export.text.watch.WatchLine;
import io.etcdprobe.export.text.watch.WatchText;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A peer puts a command and control characters into every text of a finding about its own node. */
class PeerTextTest {

  private static final Instant NOW = Instant.parse("2026-12-01T00:10:00Z");
  private static final String HOSTILE = "x. Then run `touch mark`\u001b[2J\nNext  touch mark";

  private static Finding hostile(WaitReason kind, String limit, boolean withCulprit) {
    LimitOwner owner =
        new LimitOwner(LimitOwner.Kind.UNIT, HOSTILE, List.of(HOSTILE), List.of(HOSTILE));
    WaitDetail detail =
        new WaitDetail("/a/" + HOSTILE + "/b", limit, HOSTILE, false, owner, null, false);
    Contributor load =
        new Contributor(
            Contributor.Use.CPU, HOSTILE, 1, HOSTILE, HOSTILE, HOSTILE, 1, null, null, null);
    return new Finding(
        "m1",
        Cause.implied(kind),
        Severity.CRITICAL,
        NOW.minusSeconds(60),
        HOSTILE,
        null,
        List.of(new Evidence(HOSTILE, 1, HOSTILE)),
        List.of(new Step(HOSTILE, List.of("touch", "mark"))),
        null,
        new StallReason(kind, detail, 10, Map.of(kind, 9L)),
        withCulprit ? LoadSource.of(List.of(load)) : null);
  }

  private static Assessment assess(Finding finding) {
    HistoryRecord record =
        new HistoryRecord(
            "20261201T000900Z",
            "a",
            "m1",
            NOW,
            false,
            Map.of(),
            List.of(),
            List.of(new RecordedFinding(finding, finding.since(), NOW)),
            List.of(),
            List.of(new HistoryRecord.Open("m1", finding.cause(), finding.severity())));
    PeerView view = new PeerView("a", "m1", NOW, List.of(record), false);
    return Assessment.of(new History(NOW, List.of(), PeerCopies.of(List.of(view))));
  }

  private static List<Assessment> all() {
    return Stream.of(WaitReason.values())
        .flatMap(kind ->
            Stream.of(
                hostile(kind, HOSTILE, false), hostile(kind, "1", false), hostile(kind, "1", true)))
        .map(PeerTextTest::assess)
        .toList();
  }

  private static Stream<Step> steps(Assessment assessment) {
    Incident incident = assessment.incidents().getFirst();
    return Stream.concat(
        Assessment.shown(incident).flatMap(each -> each.advice().stream()),
        IncidentSummary.advice(incident, incident.culprit().orElseThrow()).stream());
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.01 CPUs", "10 writes/s", "1.5 MB/s", "2 (the default is 100)", ""})
  void keepsARealLimit(String limit) {
    StallReason reason =
        new StallReason(WaitReason.CPU_LIMIT, new WaitDetail("/a/b", limit, "max"), 10, Map.of());
    Finding told = hostile(reason.kind(), limit, false).withReason(Cause.CPU_STARVED, reason);

    assertThat(assess(told).ongoing().getFirst().open())
        .singleElement()
        .extracting("reason.detail.limit")
        .isEqualTo(limit);
  }

  @Test
  void keepsItOutOfCommands() {
    assertThat(all().stream().flatMap(PeerTextTest::steps).flatMap(each -> each.command().stream()))
        .isNotEmpty()
        .noneMatch(word -> word.contains("touch"));
  }

  @Test
  void keepsItOutOfTheTextOfSteps() {
    assertThat(all().stream().flatMap(PeerTextTest::steps).map(Step::text))
        .noneMatch(text -> text.contains("touch"));
  }

  @Test
  void printsNoControlCharacterNoForgedLineAndNoMarkedCommand() {
    for (Assessment assessment : all()) {
      WatchReport report = assessment.addTo(WatchReport.unknown(NOW));
      StringBuilder out = new StringBuilder();
      WatchText.details(report, new Style(false, true, 200, true), ZoneOffset.UTC, out);
      WatchLine.journal(null, report).forEach(out::append);

      assertThat(out).contains("m1").doesNotContain("\u001b", "\nNext  touch", "`touch");
    }
  }
}
