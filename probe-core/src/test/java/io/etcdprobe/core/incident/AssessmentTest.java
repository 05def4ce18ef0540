package io.etcdprobe.core.incident;

import static io.etcdprobe.core.timeline.MemberPeriod.State.DOWN;
import static io.etcdprobe.core.timeline.MemberPeriod.State.FAILING;
import static io.etcdprobe.core.timeline.MemberPeriod.State.LEADERLESS;
import static io.etcdprobe.core.timeline.MemberPeriod.State.NOT_SERVING;
import static io.etcdprobe.core.timeline.MemberPeriod.State.SLOW;
import static io.etcdprobe.core.timeline.MemberPeriod.State.STALLED;
import static io.etcdprobe.core.timeline.MemberPeriod.State.STOPPED;
import static io.etcdprobe.core.timeline.MemberPeriod.State.VOTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.etcdprobe.core.check.PastReport;
import io.etcdprobe.core.check.Retrospect;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.OngoingIncident;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.incident.evidence.ProcessTotals;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.Restart;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.history.LeaderChange;
import io.etcdprobe.core.watch.history.RecordedFinding;
import io.etcdprobe.core.watch.history.WeekBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Times are seconds. The sidecar has watched m1, m2 and m3 all the time. */
class AssessmentTest {
  private final List<MemberPeriod> periods = new ArrayList<>();
  private final List<RecordedFinding> findings = new ArrayList<>();
  private final List<LeaderChange> changes = new ArrayList<>();
  private final List<Claim> logged = new ArrayList<>();

  private static Instant at(long second) {
    return WeekBuilder.START.plusSeconds(second);
  }

  private void polled(String member, MemberPeriod.State state, int from, int to) {
    periods.add(new MemberPeriod(member, state, at(from), at(to), MemberPeriod.POLLED));
  }

  private void found(String member, Cause cause, int from, int to, Evidence... evidence) {
    Finding finding =
        new Finding(
            member, cause, Severity.CRITICAL, at(from), "it is bad", List.of(evidence), List.of());
    findings.add(new RecordedFinding(finding, at(from), at(to)));
  }

  private static Event line(EventType type, String member, int second) {
    long nanos = TimeRange.of(at(second), at(second)).fromNanos();
    return Event.of(type, member, "", nanos, nanos, 1, 2, 2, Event.Origin.line("etcd.log", second));
  }

  /** Returns a line of m1's log about a peer. */
  private static Event about(String peer, EventType type, int second) {
    long nanos = TimeRange.of(at(second), at(second)).fromNanos();
    return Event.of(type, "m1", peer, nanos, nanos, 1, 2, 2, Event.Origin.line("etcd.log", second));
  }

  private void logged(int elections, List<Suspect> suspects, Event... events) {
    logged.add(
        new Claim(
            events[0].time().and(events[events.length - 1].time()),
            elections > 0 ? Incident.Kind.LEADERSHIP : Incident.Kind.SLOW,
            elections,
            suspects,
            List.of(),
            null,
            List.of(events),
            0));
  }

  private History history(int now) {
    List<MemberPeriod> all = new ArrayList<>(periods);
    WeekBuilder.MEMBERS.forEach(
        name -> all.add(new MemberPeriod(name, VOTER, at(0), at(now), MemberPeriod.POLLED)));
    HistoryRecord record =
        new HistoryRecord(
            "20261201T000000Z", "", "", at(now), false, Map.of(), all, findings, changes, null);
    return new History(at(now), List.of(), List.of(record));
  }

  private Assessment assess(int now) {
    return Assessment.of(
        Observations.of(history(now)).and(new Observations(List.of(), logged, 3)), at(now));
  }

  private Incident only(int now) {
    List<Incident> incidents = assess(now).incidents();
    assertThat(incidents).hasSize(1);
    return incidents.getFirst();
  }

  private String leadingMember(int now) {
    return Collections.min(assess(now).incidents(), Incident.ORDER).member();
  }

  /** Returns the report of a sidecar whose open findings are those that last until a time. */
  private WatchReport report(int now) {
    WatchReport found =
        WatchReport.unknown(at(now))
            .withFindings(
                findings.stream()
                    .filter(each -> each.to().equals(at(now)))
                    .map(RecordedFinding::finding)
                    .toList());
    return Assessment.of(history(now), found).addTo(found);
  }

  @Test
  void leadsWithFailedWritesAndNotWithAnOlderSlowDisk() {
    found("m1", Cause.NOT_SERVING, 130, 160);
    allAreWarnings();
    found("m2", Cause.DISK_SLOW, 100, 160);
    polled("m2", MemberPeriod.State.SLOW, 100, 160);
    polled("m1", FAILING, 130, 160);

    assertThat(report(160).incidents())
        .extracting(OngoingIncident::status, OngoingIncident::member)
        .containsExactly(tuple(Status.CRITICAL, "m1"), tuple(Status.CRITICAL, "m2"));
  }

  @ParameterizedTest
  @CsvSource({
    "NOT_SERVING, DISK_SLOW",
    "UNRESPONSIVE, DISK_SLOW",
    "MEMBER_DOWN, MEMBER_DOWN",
    "NETWORK_LOSS, NETWORK_LOSS"
  })
  void keepsACauseOnlyWhileItsSymptomsGoOn(Cause open, Cause shown) {
    found("m1", Cause.DISK_SLOW, 100, 130);
    found("m1", open, 132, 160);

    assertThat(report(160).lead()).map(Finding::cause).contains(shown);
    assertThat(report(160).incidents()).extracting(OngoingIncident::cause).containsExactly(shown);
  }

  @ParameterizedTest
  @CsvSource({"200, CRITICAL", "800, WARNING"})
  void staysAsSevereAsItWasUntilItIsChronic(int now, Status status) {
    found("m1", Cause.DISK_SLOW, 100, now);
    allAreWarnings();
    found("m1", Cause.DISK_STALL, 110, 115);

    assertThat(report(now).incidents()).extracting(OngoingIncident::status).containsExactly(status);
  }

  @Test
  void keepsLoggedCrashesApartFromAnotherMembersDisk() {
    found("m2", Cause.DISK_STALL, 100, 200);
    Event[] exits = {line(EventType.DIED, "m1", 120), line(EventType.DIED, "m1", 150)};
    logged(0, List.of(new Suspect("m1", Cause.CRASHED, Confidence.MEDIUM, List.of(exits))), exits);

    assertThat(assess(300).incidents())
        .extracting(Incident::member, Incident::cause)
        .containsExactly(tuple("m2", Cause.DISK_STALL), tuple("m1", Cause.CRASHED));
  }

  @Test
  void prefersCountedLossToAnInferredHang() {
    found("m1", Cause.NETWORK_LOSS, 100, 249);
    allAreWarnings();
    found("m1", Cause.DISK_STALL, 150, 152, new Evidence(Measure.HANGING_SECONDS, 2, ""));

    assertThat(only(400).cause()).isEqualTo(Cause.NETWORK_LOSS);
  }

