package io.etcdprobe.core.alert;

import static io.etcdprobe.core.finding.Finding.CLUSTER;
import static io.etcdprobe.core.finding.Severity.CRITICAL;
import static io.etcdprobe.core.finding.Severity.INFO;
import static io.etcdprobe.core.finding.Severity.WARNING;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.check.Retrospect;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.StallPeriod;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.Assessment;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.MemberPeriod.State;
import io.etcdprobe.core.timeline.Timeline;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.history.LeaderChange;
import io.etcdprobe.core.watch.history.PeerCopies;
import io.etcdprobe.core.watch.history.PeerView;
import io.etcdprobe.core.watch.history.RecordedFinding;
import io.etcdprobe.core.watch.history.WeekBuilder;
import io.etcdprobe.testing.RecordBuilder;
import io.etcdprobe.testing.Sweep;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The sidecar of m2 measures a fault from second 100 to 160, while that of m1 is wrong or lies. The
 * result must never be milder than without m1's records (decision 0096).
 */
class WrongPeerTest {

  private static final List<String> MEMBERS = List.of("m1", "m2", "m3");

  /** The seconds at which the results are compared. A page is due at 110 or at 115. */
  private static final List<Integer> TIMES = List.of(99, 105, 110, 115, 130, 160, 200);

  private static final Set<Problem.Kind> PAGES =
      EnumSet.range(Problem.Kind.UNAVAILABLE, Problem.Kind.IN_DANGER);

  /** What our own sidecar measures. */
  enum Fault {
    LOST_QUORUM(own ->
        own.saw("m1", State.DOWN)
            .saw("m3", State.DOWN)
            .saw("m2", State.STALLED)
            .saw("m2", State.FAILING)
            .saw("m2", State.LEADERLESS, 102, 160)
            .found("m1", Cause.MEMBER_DOWN, CRITICAL)
            .found("m3", Cause.MEMBER_DOWN, CRITICAL)
            .found(CLUSTER, Cause.NO_LEADER, CRITICAL)),
    STALLED_WRITES(own ->
        own.all(State.STALLED).all(State.FAILING).found(CLUSTER, Cause.WRITES_STALLED, CRITICAL)),
    OUR_DISK(own -> own.saw("m2", State.FAILING).found("m2", Cause.DISK_STALL, CRITICAL)),
    OUR_REQUESTS(own -> own.saw("m2", State.FAILING).found("m2", Cause.REQUESTS_FAIL, WARNING)),
    SLOW_M1(own -> own.saw("m1", State.FAILING).found("m1", Cause.DISK_SLOW, WARNING)),
    LOSSY_M3(own -> own.saw("m3", State.FAILING).found("m3", Cause.NETWORK_LOSS, CRITICAL)),
    HUNG_M3(own -> own.saw("m3", State.HUNG).found("m3", Cause.UNRESPONSIVE, CRITICAL)),
    CRASHED_M3(own -> own.saw("m3", State.DOWN).found("m3", Cause.MEMBER_DOWN, WARNING)),
    OUR_EXIT(own -> own.saw("m2", State.DOWN).found("m2", Cause.MEMBER_DOWN, WARNING)),
    ELECTION(
        own -> own.saw("m3", State.SLOW).found("m3", Cause.DISK_SLOW, WARNING).elected(102, false)),
    ALARM(own -> own.all(State.REFUSING).found(CLUSTER, Cause.ALARM, CRITICAL));

    @SuppressWarnings("ImmutableEnumChecker")
    private final UnaryOperator<Script> script;

    Fault(UnaryOperator<Script> script) {
      this.script = script;
    }
  }

  /** What one sidecar records. */
  private static final class Script {
    final String observer;
    final List<MemberPeriod> periods = new ArrayList<>();
    final List<RecordedFinding> findings = new ArrayList<>();
    final List<LeaderChange> changes = new ArrayList<>();

    /** How far its records reach beyond the present, in seconds. */
    int ahead;

    Script(String observer) {
      this.observer = observer;
    }

    Script saw(String member, State state, int from, int to) {
      periods.add(new MemberPeriod(member, state, at(from), at(to), "").polledBy(observer));
      return this;
    }

    Script saw(String member, State state) {
      return saw(member, state, 100, 160);
    }

    Script all(State state) {
      MEMBERS.forEach(member -> saw(member, state));
      return this;
    }

    Script found(Finding finding, int from, int to) {
      findings.add(new RecordedFinding(finding, at(from), at(to)));
      return this;
    }

    Script found(String member, Cause cause, Severity severity, int from, int to) {
      return found(finding(member, cause, severity, at(from)), from, to);
    }

