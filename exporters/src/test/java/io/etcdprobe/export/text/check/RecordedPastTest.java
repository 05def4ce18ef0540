package io.etcdprobe.export.text.check;

import static io.etcdprobe.core.watch.history.WeekBuilder.MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.check.PastReport;
import io.etcdprobe.core.check.Retrospect;
import io.etcdprobe.core.check.Topic;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.LookbackPeriod;
import io.etcdprobe.core.risk.RiskReport;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.watch.history.WeekBuilder;
import io.etcdprobe.export.text.StepText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests what a check says if a sidecar has recorded a history. */
class RecordedPastTest {

  private final WeekBuilder week = new WeekBuilder().watched(0, 168);

  private CheckReport check(double hours, LookbackPeriod period) {
    CheckReport present =
        new CheckReport(
            Tool.version("test"),
            WeekBuilder.at(hours),
            Status.OK,
            "All 3 members are healthy",
            "",
            List.of(),
            "",
            List.of(),
            null,
            null);
    Retrospect judge = new Retrospect(week.until(hours), null, List.of(), period);
    RiskReport ranking = judge.ranking(WeekBuilder.MEMBERS, MemberTiming.ASSUMED, present.tool());
    PastReport past = judge.report(List.of(), 3, ranking.atRisk(), _ -> true);
    return new RiskLine(ranking).addTo(new PastText(present.with(past)).describe(null, "m2"));
  }

  private CheckReport check(double hours) {
    return check(hours, LookbackPeriod.DEFAULT);
  }

  private static List<String> rows(CheckReport report) {
    return rows(report, Topic.EARLIER);
  }

  private static List<String> rows(CheckReport report, Topic topic) {
    return report.items().stream()
        .filter(item -> item.topic() == topic)
        .map(item -> item.status() + " " + item.topic().title() + " " + item.text())
        .toList();
  }

  @Test
  void saysHowLongTheSidecarHasWatched() {
    assertThat(rows(check(5))).containsExactly("OK Earlier no incident in 5h of saved history");
    assertThat(rows(check(5), Topic.RISK))
        .containsExactly("OK Risk no member is at risk, from 5h of history");
    assertThat(rows(check(0.5), Topic.RISK)).isEmpty();
  }

  @Test
  void givesTheTimeTheLengthAndThePodOfARecentStall() {
    week.stall("m2", 3, 25_000 * MS);

    CheckReport report = check(3.5);

    assertThat(report.headline())
        .isEqualTo("Slow requests 29m35s ago. m2: disk stalls. It is fine now");
    assertThat(rows(report))
        .containsExactly(
            "WARNING Earlier 03:00:00 UTC for 25s: slow requests. m2 stalled for 25s, while pod"
                + " backup/nightly wrote 28 MB/s to the same device");
    assertThat(report.next().getFirst().text())
        .isEqualTo("Limit pod backup/nightly, or move it to another disk.");
  }

  @Test
  void warnsAboutTheNightsStallOnlyOnceItHasComeBack() {
    week.stall("m2", 3, 700 * MS).stall("m2", 27, 700 * MS);

    assertThat(check(9).status()).isEqualTo(Status.OK);
    assertThat(check(33).headline())
        .isEqualTo(
            "m2 is the most likely to cause an election: its disk stalled 2 times in 1d9h, for up"
                + " to 700ms");
    assertThat(check(33, new LookbackPeriod(Duration.ofHours(5), true)).status())
        .isEqualTo(Status.OK);
  }

  @Test
  void namesThePodBehindADailyStall() {
    IntStream.range(0, 5).forEach(day -> week.stall("m2", 3 + 24 * day, 600 * MS));

    CheckReport report = check(110);

    assertThat(rows(report, Topic.RISK))
        .containsExactly(
            "WARNING Risk m2 is at risk; stalls daily at about 03:00 UTC; stalls during load from"
                + " pod backup/nightly");
    assertThat(report.next().getFirst().text())
        .isEqualTo("Limit pod backup/nightly, or move it to another disk.");
  }

  @Test
  void doesNotBlameOneDaysCulpritForAllDays() {
    week.counted("m2", 3, 600 * MS).stall("m2", 27, 600 * MS).counted("m2", 51, 600 * MS);

    assertThat(rows(check(60), Topic.RISK))
        .containsExactly("WARNING Risk m2 is at risk; stalls daily at about 03:00 UTC");
  }