  @Test
  void beginsAnotherIncidentForAnotherCauseAfterAMinute() {
    found("m1", Cause.NETWORK_LOSS, 100, 200);
    found("m1", Cause.CPU_STARVED, 260, 300);

    assertThat(report(300).incidents())
        .extracting(OngoingIncident::cause, OngoingIncident::since)
        .containsExactly(tuple(Cause.CPU_STARVED, at(260)));
  }

  @Test
  void reportsRequestsThatKeepFailingWithoutAnyFinding() {
    periods.add(new MemberPeriod("m2", FAILING, at(100), at(120), MemberPeriod.POLLED, false));

    assertThat(report(120).status()).isEqualTo(Status.CRITICAL);
    assertThat(report(120).lead()).map(Finding::member).contains("m2");
    assertThat(checked(122)).as("a check that finds nothing itself").containsExactly("m2");
  }

  @ParameterizedTest
  @CsvSource({"ALARM", "MEMBER_DOWN"})
  void beginsAnotherIncidentForFailuresThatOutlastAnAlarmOrAnExit(Cause cause) {
    found("m2", cause, 100, 130);
    periods.add(new MemberPeriod("m2", FAILING, at(105), at(160), MemberPeriod.POLLED, false));

    assertThat(report(160).incidents())
        .containsExactly(new OngoingIncident(Status.CRITICAL, "m2", null, at(130)));
  }

  @ParameterizedTest
  @CsvSource({"560, m3", "700, m2"})
  void leadsWithWhatHasJustEndedAndNotWithTheSuccessorOfAnOutage(int now, String member) {
    found("m3", Cause.NETWORK_SLOW, 480, 530);
    allAreWarnings();
    polled("m3", SLOW, 480, 530);
    stalledWrites("m1", 100, 170);
    stalledWrites("m2", 300, 305);

    assertThat(leadingMember(now)).isEqualTo(member);
  }

  @ParameterizedTest
  @CsvSource({"300", "2000"})
  void staysCriticalAfterItsRequestsHaveStoppedFailing(int now) {
    found("m2", Cause.DISK_SLOW, 100, 300);
    allAreWarnings();
    polled("m2", FAILING, 110, 140);

    assertThat(only(now).status()).isEqualTo(Status.CRITICAL);
  }

  @Test
  void doesNotBlameAnExitForAnOutageThatBeganAfterIt() {
    found("m2", Cause.MEMBER_DOWN, 100, 130);
    allAreWarnings();
    polled("m1", STALLED, 134, 150);

    assertThat(assess(300).incidents())
        .filteredOn(Incident::stoppedWrites)
        .extracting(Incident::member)
        .containsExactly(Finding.CLUSTER);
  }

  @Test
  void endsAnIncidentThatADeadSidecarLeftOpen() {
    found("m2", Cause.DISK_SLOW, 100, 160);

    assertThat(Assessment.of(history(160).at(at(200))).ongoing()).hasSize(1);
    assertThat(Assessment.of(history(160).at(at(3600))).ongoing()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"DISK_STALL, 175", "NETWORK_LOSS, 100"})
  void letsTheCauseOfALaterSymptomDecideWhetherItIsTheSameIncident(Cause later, int since) {
    found("m1", Cause.NETWORK_LOSS, 100, 130);
    found("m1", Cause.UNRESPONSIVE, 110, 130);
    found("m1", Cause.UNRESPONSIVE, 175, 220);
    found("m1", later, 178, 220);

    assertThat(report(220).incidents())
        .extracting(OngoingIncident::cause, OngoingIncident::since)
        .containsExactly(tuple(later, at(since)));
  }

  @Test
  void countsAllHarmOfALongIncident() {
    for (int i = 0; i < 80; i++) {
      stalledWrites("m1", 100 + 30 * i, 104 + 30 * i);
    }

    assertThat(only(3000).impact()).contains("5m20s");
  }

  @Test
  void namesAllMembersWithSlowRequestsWhicheverHadTheLongest() {
    found("m2", Cause.DISK_SLOW, 100, 160);
    polled("m1", MemberPeriod.State.SLOW, 100, 161);
    polled("m2", MemberPeriod.State.SLOW, 100, 160);

    assertThat(only(300).harm().members()).containsExactly("m1", "m2");
  }

  @Test
  void makesOneIncidentOfACutAndTheDoubtAboutTheQuorum() {
    found("m1", Cause.NETWORK_PARTITION, 100, 130, new Evidence(Measure.QUORUM_UNSEEN, 1, ""));
    polled("m1", LEADERLESS, 100, 130);
    polled("m2", MemberPeriod.State.NOT_SERVING, 100, 130);
    polled("m3", MemberPeriod.State.NOT_SERVING, 100, 130);

    assertThat(only(300).member()).isEqualTo("m1");
  }

  @Test
  void makesOneOutageOfTwoStoppedMembers() {
    polled("m2", DOWN, 100, 165);
    polled("m3", DOWN, 105, 160);
    polled("m1", LEADERLESS, 107, 162);
    found("m2", Cause.MEMBER_DOWN, 100, 170);
    found("m3", Cause.MEMBER_DOWN, 105, 165);
    found(Finding.CLUSTER, Cause.NO_LEADER, 107, 167);

    Incident incident = only(300);

    assertThat(incident.harm())
        .isEqualTo(new Harm(Harm.Kind.NO_QUORUM, List.of("m2", "m3"), at(105), at(162)));
    assertThat(incident.suspects())
        .extracting(Suspect::member)
        .containsExactlyInAnyOrder("m2", "m3");
    assertThat(incident.status()).isEqualTo(Status.CRITICAL);
  }

  @Test
  void doesNotBlameAnOutageOnTheSlownessOfAMemberThatThenExited() {
    found("m3", Cause.UNRESPONSIVE, 80, 104);
    allAreWarnings();
    for (String member : List.of("m2", "m3")) {
      polled(member, DOWN, 100, 160);
      found(member, Cause.MEMBER_DOWN, 100, 165);
    }

    assertThat(only(300).suspects()).extracting(Suspect::cause).containsOnly(Cause.MEMBER_DOWN);
  }

  private void allAreWarnings() {
    findings.replaceAll(each ->
        new RecordedFinding(each.finding().withSeverity(Severity.WARNING), each.from(), each.to()));
  }

  @Test
  void leadsWithTheExitsOfAnOutageAndKeepsASlowDiskAfterIt() {
    found("m3", Cause.DISK_SLOW, 118, 150);
    allAreWarnings();
    for (String member : List.of("m2", "m3")) {
      polled(member, DOWN, 100, 113);
      found(member, Cause.MEMBER_DOWN, 100, 118);
    }

    assertThat(only(300).suspects())
        .extracting(Suspect::cause)
        .containsExactly(Cause.MEMBER_DOWN, Cause.MEMBER_DOWN, Cause.DISK_SLOW);
  }

  @Test
  void keepsTheExitsOfAnOutageThatALogAlsoShowsBesideASurvivorsSlowDisk() {
    found("m1", Cause.DISK_SLOW, 130, 170);
    allAreWarnings();
    for (String member : List.of("m2", "m3")) {
      polled(member, DOWN, 100, 160);
      found(member, Cause.MEMBER_DOWN, 100, 165);
    }
    Event lost = about("m2", EventType.STREAM_LOST, 100);
    logged(
        0, List.of(new Suspect("m2", Cause.MEMBER_DOWN, Confidence.MEDIUM, List.of(lost))), lost);

    List<Incident> incidents = assess(300).incidents();

    assertThat(incidents).extracting(each -> each.time().from()).containsExactly(at(100));
    assertThat(assess(300).risks()).extracting(Incident::member).containsExactly("m1");
    assertThat(incidents.getFirst().suspects())
        .extracting(Suspect::member)
        .containsExactlyInAnyOrder("m2", "m3");
  }