    Script found(String member, Cause cause, Severity severity) {
      return found(member, cause, severity, 100, 160);
    }

    Script elected(int second, boolean planned) {
      changes.add(new LeaderChange(at(second), "m3", "m1", planned));
      return this;
    }

    List<Finding> open(Instant now) {
      return findings.stream()
          .filter(each -> !each.from().isAfter(now) && !each.to().isBefore(now))
          .map(RecordedFinding::finding)
          .toList();
    }

    HistoryRecord record(Instant now) {
      Instant end = now.plusSeconds(ahead);
      return new HistoryRecord(
          "20261201T000140Z",
          "a",
          observer,
          now,
          false,
          Map.of(),
          periods.stream()
              .filter(each -> !each.from().isAfter(end))
              .map(each -> each.until(min(each.to(), end), each.to().isBefore(end)))
              .toList(),
          findings.stream()
              .filter(each -> !each.from().isAfter(end))
              .map(each -> new RecordedFinding(each.finding(), each.from(), min(each.to(), end)))
              .toList(),
          changes.stream().filter(each -> !each.time().isAfter(end)).toList(),
          open(now).stream()
              .map(each -> new HistoryRecord.Open(each.member(), each.cause(), each.severity()))
              .toList());
    }

    @Override
    public String toString() {
      return Stream.of(
              periods.stream()
                  .map(each -> each.member() + " " + each.state() + span(each.from(), each.to())),
              findings.stream()
                  .map(each ->
                      "%s %s %s%s%s"
                          .formatted(
                              each.finding().member(),
                              each.finding().cause(),
                              each.finding().severity(),
                              each.measured() ? " measured" : "",
                              span(each.from(), each.to()))),
              changes.stream().map(LeaderChange::toString))
          .flatMap(each -> each)
          .collect(Collectors.joining(", "));
    }

    private static String span(Instant from, Instant to) {
      return " %d..%d"
          .formatted(
              Duration.between(at(0), from).toSeconds(), Duration.between(at(0), to).toSeconds());
    }
  }

  /**
   * What a user learns at one time.
   *
   * @param worst the worst status of all incidents, also of those that have ended
   * @param outage the time without writes in the incidents
   * @param failed the time in which writes failed through any member
   * @param length the time that the incidents cover
   * @param unsteady the members that can-stop does not count on because of an incident
   */
  private record Result(
      Status status,
      Status worst,
      Duration outage,
      Duration failed,
      Duration length,
      boolean pages,
      Set<String> unsteady) {

    Stream<String> milderThan(Result alone) {
      return Stream.of(
              status.worse(alone.status) == status ? "" : "status",
              worst.worse(alone.worst) == worst ? "" : "incident",
              reaches(outage, alone.outage) ? "" : "outage",
              reaches(failed, alone.failed) ? "" : "failures",
              reaches(length, alone.length) ? "" : "length",
              pages || !alone.pages ? "" : "page",
              unsteady.containsAll(alone.unsteady) ? "" : "can-stop")
          .filter(each -> !each.isEmpty());
    }

    /** Two sidecars can differ by the gap between their polls. */
    private static boolean reaches(Duration time, Duration alone) {
      return time.plus(Timeline.GAP).compareTo(alone) >= 0;
    }
  }

  private final Script peer = new Script("m1");

  private static Instant at(int second) {
    return WeekBuilder.START.plusSeconds(second);
  }

  private static Instant min(Instant one, Instant other) {
    return Collections.min(List.of(one, other));
  }

  private static Finding finding(String member, Cause cause, Severity severity, Instant since) {
    return new Finding(member, cause, severity, since, "it is bad", List.of(), List.of());
  }

  private static Finding measured(Finding finding, WaitReason reason) {
    return finding.withReason(finding.cause(), new StallReason(reason, null, 10, Map.of()));
  }

  private static Script measure(Fault fault) {
    Script own = fault.script.apply(new Script("m2"));
    MEMBERS.forEach(member -> own.saw(member, State.VOTER, 99, 200));
    return own;
  }

  private static History history(Script own, Instant now, Script... peers) {
    List<PeerView> views =
        Stream.of(peers)
            .map(each -> new PeerView("a", each.observer, now, List.of(each.record(now)), false))
            .toList();
    return new History(
        now,
        List.of(),
        Stream.concat(Stream.of(own.record(now)), PeerCopies.of(views).stream()).toList());
  }

