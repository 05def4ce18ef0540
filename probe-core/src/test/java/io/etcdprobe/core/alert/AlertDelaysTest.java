package io.etcdprobe.core.alert;

import static io.etcdprobe.core.finding.Severity.CRITICAL;
import static io.etcdprobe.core.finding.Severity.INFO;
import static io.etcdprobe.core.finding.Severity.WARNING;
import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.Assessment;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.MemberPeriod.State;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.history.RecordedFinding;
import io.etcdprobe.testing.RecordBuilder;
import io.etcdprobe.testing.Sweep;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Scripts what m1's sidecar sees, one report each second. Times are seconds. */
@Sweep
class AlertDelaysTest {

  private static final List<String> MEMBERS = List.of("m1", "m2", "m3");

  private record Open(Finding finding, int from, int to) {}

  private final List<Open> findings = new ArrayList<>();
  private final List<MemberPeriod> periods = new ArrayList<>();
  private final BitSet withoutCommit = new BitSet();

  private List<String> members = MEMBERS;
  private boolean rejected;

  private static Instant at(int second) {
    return Instant.ofEpochSecond(second);
  }

  private final List<Finding> ofPeers = new ArrayList<>();

  private void found(
      String member, Cause cause, Severity severity, int from, int to, Evidence... evidence) {
    findings.add(
        new Open(
            new Finding(
                member, cause, severity, at(from), "it is bad", List.of(evidence), List.of()),
            from,
            to));
  }

  private void heard(String member, Cause cause, int from, int to) {
    found(member, cause, CRITICAL, from, to);
    ofPeers.add(findings.getLast().finding);
  }

  private void polled(String member, State state, int from, int to) {
    periods.add(new MemberPeriod(member, state, at(from), at(to), MemberPeriod.POLLED));
  }

  private void down(String member, int from, int to) {
    polled(member, State.DOWN, from, to);
    found(member, Cause.MEMBER_DOWN, CRITICAL, from, to);
  }

  /** Returns the problems at a second, from the history that a sidecar would have by then. */
  private List<Problem> due(AlertDelays delays, int second) {
    Instant now = at(second);
    List<MemberPeriod> seen = new ArrayList<>();
    members.forEach(
        name -> seen.add(new MemberPeriod(name, State.VOTER, at(0), now, MemberPeriod.POLLED)));
    periods.stream()
        .filter(each -> !each.from().isAfter(now))
        .map(each ->
            each.until(
                Collections.min(List.of(each.to(), now)), each.to().plusSeconds(5).isBefore(now)))
        .forEach(seen::add);
    List<HistoryRecord> records = new ArrayList<>();
    records.add(record(now, false, seen, List.of()));
    for (Open each : findings) {
      if (each.from <= second
          && each.finding.severity() != INFO
          && (each.finding.cause().isEvent() || second <= each.to)) {
        RecordedFinding found =
            new RecordedFinding(each.finding, at(each.from), at(Math.min(each.to, second)));
        records.add(record(now, each.to < second, List.of(), List.of(found)));
      }
    }
    WatchReport report =
        RecordBuilder.from(WatchReport.unknown(now))
            .with("cluster", new WatchReport.Cluster("a", 1, "m1", members.size(), 0, 0, 0))
            .build()
            .withMembers(members.stream().map(name -> member(name, now)).toList())
            .withFindings(
                findings.stream()
                    .filter(each -> each.from <= second && second <= each.to)
                    .map(Open::finding)
                    .toList());
    Assessment assessment = Assessment.of(new History(now, List.of(), records), report);
    Duration sinceCommit = Duration.ofSeconds(second - withoutCommit.previousClearBit(second));
    return delays.due(
        assessment,
        assessment.addTo(report),
        report.findings().stream().filter(not(ofPeers::contains)).toList(),
        "m1",
        rejected ? null : sinceCommit);
  }

  private static HistoryRecord record(
      Instant now, boolean ended, List<MemberPeriod> seen, List<RecordedFinding> found) {
    return new HistoryRecord(
        "19700101T000000Z", "a", "", now, ended, Map.of(), seen, found, List.of(), null);
  }

  private MemberReport member(String name, Instant now) {
    boolean silent =
        periods.stream()
            .filter(each -> each.member().equals(name) && each.overlaps(now, now))
            .anyMatch(each -> each.is(State.DOWN, State.HUNG, State.NOT_SERVING));
    return RecordBuilder.of(MemberReport.class)
        .with("name", name)
        .with("reachable", !silent)
        .with("timing", MemberTiming.ASSUMED)
        .build();
  }