  @Test
  void blamesEachOfTwoCloseOutagesOnTheExits() {
    for (int from : List.of(100, 160)) {
      for (String member : List.of("m2", "m3")) {
        polled(member, DOWN, from, from + 20);
        found(member, Cause.MEMBER_DOWN, from, from + 25);
      }
    }

    assertThat(assess(400).incidents()).extracting(Incident::cause).containsOnly(Cause.MEMBER_DOWN);
  }

  private void measuredSlowDiskDuring(Cause link) {
    found("m1", Cause.DISK_SLOW, 105, 178);
    allAreWarnings();
    StallReason device = new StallReason(WaitReason.DISK, null, 10, Map.of());
    findings.replaceAll(each ->
        new RecordedFinding(
            each.finding().withReason(Cause.DISK_SLOW, device), each.from(), each.to()));
    found("m1", link, 100, 180);
    polled("m1", FAILING, 100, 180);
  }

  @ParameterizedTest
  @CsvSource({"NETWORK_PARTITION", "NETWORK_LOSS"})
  void blamesACriticalLinkAndNotASlightlySlowDiskAtTheSameTime(Cause link) {
    measuredSlowDiskDuring(link);

    assertThat(only(400).cause()).isEqualTo(link);
  }

  @Test
  void keepsALaterDiskStallApartFromACutWithASlightlySlowDisk() {
    measuredSlowDiskDuring(Cause.NETWORK_PARTITION);
    found("m1", Cause.DISK_STALL, 205, 235);

    assertThat(assess(400).incidents())
        .extracting(Incident::cause)
        .containsExactly(Cause.NETWORK_PARTITION, Cause.DISK_STALL);
  }

  @Test
  void doesNotBlameAMemberForHarmThatBeganLongBeforeItWasSlow() {
    found("m2", Cause.UNRESPONSIVE, 141, 155);
    allAreWarnings();
    found("m3", Cause.DISK_STALL, 95, 155);
    polled("m2", LEADERLESS, 101, 149);

    assertThat(assess(300).incidents())
        .filteredOn(each -> each.harms().stream().anyMatch(harm -> harm.is(Harm.Kind.LEADER_LOST)))
        .extracting(each -> each.culprit().orElseThrow().member())
        .containsExactly("m3");
  }

  @Test
  void endsAStallWithItsOutageAlthoughAnotherMemberStaysDown() {
    polled("m1", DOWN, 90, 200);
    polled("m3", MemberPeriod.State.HUNG, 100, 150);
    polled("m2", LEADERLESS, 102, 150);
    found("m1", Cause.MEMBER_DOWN, 90, 200);
    Finding now = findings.getLast().finding();
    found("m3", Cause.DISK_STALL, 100, 155);

    assertThat(
            new Retrospect(history(200), null, List.of(now), LookbackPeriod.DEFAULT)
                .report(List.of(), 3, List.of(), _ -> true)
                .incidents())
        .singleElement()
        .returns("m3", Incident::member)
        .returns(false, Incident::ongoing);
  }

  @Test
  void doesNotTieLaterStallsToAnEarlySymptomOfASlowLink() {
    found("m1", Cause.NETWORK_SLOW, 100, 190);
    found("m1", Cause.UNRESPONSIVE, 160, 172);
    found("m1", Cause.UNRESPONSIVE, 245, 250);
    found("m1", Cause.UNRESPONSIVE, 270, 275);

    assertThat(assess(400).incidents())
        .extracting(each -> each.culprit().orElseThrow().cause())
        .containsExactly(Cause.NETWORK_SLOW, Cause.UNRESPONSIVE);
  }

  @Test
  void keepsARestartPlannedOnABusyCluster() {
    WeekBuilder.MEMBERS.forEach(member -> polled(member, SLOW, 70, 95));
    polled("m2", DOWN, 100, 150);
    found("m2", Cause.MEMBER_DOWN, 100, 155);
    periods.add(new MemberPeriod("m2", MemberPeriod.State.STOPPED, at(100), at(150), "m2"));

    assertThat(assess(300).planned()).hasSize(1);
    assertThat(assess(300).incidents()).isEmpty();
  }

  @Test
  void doesNotDateAStallByTheOtherLinesOfABusyLog() {
    Event fsync = line(EventType.SLOW_FDATASYNC, "m1", 305);
    logged(
        0,
        List.of(new Suspect("m1", Cause.DISK_STALL, Confidence.MEDIUM, List.of(fsync))),
        line(EventType.SLOW_REQUEST, "m3", 100),
        fsync);
    found("m1", Cause.DISK_STALL, 300, 350);

    assertThat(only(600).time()).isEqualTo(TimeRange.of(at(300), at(350)));
  }

  @Test
  void reportsAnOutageThatNoRuleFound() {
    polled("m1", STALLED, 100, 108);

    assertThat(only(300))
        .returns(Status.CRITICAL, Incident::status)
        .returns(Optional.empty(), Incident::culprit);
  }

  @Test
  void leadsWithWritesThatFailNowAndLaterWithThoseThatFailedLongest() {
    found("m1", Cause.DISK_STALL, 100, 104);
    polled("m1", STALLED, 100, 104);
    changes.add(new LeaderChange(at(102), "m1", "m3", false));
    found("m2", Cause.DISK_SLOW, 600, 700);
    polled("m2", FAILING, 640, 700);

    assertThat(leadingMember(700)).isEqualTo("m2");
    assertThat(leadingMember(3000)).isEqualTo("m2");
  }

  @Test
  void leadsWithSlowRequestsThatGoOnAndLaterWithTheOutage() {
    found("m1", Cause.DISK_STALL, 100, 130);
    polled("m1", STALLED, 100, 130);
    found("m2", Cause.DISK_SLOW, 600, 700);
    polled("m2", SLOW, 640, 700);

    assertThat(leadingMember(700)).isEqualTo("m2");
    assertThat(leadingMember(3000)).isEqualTo("m1");
  }

  private void stalledWrites(String member, int from, int to) {
    found(member, Cause.DISK_STALL, from, to);
    polled(member, STALLED, from, to);
  }

  @Test
  void doesNotListACountedElectionBesideTheFailedRequestsThatItBelongsTo() {
    found("m2", Cause.UNRESPONSIVE, 100, 220);
    polled("m2", FAILING, 100, 220);
    polled("m2", LEADERLESS, 110, 112);
    changes.add(new LeaderChange(at(112), "m2", "m1", false));
    List<ProcessTotals> totals =
        WeekBuilder.MEMBERS.stream()
            .map(name ->
                new ProcessTotals(
                    name, name, at(0), at(300), 0L, null, null, 2L, 0L, 0L, 0L, 0L, 0L, 0L,
                    Map.of(), List.of()))
            .toList();

    assertThat(
            new Retrospect(history(300), null, List.of(), LookbackPeriod.DEFAULT)
                .report(totals, 3, List.of(), _ -> true)
                .incidents())
        .extracting(Incident::member, each -> each.harm().kind())
        .containsExactly(tuple("m2", Harm.Kind.FAILED_REQUESTS));
  }