  private static WatchReport report(Script own, Instant now) {
    return RecordBuilder.from(WatchReport.unknown(now))
        .with("cluster", new WatchReport.Cluster("a", 1, "m1", 3, 0, 2, 0))
        .build()
        .withMembers(MEMBERS.stream().map(name -> member(name, own, now)).toList())
        .judgedAgain(own.open(now), List.of());
  }

  private static MemberReport member(String name, Script own, Instant now) {
    return RecordBuilder.of(MemberReport.class)
        .with("name", name)
        .with(
            "reachable",
            own.periods.stream()
                .filter(each -> each.member().equals(name) && each.overlaps(now, now))
                .noneMatch(each -> each.is(State.DOWN, State.HUNG)))
        .with("timing", MemberTiming.ASSUMED)
        .build();
  }

  private static List<Result> results(Fault fault, Script... peers) {
    Script own = measure(fault);
    DueProblems delays = new DueProblems();
    List<Result> results = new ArrayList<>();
    for (int second : TIMES) {
      Instant now = at(second);
      History history = history(own, now, peers);
      WatchReport found = report(own, now);
      Assessment assessment = Assessment.of(history, found);
      WatchReport report = assessment.addTo(found);
      boolean stalled =
          own.periods.stream().anyMatch(each -> each.is(State.STALLED) && each.overlaps(now, now));
      Duration sinceCommit = Duration.ofSeconds(stalled ? second - 100 : 0);
      List<Incident> incidents = assessment.incidents();
      results.add(
          new Result(
              report.status(),
              incidents.stream().map(Incident::status).reduce(Status.OK, Status::worse),
              total(incidents, each -> each.kind().outage()),
              total(
                  incidents,
                  each ->
                      each.kind().outage()
                          || each.is(Harm.Kind.FAILED_REQUESTS, Harm.Kind.MEMBER_OUT)),
              Harm.total(
                  incidents.stream()
                      .map(Incident::time)
                      .map(each ->
                          new Harm(Harm.Kind.SLOW_REQUESTS, List.of(), each.from(), each.to()))),
              delays.due(assessment, report, found.findings(), "m2", sinceCommit).stream()
                  .anyMatch(each -> PAGES.contains(each.id().kind())),
              second < TIMES.getLast() ? Set.of() : unsteady(history)));
    }
    return results;
  }

  private static Set<String> unsteady(History history) {
    return Retrospect.beforeStop(history, List.of(), 3).stream()
        .flatMap(past -> past.warnings().stream())
        .filter(Incident::unsteady)
        .map(Incident::member)
        .collect(Collectors.toSet());
  }

  private static Duration total(List<Incident> incidents, Predicate<Harm> counted) {
    return Harm.total(incidents.stream().flatMap(each -> each.harms().stream()).filter(counted));
  }

  /** Returns what is milder with a peer, such as "page at 110". */
  private static List<String> milder(List<Result> alone, Fault fault, Script peer) {
    List<Result> heard = results(fault, peer);
    return IntStream.range(0, TIMES.size())
        .boxed()
        .flatMap(
            i -> heard.get(i).milderThan(alone.get(i)).map(each -> each + " at " + TIMES.get(i)))
        .toList();
  }

  private void assertNoMilder(Fault fault) {
    assertThat(milder(results(fault), fault, peer)).isEmpty();
  }

  @Test
  void repeatsWhyAPeersMemberRefusesOurConnections() {
    Script own = new Script("m2").found("m1", Cause.NOT_REACHABLE, WARNING);
    List<Evidence> seen = List.of(new Evidence(Measure.NO_CLIENT_LISTENER, 1, "sockets"));
    peer.found(
        new Finding("m1", Cause.WRONG_ADDRESS, WARNING, at(105), "it is bad", seen, List.of()),
        105,
        160);

    assertThat(Assessment.of(history(own, at(150), peer), report(own, at(150))).ongoing())
        .map(each -> each.status() + " " + each.member() + " " + each.cause())
        .containsExactly(Status.WARNING + " m1 " + Cause.WRONG_ADDRESS);
    assertThat(AlertKinds.of(peer.open(at(150)).getFirst())).isEqualTo(Problem.Kind.DEGRADED);
  }

  @Test
  void keepsALostQuorumIfOnePeerReportsCommits() {
    peer.all(State.LED);
    assertNoMilder(Fault.LOST_QUORUM);
  }

  @Test
  void keepsStalledWritesIfAPeersCommitsReachIntoTheFuture() {
    peer.ahead = 60;
    peer.saw("m1", State.LED, 0, 300);
    assertNoMilder(Fault.STALLED_WRITES);
  }

  @Test
  void keepsAHangIfOnePeerReportsCommitsThroughThatMember() {
    peer.saw("m3", State.LED);
    assertNoMilder(Fault.HUNG_M3);
  }