  @Test
  void aTicketHasTheIdOfItsIncident() {
    down("m2", 130, 300);

    assertThat(due(new AlertDelays(), 250))
        .map(Problem::incident)
        .containsExactly("19700101-0002-m2");
  }

  /** Returns each time in which a problem was open, such as "degraded m2 140-200". */
  private List<String> problems() {
    AlertDelays delays = new AlertDelays();
    Map<Problem.Id, BitSet> open = new LinkedHashMap<>();
    for (int second = 0; second < 2000; second++) {
      for (Problem each : due(delays, second)) {
        open.computeIfAbsent(each.id(), _ -> new BitSet()).set(second);
      }
    }
    List<String> all = new ArrayList<>();
    open.forEach((id, times) -> {
      String name =
          id.kind().key()
              + " "
              + id.member()
              + Optional.ofNullable(id.cause()).map(each -> " " + each.key()).orElse("");
      times.stream()
          .filter(from -> !times.get(from - 1))
          .forEach(from -> all.add(name + " " + from + "-" + (times.nextClearBit(from) - 1)));
    });
    return all;
  }

  private List<String> problems(Problem.Kind kind) {
    return problems().stream().filter(each -> each.startsWith(kind.key())).toList();
  }

  @Test
  void reportsAnOutageFromItsTenthSecondUntilTheNextCommit() {
    down("m2", 90, 160);
    down("m3", 100, 160);
    found(Finding.CLUSTER, Cause.NO_LEADER, CRITICAL, 102, 170);
    withoutCommit.set(101, 170);

    assertThat(problems(Problem.Kind.UNAVAILABLE)).containsExactly("unavailable cluster 110-169");
    assertThat(problems(Problem.Kind.DEGRADED)).isEmpty();
    assertThat(problems(Problem.Kind.MEMBER_DOWN))
        .hasSize(2)
        .allMatch(each -> each.endsWith("-109"));
  }

  @Test
  void doesNotDateFailuresFromABriefOneBeforeThem() {
    polled("m1", State.FAILING, 50, 53);
    polled("m1", State.FAILING, 100, 160);

    AlertDelays delays = new AlertDelays();
    due(delays, 0);

    assertThat(due(delays, 130)).extracting(each -> each.length().toSeconds()).containsExactly(30L);
  }

  @Test
  void reportsABlockedClientPortWithoutWaitingForAReboot() {
    Evidence reached = new Evidence(Measure.REACHED_BY_PEERS, 1, "");
    found("m2", Cause.NOT_REACHABLE, INFO, 100, 129, reached);
    found("m2", Cause.NOT_REACHABLE, WARNING, 130, 190, reached);
    polled("m2", State.NOT_SERVING, 100, 190);

    assertThat(problems()).containsExactly("degraded m2 170-190", "disrupted m2 250-309");
  }

  @Test
  void doesNotReportAMemberAsDownWhileItsOpenConnectionsWork() {
    Evidence dials = new Evidence(Measure.PEER_UNANSWERED_DIALS, 3, "");
    found("m1", Cause.NOT_REACHABLE, WARNING, 100, 300, dials);

    assertThat(problems()).first().asString().startsWith("degraded m1 ");
    assertThat(problems()).noneMatch(each -> each.startsWith("member-down"));
  }

  @Test
  void reportsAPeerAsDownIfNoMemberIsKnownToReachIt() {
    found("m2", Cause.NOT_REACHABLE, Severity.WARNING, 100, 500);

    assertThat(problems()).containsExactly("member-down m2 100-500");
  }

  @Test
  void reportsAnOutageWithoutAnyFinding() {
    polled("m1", State.STALLED, 100, 120);
    withoutCommit.set(101, 120);

    assertThat(problems()).containsExactly("unavailable cluster 110-119");
  }

  @Test
  void keepsAnOutageOpenUntilACommitAlthoughItsSignsEnd() {
    MEMBERS.forEach(member -> polled(member, State.FAILING, 100, 106));
    found("m2", Cause.DISK_STALL, CRITICAL, 100, 130);
    withoutCommit.set(101, 130);

    assertThat(problems(Problem.Kind.UNAVAILABLE)).containsExactly("unavailable cluster 110-129");
  }

