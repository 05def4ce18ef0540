package io.etcdprobe.core.watch.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.OngoingIncident;
import io.etcdprobe.core.finding.ProcessExit;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.Assessment;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.timeline.MemberPeriod;
import io.etcdprobe.core.timeline.MemberPeriod.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The sidecar of m2 concludes from its own findings and those of its peers. Times are seconds. */
class PeerRecordsTest {

  private static final int NOW = 160;

  private final List<HistoryRecord> saved = new ArrayList<>();
  private final PeerRecords peers = new PeerRecords(saved::add);
  private final List<Finding> own = new ArrayList<>();

  private static Instant at(int second) {
    return WeekBuilder.START.plusSeconds(second);
  }

  private static Finding found(String member, Cause cause, Severity severity) {
    return new Finding(
        member, cause, severity, at(100), "it is bad", List.of(), List.of(Step.of("Run this.")));
  }

  private static Finding cpuLimit(String member) {
    return found(member, Cause.CPU_STARVED, Severity.WARNING)
        .withReason(
            Cause.CPU_STARVED,
            new StallReason(WaitReason.CPU_LIMIT, null, 10, Map.of(WaitReason.CPU_LIMIT, 9L)));
  }

  private static HistoryRecord record(
      String observer, int begun, int to, List<MemberPeriod> periods, List<Finding> open) {
    return new HistoryRecord(
        at(begun).toString().replaceAll("[-:]", ""),
        "a",
        observer,
        at(to),
        false,
        Map.of(),
        periods,
        open.stream().map(each -> new RecordedFinding(each, at(begun), at(to))).toList(),
        List.of(),
        open.stream()
            .map(each -> new HistoryRecord.Open(each.member(), each.cause(), each.severity()))
            .toList());
  }

  private void receive(String peer, int time, HistoryRecord... records) {
    peers.add(
        peer.substring(1),
        new PeerView("a", peer, at(time), List.of(records), false),
        Set.copyOf(WeekBuilder.MEMBERS));
  }

  private void says(String peer, Finding... open) {
    receive(peer, NOW, record(peer, 100, NOW, List.of(), List.of(open)));
  }

  private History history() {
    return new History(
        at(NOW),
        List.of(),
        Stream.concat(peers.all().stream(), Stream.of(record("m2", 100, NOW, List.of(), own)))
            .toList());
  }

  private WatchReport report() {
    WatchReport found = WatchReport.unknown(at(NOW)).judgedAgain(own, List.of());
    return Assessment.of(history(), found).addTo(found);
  }

  @ParameterizedTest
  @EnumSource(names = {"NETWORK_LOSS", "DISK_SLOW", "UNRESPONSIVE"})
  void takesTheCauseFromTheMembersOwnNodeAndKeepsTheWorstSeverity(Cause guess) {
    own.add(found("m1", guess, Severity.CRITICAL));
    says("m1", cpuLimit("m1"));

    assertThat(report().findings())
        .extracting(Finding::member, Finding::cause, Finding::severity)
        .containsExactly(tuple("m1", Cause.CPU_STARVED, Severity.CRITICAL));
  }

  @Test
  void keepsPacketLossThatBeginsLongAfterAMildFindingOfTheMembersOwnNode() {
    own.add(found("m1", Cause.NETWORK_LOSS, Severity.WARNING));
    receive("m1", NOW, record("m1", -3600, NOW, List.of(), List.of(cpuLimit("m1"))));

    assertThat(report().incidents())
        .extracting(OngoingIncident::cause)
        .containsExactlyInAnyOrder(Cause.NETWORK_LOSS, Cause.CPU_STARVED);
  }

  @ParameterizedTest
  @CsvSource({"100, m2", "140, m2 m3"})
  void blamesNoPeerForConnectionsThatFailOnlyWhileThisNodeIsCutOff(int cutAt, String blamed) {
    Finding cut = found("m2", Cause.NETWORK_PARTITION, Severity.CRITICAL);
    own.add(found("m3", Cause.NOT_REACHABLE, Severity.WARNING));
    receive("m1", NOW, record("m1", cutAt, NOW, List.of(), List.of(cut)));
    receive("m3", NOW, record("m3", cutAt, NOW, List.of(), List.of(cut)));

    assertThat(report().incidents())
        .extracting(OngoingIncident::member)
        .containsOnly(blamed.split(" "));
  }

  @Test
  void takesAnExitOnlyFromTheMembersOwnNode() {
    Finding down = found("m1", Cause.MEMBER_DOWN, Severity.WARNING);
    ProcessExit killed = new ProcessExit(ProcessExit.Kind.KILLED, 6_291_456);
    own.add(down);
    says("m3", new ProcessExit(ProcessExit.Kind.STOPPED, 15).addTo(down));
    assertThat(peers.all())
        .flatExtracting(HistoryRecord::findings)
        .singleElement()
        .matches(each -> each.exit().isEmpty());

    says("m1", killed.addTo(down));

    assertThat(Headline.of(report()).title()).isEqualTo("m1: " + killed.text());
  }