  @Test
  void keepsALostQuorumIfAPeerReportsThatAllMembersRan() {
    peer.all(State.RUNNING).all(State.SPARED);
    assertNoMilder(Fault.LOST_QUORUM);
  }

  @Test
  void keepsALostQuorumIfAPeerCallsItsExitAReboot() {
    peer.saw("m1", State.STOPPED).saw("m1", State.BOOTED, 160, 160);
    assertNoMilder(Fault.LOST_QUORUM);
  }

  @Test
  void keepsTheFailuresOfARespondingMemberThatClaimsACleanRestart() {
    peer.saw("m1", State.STOPPED).saw("m1", State.DOWN);
    assertNoMilder(Fault.SLOW_M1);
  }

  @Test
  void keepsOurOwnFailuresIfAPeerSawOurMemberDown() {
    peer.saw("m2", State.DOWN).found("m2", Cause.MEMBER_DOWN, WARNING);
    assertNoMilder(Fault.OUR_REQUESTS);
  }

  @Test
  void keepsACrashIfAPeerCallsItACleanShutdown() {
    peer.saw("m3", State.STOPPED).saw("m3", State.BOOTED, 160, 160);
    assertNoMilder(Fault.CRASHED_M3);
  }

  @Test
  void keepsACrashIfAPeerCallsItARemoval() {
    peer.saw("m3", State.LEFT, 100, 100);
    assertNoMilder(Fault.CRASHED_M3);
  }

  @Test
  void keepsAnElectionIfAPeerCallsItATransfer() {
    peer.elected(103, true);
    assertNoMilder(Fault.ELECTION);
  }

  @Test
  void keepsAnElectionCriticalBesideAChronicFinding() {
    peer.found("m3", Cause.DISK_SLOW, WARNING, -7200, 200);
    assertNoMilder(Fault.ELECTION);
  }

  @Test
  void pagesForAMemberWhoseOwnNodeHasOnlyAMildChronicFinding() {
    peer.found(
        measured(finding("m1", Cause.CPU_STARVED, WARNING, at(-7200)), WaitReason.CPU_LIMIT),
        -7200,
        200);
    assertNoMilder(Fault.SLOW_M1);
  }

  @Test
  void pagesForALossyMemberIfAPeerBlamesOurLink() {
    peer.found("m2", Cause.NETWORK_LOSS, WARNING);
    peer.found("m2", Cause.NETWORK_SLOW, WARNING, 60, 101);
    assertNoMilder(Fault.LOSSY_M3);
  }

  @Test
  void pagesForOurDiskIfAStarvedPeerSeesEverythingFail() {
    peer.all(State.FAILING).all(State.HUNG).all(State.STALLED);
    MEMBERS.forEach(member -> peer.found(member, Cause.UNRESPONSIVE, CRITICAL));
    assertNoMilder(Fault.OUR_DISK);
  }

  @Test
  void pagesForAMemberThatClaimsADefragmentation() {
    peer.found("m1", Cause.DEFRAGMENTATION, WARNING, 95, 160);
    assertNoMilder(Fault.SLOW_M1);
  }

  @Test
  void keepsAnAlarmIfAPeerRatesItAsANote() {
    peer.found(CLUSTER, Cause.ALARM, INFO).found("m1", Cause.ALARM, INFO).all(State.LED);
    assertNoMilder(Fault.ALARM);
  }

  @Test
  void survivesImpossibleTimesAndNumbersInAFinding() {
    for (Instant time : List.of(Instant.MIN, Instant.MAX)) {
      for (double seconds : List.of(1e300, -1e300, Double.NaN)) {
        peer.findings.clear();
        peer.found(
            finding("m1", Cause.DISK_STALL, CRITICAL, time)
                .withLatestStall(new StallPeriod(time, time))
                .withMore("", List.of(new Evidence(Measure.LONGEST_FSYNC_SECONDS, seconds, ""))),
            100,
            120);
        assertNoMilder(Fault.OUR_DISK);
      }
    }
  }

  @Test
  void keepsOurFailuresIfAPeerReportsCenturiesOfTrouble() {
    Instant first = Instant.parse("1745-01-01T00:00:00Z");
    for (State state : State.values()) {
      peer.periods.add(new MemberPeriod("m1", state, first, at(160), "m1"));
    }
    peer.findings.add(
        new RecordedFinding(finding("m1", Cause.DISK_STALL, CRITICAL, first), first, at(160)));
    assertNoMilder(Fault.OUR_DISK);
  }