  @Test
  void showsARecordedHangBesideAPresentFindingWithTheSameCause() {
    week.incident(WeekBuilder.finding("m2", Cause.CPU_STARVED, 3, 8000 * MS));
    WatchReport steal =
        WatchReport.unknown(WeekBuilder.at(3.01))
            .withFindings(List.of(WeekBuilder.finding("m2", Cause.CPU_STARVED, 3.01, 0)));
    CheckReport present =
        new CheckReport(
            Tool.version("test"),
            steal.time(),
            Status.WARNING,
            "m2: CPU starved",
            "",
            List.of(),
            "",
            List.of(),
            steal,
            null);
    PastReport past =
        new Retrospect(week.until(3.01), null, steal.findings(), LookbackPeriod.DEFAULT)
            .report(List.of(), 3, List.of(), _ -> true);

    assertThat(rows(new PastText(present.with(past)).describe(null, "m2")))
        .singleElement()
        .asString()
        .contains("Earlier", "28s ago", "m2: CPU starved");
  }

  @Test
  void comparesASlowerDiskWithItsPastAndItsPeers() {
    week.latency("m3", 72, 168, 5 * MS, 10);

    CheckReport report = check(100);

    assertThat(report.headline())
        .isEqualTo(
            "m3 is most at risk: its disk has become slower, with a mean fsync of 5ms, 5 times that"
                + " of its fastest peer");
    assertThat(rows(report, Topic.RISK))
        .containsExactly(
            "WARNING Risk m3 is at risk; worse since about Dec 4 00:00 UTC (mean fsync 1ms before,"
                + " 5ms after)");
    assertThat(StepText.line(report.next())).startsWith("Measure the disk of m3");
  }

  @ParameterizedTest
  @EnumSource(names = {"QUOTA", "DEFRAGMENTATION"})
  void onlyNotesPlannedWorkAndAProblemThatSomeoneHasFixed(Cause cause) {
    week.incident(WeekBuilder.finding("m1", cause, 3, 0));

    assertThat(rows(check(3.1)))
        .singleElement()
        .asString()
        .startsWith("OK Earlier nothing to act on")
        .contains("Note: m1: " + cause.text());
  }

  @ParameterizedTest
  @CsvSource({
    "DISK_FULL, volume_free_bytes, disk nearly full",
    "DISK_FULL, restarts, disk full",
    "DISK_FULL, seconds_until_full, disk filling up",
    "DISK_FULL, read_only, disk is read-only",
    "MAINTENANCE, db_bytes, disk slowed by a backup"
  })
  void namesAnEarlierCauseAsPreciselyAsAtTheTime(Cause cause, String measure, String words) {
    List<Evidence> evidence = List.of(new Evidence(measure, 1, ""));
    week.incident(
        new Finding("m1", cause, Severity.WARNING, WeekBuilder.at(3), "", evidence, List.of()));

    assertThat(rows(check(5)).getFirst()).contains("m1: " + words);
  }

  @Test
  void leadsWithRefusedWritesAndNotWithTheStallsAroundThem() {
    week.incident(
            WeekBuilder.finding("cluster", Cause.WRITES_STALLED, 3, 0),
            WeekBuilder.finding("m1", Cause.ALARM, 3, 0))
        .stall("m2", 3.09, 2000 * MS);

    assertThat(check(3.1).earlier().incidents())
        .extracting(each -> each.harm().kind())
        .containsExactly(Harm.Kind.WRITES_REFUSED, Harm.Kind.SLOW_REQUESTS);
  }

  @Test
  void leavesOutTheIncidentsOfOtherMembersOnRequest() {
    week.stall("m2", 3, 25_000 * MS);
    Retrospect judge = new Retrospect(week.until(3.1), null, List.of(), LookbackPeriod.DEFAULT);

    assertThat(judge.report(List.of(), 3, List.of(), "m1"::equals).status()).isEqualTo(Status.OK);
    assertThat(judge.report(List.of(), 3, List.of(), "m2"::equals).status())
        .isEqualTo(Status.WARNING);
  }