  private List<String> checked(int now) {
    return new Retrospect(history(now), null, List.of(), LookbackPeriod.DEFAULT)
        .report(List.of(), 3, List.of(), _ -> true).incidents().stream()
            .map(Incident::member)
            .toList();
  }

  @ParameterizedTest
  @CsvSource({"400, 440, m2 m1", "400, 700, m2 m1", "200, 440, m1 m2", "400, 3000, m1 m2"})
  void leadsWithANewerIncidentWhileAnOutageIsRecent(int second, int now, String members) {
    stalledWrites("m1", 100, 170);
    stalledWrites("m2", second, second + 5);

    assertThat(checked(now)).containsExactly(members.split(" ")).startsWith(leadingMember(now));
  }

  @Test
  void leadsWithTheWorstIfNoneHasJustEnded() {
    List.of(100, 400, 700).forEach(from -> stalledWrites("m1", from, from + 30));
    stalledWrites("m2", 1000, 1005);

    assertThat(checked(3000)).containsExactly("m1", "m1", "m1", "m2");
  }

  @Test
  void tellsTheLengthOfRecurringStallsFromTheTimeWithoutWrites() {
    for (int from : List.of(100, 133, 166)) {
      found("m1", Cause.DISK_STALL, from, from + 4);
      polled("m1", STALLED, from, from + 4);
    }
    found(Finding.CLUSTER, Cause.WRITES_STALLED, 101, 175);

    Incident incident = only(300);

    assertThat(incident.time()).isEqualTo(TimeRange.of(at(100), at(170)));
    assertThat(incident.harms())
        .filteredOn(each -> each.kind().outage())
        .extracting(each -> each.length().toSeconds())
        .containsExactly(4L, 4L, 4L);
    assertThat(assess(300).availability().unavailable()).hasSeconds(12);
  }

  @Test
  void citesEveryStallOfTroubleThatRecurs() {
    found("m2", Cause.DISK_STALL, 100, 104);
    found("m2", Cause.DISK_STALL, 130, 134);
    found("m2", Cause.DISK_STALL, 160, 164);

    assertThat(only(300).culprit().orElseThrow().evidence())
        .extracting(each -> each.time().from())
        .containsExactlyInAnyOrder(at(100), at(130), at(160));
  }

  @ParameterizedTest
  @CsvSource({"OVERLOAD", "REQUESTS_FAIL"})
  void doesNotBlameAMemberWhoseRequestsFailBecauseOfAnother(Cause symptom) {
    found("m3", Cause.DISK_SLOW, 100, 170);
    found("m1", symptom, 155, 182);

    assertThat(only(300).culprit().orElseThrow().member()).isEqualTo("m3");
  }

  @Test
  void takesTheMeasuredReasonForAnEarlierSlowFsyncInALog() {
    Event fsync = line(EventType.SLOW_FDATASYNC, "m2", 100);
    logged(
        0, List.of(new Suspect("m2", Cause.DISK_STALL, Confidence.MEDIUM, List.of(fsync))), fsync);
    found("m2", Cause.CPU_STARVED, 140, 142);
    StallReason stopped =
        new StallReason(WaitReason.STOPPED, null, 1, Map.of(WaitReason.STOPPED, 1L));
    findings.replaceAll(each ->
        new RecordedFinding(
            each.finding().withReason(Cause.CPU_STARVED, stopped), each.from(), each.to()));

    assertThat(only(300).culprit().orElseThrow().cause()).isEqualTo(Cause.CPU_STARVED);
  }

  private void outageAndThenCrashLoop() {
    for (String member : List.of("m2", "m3")) {
      polled(member, DOWN, 100, 117);
      found(member, Cause.MEMBER_DOWN, 100, 120);
    }
    polled("m1", MemberPeriod.State.LEADERLESS, 101, 117);
    for (int at = 170; at < 210; at += 8) {
      polled("m3", DOWN, at, at + 1);
    }
    found("m3", Cause.MEMBER_DOWN, 178, 183);
  }

  @Test
  void keepsALaterCrashLoopApartFromAnOutage() {
    outageAndThenCrashLoop();

    assertThat(assess(300).incidents())
        .extracting(each -> each.harm().kind(), each -> each.time().from())
        .containsExactly(tuple(Harm.Kind.NO_QUORUM, at(100)), tuple(Harm.Kind.MEMBER_OUT, at(170)));
    assertThat(assess(300).incidents().getLast().culprit().orElseThrow().member()).isEqualTo("m3");
  }

  @Test
  void doesNotCountALaterCrashAsASecondOutage() {
    outageAndThenCrashLoop();
    findings.removeIf(each -> each.finding().member().equals("m2"));

    PastReport past =
        new Retrospect(history(300), null, List.of(), LookbackPeriod.DEFAULT)
            .report(List.of(), 3, List.of(), _ -> true);

    assertThat(past.incidents()).extracting(Incident::member).containsExactly("m3", "m3");
    assertThat(past.times()).isOne();
  }

  @Test
  void keepsTheOutageThatOneLogShowsIfAnotherLogsClockDiffers() {
    List<MemberPeriod> own =
        List.of(
            new MemberPeriod("m1", MemberPeriod.State.RUNNING, at(0), at(200), "m1"),
            new MemberPeriod("m1", MemberPeriod.State.LEADERLESS, at(100), at(117), "m1"),
            new MemberPeriod("m2", DOWN, at(100), at(117), "m1"),
            new MemberPeriod("m3", DOWN, at(100), at(117), "m1"));
    Observations ahead =
        new Observations(
            List.of(
                new MemberPeriod("m3", MemberPeriod.State.RUNNING, at(30), at(130), "m3"),
                new MemberPeriod("m3", MemberPeriod.State.LED, at(30), at(130), "m3")),
            List.of(),
            3);

    assertThat(new Observations(own, List.of(), 3).and(ahead).worstView()).isEqualTo(own);
  }

  @Test
  void takesAReplacedMemberInALogForTheOneThatRejoinedInAHistory() {
    polled("m3", DOWN, 101, 112);
    polled("m3", MemberPeriod.State.LEFT, 111, 111);
    polled("m3", MemberPeriod.State.JOINED, 116, 116);
    String old = "m3 84f6e37d";
    List<MemberPeriod> log =
        List.of(
            new MemberPeriod(old, DOWN, at(100), at(115), old),
            new MemberPeriod(old, STOPPED, at(100), at(115), old));

    Assessment assessment =
        Assessment.of(
            new Observations(log, List.of(), 3).and(Observations.of(history(200))), at(200));

    assertThat(assessment.incidents()).isEmpty();
    assertThat(assessment.planned())
        .singleElement()
        .returns("m3", Restart::member)
        .returns(Restart.Kind.REJOIN, Restart::kind);
  }