  @Test
  void doesNotPageForFailuresFromBeforeTheSidecarStarted() {
    polled("m1", State.NOT_SERVING, 100, 160);
    found("m1", Cause.DISK_SLOW, CRITICAL, 162, 200);

    assertThat(due(new AlertDelays(), 165))
        .noneMatch(each -> each.id().kind() == Problem.Kind.REQUESTS_FAILING);
  }

  @Test
  void doesNotPageForAnExitWithTheFailuresOfAnEarlierCut() {
    found("m3", Cause.NETWORK_PARTITION, CRITICAL, 100, 145);
    polled("m3", State.FAILING, 100, 145);
    down("m2", 165, 260);
    polled("m3", State.FAILING, 165, 168);

    assertThat(problems(Problem.Kind.REQUESTS_FAILING))
        .singleElement()
        .asString()
        .contains("m3 115-");
  }

  @Test
  void letsABrokenLinkLeadTheElectionsBeforeIt() {
    found(Finding.CLUSTER, Cause.LEADER_FLAPPING, WARNING, 100, 900);
    found(Finding.CLUSTER, Cause.PEER_LINK_DOWN, WARNING, 300, 900);

    assertThat(due(new AlertDelays(), 400).getFirst().report().findings().getFirst().cause())
        .isEqualTo(Cause.PEER_LINK_DOWN);
  }

  @Test
  void endsThePageForAnAlarmWithTheAlarm() {
    found("m1", Cause.ALARM, CRITICAL, 100, 200);
    found("m2", Cause.REQUESTS_FAIL, WARNING, 150, 300);
    polled("m2", State.FAILING, 150, 320);

    assertThat(problems(Problem.Kind.WRITES_REFUSED))
        .containsExactly("writes-refused cluster alarm 100-200");
  }

  @Test
  void pagesForAMemberWhoseRequestsStillFailAfterItsHostIsBack() {
    found("m2", Cause.MEMBER_DOWN, WARNING, 100, 200, new Evidence(Measure.HOST_SILENT, 1, ""));
    found("m2", Cause.REQUESTS_FAIL, WARNING, 201, 300);
    polled("m2", State.FAILING, 201, 300);

    assertThat(problems(Problem.Kind.REQUESTS_FAILING)).first().asString().contains("m2 216-");
  }

  @Test
  void reportsBothReadingsOfSilentPeers() {
    polled("m2", State.NOT_SERVING, 100, 160);
    polled("m3", State.NOT_SERVING, 100, 160);
    polled("m1", State.LEADERLESS, 100, 160);
    withoutCommit.set(101, 160);

    assertThat(problems()).containsExactly("unavailable cluster 110-159", "cut-off m1 130-159");
  }

  @Test
  void endsAnOutageWithItsSignsIfTheCredentialsAreRejected() {
    rejected = true;
    polled("m1", State.STALLED, 100, 120);

    assertThat(problems()).containsExactly("unavailable cluster 110-124");
  }

  @Test
  void addsUpTheCutsOfALinkThatFlaps() {
    for (int from : List.of(100, 140)) {
      polled("m1", State.STALLED, from, from + 25);
      withoutCommit.set(from + 1, from + 25);
    }

    assertThat(problems(Problem.Kind.CUT_OFF)).containsExactly("cut-off m1 150-164");
  }

  @Test
  void blamesNoOtherMemberForWhatItsOwnLinkCanCause() {
    found("m1", Cause.NETWORK_LOSS, WARNING, 100, 400);
    found("m2", Cause.UNRESPONSIVE, CRITICAL, 200, 300);
    polled("m2", State.FAILING, 200, 300);

    assertThat(problems()).isNotEmpty().noneMatch(each -> each.contains("m2"));
  }

  @Test
  void reportsASlowDiskAndADownMemberFromBehindABadLink() {
    found("m1", Cause.NETWORK_LOSS, WARNING, 100, 900);
    found("m2", Cause.DISK_SLOW, CRITICAL, 200, 300);
    polled("m2", State.FAILING, 200, 300);
    down("m3", 500, 600);

    assertThat(problems())
        .anyMatch(each -> each.startsWith("requests-failing m2"))
        .anyMatch(each -> each.startsWith("member-down m3"));
  }

  @Test
  void pagesForTheCrashLoopOfASingleMember() {
    members = List.of("m1");
    for (int from = 100; from < 160; from += 13) {
      down("m1", from, from + 7);
    }

    assertThat(problems(Problem.Kind.REQUESTS_FAILING)).first().asString().contains("m1 127-");
  }

