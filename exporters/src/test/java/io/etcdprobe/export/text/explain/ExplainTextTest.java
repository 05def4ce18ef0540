package io.etcdprobe.export.text.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Confidence;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.HistoryCoverage;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.ShortDelays;
import io.etcdprobe.core.incident.Suspect;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.incident.evidence.SourceFacts;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.export.Explanations;
import io.etcdprobe.export.Golden;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.testing.RecordBuilder;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ExplainTextTest {

  private static final Style PLAIN = new Style(false, true, 80);

  private static String text(Explanation explanation, Style style) {
    StringBuilder text = new StringBuilder();
    ExplainText.render(explanation, style, ZoneId.of("UTC"), text);
    return text.toString();
  }

  private static String result(Explanation explanation) {
    return text(explanation, PLAIN).lines().toList().getFirst();
  }

  @ParameterizedTest
  @ValueSource(strings = {"critical", "unknown", "ok"})
  void fitsOneScreen(String status) {
    Explanation explanation =
        switch (status) {
          case "critical" -> Explanations.stalledLeader();
          case "unknown" -> Explanations.open();
          default -> Explanations.quiet();
        };

    Golden.assertFitsScreen(text(explanation, PLAIN));
    Golden.assertMatches("explain-" + status + ".txt", text(explanation, PLAIN));
  }

  @Test
  void doesNotDenyAnEffectBesideSlowRequests() {
    TimeRange time = Explanations.quiet().time();
    Incident slow =
        RecordBuilder.from(
                Explanations.incident(
                    time, Incident.Kind.SLOW, 0, List.of(), List.of(), List.of(), 0, List.of()))
            .with(
                "harms",
                List.of(new Harm(Harm.Kind.SLOW_REQUESTS, List.of("m1"), time.from(), time.to())))
            .build();

    assertThat(new ImpactText(Explanations.quiet(), slow).sentences())
        .containsExactly("Slow requests. The sources do not show how many clients were affected.");
  }

  @Test
  void verboseAddsTheSourcesAndTheTimeline() {
    Golden.assertMatches(
        "explain-verbose.txt",
        text(Explanations.stalledLeader(), new Style(false, true, 80, true)));
  }

  @Test
  void mentionsSlowRequestsAndListsAllInputProblemsOnlyInVerboseMode() {
    Explanation quiet = Explanations.quiet();
    Explanation explanation =
        new Explanation(
            quiet.tool(),
            List.of(
                SourceFacts.unread("a.log", "is empty"), SourceFacts.unread("b.log", "is empty")),
            quiet.members(),
            quiet.others(),
            quiet.timing(),
            true,
            true,
            false,
            0,
            quiet.working(),
            List.of(),
            List.of(),
            List.of(),
            new ShortDelays(3, 250_000_000),
            List.of(),
            HistoryCoverage.NONE,
            Map.of(),
            null,
            null);

    assertThat(text(explanation, PLAIN))
        .contains("3 requests were slow, taking up to 250ms", "(and 1 more problem)");
    assertThat(text(explanation, new Style(false, true, 80, true)))
        .contains("input     b.log is empty")
        .doesNotContain("more problem");
  }

  @Test
  void namesTwoEquallyLikelyCausesAndCountsTheOtherIncidents() {
    assertThat(text(Explanations.diskOrCpu(), PLAIN))
        .startsWith("WARNING  m1: disk stalls or CPU starved (low confidence)")
        .contains("others    1 more incident: disk stalls or CPU starved (1)");
  }

  @ParameterizedTest
  @CsvSource({"JUST_ENDED, m2, earlier .*03:17.* m1", "RECENT, m1, latest .*03:27.* m2"})
  void showsBothTheWorstAndTheLatestIncident(Incident.Phase phase, String leads, String row) {
    Explanation one = Explanations.stalledLeader();
    Incident worst =
        RecordBuilder.from(one.incidents().getFirst()).with("phase", Incident.Phase.RECENT).build();
    Instant later = worst.time().to().plusSeconds(600);
    Incident latest =
        RecordBuilder.from(worst)
            .with("time", TimeRange.of(later, later))
            .with("phase", phase)
            .with("events", List.of())
            .with("harms", List.of(new Harm(Harm.Kind.SLOW_REQUESTS, List.of("m2"), later, later)))
            .with(
                "suspects",
                List.of(new Suspect("m2", Cause.CPU_STARVED, Confidence.HIGH, List.of())))
            .build();

    String text =
        text(RecordBuilder.from(one).with("incidents", List.of(worst, latest)).build(), PLAIN);

    Golden.assertFitsScreen(text);
    assertThat(text).startsWith("CRITICAL  " + leads).containsPattern(row);
  }

  @Test
  void namesTheKeysThatSlowRequestsRead() {
    assertThat(text(Explanations.overloaded(), PLAIN).replaceAll("\\s+", " "))
        .contains(
            "m1 had 80 slow requests, up to 3.2s: 62 lists of pods/* (4100 keys, 31 MB on average)"
                + " (m1.log:18)");
  }

  @Test
  void namesAllDownMembersInTheFirstLineAfterAQuorumLoss() {
    assertThat(text(Explanations.withoutQuorum("m2", "m3"), PLAIN))
        .startsWith("CRITICAL  No quorum for 20s (m2 and m3 missing); m2, m3: member down");
  }

  @Test
  void doesNotCallAMissingMemberDownWithoutEvidence() {
    assertThat(text(Explanations.withoutQuorum("m2"), PLAIN)).contains("; m2: member down");
  }

  @Test
  void printsASingleTimestampWhenAnIncidentStartsAndEndsAtTheSameTime() {
    assertThat(text(Explanations.open(), PLAIN)).contains("2026-12-01 03:17:00 UTC\n");
  }

  @Test
  void showsRoutineNotesOnlyWhenVerbose() {
    assertThat(text(Explanations.hostile(), PLAIN))
        .contains("cannot be read completely", "(and 1 more")
        .contains("(time zone assumed)")
        .doesNotContain("--timezone");
    assertThat(text(Explanations.hostile(), new Style(false, true, 80, true)))
        .contains("--timezone");
  }

  @Test
  void startsWithTheStatusAndTheMainFinding() {
    assertThat(result(Explanations.stalledLeader()))
        .isEqualTo("CRITICAL  m1: disk stalls (high confidence)");
    assertThat(result(Explanations.open())).isEqualTo("UNKNOWN  Leader lost, cause unknown");
    assertThat(result(Explanations.quiet()))
        .isEqualTo("OK  No incident in the input, whose entries span 2h");
  }

  @Test
  void saysThatLogsDoNotShowShortFsyncDelaysIfNoIncidentIsFound() {
    assertThat(text(Explanations.quiet(), PLAIN).replaceAll("\\s+", " "))
        .contains("fsync delays under 1s. Add the metrics of all members.");
    assertThat(text(Explanations.open(), PLAIN)).doesNotContain("Add the metrics of all members");
  }

  @Test
  void saysWhichLogsToGetWhenNoCulpritIsFound() {
    assertThat(text(Explanations.open(), PLAIN))
        .contains("possible  m1: CPU starved", "Next    Get logs of m1");
  }

  @Test
  void reportsElectionsAsUnknownWithoutInfoLevelLogs() {
    assertThat(text(Explanations.warningsOnly(), PLAIN))
        .contains("The effect on the leader is unknown", "no info-level")
        .doesNotContain("no election");
  }

  @Test
  void removesControlCharactersFromInput() {
    assertThat(text(Explanations.hostile(), PLAIN))
        .doesNotContainPattern("[\\p{Cntrl}&&[^\\n]]|\u202e");
    assertThat(text(Explanations.hostile(), new Style(true, false, 40, true)))
        .doesNotContain("\u001b[2J");
  }

  @ParameterizedTest
  @ValueSource(ints = {40, 400})
  void showsAllOrNothingOfTheCommandForAnExport(int filters) {
    String command = "zcat -f FILE" + " | jq -c".repeat(filters) + " > FILE.log";
    Explanation explanation =
        RecordBuilder.from(Explanations.quiet())
            .with("sources", List.of(SourceFacts.unread("a.json", "needs: " + command)))
            .build();

    assertThat(text(explanation, PLAIN).replaceAll("\\s+", " "))
        .contains(filters == 40 ? command : "Add -v to see why");
  }
}