  @Test
  void ignoresAnAverageRoundTripThatIsStillHighAfterAFault() {
    polled("m2", MemberPeriod.State.FAILING, 100, 150);
    found("m2", Cause.NETWORK_SLOW, 100, 155);
    Evidence average = new Evidence("peer_round_trip_seconds", 0.4, EtcdMetric.PEER_RTT);
    Finding late =
        new Finding(
            "m3", Cause.NETWORK_SLOW, Severity.WARNING, at(180), "", List.of(average), List.of());
    findings.add(new RecordedFinding(late, at(180), at(188)));

    assertThat(only(300).culprit().orElseThrow().member()).isEqualTo("m2");
  }

  @Test
  void makesOneIncidentOfADiskThatWorsens() {
    found("m2", Cause.DISK_SLOW, 100, 300);
    found("m2", Cause.DISK_SLOW, 330, 500);
    found("m2", Cause.DISK_STALL, 480, 560);
    found("m2", Cause.UNRESPONSIVE, 550, 565);

    assertThat(only(900).time()).isEqualTo(TimeRange.of(at(100), at(565)));
  }

  @Test
  void keepsAnotherMembersStallApartFromALongSlowDisk() {
    found("m2", Cause.DISK_SLOW, 100, 500);
    found("m1", Cause.DISK_STALL, 300, 305);
    polled("m1", STALLED, 300, 305);

    assertThat(assess(900).incidents())
        .extracting(each -> each.culprit().orElseThrow().member(), each -> each.harm() != null)
        .containsExactly(tuple("m2", false), tuple("m1", true));
  }

  private void rebootM3() {
    polled("m3", DOWN, 100, 102);
    polled("m3", NOT_SERVING, 103, 143);
    polled("m3", DOWN, 144, 148);
    found("m3", Cause.MEMBER_DOWN, 100, 153);
    found("m3", Cause.NETWORK_PARTITION, 148, 155);
    changes.add(new LeaderChange(at(101), "m3", "m1", false));
  }

  @Test
  void callsARebootPlannedOnlyIfALogShowsACleanShutdown() {
    rebootM3();
    assertThat(only(300))
        .returns(true, Incident::onlyRestart)
        .returns(Status.UNKNOWN, Incident::status);

    periods.add(new MemberPeriod("m3", STOPPED, at(100), at(148), "m1"));

    assertThat(assess(300).incidents()).isEmpty();
    assertThat(assess(300).planned())
        .containsExactly(new Restart("m3", at(100), at(148), Restart.Kind.RESTART, true, true));
    assertThat(assess(300).availability().unavailable()).isZero();
  }

  /** etcd 3.4 logs only the first error of a peer, which need not show that the peer has exited. */
  @ParameterizedTest
  @CsvSource({"m1, NETWORK_LOSS, LOW", "m3, NETWORK_PARTITION, LOW", "m3, NETWORK_PARTITION,"})
  void takesTheLostConnectionsToARestartingMemberForItsRestart(
      String member, Cause guess, Confidence confidence) {
    rebootM3();
    Event lost = about("m3", EventType.STREAM_LOST, 100);
    logged(
        0,
        List.of(new Suspect(member, guess, confidence, List.of(lost))),
        lost,
        about("m3", EventType.PEER_INACTIVE, 100));

    assertThat(only(300).onlyRestart()).isTrue();
  }

  @Test
  void keepsTheConnectionsThatWereLostToAnotherMemberDuringARestart() {
    rebootM3();
    Event lost = about("m2", EventType.STREAM_LOST, 100);
    logged(
        0,
        List.of(new Suspect("m1", Cause.NETWORK_LOSS, Confidence.LOW, List.of(lost))),
        about("m3", EventType.STREAM_LOST, 100),
        lost);

    assertThat(assess(300).incidents())
        .extracting(Incident::onlyRestart)
        .containsExactlyInAnyOrder(true, false);
  }

  @Test
  void reportsARestartIfALogStatesAnError() {
    rebootM3();
    Event died = line(EventType.DIED, "m3", 100);
    logged(
        0, List.of(new Suspect("m3", Cause.OUT_OF_MEMORY, Confidence.HIGH, List.of(died))), died);

    assertThat(assess(300).incidents())
        .noneMatch(Incident::onlyRestart)
        .anyMatch(each -> each.culprit().orElseThrow().cause() == Cause.OUT_OF_MEMORY);
  }

  @Test
  void reportsARestartDuringWhichWritesStopped() {
    rebootM3();
    periods.add(new MemberPeriod("m3", STOPPED, at(100), at(148), "m1"));
    polled("m1", STALLED, 100, 106);

    assertThat(assess(300).planned()).isEmpty();
    assertThat(assess(300).incidents()).anyMatch(each -> each.status() == Status.CRITICAL);
  }

  @Test
  void reportsAStallThatFollowsARestart() {
    rebootM3();
    periods.add(new MemberPeriod("m3", STOPPED, at(100), at(148), "m1"));
    found("m3", Cause.DISK_STALL, 152, 172);

    assertThat(only(300).culprit().orElseThrow().cause()).isEqualTo(Cause.DISK_STALL);
  }

  @Test
  void reportsALoopOfRestartsThatAreTooShortForAFinding() {
    List.of(100, 200, 300).forEach(from -> polled("m3", DOWN, from, from + 1));

    assertThat(assess(400).incidents())
        .isNotEmpty()
        .allMatch(each -> each.status() == Status.WARNING);
  }

  @Test
  void doesNotSayThatTheQuorumWasKeptWhileTheSidecarWasDownToo() {
    periods.add(new MemberPeriod("m1", DOWN, at(100), at(101), MemberPeriod.POLLED, false));
    periods.add(new MemberPeriod("m1", STOPPED, at(100), at(280), "m1"));

    assertThat(assess(300).planned()).singleElement().returns(false, Restart::witnessed);
  }

  @ParameterizedTest
  @CsvSource({"100", "1971", "1992"})
  void doesNotBackdateAnOutageToWhenOneMemberWasCutOff(int cut) {
    polled("m3", LEADERLESS, cut, 2010);
    polled("m1", DOWN, 2000, 2010);
    polled("m2", DOWN, 2000, 2010);

    assertThat(assess(3000).availability().unavailable()).hasSeconds(10);
  }

  @ParameterizedTest
  @CsvSource({"8", "15", "27", "300"})
  void doesNotAddAMembersCutToTheOutageThatFollows(int cut) {
    polled("m3", LEADERLESS, 500 - cut, 569);
    polled("m1", DOWN, 500, 569);
    polled("m2", STALLED, 500, 569);
    polled("m2", LEADERLESS, 502, 569);

    assertThat(assess(900).availability().unavailable()).hasSeconds(69);
    assertThat(only(900).harms())
        .contains(new Harm(Harm.Kind.LEADER_LOST, List.of("m3"), at(500 - cut), at(500)));
  }