  @Test
  void followsAMemberThatDoesNotServeEvenIfItCanBeSpared() {
    found("m2", Cause.NOT_SERVING, INFO, 100, 900);

    assertThat(problems()).containsExactly("member-down m2 100-900");
  }

  @Test
  void keepsTheNameOfASecondProblemWhenTheFirstEnds() {
    found("m2", Cause.DISK_SLOW, WARNING, 100, 1100);
    found("m2", Cause.CPU_STARVED, WARNING, 1000, 1999);

    assertThat(problems()).contains("degraded m2 cpu-starved 1040-1999");
  }

  @Test
  void hidesNothingAsAnEffectForever() {
    found("m2", Cause.DISK_SLOW, WARNING, 100, 1999);
    found("m3", Cause.NETWORK_LOSS, WARNING, 100, 1999);
    found(Finding.CLUSTER, Cause.LEADER_FLAPPING, WARNING, 100, 1999);

    assertThat(problems())
        .containsExactly(
            "degraded m2 140-1999", "degraded m3 700-1999", "degraded cluster 1630-1999");
  }

  @Test
  void reportsABlipOnlyWhenItIsOver() {
    polled("m2", State.FAILING, 100, 104);
    polled("m2", State.STALLED, 100, 104);
    withoutCommit.set(101, 104);
    found("m2", Cause.DISK_STALL, CRITICAL, 100, 128);
    found(Finding.CLUSTER, Cause.WRITES_STALLED, CRITICAL, 101, 109);

    assertThat(problems()).containsExactly("disrupted m2 164-223");
  }

  @ParameterizedTest
  @CsvSource({"0.49, 0", "0.5, 1"})
  void needsHalfTheElectionTimeoutForARisk(double seconds, int expected) {
    found(
        "m2",
        Cause.DISK_STALL,
        WARNING,
        100,
        125,
        new Evidence(Measure.LONGEST_FSYNC_SECONDS, seconds, ""));

    assertThat(problems()).hasSize(expected);
  }

  @Test
  void takesASilentPeerForARebootButNotItsOwnMember() {
    for (String member : List.of("m1", "m2")) {
      int from = member.equals("m1") ? 100 : 500;
      polled(member, State.HUNG, from, from + 50);
      found(member, Cause.UNRESPONSIVE, CRITICAL, from, from + 70);
    }

    assertThat(problems()).contains("requests-failing m1 115-170");
    assertThat(problems())
        .filteredOn(each -> each.contains("m2"))
        .containsExactly("member-down m2 510-550");
  }

  @Test
  void givesADefragmentationAsMuchTimeAsARestart() {
    polled("m1", State.FAILING, 100, 140);
    found("m1", Cause.DEFRAGMENTATION, CRITICAL, 101, 145);

    assertThat(problems()).containsExactly("member-down m1 101-145");
  }

  @Test
  void keepsOneNameForFailuresThroughAllMembers() {
    MEMBERS.forEach(member -> polled(member, State.FAILING, 100, 160));
    found("m2", Cause.DISK_SLOW, CRITICAL, 100, 130);
    found("m3", Cause.NETWORK_SLOW, WARNING, 100, 160);

    assertThat(problems(Problem.Kind.REQUESTS_FAILING))
        .containsExactly("requests-failing m2 115-164");
  }

  @Test
  void pagesOnceForADiskThatFailsRequestsOnAndOff() {
    found("m3", Cause.DISK_SLOW, CRITICAL, 100, 450);
    polled("m3", State.FAILING, 100, 200);
    polled("m3", State.FAILING, 350, 400);

    assertThat(problems(Problem.Kind.REQUESTS_FAILING))
        .containsExactly("requests-failing m3 115-450");
  }

  @Test
  void pagesOnceIfAllDisksFailRequestsOnAndOff() {
    for (String member : MEMBERS) {
      found(member, Cause.DISK_SLOW, CRITICAL, 100, 450);
      polled(member, State.FAILING, 100, 200);
      polled(member, State.FAILING, 350, 400);
    }

    assertThat(problems(Problem.Kind.REQUESTS_FAILING))
        .containsExactly("requests-failing cluster 115-450");
  }

