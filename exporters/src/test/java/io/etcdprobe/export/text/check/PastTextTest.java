package io.etcdprobe.export.text.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.check.PastReport;
import io.etcdprobe.core.check.Retrospect;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.LookbackPeriod;
import io.etcdprobe.core.incident.MemberLog;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import io.etcdprobe.core.incident.evidence.ProcessTotals;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.export.Weeks;
import io.etcdprobe.export.text.StepText;
import io.etcdprobe.testing.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests what a remote check says about earlier trouble, for which it has only the counters. */
class PastTextTest {

  private static final Instant NOW = Instant.parse("2026-12-01T12:00:00Z");

  private static ProcessTotals member(
      String name, long uptimeSeconds, long failed, Map<String, Long> disconnects) {
    return new ProcessTotals(
        name,
        name,
        NOW.minusSeconds(uptimeSeconds),
        NOW,
        0L,
        null,
        null,
        1L,
        null,
        failed,
        failed,
        0L,
        0L,
        0L,
        disconnects,
        List.of());
  }

  private static CheckReport check(ProcessTotals... totals) {
    return checkWith(null, totals);
  }

  private static CheckReport checkWith(@Nullable MemberLog log, ProcessTotals... totals) {
    return checkAt(Status.OK, log, totals);
  }

  private static CheckReport checkAt(Status now, @Nullable MemberLog log, ProcessTotals... totals) {
    CheckReport present =
        new CheckReport(
            Tool.version("test"),
            NOW,
            now,
            "All 3 members are healthy",
            "",
            List.of(),
            "",
            List.of(),
            null,
            null);
    return new PastText(
            present.with(
                new Retrospect(History.empty(NOW), log, List.of(), LookbackPeriod.DEFAULT)
                    .report(List.of(totals), 3, List.of(), _ -> true)))
        .describe(log, "");
  }

  @Test
  void givesStepsThatWorkAwayFromTheSidecarsNode() {
    Finding stall = Weeks.stall("m1", Severity.CRITICAL, 25);
    Finding withoutCulprit =
        new Finding("m1", stall.cause(), stall.severity(), NOW, "", stall.evidence(), List.of());
    History history =
        new History(
            NOW, List.of(), List.of(Weeks.incident(NOW.minusSeconds(300), true, withoutCulprit)));
    CheckReport onNode =
        new PastText(
                check()
                    .with(
                        new Retrospect(history, null, List.of(), LookbackPeriod.DEFAULT)
                            .report(List.of(), 3, List.of(), _ -> true)))
            .describe(null, "m1");

    assertThat(StepText.line(onNode.next()))
        .contains("explain -v --from 2026-12-01T11:54 --to 2026-12-01T11:56");
    assertThat(StepText.line(new PastText(onNode).through("http://cp1:9579/", "m1").next()))
        .contains("at a quiet time (on m1): `sudo etcd-probe disk", "See http://cp1:9579/ for")
        .doesNotContain("explain");
  }

  @Test
  void saysInTheHeadlineOfAnEarlierProblemThatThePresentIsUnknown() {
    ProcessTotals[] totals = {member("m1", 600, 30, Map.of()), member("m2", 600, 0, Map.of())};

    assertThat(checkAt(Status.OK, null, totals).headline()).endsWith(". It may not be over");
    assertThat(checkAt(Status.UNKNOWN, null, totals).headline())
        .startsWith("m1 failed 30 client requests")
        .contains(". It may not be over. ");
  }

  @Test
  void namesTheElectionsBesideAPresentStall() {
    List<ProcessTotals> totals =
        Stream.of("m1", "m2", "m3")
            .map(name ->
                RecordBuilder.from(member(name, 600, 0, Map.of()))
                    .with("stalls", 2L)
                    .with("leaderChanges", 6L)
                    .build())
            .toList();
    List<Finding> present = List.of(Weeks.stall("m1", Severity.WARNING, 1));
    PastReport past =
        new Retrospect(History.empty(NOW), null, present, LookbackPeriod.DEFAULT)
            .report(totals, 3, List.of(), _ -> true);

    assertThat(new PastText(checkAt(Status.WARNING, null).with(past)).describe(null, "").items())
        .last()
        .asString()
        .contains("The cluster had 5 unplanned leader changes");
  }

  @Test
  void givesNoVerdictOnARestartDuringWhichRequestsFailed() {
    CheckReport report =
        check(
            member("m1", 60, 0, Map.of()),
            member("m2", 600, 1, Map.of("m1", 1L)),
            member("m3", 600, 0, Map.of("m1", 1L)));

    assertThat(report.status()).isEqualTo(Status.UNKNOWN);
    assertThat(report.headline()).startsWith("m1 crashed or was restarted 1m");
    assertThat(report.items().getFirst().text())
        .startsWith("only a member's log tells a crash from a planned restart");
    assertThat(StepText.line(report.next())).contains("(on m1)", "--since 0s");
  }

  @Test
  void onlyMentionsSuchARestartAfterFiveMinutes() {
    CheckReport report =
        check(
            member("m1", 400, 0, Map.of()),
            member("m2", 600, 1, Map.of("m1", 1L)),
            member("m3", 600, 0, Map.of("m1", 1L)));

    assertThat(report.status()).isEqualTo(Status.OK);
    assertThat(report.items().getFirst().status()).isNull();
  }

  @Test
  void warnsAboutALostConnectionThatTheLogsOfBothSidesDoNotExplain() {
    long now = NOW.getEpochSecond() * 1_000_000_000L;
    TimeRange time = new TimeRange(now - 600_000_000_000L, now);
    Explanation quiet =
        RecordBuilder.of(Explanation.class)
            .with(
                "members",
                Stream.of("m1", "m2")
                    .map(name -> new MemberCoverage(name, name, time, null, List.of()))
                    .toList())
            .build();

    CheckReport report =
        checkWith(
            new MemberLog("", quiet, null, ""),
            member("m1", 600, 0, Map.of("m2", 1L)),
            member("m2", 600, 0, Map.of()),
            member("m3", 600, 0, Map.of()));

    assertThat(report.status()).isEqualTo(Status.WARNING);
    assertThat(report.headline()).contains("lost its connection to m2");
  }

  @Test
  void warnsAboutAMajorityThatRestartedAtOnce() {
    CheckReport report =
        check(
            member("m1", 600, 4, Map.of("m2", 1L, "m3", 1L)),
            member("m2", 60, 0, Map.of()),
            member("m3", 60, 0, Map.of()));

    assertThat(report.status()).isEqualTo(Status.WARNING);
    assertThat(report.headline()).startsWith("No quorum (m2 and m3 missing), until 11:59");
  }
}
