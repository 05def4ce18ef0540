package io.etcdprobe.core.watch.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.ProcessExit;
import io.etcdprobe.core.incident.Assessment;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.timeline.Restart;
import io.etcdprobe.core.watch.judge.ClusterJudge;
import io.etcdprobe.core.watch.judge.ClusterReport;
import io.etcdprobe.core.watch.judge.Evaluation;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Membership;
import io.etcdprobe.core.watch.window.WatchReadings;
import io.etcdprobe.testing.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The real rules and recorder watch the leader m1, m2 and m3 from m2's node. */
class PlannedWorkTest {

  private final Samples m1 = Samples.leader();
  private final Samples m2 = Samples.follower("m2").machine(host());
  private final Samples m3 = Samples.follower("m3");
  private ClusterJudge judge = new ClusterJudge(() -> {});
  private HistoryRecorder recorder = new HistoryRecorder(HistoryRecorder.Listener.NONE);
  private List<String> listed = List.of("m1", "m2", "m3");
  private UnaryOperator<Finding> supervisor = found -> found;

  static HostReading host() {
    return new HostReading(
        new HostReading.Volume(1L << 37, 1L << 36, null, false, List.of()),
        4,
        null,
        null,
        new HostReading.Pressure(null, null, null),
        null);
  }

  private static Map<String, Double> version(String number) {
    return Map.of(number, 1.0);
  }

  @BeforeEach
  void watchAHealthyCluster() {
    for (Samples member : List.of(m1, m2, m3)) {
      member.value(EtcdMetric.CPU_SECONDS, 100);
      member.byLabel(EtcdMetric.SERVER_VERSION, version("3.5.30"));
    }
    healthy(60);
  }

  private Instant now() {
    return WeekBuilder.START.plusSeconds(m1.seconds());
  }

  private void healthy(int seconds) {
    run(seconds, ReadError.Kind.REFUSED);
  }

  /** Evaluates the cluster after each second, in which all requests to some members fail. */
  private void run(int seconds, ReadError.Kind error, Samples... failing) {
    long missing = Stream.of(failing).filter(each -> listed.contains(each.window().name())).count();
    boolean lost = Majority.lost(missing, listed.size());
    for (int i = 0; i < seconds; i++) {
      for (Samples member : List.of(m1, m2, m3)) {
        if (List.of(failing).contains(member)) {
          member.silent(error, 1);
        } else if (lost) {
          member.hanging(1);
        } else {
          member.healthy(1);
        }
      }
      ClusterWindow window =
          RecordBuilder.from(
                  listed.size() == 3 ? Samples.cluster(m1, m2, m3) : Samples.cluster(m1, m2))
              .with("now", now())
              .with("membership", membership())
              .build();
      WatchReadings readings = new WatchReadings(window, List.of(), List.of(), 2, 0, 0, List.of());
      Evaluation evaluation = judge.evaluate(window);
      List<Finding> findings = evaluation.findings().stream().map(supervisor).toList();
      recorder.add(window, ClusterReport.of(readings, evaluation, findings, null));
    }
  }

  private Membership membership() {
    List<MemberInfo> members =
        listed.stream()
            .map(name ->
                new MemberInfo(
                    name.equals("m1") ? "leader" : name,
                    name,
                    List.of("http://" + name),
                    List.of(),
                    false))
            .toList();
    return RecordBuilder.from(Membership.of(members.size())).with("listed", members).build();
  }

  private void down(int seconds, Samples... members) {
    run(seconds, ReadError.Kind.REFUSED, members);
    Stream.of(members).forEach(PlannedWorkTest::start);
  }

  private static void start(Samples member) {
    member.value(EtcdMetric.PROCESS_START, member.seconds());
    member.value(EtcdMetric.CPU_SECONDS, 1e3 / member.seconds());
  }

  private void unwatched(int seconds) {
    Stream.of(m1, m2, m3).forEach(member -> member.unwatched(seconds));
  }