  @Test
  void keepsTheExitsOfTwoMembersApart() {
    Finding first = found("m1", Cause.MEMBER_DOWN, Severity.WARNING);
    Finding third = found("m3", Cause.MEMBER_DOWN, Severity.WARNING);
    ProcessExit killed = new ProcessExit(ProcessExit.Kind.KILLED, 0);
    ProcessExit stopped = new ProcessExit(ProcessExit.Kind.STOPPED, 15);
    own.addAll(List.of(first, third));
    says("m1", killed.addTo(first));
    says("m3", stopped.addTo(third));

    assertThat(Headline.of(report()).title())
        .contains("m1: " + killed.text(), "m3: " + stopped.text());
  }

  @Test
  void doesNotExplainPacketLossByASlowDisk() {
    own.add(found("m1", Cause.NETWORK_LOSS, Severity.WARNING));
    says("m1", found("m1", Cause.DISK_SLOW, Severity.WARNING));

    assertThat(report().findings())
        .extracting(Finding::cause)
        .containsExactlyInAnyOrder(Cause.NETWORK_LOSS, Cause.DISK_SLOW);
  }

  @Test
  void reportsWhatOnlyTheMembersOwnNodeSeesWithOurOwnSteps() {
    says("m1", found("m1", Cause.DISK_FULL, Severity.WARNING));

    assertThat(report().status()).isEqualTo(Status.WARNING);
    assertThat(report().lead()).map(Finding::advice).contains(Cause.DISK_FULL.advice("m1"));
  }

  @Test
  void keepsOurFindingIfTheMembersOwnNodeSeesNothing() {
    own.add(found("m1", Cause.DISK_SLOW, Severity.CRITICAL));
    says("m1");

    assertThat(report().lead()).contains(own.getFirst());
  }

  @ParameterizedTest
  @EnumSource(names = {"MEMBER_DOWN", "NETWORK_LOSS"})
  void needsASecondWitnessForWhatAPeerSaysAboutAnotherMember(Cause cause) {
    says("m1", found("m2", cause, Severity.CRITICAL));
    assertThat(report().findings()).isEmpty();

    says("m3", found("m2", cause, Severity.CRITICAL));
    assertThat(report().lead()).map(Finding::cause).contains(cause);
  }

  @Test
  void blamesNobodyElseForWhatANodeWithABadLinkSees() {
    own.add(found("m3", Cause.NETWORK_LOSS, Severity.WARNING));
    says("m1", found("m2", Cause.NETWORK_LOSS, Severity.WARNING));
    says("m3", found("m2", Cause.NETWORK_LOSS, Severity.WARNING));

    assertThat(report().findings()).extracting(Finding::member).containsExactly("m2");
  }

  @Test
  void showsAFindingThatSeveralNodesHaveOnceAndInOurWords() {
    own.add(found("m3", Cause.MEMBER_DOWN, Severity.WARNING).withMore(" from here", List.of()));
    own.add(found("m3", Cause.NOT_SERVING, Severity.WARNING));
    says(
        "m1",
        found("m3", Cause.MEMBER_DOWN, Severity.CRITICAL),
        found("m3", Cause.NOT_SERVING, Severity.WARNING));

    WatchReport found = WatchReport.unknown(at(NOW)).withFindings(own);
    assertThat(Assessment.of(history(), found).ongoing().stream().flatMap(Assessment::shown))
        .containsExactlyInAnyOrder(own.getFirst().withSeverity(Severity.CRITICAL), own.getLast());
  }

  @Test
  void givesNoStepsForTheCpuIfThePeersProcessWasStopped() {
    StallReason stopped = new StallReason(WaitReason.STOPPED, null, 10, Map.of());
    says("m1", cpuLimit("m1").withReason(Cause.CPU_STARVED, stopped));

    assertThat(report().lead().orElseThrow().advice())
        .singleElement()
        .returns(Step.Action.CHECK, Step::action);
  }

  @Test
  void countsNoRepetitionForAnotherReason() {
    StallReason stopped = new StallReason(WaitReason.STOPPED, null, 10, Map.of());
    receive(
        "m1",
        NOW,
        record("m1", 0, 10, List.of(), List.of(cpuLimit("m1"))).cut(),
        record(
            "m1",
            100,
            NOW,
            List.of(),
            List.of(cpuLimit("m1").withReason(Cause.CPU_STARVED, stopped))));

    List<Incident> both = Assessment.of(history()).all();
    assertThat(both).hasSize(2);
    assertThat(both.getLast().repeats(both.getFirst())).isFalse();
  }