  @Test
  void holdsNoPageForAMemberThatWentDown() {
    found("m3", Cause.DISK_SLOW, CRITICAL, 100, 450);
    polled("m3", State.FAILING, 100, 200);
    down("m3", 250, 450);

    assertThat(problems(Problem.Kind.REQUESTS_FAILING))
        .containsExactly("requests-failing m3 115-249");
  }

  @Test
  void endsAPageFiveMinutesAfterTheLastFailure() {
    found("m3", Cause.DISK_SLOW, CRITICAL, 100, 1000);
    polled("m3", State.FAILING, 100, 200);

    assertThat(problems(Problem.Kind.REQUESTS_FAILING))
        .containsExactly("requests-failing m3 115-499");
  }

  @Test
  void namesTheSlowLeaderForFailuresThroughItsFollowers() {
    polled("m2", State.FAILING, 100, 160);
    polled("m3", State.FAILING, 120, 160);
    polled("m1", State.FAILING, 140, 160);
    found("m1", Cause.NETWORK_SLOW, WARNING, 90, 108);
    found("m2", Cause.NETWORK_SLOW, WARNING, 140, 160);

    assertThat(problems(Problem.Kind.REQUESTS_FAILING))
        .containsExactly("requests-failing m1 115-164");
  }

  @Test
  void doesNotAddUpTheEffectsOfSeparateTroubles() {
    for (int i = 0; i < MEMBERS.size(); i++) {
      int from = 100 + 200 * i;
      found(MEMBERS.get(i), Cause.DISK_STALL, WARNING, from, from + 25);
      found(Finding.CLUSTER, Cause.WRITES_STALLED, WARNING, from, from + 30);
    }

    assertThat(problems()).isEmpty();
  }

  @Test
  void namesNoMemberIfSeveralFailTogetherWithoutAFinding() {
    polled("m2", State.FAILING, 100, 160);
    polled("m3", State.FAILING, 103, 160);

    assertThat(problems()).containsExactly("requests-failing cluster 115-164");
  }

  @Test
  void reportsASecondFailingMemberSeparately() {
    polled("m2", State.FAILING, 100, 300);
    polled("m3", State.FAILING, 200, 300);

    assertThat(problems())
        .containsExactly("requests-failing m2 115-304", "requests-failing m3 215-304");
  }

  @Test
  void pagesAgainForAMemberThatGetsItsOwnFaultBehindASlowLeader() {
    found("m1", Cause.DISK_SLOW, CRITICAL, 100, 400);
    MEMBERS.forEach(member -> polled(member, State.FAILING, 100, 400));
    found("m2", Cause.DISK_STALL, CRITICAL, 200, 400);

    assertThat(problems(Problem.Kind.REQUESTS_FAILING))
        .containsExactly("requests-failing m1 115-404", "requests-failing m2 215-400");
  }

  @Test
  void doesNotPageAgainForAShortStallOrAnEffectBehindASlowLeader() {
    found("m1", Cause.DISK_SLOW, CRITICAL, 100, 400);
    MEMBERS.forEach(member -> polled(member, State.FAILING, 100, 400));
    found("m2", Cause.DISK_STALL, CRITICAL, 200, 210);
    found("m3", Cause.FOLLOWER_LAGGING, CRITICAL, 200, 400);

    assertThat(problems(Problem.Kind.REQUESTS_FAILING))
        .containsExactly("requests-failing m1 115-404");
  }

  @Test
  void makesOneProblemOfAFaultAndItsEffects() {
    found("m2", Cause.DISK_SLOW, WARNING, 100, 400);
    found("m2", Cause.DISK_STALL, CRITICAL, 300, 400);
    found("m3", Cause.NETWORK_SLOW, WARNING, 200, 420);
    found(Finding.CLUSTER, Cause.LEADER_FLAPPING, WARNING, 350, 1200);

    assertThat(problems()).containsExactly("degraded m2 140-400", "disrupted m2 460-519");
  }

  @Test
  void letsNoChronicProblemHideANewOne() {
    found("m2", Cause.DISK_SLOW, WARNING, 100, 1999);
    found("m2", Cause.CPU_STARVED, WARNING, 1000, 1100);
    found("m3", Cause.NETWORK_LOSS, WARNING, 1500, 1600);

    assertThat(problems(Problem.Kind.DEGRADED))
        .containsExactly(
            "degraded m2 140-1999", "degraded m2 cpu-starved 1040-1100", "degraded m3 1540-1600");
  }