  @Test
  void keepsTheMeasuredReasonAfterTheFaultHasEnded() {
    StallReason limit =
        new StallReason(
            WaitReason.CPU_LIMIT,
            new WaitDetail(
                "/system.slice/etcd.service/cpu.max", "0.1 CPUs", "max", false, null, null, true),
            0,
            Map.of());
    week.incident(
        WeekBuilder.finding("m2", Cause.CPU_STARVED, 3, 900 * MS)
            .withReason(Cause.CPU_STARVED, limit));

    CheckReport report = check(3.1);

    assertThat(report.headline()).contains("m2: etcd hit its CPU limit of 0.1 CPUs");
    assertThat(report.next().getFirst().text())
        .isEqualTo("The limit is set on etcd.service. Raise or remove it.");
  }

  @Test
  void givesNoVerdictOnAMemberThatWasDownUntilEvenACrashWouldBeANote() {
    week.incident(WeekBuilder.finding("m1", Cause.MEMBER_DOWN, 3, 0));

    assertThat(check(3.05).status()).isEqualTo(Status.UNKNOWN);
    assertThat(check(3.05).headline())
        .isEqualTo("m1 crashed or was restarted 2m30s ago. It is fine now");
    assertThat(rows(check(3.1)))
        .containsExactly(
            "null Earlier only a member's log tells a crash from a planned restart: m1 crashed or"
                + " was restarted 5m30s ago");
    assertThat(rows(check(5)).getFirst()).startsWith("OK Earlier nothing to act on");
  }

  @Test
  void leadsWithTheStallThatHasJustHappenedAndLaterWithTheWorst() {
    week.stall("m1", 3, 25_000 * MS).stall("m2", 3.2, 2000 * MS);

    assertThat(check(3.21).headline()).contains("34s ago. m2: disk stalls");
    assertThat(check(3.5).headline()).contains("m1: disk stalls");
  }

  @Test
  void showsAPossibleCrashAfterTheLeadingIncident() {
    week.stall("m1", 3, 25_000 * MS).incident(WeekBuilder.finding("m2", Cause.MEMBER_DOWN, 3.2, 0));

    CheckReport report = check(3.25);

    assertThat(report.status()).isEqualTo(Status.WARNING);
    assertThat(rows(report)).anyMatch(row -> row.startsWith("UNKNOWN") && row.contains("m2"));
  }

  @Test
  void doesNotBlameAnOlderStallsPodForTheOneThatHasJustHappened() {
    week.stall("m2", 3, 25_000 * MS)
        .incident(WeekBuilder.finding("m2", Cause.DISK_STALL, 3.2, 2000 * MS));

    assertThat(rows(check(3.21)))
        .containsExactly(
            "WARNING Earlier 03:12:00 UTC for 2s: slow requests. m2 stalled for 2s",
            "WARNING Earlier 03:00:00 UTC for 25s: m2: disk stalls; slow requests");
    assertThat(check(3.21).next().toString()).doesNotContain("nightly").contains("T03:11");
  }

  @Test
  void keepsTheStallsOfTwoMembersInOneRecordApart() {
    week.incident(
        WeekBuilder.finding("m1", Cause.DISK_STALL, 3, 8000 * MS),
        WeekBuilder.finding("m2", Cause.CPU_STARVED, 3.01, 2000 * MS));

    assertThat(check(3.02).headline()).contains("m1: disk stalls");
    assertThat(rows(check(3.02)).getLast()).contains("m2: ");
  }

  @Test
  void doesNotBlameASurvivorThatRestartedDuringAnOutage() {
    week.incident(
        WeekBuilder.finding("m2", Cause.MEMBER_DOWN, 3, 0),
        WeekBuilder.finding("m3", Cause.MEMBER_DOWN, 3, 0),
        WeekBuilder.finding("cluster", Cause.NO_LEADER, 3, 0)
            .withMore("", List.of(new Evidence(Measure.QUORUM, 2, ""))),
        WeekBuilder.finding("m1", Cause.MEMBER_DOWN, 3.002, 0),
        WeekBuilder.finding("m1", Cause.UNRESPONSIVE, 3.002, 0));

    assertThat(check(3.1).headline())
        .startsWith("No quorum")
        .contains("(m2 and m3 missing)")
        .doesNotContain("m1");
  }
}