  @Test
  void doesNotTakeOurStalledMemberForOneThatRestarts() {
    own.add(cpuLimit("m2"));
    says("m1", found("m2", Cause.NOT_SERVING, Severity.WARNING));
    says("m3", found("m2", Cause.NOT_SERVING, Severity.WARNING));

    assertThat(report().findings()).extracting(Finding::cause).containsExactly(Cause.CPU_STARVED);
  }

  @Test
  void explainsAHungNodeByItsLastReport() {
    receive("m1", 120, record("m1", 100, 120, List.of(), List.of(cpuLimit("m1"))));
    peers.cut("1", List.of());
    assertThat(report().incidents()).isEmpty();

    own.add(found("m1", Cause.UNRESPONSIVE, Severity.CRITICAL));
    assertThat(report().lead()).map(Finding::cause).contains(Cause.CPU_STARVED);
  }

  @Test
  void takesNoOutageFromAPeerThatStartedWhileItsMemberWasDown() {
    says(
        "m3",
        found("m3", Cause.MEMBER_DOWN, Severity.CRITICAL)
            .withMore("", List.of(new Evidence(Measure.MEMBERS_RESPONDING, 0, ""))));
    own.add(found("m3", Cause.MEMBER_DOWN, Severity.WARNING));

    assertThat(report().lead().orElseThrow())
        .returns("m3", Finding::member)
        .returns(Severity.WARNING, Finding::severity);
  }

  @Test
  void endsARecordThatARestartedPeerNoLongerHas() {
    says("m1", cpuLimit("m1"));
    receive("m1", NOW);

    assertThat(Assessment.of(history()).all()).singleElement().returns(false, Incident::ongoing);
  }

  @Test
  void leavesOutWhatAPeerCannotKnow() {
    List<MemberPeriod> periods =
        Stream.of("m1", "m3", "stranger")
            .map(each -> new MemberPeriod(each, State.STOPPED, at(100), at(110), "m3"))
            .toList();
    List<Finding> findings =
        List.of(
            cpuLimit("m3"),
            cpuLimit("stranger"),
            found("m3", Cause.DISK_FULL, Severity.CRITICAL),
            found("m3", Cause.NOT_REACHABLE, Severity.WARNING));
    receive(
        "m1",
        NOW,
        record("m3", 100, NOW, periods, findings),
        record("m1", 101, NOW + 3600, List.of(), findings));

    HistoryRecord kept = List.copyOf(peers.all()).getFirst();
    assertThat(peers.all()).hasSize(1);
    assertThat(kept.observer()).isEqualTo("m1");
    assertThat(kept.periods())
        .extracting(MemberPeriod::member, MemberPeriod::seenBy)
        .containsExactly(tuple("m1", "m1"));
    assertThat(kept.findings())
        .map(RecordedFinding::finding)
        .extracting(Finding::member, Finding::reason, Finding::advice)
        .containsExactly(tuple("m3", null, List.of()));
  }

  @Test
  void keepsAnotherPeersRecordsWhenOneSendsThousands() {
    says("m3", cpuLimit("m3"));
    IntStream.range(200, 1200)
        .forEach(each ->
            receive("m1", each, record("m1", each, each, List.of(), List.of(cpuLimit("m1")))));

    assertThat(peers.all()).hasSize(1 + PeerRecords.MAX_RECORDS / 2);
    assertThat(peers.all()).extracting(HistoryRecord::observer).contains("m3");
  }

  @Test
  void savesARecordRarelyWhileOnlyItsTimesChange() {
    IntStream.range(100, 165)
        .forEach(each ->
            receive("m1", each, record("m1", 100, each, List.of(), List.of(cpuLimit("m1")))));
    peers.cut("1", List.of());

    assertThat(saved)
        .extracting(HistoryRecord::to)
        .containsExactly(at(100), at(130), at(160), at(164));
  }

  @Test
  void countsARecordOnceIfSeveralHistoriesHaveIt() {
    HistoryRecord original = record("m1", 100, NOW, List.of(), List.of(cpuLimit("m1")));
    receive("m1", NOW, original);
    says("m3", cpuLimit("m3"));
    History ofM1 = new History(at(NOW), List.of(), List.of(original));

    assertThat(History.merge(List.of(history(), ofM1)).orElseThrow().records())
        .extracting(HistoryRecord::observer, HistoryRecord::ofPeer)
        .containsExactlyInAnyOrder(tuple("m1", false), tuple("m2", false), tuple("m3", true));
  }

  @Test
  void callsACauseAGuessWhileTheMembersOwnViewIsMissing() {
    own.add(found("m1", Cause.DISK_SLOW, Severity.WARNING));
    String heard = Headline.of(report()).title();
    own.add(found("m1", Cause.VIEW_MISSING, Severity.INFO));

    assertThat(Headline.of(report()).title()).startsWith(heard).contains("guess");
    assertThat(heard).doesNotContain("guess");
  }
}