  /** The node cannot tell whether m2 hangs, because its link to m2 is cut. */
  @ParameterizedTest
  @CsvSource({"20, 12", "60, 20", "300, 75"})
  void findsTheOutagesWhileItsOwnMemberIsCutOff(int cut, int length) {
    // A record was full, so the period has two parts.
    polled("m1", LEADERLESS, 500 - cut, 505);
    polled("m1", LEADERLESS, 450, 900);
    for (int from : List.of(500, 700)) {
      polled("m2", NOT_SERVING, from, from + length);
      polled("m3", LEADERLESS, from, from + length);
    }
    // When the link is back, m1's higher term forces a short election.
    polled("m3", LEADERLESS, 898, 900);

    assertThat(assess(1000).availability().unavailable()).hasSeconds(2L * length);
  }

  @Test
  void doesNotProlongTroubleBecauseThePresentCountsEarlierElections() {
    found("m2", Cause.CPU_STARVED, 100, 220);
    Finding count =
        new Finding(
            Finding.CLUSTER,
            Cause.LEADER_FLAPPING,
            Severity.WARNING,
            at(110),
            "4 elections",
            List.of(),
            List.of());

    assertThat(Assessment.of(Observations.of(history(380)), List.of(count), at(380)).all())
        .extracting(Incident::member, Incident::time, Incident::phase)
        .containsExactly(
            tuple("m2", TimeRange.of(at(100), at(220)), Incident.Phase.RECENT),
            tuple(Finding.CLUSTER, TimeRange.of(at(110), at(380)), Incident.Phase.ONGOING));
  }

  private void cutAndThenHang(Cause hang) {
    found("m1", Cause.NETWORK_PARTITION, 100, 280);
    polled("m1", LEADERLESS, 100, 280);
    found("m2", hang, 180, 240);
    polled("m2", MemberPeriod.State.HUNG, 180, 240);
    polled("m3", LEADERLESS, 181, 241);
  }

  @ParameterizedTest
  @CsvSource({"DISK_STALL", "UNRESPONSIVE"})
  void listsTheFaultsOfAnOutageInTheirOrder(Cause second) {
    cutAndThenHang(second);

    assertThat(only(400).successiveFaults())
        .extracting(Culprit::member, Culprit::cause)
        .containsExactly(tuple("m1", Cause.NETWORK_PARTITION), tuple("m2", second));
  }

  /** A member that wakes up has lost its connections, so its log reads like that of a cut. */
  @Test
  void addsNoCauseFromTheLogForAMemberWhoseFaultASidecarFound() {
    cutAndThenHang(Cause.DISK_STALL);
    Event woke = line(EventType.STREAM_LOST, "m2", 240);
    logged(
        0,
        List.of(new Suspect("m2", Cause.NETWORK_PARTITION, Confidence.MEDIUM, List.of(woke))),
        woke);

    assertThat(only(400).suspects())
        .extracting(Suspect::member, Suspect::cause)
        .containsExactlyInAnyOrder(
            tuple("m1", Cause.NETWORK_PARTITION), tuple("m2", Cause.DISK_STALL));
  }

  @Test
  void doesNotCallATransferALostLeaderBecauseRequestsWereSlowAfterIt() {
    changes.add(new LeaderChange(at(101), "m1", "m2", true));
    logged(
        1,
        List.of(),
        line(EventType.LEADER_LOST, "m3", 100),
        line(EventType.SLOW_REQUEST, "m3", 110));

    assertThat(only(140))
        .returns(0, Incident::elections)
        .returns(Harm.Kind.SLOW_REQUESTS, each -> each.harm().kind());
  }

  private void lostLeaders(List<Suspect> suspects, Event... lines) {
    TimeRange time = lines[0].time().and(lines[lines.length - 1].time());
    logged.add(
        new Claim(
            time,
            Incident.Kind.LEADERSHIP,
            1,
            suspects,
            List.of(),
            lines[0].peer(),
            List.of(lines),
            0));
  }

  /** Returns the line in which m3 loses a leader, and adds its time without one. */
  private Event lost(String leader, int second) {
    periods.add(new MemberPeriod("m3", LEADERLESS, at(second), at(second).plusMillis(20), "m3"));
    long nanos = TimeRange.of(at(second), at(second)).fromNanos();
    Event.Origin line = Event.Origin.line("m3.log", second);
    return Event.of(EventType.LEADER_LOST, "m3", leader, nanos, nanos, 1, 2, 2, line);
  }

  /** A follower's log of etcd 3.4 shows both changes in the same way. */
  @ParameterizedTest
  @CsvSource({"102, true", "105, true", "125, true", "102, false", "125, false"})
  void tellsATransferFromTheElectionAfterIt(int election, boolean explained) {
    changes.add(new LeaderChange(at(101), "m1", "m2", true));
    Event[] lines = {lost("m1", 100), lost("m2", election)};
    Suspect down = new Suspect("m2", Cause.MEMBER_DOWN, Confidence.MEDIUM, List.of(lines));
    lostLeaders(explained ? List.of(down) : List.of(), lines);

    Incident incident = only(300);

    assertThat(incident).returns("m2", Incident::lostLeader).returns(1, Incident::elections);
    assertThat(incident.harms()).isNotEmpty().allMatch(each -> each.from().equals(at(election)));
    assertThat(incident.suspects()).flatMap(Suspect::evidence).doesNotContain(lines[0]);
    assertThat(incident.missing())
        .flatMap(MissingInput::members)
        .isEqualTo(explained ? List.of() : List.of("m2"));
  }

  @Test
  void keepsAnElectionIfTheLogHasAlreadySetTheTransferBeforeItAside() {
    changes.add(new LeaderChange(at(101), "m1", "m2", true));
    lostLeaders(List.of(), lost("m2", 104));

    assertThat(only(300).lostLeader()).isEqualTo("m2");
  }

  @Test
  void doesNotLetASidecarThatIsCutOffSayThatThereWasNoQuorum() {
    polled("m1", LEADERLESS, 100, 160);
    polled("m2", NOT_SERVING, 99, 160);
    polled("m3", NOT_SERVING, 99, 160);

    assertThat(assess(300).incidents())
        .singleElement()
        .returns(true, Incident::quorumInDoubt)
        .returns(Optional.empty(), Incident::noQuorum)
        .returns(List.of("m2", "m3"), each -> each.missing().getFirst().members());
  }

  @Test
  void countsAnElectionOnceThatACutOffSidecarSawLate() {
    Instant cut = Instant.EPOCH;
    Instant healed = cut.plusSeconds(80);
    HistoryRecord both =
        new HistoryRecord(
            "19700101T000000Z",
            "",
            "",
            healed,
            true,
            Map.of(),
            List.of(
                new MemberPeriod(
                    "m1", MemberPeriod.State.LEADERLESS, cut, healed, MemberPeriod.POLLED)),
            List.of(),
            List.of(
                new LeaderChange(cut, "m1", "m3", false),
                new LeaderChange(healed, "m1", "m3", false)),
            null);

    assertThat(Observations.of(new History(healed, List.of(), List.of(both))).claims())
        .extracting(each -> each.time().from())
        .containsExactly(cut);
  }

  @Test
  void namesTheMemberThatWasAlreadyDownWhenAnotherStoppedTheWrites() {
    polled("m2", DOWN, 100, 500);
    found("m2", Cause.MEMBER_DOWN, 100, 505);
    for (int from : List.of(200, 700)) {
      found("m1", Cause.DISK_STALL, from, from + 60);
      polled("m3", STALLED, from, from + 60);
    }

    assertThat(assess(900).incidents())
        .extracting(Incident::alreadyOut)
        .containsExactly(List.of(), List.of("m2"), List.of());
  }