  @Test
  void pagesForRequestsThatKeepFailingAfterAnAlarm() {
    found("m2", Cause.ALARM, CRITICAL, 100, 130);
    polled("m2", State.FAILING, 125, 200);

    assertThat(problems(Problem.Kind.REQUESTS_FAILING))
        .containsExactly("requests-failing m2 140-204");
  }

  @ParameterizedTest
  @EnumSource(names = {"MEMBER_DOWN", "NOT_SERVING", "NOT_STARTED"})
  void pagesForFailingRequestsAlthoughPeersSayThatTheMemberIsAway(Cause absence) {
    heard("m1", absence, 100, 200);
    polled("m1", State.FAILING, 100, 200);

    assertThat(problems(Problem.Kind.REQUESTS_FAILING))
        .containsExactly("requests-failing m1 115-200");
  }

  @Test
  void keepsAWarningOpenOnceItHasRecurred() {
    for (int from = 100; from <= 900; from += 200) {
      found("m2", Cause.DISK_SLOW, WARNING, from, from + 20);
    }

    assertThat(problems()).containsExactly("degraded m2 500-1279");
  }

  @Test
  void keepsACrashLoopOpenBetweenItsRounds() {
    for (int from = 100; from <= 400; from += 60) {
      down("m2", from, from + 10);
    }

    assertThat(problems()).hasSize(6).endsWith("member-down m2 340-350", "member-down m2 356-1309");
  }

  @Test
  void raisesWhatRunsOutFromMaintenanceToDanger() {
    found(
        "m1",
        Cause.DISK_FULL,
        WARNING,
        100,
        199,
        new Evidence(Measure.SECONDS_UNTIL_FULL, 901, ""));
    found(
        "m1",
        Cause.DISK_FULL,
        WARNING,
        200,
        300,
        new Evidence(Measure.SECONDS_UNTIL_FULL, 899, ""));

    assertThat(problems())
        .containsExactly("maintenance m1 disk-full 100-229", "in-danger m1 disk-full 230-300");
  }

  /** The forecasts are from one minute of growth, which alone would never page. */
  @ParameterizedTest
  @CsvSource({"DISK_FULL, 10", "DISK_FULL, 93", "DISK_FULL, 470", "MEMORY_LIMIT, 200"})
  void pagesWithinHalfOfTheTimeThatIsLeft(Cause cause, int left) {
    for (int second = 0; second < left; second++) {
      found(
          "m1",
          cause,
          WARNING,
          100 + second,
          100 + second,
          new Evidence(Measure.SECONDS_UNTIL_FULL, left - second, ""),
          new Evidence(Measure.TREND_SECONDS, 60, ""));
    }
    AlertDelays delays = new AlertDelays();

    int waited =
        IntStream.range(0, left)
            .filter(second ->
                due(delays, 100 + second).stream()
                    .anyMatch(each -> each.id().kind() == Problem.Kind.IN_DANGER))
            .findFirst()
            .orElse(left);

    // The rest of the half is for the scrape and the notification.
    assertThat(waited).isLessThanOrEqualTo(Math.max(0, left / 2 - 30));
  }

  @Test
  void doesNotPageForADownloadThatEndsInTime() {
    found(
        "m1",
        Cause.DISK_FULL,
        WARNING,
        100,
        160,
        new Evidence(Measure.SECONDS_UNTIL_FULL, 400, ""),
        new Evidence(Measure.TREND_SECONDS, 60, ""));

    assertThat(problems(Problem.Kind.IN_DANGER)).isEmpty();
  }

  @Test
  void reportsASlightlySlowDiskAfterFifteenMinutes() {
    found("m1", Cause.DISK_SLOW, INFO, 100, 1100);
    found("m1", Cause.VERSION_DEFECT, INFO, 100, 1100);

    assertThat(problems()).containsExactly("maintenance m1 disk-slow 1000-1100");
  }

  @Test
  void givesTheLongestStallInTheTicketForASlowDiskThatHasRecovered() {
    found("m2", Cause.DISK_SLOW, CRITICAL, 100, 130);
    found("m2", Cause.DISK_STALL, WARNING, 110, 112, new Evidence("longest_fsync_seconds", 2, ""));

    assertThat(due(new AlertDelays(), 200))
        .singleElement()
        .satisfies(ticket -> {
          assertThat(ticket.id().kind()).isEqualTo(Problem.Kind.DISRUPTED);
          assertThat(ticket.report().findings().getFirst().text()).endsWith("stall took 2s");
        });
  }
}