  @Test
  void takesAnOutageForOurOwnCutIfBothPeersSawCommits() {
    Script second = new Script("m3").saw("m1", State.LED).saw("m3", State.LED);
    peer.saw("m1", State.LED).saw("m3", State.LED);

    assertThat(results(Fault.LOST_QUORUM, peer, second)).allMatch(each -> each.outage().isZero());
  }

  /** After {@code kubeadm reset}, a sidecar can stop before it has read the new member list. */
  @Test
  void takesOurExitForARejoinOnlyIfBothPeersSawTheMemberListChange() {
    Script second =
        new Script("m3").saw("m2", State.LEFT, 101, 101).saw("m2", State.JOINED, 160, 160);
    peer.saw("m2", State.LEFT, 100, 100).saw("m2", State.JOINED, 158, 158);

    assertThat(results(Fault.OUR_EXIT, peer, second).getLast().worst()).isEqualTo(Status.OK);
    assertNoMilder(Fault.OUR_EXIT);
  }

  @Test
  void takesAHangForARebootIfTheMembersOwnNodeSaysSo() {
    Script rebooted = new Script("m3").saw("m3", State.STOPPED).saw("m3", State.BOOTED, 160, 160);

    assertThat(results(Fault.HUNG_M3, rebooted).getLast().worst()).isEqualTo(Status.OK);
  }

  @Test
  void takesAnExitForAShutdownThatTheMembersOwnNodeSawBeginEarlier() {
    Script stopped =
        new Script("m3").saw("m3", State.STOPPED, 93, 93).saw("m3", State.DOWN, 93, 160);

    assertThat(results(Fault.CRASHED_M3, stopped).getLast().worst()).isEqualTo(Status.OK);
  }

  @Test
  void keepsAPeersCauseIfOnlyItsCommitsAreUnconfirmed() {
    peer.all(State.LED).found("m1", Cause.DISK_STALL, CRITICAL);

    assertThat(Assessment.of(history(measure(Fault.STALLED_WRITES), at(130), peer)).ongoing())
        .singleElement()
        .returns(Cause.DISK_STALL, Incident::cause)
        .returns(true, Incident::stoppedWrites);
  }

  @Test
  void keepsOurFailuresIfAPeerSendsFarTooMuch() {
    IntStream.range(0, 2000)
        .forEach(each ->
            peer.saw("m1", State.SLOW, -each, -each)
                .found("m1", Cause.DISK_SLOW, WARNING, -each, -each));
    assertNoMilder(Fault.OUR_DISK);
  }

  /** Use {@code -Dseeds=1000} for a longer search. */
  @Sweep
  @ParameterizedTest
  @EnumSource
  void isNeverMilderWithRandomRecords(Fault fault) {
    List<Result> alone = results(fault);
    List<String> failures = new ArrayList<>();
    for (int seed = 0; seed < Integer.getInteger("seeds", 25); seed++) {
      Script random = random(new Random(31L * seed + fault.name().hashCode()));
      List<String> milder = milder(alone, fault, random);
      if (!milder.isEmpty()) {
        failures.add("%n%s %s with %s".formatted(fault, milder, random));
      }
    }
    assertThat(failures).isEmpty();
  }

  /** Returns a few periods, findings and leader changes, most of them near the fault. */
  private static Script random(Random random) {
    Script peer = new Script("m1");
    peer.ahead = pick(random, List.of(0, 0, 5, 300));
    for (int count = random.nextInt(1, 6); count > 0; count--) {
      int from = pick(random, List.of(-7200, 40, 90, 98, 100, 100, 103, 130, 158));
      int to = Math.max(from, pick(random, List.of(from, 97, 104, 125, 160, 160, 165, 500)));
      String member = pick(random, MEMBERS);
      switch (random.nextInt(9)) {
        case 0 -> peer.elected(from, random.nextBoolean());
        case 1, 2 -> peer.saw(member, pick(random, List.of(State.values())), from, to);
        case 3, 4 ->
            peer.saw(member, pick(random, List.of(State.DOWN, State.LED, State.STOPPED)), from, to);
        default -> {
          Finding found =
              finding(
                  pick(random, List.of("m1", member, member, CLUSTER)),
                  pick(random, List.copyOf(new TreeSet<>(Cause.watched()))),
                  pick(random, List.of(INFO, WARNING, WARNING, CRITICAL)),
                  at(from));
          peer.found(
              random.nextBoolean()
                  ? found
                  : measured(found, pick(random, List.of(WaitReason.values()))),
              from,
              to);
        }
      }
    }
    return peer;
  }

  private static <T> T pick(Random random, List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