  @Test
  void namesTheMemberThatWasRebootingWhenAnotherStoppedTheWrites() {
    periods.add(new MemberPeriod("m2", STOPPED, at(100), at(300), "m2"));
    polled("m2", DOWN, 100, 300);
    found("m2", Cause.MEMBER_DOWN, 100, 305);
    found("m1", Cause.DISK_STALL, 200, 260);
    polled("m3", STALLED, 200, 260);

    assertThat(assess(900).incidents())
        .filteredOn(each -> each.status() == Status.CRITICAL)
        .extracting(Incident::alreadyOut)
        .contains(List.of("m2"));
  }

  @Test
  void blamesNoPeerThatSeemedToHangWhenThisNodeWasCutOff() {
    found("m2", Cause.UNRESPONSIVE, 98, 102);
    polled("m2", MemberPeriod.State.HUNG, 98, 180);
    found("m1", Cause.NETWORK_PARTITION, 102, 180, new Evidence(Measure.QUORUM_UNSEEN, 1, ""));

    assertThat(only(400).suspects()).extracting(Suspect::member).containsExactly("m1");
  }

  /**
   * Returns the history of m1's sidecar, after m2 and m3 were silent for a minute and then started.
   */
  private History survivor() {
    polled("m1", LEADERLESS, 102, 165);
    found("m1", Cause.NETWORK_PARTITION, 102, 170, new Evidence(Measure.QUORUM_UNSEEN, 1, ""));
    for (String member : List.of("m2", "m3")) {
      polled(member, MemberPeriod.State.NOT_SERVING, 100, 160);
      polled(member, DOWN, 161, 165);
      found(member, Cause.MEMBER_DOWN, 100, 170);
    }
    return history(400);
  }

  /** Adds what m1's sidecar sees while m2 and m3 send nothing for a minute. */
  private void silentPeers() {
    polled("m1", LEADERLESS, 102, 165);
    found("m1", Cause.NETWORK_PARTITION, 102, 168, new Evidence(Measure.QUORUM_UNSEEN, 1, ""));
    polled("m2", MemberPeriod.State.NOT_SERVING, 100, 163);
    polled("m3", MemberPeriod.State.NOT_SERVING, 100, 163);
  }

  private void peersBoot() {
    polled("m2", MemberPeriod.State.BOOTED, 163, 163);
    polled("m3", MemberPeriod.State.BOOTED, 163, 163);
  }

  @Test
  void makesOneOutageOfTwoHostsThatLostPowerAndBooted() {
    assertThat(Assessment.of(survivor()).incidents())
        .singleElement()
        .returns(
            new Harm(Harm.Kind.NO_QUORUM, List.of("m2", "m3"), at(161), at(165)), Incident::harm)
        .returns(Optional.of(Duration.ofSeconds(63)), Incident::longestPossibleOutage)
        .satisfies(each -> assertThat(each.culprit().orElseThrow().member()).isIn("m2", "m3"));
  }

  @Test
  void warnsOfAHostThatWasSilentInsteadOfCallingItARestart() {
    found("m2", Cause.MEMBER_DOWN, 100, 170, new Evidence(Measure.HOST_SILENT, 1, ""));
    polled("m2", MemberPeriod.State.NOT_SERVING, 100, 168);

    assertThat(only(400))
        .returns(Status.WARNING, Incident::statusAfterward)
        .returns(false, Incident::crashOrRestart);
  }

  @Test
  void blamesNoPeerThatFellSilentFirstWhenThisNodeWasCutOff() {
    found("m3", Cause.MEMBER_DOWN, 99, 105, new Evidence(Measure.HOST_SILENT, 1, ""));
    found("m1", Cause.NETWORK_PARTITION, 102, 180, new Evidence(Measure.QUORUM_UNSEEN, 1, ""));

    assertThat(only(400).culprit().orElseThrow().member()).isEqualTo("m1");
  }

  @Test
  void takesTheCauseOfASilentHostFromItsOwnSidecar() {
    found("m2", Cause.MEMBER_DOWN, 100, 170, new Evidence(Measure.HOST_SILENT, 1, ""));
    found("m2", Cause.NETWORK_PARTITION, 101, 170, new Evidence(Measure.QUORUM_UNSEEN, 1, ""));
    polled("m2", MemberPeriod.State.NOT_SERVING, 100, 168);

    assertThat(only(400).culprit().orElseThrow().cause()).isEqualTo(Cause.NETWORK_PARTITION);
  }