  /** Starts another sidecar after a boot. */
  private void reboot(boolean orderly, Samples... members) {
    recorder.interrupt();
    History earlier = recorder.snapshot(now());
    unwatched(75);
    // A new sidecar has no earlier CPU time to compare with.
    Stream.of(members).forEach(member -> member.value(EtcdMetric.PROCESS_START, member.seconds()));
    judge = new ClusterJudge(() -> {});
    recorder = new HistoryRecorder(HistoryRecorder.Listener.NONE);
    recorder.restore(earlier);
    recorder.booted(orderly ? earlier.time() : null);
  }

  private Assessment afterward() {
    healthy(60);
    return Assessment.of(recorder.snapshot(now()));
  }

  private void assertPlanned(String member, Restart.Kind kind) {
    Assessment assessment = afterward();
    assertThat(assessment.incidents()).allMatch(PlannedWorkTest::isMixedVersions);
    assertThat(assessment.planned())
        .extracting(Restart::member, Restart::kind, Restart::witnessed)
        .containsExactly(tuple(member, kind, true));
  }

  private List<Incident> unplanned() {
    Assessment assessment = afterward();
    assertThat(assessment.planned()).isEmpty();
    assertThat(assessment.incidents()).anyMatch(each -> each.statusAfterward() != Status.OK);
    return assessment.incidents();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2, 40, 300})
  void takesARestartAfterAnAnnouncedShutdownForPlanned(int seconds) {
    down(seconds, m3.shutsDown());

    assertPlanned("m3", Restart.Kind.RESTART);
  }

  @Test
  void doesNotExcuseKillsWithTheShutdownBeforeThem() {
    ProcessExit killed = new ProcessExit(ProcessExit.Kind.KILLED, 6_291_456);
    supervisor = new ProcessExit(ProcessExit.Kind.STOPPED, 15)::addTo;
    run(5, ReadError.Kind.REFUSED, m2.shutsDown());
    supervisor = killed::addTo;
    run(5, ReadError.Kind.REFUSED, m2);
    supervisor = found -> found;
    down(30, m2);

    assertThat(unplanned())
        .singleElement()
        .returns("m2", Incident::member)
        .returns(Status.WARNING, Incident::statusAfterward)
        .returns(killed.text(), each -> each.why(each.culprit().orElseThrow()));
  }

  @Test
  void takesAStopOnRequestForCleanWithoutAnAnnouncement() {
    supervisor = new ProcessExit(ProcessExit.Kind.STOPPED, 15)::addTo;
    down(40, m2);

    assertPlanned("m2", Restart.Kind.RESTART);
  }

  @Test
  void namesAnUpgrade() {
    down(40, m3.shutsDown());
    m3.byLabel(EtcdMetric.SERVER_VERSION, version("3.6.5"));

    assertPlanned("m3", Restart.Kind.UPGRADE);
  }

  @Test
  void doesNotExcuseACrashWithANewerVersion() {
    down(40, m3);
    m3.byLabel(EtcdMetric.SERVER_VERSION, version("3.6.5"));

    assertThat(unplanned())
        .filteredOn(each -> !isMixedVersions(each))
        .singleElement()
        .returns(true, Incident::crashOrRestart);
  }

  /** The warning about different versions lasts until all members are upgraded. */
  private static boolean isMixedVersions(Incident incident) {
    return incident.ongoing() && incident.cause() == Cause.SETTINGS_DIFFER;
  }

  @Test
  void doesNotExcuseACrashWithAnEarlierShutdown() {
    down(10, m3.shutsDown());
    healthy(20);
    down(40, m3);

    Assessment assessment = afterward();
    assertThat(assessment.planned()).hasSize(1);
    assertThat(assessment.incidents()).singleElement().returns(true, Incident::crashOrRestart);
  }

  @Test
  void ignoresAnAnnouncementWithoutAnAbsence() {
    m3.shutsDown();
    healthy(10);
    down(40, m3);

    unplanned();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 20})
  void reportsALoopOfCleanRestarts(int seconds) {
    for (int round = 0; round < 3; round++) {
      down(seconds, m3.shutsDown());
      healthy(90);
    }

    unplanned();
  }

  @Test
  void reportsAHangThatLedToACleanRestart() {
    run(40, ReadError.Kind.TIMEOUT, m3);
    down(5, m3.shutsDown());

    assertThat(unplanned()).anyMatch(each -> each.statusAfterward() == Status.WARNING);
  }

  @Test
  void reportsCleanRestartsThatCostTheQuorum() {
    down(30, m1.shutsDown(), m3.shutsDown());

    assertThat(unplanned()).anyMatch(each -> each.noQuorum().isPresent());
  }

  @Test
  void namesTheRebootOfItsOwnNode() {
    reboot(true, m2);

    assertPlanned("m2", Restart.Kind.REBOOT);
  }

  @Test
  void doesNotSayThatTheQuorumWasKeptIfAnotherMemberRestartedDuringTheReboot() {
    reboot(true, m2, m3);

    assertThat(afterward().planned()).singleElement().returns(false, Restart::witnessed);
  }

  @Test
  void reportsABootWithoutAShutdown() {
    reboot(false, m2);

    assertThat(unplanned().getFirst().recorded().restart())
        .returns(Restart.Kind.REBOOT, Restart::kind)
        .returns(false, Restart::witnessed);
  }

  @Test
  void doesNotExcuseACrashWithALaterReboot() {
    run(30, ReadError.Kind.REFUSED, m2);
    reboot(true, m2);

    unplanned();
  }

  private void removeAndJoin(int downSeconds) {
    run(downSeconds, ReadError.Kind.REFUSED, m3);
    listed = List.of("m1", "m2");
    run(60, ReadError.Kind.REFUSED, m3);
    start(m3);
    m3.value(EtcdMetric.CPU_SECONDS, 100);
    listed = List.of("m1", "m2", "m3");
  }

  @Test
  void namesARemovalAndAJoin() {
    removeAndJoin(3);

    assertPlanned("m3", Restart.Kind.REJOIN);
  }

  @Test
  void reportsAnOutageAfterARemoval() {
    run(1, ReadError.Kind.REFUSED, m3);
    listed = List.of("m1", "m2");
    down(30, m1);

    assertThat(afterward().incidents()).anyMatch(each -> each.noQuorum().isPresent());
  }

  @Test
  void doesNotExcuseACrashWithALaterRemoval() {
    removeAndJoin(60);

    unplanned();
  }

  @Test
  void recordsTheTimeInWhichItsNodeWasFrozen() {
    unwatched(360);
    m1.byLabel(EtcdMetric.DISCONNECTED_PEERS, Map.of("m2", 1.0));

    Incident frozen = unplanned().getFirst();
    assertThat(frozen.statusAfterward()).isEqualTo(Status.WARNING);
    assertThat(frozen.culprit().orElseThrow().member()).isEqualTo("m2");
    assertThat(frozen.harm().kind()).isEqualTo(Harm.Kind.MEMBER_OUT);
    assertThat(frozen.harm().length().toMinutes()).isEqualTo(6);
  }

  @Test
  void recordsAShortFreezeAfterWhichOnlyItsMemberHasNoLeader() {
    Stream.of(m1, m2, m3).forEach(member -> member.value(EtcdMetric.HAS_LEADER, 1));
    healthy(5);
    unwatched(30);
    m2.value(EtcdMetric.HAS_LEADER, 0);

    assertThat(unplanned()).flatMap(Incident::findings).anyMatch(RecordedFinding::measured);
  }

  @Test
  void reportsNothingIfOnlyTheSidecarWasPaused() {
    unwatched(360);

    assertThat(afterward().incidents()).isEmpty();
  }

  @Test
  void doesNotBlameItsNodeIfThePeersRestartedWhileTheSidecarWasPaused() {
    unwatched(360);
    start(m1);
    start(m3);
    m1.byLabel(EtcdMetric.DISCONNECTED_PEERS, Map.of("m2", 1.0));

    assertThat(afterward().incidents())
        .flatMap(Incident::findings)
        .noneMatch(RecordedFinding::measured);
  }
}
