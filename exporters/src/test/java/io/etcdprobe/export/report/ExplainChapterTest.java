package io.etcdprobe.export.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Confidence;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.HistoryCoverage;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.Suspect;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.export.Explanations;
import io.etcdprobe.testing.RecordBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ExplainChapterTest {

  private static String page(List<Incident> incidents) throws Exception {
    Explanation model = Explanations.stalledLeader();
    return Results.page(
            new Explanation(
                model.tool(),
                model.sources(),
                model.members(),
                model.others(),
                model.timing(),
                model.timingKnown(),
                model.electionsKnown(),
                model.zoneAssumed(),
                model.dropped(),
                model.working(),
                model.planned(),
                List.of(),
                model.totals(),
                null,
                incidents,
                HistoryCoverage.NONE,
                Map.of(),
                null,
                null))
        .html();
  }

  private static Incident with(int elections, Suspect... suspects) {
    Incident model = Explanations.stalledLeader().incidents().getFirst();
    return Explanations.incident(
        model.time(),
        model.kind(),
        elections,
        List.of(suspects),
        model.missing(),
        model.events(),
        model.leftOut(),
        List.of());
  }

  @Test
  void blamesNoMemberForWorstIncidentWhenItsCauseIsUnknown() throws Exception {
    Incident worst = with(9, new Suspect("m1", Cause.CPU_STARVED, null, List.of()));
    Incident other = with(1, new Suspect("m2", Cause.DISK_STALL, Confidence.MEDIUM, List.of()));

    assertThat(page(List.of(worst, other)))
        .contains("no cause found for the worst of 2 incidents; m2 caused another one")
        .doesNotContain("m2 caused the worst");
  }

  @Test
  void listsBothCausesWhenTwoFitTheEvidence() throws Exception {
    assertThat(Results.page(Explanations.diskOrCpu()).html())
        .contains("disk stalls or CPU starved");
  }

  @Test
  void showsKeysReadBySlowRequests() throws Exception {
    Report report = Results.page(Explanations.overloaded());
    String lists = "up to 3.2s: 62 lists of pods/* (4100 keys, 31 MB on average)";

    assertThat(report.html()).contains(lists);
  }

  @Test
  void reportsEffectOnLeaderAsUnknownWhenLogsContainOnlyWarnings() throws Exception {
    assertThat(Results.page(Explanations.warningsOnly()).html())
        .contains("The effect on the leader is unknown")
        .doesNotContain("no election");
  }

  @Test
  void doesNotListTheMainCauseAgainAmongTheLessLikelyCauses() throws Exception {
    Incident incident =
        with(
            1,
            new Suspect("m1", Cause.DISK_STALL, Confidence.LOW, List.of()),
            new Suspect("m1", Cause.CPU_STARVED, null, List.of()));

    String page = page(List.of(incident));

    assertThat(page).contains(": <bdi>m1: CPU starved").doesNotContain(": <bdi>m1: disk stalls");
  }

  @Test
  void opensWithTheWorstIncident() throws Exception {
    Incident mild = with(1, new Suspect("m2", Cause.CPU_STARVED, Confidence.LOW, List.of()));
    Incident later = with(9, new Suspect("m1", Cause.DISK_STALL, Confidence.HIGH, List.of()));
    long from = mild.time().toNanos() + 60_000_000_000L;
    Incident worst = RecordBuilder.from(later).with("time", new TimeRange(from, from)).build();

    assertThat(page(List.of(mild, worst))).containsSubsequence("high confidence", "low confidence");
  }
}