  @Test
  void doesNotBlameTheNetworkOfAHostThatWasStillBooting() {
    found("m3", Cause.NETWORK_PARTITION, 163, 167);

    assertThat(Assessment.of(survivor()).incidents().getFirst().culprit().orElseThrow().cause())
        .isEqualTo(Cause.MEMBER_DOWN);
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void blamesOnlyThePeersForTheWholeOutageOnceTheyHaveBooted(boolean refused) {
    if (refused) {
      survivor();
    } else {
      silentPeers();
    }
    peersBoot();

    Incident outage = only(400);
    assertThat(outage.harm())
        .isEqualTo(new Harm(Harm.Kind.NO_QUORUM, List.of("m2", "m3"), at(100), at(165)));
    assertThat(outage.suspects())
        .extracting(Suspect::member, Suspect::cause)
        .containsExactlyInAnyOrder(tuple("m2", Cause.MEMBER_DOWN), tuple("m3", Cause.MEMBER_DOWN));
  }

  @Test
  void keepsTheCutOfAMemberWhosePeersCameBackWithoutStarting() {
    silentPeers();

    assertThat(only(400)).returns("m1", Incident::member);
    assertThat(only(400).cause()).isEqualTo(Cause.NETWORK_PARTITION);
    assertThat(assess(400).availability().unavailable()).isZero();
  }

  @Test
  void keepsTheCutOfAMemberWhosePeerWasRestartedOnlyAtTheEndOfTheOutage() {
    found("m1", Cause.NETWORK_PARTITION, 102, 168, new Evidence(Measure.QUORUM_UNSEEN, 1, ""));
    polled("m1", LEADERLESS, 102, 165);
    polled("m2", DOWN, 100, 163);
    periods.add(new MemberPeriod("m3", MemberPeriod.State.UNREACHABLE, at(100), at(163), "m1"));
    polled("m3", DOWN, 161, 163);

    assertThat(assess(400).incidents())
        .flatExtracting(Incident::suspects)
        .extracting(Suspect::member, Suspect::cause)
        .contains(tuple("m1", Cause.NETWORK_PARTITION));
  }

  @Test
  void keepsTheCutOfAMemberWhosePeersCommittedWritesUntilTheyBooted() {
    silentPeers();
    for (String peer : List.of("m2", "m3")) {
      periods.add(
          new MemberPeriod(peer, MemberPeriod.State.LED, at(101), at(150), peer).polledBy(peer));
    }
    peersBoot();

    assertThat(assess(400).incidents())
        .flatExtracting(Incident::suspects)
        .extracting(Suspect::member, Suspect::cause)
        .contains(tuple("m1", Cause.NETWORK_PARTITION));
    assertThat(assess(400).availability().unavailable())
        .isBetween(Duration.ofSeconds(10), Duration.ofSeconds(15));
  }

  @Test
  void countsNoOutageWhileTheSidecarsOfTheSilentHostsStillRecorded() {
    silentPeers();
    for (String peer : List.of("m2", "m3")) {
      periods.add(
          new MemberPeriod("m1", MemberPeriod.State.NOT_SERVING, at(100), at(150), peer)
              .polledBy(peer));
    }
    peersBoot();

    assertThat(assess(400).timeline().harms())
        .filteredOn(each -> each.is(Harm.Kind.NO_QUORUM))
        .extracting(Harm::from)
        .containsExactly(at(150));
  }

  @Test
  void joinsACutThatLostItsEvidenceInTheNextRecordWithTheRefusalsOfThePeers() {
    survivor();
    findings.removeIf(each -> each.finding().isolated());
    found("m1", Cause.NETWORK_PARTITION, 102, 159, new Evidence(Measure.QUORUM_UNSEEN, 1, ""));
    found("m1", Cause.NETWORK_PARTITION, 102, 170);

    assertThat(only(400).member()).isIn("m2", "m3");
  }

  @Test
  void takesALinkBetweenFollowersAfterAnOutageForARisk() {
    found(Finding.CLUSTER, Cause.PEER_LINK_DOWN, 171, 240);
    allAreWarnings();
    survivor();
    peersBoot();

    assertThat(only(400).noQuorum()).isPresent();
    assertThat(assess(400).risks())
        .extracting(Incident::cause)
        .containsExactly(Cause.PEER_LINK_DOWN);
  }

  @Test
  void keepsThePeersThatFailedLongBeforeOrAfterThisNodeWasCutOff() {
    found("m2", Cause.UNRESPONSIVE, 40, 180);
    found("m1", Cause.NETWORK_PARTITION, 102, 180, new Evidence(Measure.QUORUM_UNSEEN, 1, ""));
    found("m3", Cause.UNRESPONSIVE, 150, 300);

    assertThat(assess(400).incidents())
        .extracting(each -> each.culprit().orElseThrow().member())
        .containsExactly("m2", "m1", "m3");
  }

  @Test
  void keepsAPeerThatAnotherSidecarSawHangWhileThisNodeWasCutOff() {
    found("m2", Cause.UNRESPONSIVE, 120, 150);
    HistoryRecord other =
        new HistoryRecord(
            "20261201T000200Z",
            "",
            "m3",
            at(400),
            false,
            Map.of(),
            List.of(),
            List.copyOf(findings),
            List.of(),
            null);
    findings.clear();
    found("m1", Cause.NETWORK_PARTITION, 102, 180, new Evidence(Measure.QUORUM_UNSEEN, 1, ""));
    History both =
        new History(at(400), List.of(), List.of(history(400).records().getFirst(), other));

    assertThat(Assessment.of(both).incidents())
        .extracting(each -> each.culprit().orElseThrow().member())
        .containsExactly("m1", "m2");
  }

  @Test
  void leadsWithALongStallOfAllWritesAndNotWithLongerFailuresThroughOneMember() {
    found("m2", Cause.DISK_STALL, 100, 170);
    polled("m2", FAILING, 100, 170);
    found("m1", Cause.UNRESPONSIVE, 135, 170);
    polled("m3", STALLED, 135, 170);

    assertThat(Collections.min(assess(200).incidents(), Incident.ORDER).harm().kind())
        .isEqualTo(Harm.Kind.WRITES_STALLED);
  }

  @Test
  void givesTheSameHarmWhetherOrNotTheSidecarSawAHungMembersRequestsAndElection() {
    found("m3", Cause.UNRESPONSIVE, 100, 160);
    polled("m3", MemberPeriod.State.HUNG, 100, 160);
    Harm.Kind fromAfar = only(300).harm().kind();

    polled("m3", FAILING, 100, 160);
    polled("m1", LEADERLESS, 101, 102);

    assertThat(only(300).harm().kind()).isEqualTo(fromAfar).isEqualTo(Harm.Kind.MEMBER_OUT);
  }

  @Test
  void givesAnElectionToTheTroubleOfTheLeaderThatLostIt() {
    found("m1", Cause.DISK_SLOW, 100, 170);
    found("m2", Cause.NETWORK_SLOW, 148, 170);
    changes.add(new LeaderChange(at(150), "m1", "m3", false));

    assertThat(assess(300).incidents()).extracting(Incident::elections).containsExactly(1, 0);
  }

  @Test
  void namesACutAfterwardAndNotTheRetransmissionsThatFollowedIt() {
    found("m1", Cause.NETWORK_PARTITION, 100, 130);
    allAreWarnings();
    found("m1", Cause.NETWORK_PARTITION, 132, 180, new Evidence(Measure.BACKOFF_SECONDS, 50, ""));

    assertThat(only(400).main()).map(RecordedFinding::from).contains(at(100));
  }

  @ParameterizedTest
  @CsvSource({"135, 0", "200, 1"})
  void takesASlightlySlowDiskAfterARestartForItsEffectUnlessItLasts(int until, int incidents) {
    periods.add(new MemberPeriod("m3", STOPPED, at(100), at(110), "m3"));
    polled("m3", DOWN, 100, 110);
    polled("m3", SLOW, 112, until);
    found("m3", Cause.DISK_SLOW, 112, until);
    allAreWarnings();

    assertThat(assess(300).planned()).hasSize(1);
    assertThat(assess(300).incidents()).hasSize(incidents);
  }

  @ParameterizedTest
  @CsvSource({"3, true, 10", "3, false, 0", "2, true, 0"})
  void takesCleanRestartsThatGoRoundAllMembersForPlannedWork(
      int members, boolean clean, int planned) {
    for (int i = 0; i < 10; i++) {
      String member = WeekBuilder.MEMBERS.get(i % members);
      int from = 100 + 45 * i;
      polled(member, DOWN, from, from + 3);
      if (clean) {
        periods.add(new MemberPeriod(member, STOPPED, at(from), at(from + 3), member));
      }
    }

    assertThat(assess(900).planned()).hasSize(planned);
    assertThat(assess(900).incidents().isEmpty()).isEqualTo(planned > 0);
  }

  @Test
  void opensNoIncidentWithoutHarm() {
    found("m1", Cause.DISK_SLOW, 100, 200);
    allAreWarnings();

    assertThat(assess(300).incidents()).isEmpty();
    assertThat(assess(300).risks())
        .extracting(Incident::member, Incident::cause, Incident::statusAfterward)
        .containsExactly(tuple("m1", Cause.DISK_SLOW, Status.OK));
    assertThat(report(200).status()).isEqualTo(Status.WARNING);
  }

  @Test
  void stillWarnsAfterABlockedClientPortHasReopened() {
    found("m1", Cause.NOT_REACHABLE, 100, 170);
    findings.replaceAll(each ->
        new RecordedFinding(each.finding().withSeverity(Severity.WARNING), each.from(), each.to()));

    assertThat(only(300).statusAfterward()).isEqualTo(Status.WARNING);
  }
}
