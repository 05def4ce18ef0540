package io.etcdprobe.core.watch.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.availability.ClusterAvailability;
import io.etcdprobe.core.availability.MemberAvailability;
import io.etcdprobe.core.availability.MemberAvailability.Service;
import io.etcdprobe.core.availability.ServingState;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Doubt;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.OngoingIncident;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.RemoteSidecars;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.history.RecordedFinding;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.pod.PodState.Limits;
import io.etcdprobe.core.watch.pod.PodState.Phase;
import io.etcdprobe.core.watch.pod.PodState.Volume;
import io.etcdprobe.core.watch.sidecar.SidecarVerdict;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.testing.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PodFindingsTest {

  private static final Volume CLAIM = new Volume(false, "data-m2", "gp2", 8L << 30);
  private static final Limits LIMITS = new Limits(0.1, 192 << 20, false);

  private final Samples m2 = Samples.follower("m2");
  private final Map<String, SidecarVerdict> sidecars = new HashMap<>();
  private final Map<String, PodReadings.LoggedExit> exits = new HashMap<>();
  private final Map<String, NodeState> nodes = new HashMap<>();
  private final List<HistoryRecord> records = new ArrayList<>();
  private final List<String> silent = new ArrayList<>();
  private BiFunction<Samples, String, Samples> peers = (member, _) -> member.healthy(30);
  private String lacking = "";
  private ClusterAvailability availability = RecordBuilder.of(ClusterAvailability.class).build();
  private int initialMembers = 3;
  private String statefulSet = "etcd";
  private UnaryOperator<RecordBuilder<PodState>> m2Pod = pod -> pod;

  private ClusterWindow window() {
    return Samples.cluster(
        peers.apply(Samples.leader(), "c"), m2, peers.apply(Samples.follower("m3"), "a"));
  }

  private static WatchReport report(Finding... findings) {
    return WatchReport.unknown(Instant.EPOCH).judgedAgain(List.of(findings), List.of());
  }

  private static Finding finding(Cause cause, String evidence) {
    return new Finding(
        "m2",
        cause,
        Severity.WARNING,
        Instant.EPOCH,
        "",
        List.of(new Evidence(evidence, 1, "")),
        cause.advice("m2"));
  }

  private WatchReport judge(Finding... measured) {
    ClusterWindow window = window();
    List<PodState> pods = new ArrayList<>();
    for (MemberWindow member : window.members()) {
      String name = member.name();
      PodState pod =
          new PodState(
              name,
              name,
              member.endpoint(),
              "http://" + name + ":2380",
              "node-" + name,
              "etcd",
              Phase.READY,
              "",
              0,
              null,
              null,
              LIMITS,
              CLAIM);
      pods.add(name.equals("m2") ? m2Pod.apply(RecordBuilder.from(pod)).build() : pod);
    }
    PodReadings readings =
        new PodReadings(
            "shop",
            statefulSet,
            pods,
            exits,
            sidecars,
            false,
            List.of(),
            lacking,
            List.of(),
            initialMembers,
            nodes,
            silent,
            "");
    return new PodFindings(readings, window.now(), window, Duration.ofHours(1))
        .complete(
            report(measured).withAvailability(availability),
            (own, down) ->
                new RemoteSidecars(
                        new History(window.now(), List.of(), records), readings.warnings())
                    .assess(own, History.empty(window.now()), down));
  }

  private static Finding only(WatchReport report) {
    assertThat(report.findings()).hasSize(1);
    return report.findings().getFirst();
  }

  private static String commands(Finding finding) {
    return finding.advice().stream()
        .map(step -> String.join(" ", step.command()))
        .collect(Collectors.joining("\n"));
  }

  @ParameterizedTest
  @CsvSource({"3, false", "5, false", "7, true"})
  void scalesUpOnlyIfThePodsAreTooFewForAQuorum(int members, boolean scales) {
    m2.healthy(30);
    initialMembers = members;
    Finding outage =
        new Finding(
            Finding.CLUSTER,
            Cause.NO_LEADER,
            Severity.CRITICAL,
            Instant.EPOCH,
            "",
            List.of(),
            List.of());

    assertThat(commands(only(judge(outage))).contains("scale --replicas=" + members))
        .isEqualTo(scales);
  }

  @ParameterizedTest
  @CsvSource({"etcd, 1", "'', 0"})
  void notesAMissingCompactionOnlyOutsideOfTheControlPlane(String name, int findings) {
    m2.healthy(30);
    statefulSet = name;
    Finding note =
        new Finding(
            Finding.CLUSTER,
            Cause.NOT_COMPACTED,
            Severity.INFO,
            Instant.EPOCH,
            "",
            List.of(),
            List.of());

    assertThat(judge(note).findings()).hasSize(findings);
  }

  @Test
  void doublesTheClaimOfAFullVolume() {
    m2.healthy(30);

    assertThat(commands(only(judge(finding(Cause.DISK_FULL, "free_bytes")))))
        .contains("patch pvc", "data-m2", "16Gi");
  }

  @ParameterizedTest
  @CsvSource({"true, false", "false, true"})
  void callsAMemberDownWhoseNodeIsLostToo(boolean notReady, boolean noResponse) {
    m2.healthy(10).silent(ReadError.Kind.TIMEOUT, 20);
    if (notReady) {
      nodes.put(
          "node-m2", new NodeState(NodeState.Readiness.SILENT, Instant.EPOCH, null, false, null));
    }
    if (noResponse) {
      silent.add("m2");
    }

    Finding found = only(judge(finding(Cause.NETWORK_PARTITION, "peers")));

    assertThat(found.cause()).isEqualTo(Cause.MEMBER_DOWN);
    assertThat(commands(found)).contains("describe node node-m2");
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "100, 0"})
  void asksThePeersAboutAMemberBehindALostKubelet(double bytesFromM2, int findings) {
    m2.silent(ReadError.Kind.TIMEOUT, 30);
    silent.add("m2");
    peers =
        (member, other) -> {
          for (int second = 0; second < 30; second++) {
            Map<String, Double> received = Map.of(other, 100.0 * second, "b", bytesFromM2 * second);
            member.byLabel(EtcdMetric.PEER_RECEIVED_BYTES, received).healthy(1);
          }
          return member;
        };

    assertThat(judge().findings())
        .hasSize(findings)
        .allMatch(each -> each.cause() == Cause.MEMBER_DOWN && each.member().equals("m2"));
  }

  @Test
  void doesNotCallANodeLostWhoseSidecarResponds() {
    m2.healthy(10).silent(ReadError.Kind.REFUSED, 20);
    nodes.put(
        "node-m2", new NodeState(NodeState.Readiness.SILENT, Instant.EPOCH, null, false, null));
    sidecars.put("m2", new SidecarVerdict("m2", report()));
    m2Pod = pod -> pod.with("phase", Phase.NOT_READY);

    Finding found = only(judge(finding(Cause.MEMBER_DOWN, "silent_seconds")));

    assertThat(commands(found)).doesNotContain("describe node");
  }

  @Test
  void findsNoFaultInAMemberWhoseKubeletIsDown() {
    m2.healthy(30);
    nodes.put(
        "node-m2", new NodeState(NodeState.Readiness.SILENT, Instant.EPOCH, null, false, null));
    silent.add("m2");

    assertThat(judge().findings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"quorum_unseen, 1", "peers, 0"})
  void addsAStepAboutTheOtherNodesOnlyForAMemberWithoutAQuorum(String evidence, int added) {
    Finding cutOff = finding(Cause.NETWORK_PARTITION, evidence);

    List<Step> steps = only(new SidecarVerdict("m2", report(cutOff)).watch()).advice();

    assertThat(steps.subList(added, steps.size())).isEqualTo(cutOff.advice());
  }

  @Test
  void addsNothingToAHealthySet() {
    m2.healthy(30);

    assertThat(judge().status()).isEqualTo(Status.OK);
  }

  @ParameterizedTest
  @CsvSource({
    "UNRESPONSIVE,pause_seconds",
    "MEMBER_DOWN,silent_seconds",
    "NETWORK_SLOW,median_linearizable_read_seconds"
  })
  void neitherBlamesNorClearsAReadyMemberForTimeThatMayBeTheTunnels(Cause cause, String evidence) {
    m2.healthy(30);

    WatchReport report = judge(finding(cause, evidence));

    assertThat(report.findings()).isEmpty();
    assertThat(report.doubts()).containsExactly(new Doubt(Doubt.Kind.TUNNEL, "m2"));
    assertThat(report.status()).isEqualTo(Status.UNKNOWN);
  }

  @Test
  void keepsALateMemberWhoseReadinessProbeFailsToo() {
    m2.healthy(30);
    m2Pod = pod -> pod.with("phase", Phase.NOT_READY);

    assertThat(only(judge(finding(Cause.UNRESPONSIVE, "pause_seconds"))).cause())
        .isEqualTo(Cause.UNRESPONSIVE);
  }

  @Test
  void namesTheClaimAndClassOfASlowVolume() {
    m2.healthy(30);

    assertThat(only(judge(finding(Cause.DISK_SLOW, "p99_fsync_seconds"))).advice())
        .extracting(Step::text)
        .anyMatch(text -> text.contains("data-m2") && text.contains("gp2"))
        .anyMatch(text -> text.contains("sidecar"));
  }

  @ParameterizedTest
  @CsvSource({"0.095,CPU_STARVED", "0.03,DISK_SLOW"})
  void blamesSlowFsyncsOnTheCpuLimitOnlyIfItIsUsedUp(double cpus, Cause expected) {
    for (int second = 0; second < 30; second++) {
      m2.value(EtcdMetric.CPU_SECONDS, second * cpus).healthy(1);
    }

    assertThat(only(judge(finding(Cause.DISK_SLOW, "p99_fsync_seconds"))).cause())
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"PT10M,WARNING", "PT2H,OK"})
  void reportsAnOomKillAfterTheRestartForAsLongAsAsked(Duration ago, Status expected) {
    m2.healthy(30);
    m2Pod = pod -> pod.with("exit", new PodState.Exit(true, 137, window().now().minus(ago)));

    assertThat(judge().status()).isEqualTo(expected);
  }

  @Test
  void keepsTheQosClassOfAGuaranteedPodWhenItRaisesALimit() {
    m2.healthy(30);
    m2Pod =
        pod ->
            pod.with("exit", new PodState.Exit(true, 137, window().now()))
                .with("limits", new Limits(1, 1 << 30, true));

    assertThat(commands(only(judge())))
        .contains("\"limits\":{\"memory\":\"2048Mi\"},\"requests\":{\"memory\":\"2048Mi\"}");
  }

  @Test
  void quotesTheSchedulerForAPendingPod() {
    m2.silent(ReadError.Kind.REFUSED, 30);
    m2Pod = pod -> pod.with("phase", Phase.PENDING).with("reason", "1 Insufficient cpu");

    Finding down = only(judge(finding(Cause.MEMBER_DOWN, "silent_seconds")));

    assertThat(down.text()).isEqualTo("its pod is pending (1 Insufficient cpu)");
    assertThat(commands(down)).isEqualTo("kubectl describe pod --namespace shop m2");
  }

  @Test
  void addsARemovedMemberAgainBeforeItDeletesTheOldData() {
    m2.silent(ReadError.Kind.REFUSED, 30);
    m2Pod =
        pod ->
            pod.with("phase", Phase.EXITED)
                .with("exit", new PodState.Exit(false, 1, window().now()));
    exits.put("m2", new PodReadings.LoggedExit(Cause.MEMBER_REMOVED, "was removed", List.of()));

    assertThat(commands(only(judge())))
        .containsSubsequence(
            "member add m2 --peer-urls http://m2:2380", "delete", "pvc/data-m2 pod/m2");
  }

  @Test
  void keepsAWarningThatASidecarStillCallsANote() {
    m2.healthy(30);
    Finding slow = finding(Cause.DISK_SLOW, "p99_fsync_seconds");
    sidecars.put("m2", new SidecarVerdict("m2", report(slow.withSeverity(Severity.INFO))));

    assertThat(only(judge(slow)).severity()).isEqualTo(Severity.WARNING);
  }

  @Test
  void prefersTheReasonThatASidecarMeasured() {
    m2.healthy(30);
    Finding measured = cpuLimit();
    sidecars.put("m2", new SidecarVerdict("m2", report(measured)));

    Finding shown = only(judge(finding(Cause.DISK_SLOW, "p99_fsync_seconds")));

    assertThat(shown.reason()).isEqualTo(measured.reason());
    assertThat(commands(shown)).contains("--subresource resize").doesNotContain("tee");
  }

  private static Finding cpuLimit() {
    return finding(Cause.UNRESPONSIVE, "pause_seconds")
        .withReason(Cause.CPU_STARVED, new StallReason(WaitReason.CPU_LIMIT, null, 1, Map.of()));
  }

  private Instant ago(int seconds) {
    return window().now().minusSeconds(seconds);
  }

  /** Adds a sidecar that has had one finding for some time, and has heard from no other. */
  private void sidecar(String observer, Finding found, int seconds) {
    sidecars.put(observer, new SidecarVerdict(observer, report(found)));
    record("20270101T000000Z", observer, found, seconds);
  }

  private void record(String id, String observer, Finding found, int seconds) {
    records.add(
        new HistoryRecord(
            id,
            "",
            observer,
            ago(0),
            false,
            Map.of(),
            List.of(),
            List.of(new RecordedFinding(found, ago(seconds), ago(0))),
            List.of(),
            List.of(new HistoryRecord.Open(found.member(), found.cause(), found.severity()))));
  }

  private void assertOneIncident(WatchReport report, Status status, Cause cause, int seconds) {
    assertThat(report.incidents())
        .containsExactly(new OngoingIncident(status, "m2", cause, ago(seconds)));
    assertThat(only(report).cause()).isEqualTo(cause);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void weighsSidecarsThatCannotReachEachOther(boolean credentials) {
    m2.healthy(30);
    lacking = credentials ? "" : "No certificate.";
    sidecar("m1", finding(Cause.NETWORK_LOSS, "peers").withSeverity(Severity.CRITICAL), 100);
    sidecar("m2", cpuLimit(), 95);
    sidecar("m3", finding(Cause.DISK_SLOW, "p99_fsync_seconds"), 90);

    WatchReport report = judge();

    assertOneIncident(report, Status.CRITICAL, Cause.CPU_STARVED, 100);
    assertThat(commands(only(report))).contains("--subresource resize");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void takesTheCauseFromTheOnlySidecarThatCanBeRead(boolean credentials) {
    m2.healthy(30);
    lacking = credentials ? "" : "No certificate.";
    sidecars.put("m1", new SidecarVerdict("m1", report(cpuLimit())));
    record("20270101T000000Z", "m1", finding(Cause.NETWORK_LOSS, "peers"), 100);
    record("20270101T000000Z-b", "m2", cpuLimit(), 95);

    assertOneIncident(judge(), Status.WARNING, Cause.CPU_STARVED, 100);
  }

  @Test
  void usesRecordsWithoutAnObserver() {
    m2.healthy(30);
    sidecars.put("m2", new SidecarVerdict("m2", report(cpuLimit())));
    record("20270101T000000Z", "", cpuLimit(), 95);
    record("20270101T000001Z", "", finding(Cause.DISK_SLOW, "p99_fsync_seconds"), 90);

    assertOneIncident(judge(), Status.WARNING, Cause.CPU_STARVED, 95);
  }

  @ParameterizedTest
  @CsvSource({"true, OUT_OF_MEMORY", "false, MEMBER_DOWN"})
  void prefersThePodsStatusToSidecarsThatMissTheMember(boolean oom, Cause cause) {
    m2.silent(ReadError.Kind.REFUSED, 30);
    m2Pod =
        pod -> pod.with("phase", Phase.EXITED).with("exit", new PodState.Exit(oom, 137, ago(5)));
    sidecar("m1", finding(Cause.NETWORK_PARTITION, "peers"), 100);
    sidecar("m2", finding(Cause.MEMBER_DOWN, "peers"), 95);
    sidecar("m3", finding(Cause.NETWORK_LOSS, "peers"), 90);

    WatchReport report = judge();

    assertOneIncident(report, Status.WARNING, cause, 100);
    assertThat(only(report).evidence()).extracting(Evidence::source).contains("pod status");
    assertThat(commands(only(report)).contains("resize")).isEqualTo(oom);
  }

  @Test
  void keepsTheStallThatTheNodeOfAnUnreadyMemberMeasures() {
    m2.silent(ReadError.Kind.TIMEOUT, 30);
    m2Pod = pod -> pod.with("phase", Phase.NOT_READY);
    sidecar("m1", finding(Cause.MEMBER_DOWN, "peers"), 90);
    sidecar("m2", cpuLimit(), 95);

    assertThat(judge().incidents())
        .containsExactly(new OngoingIncident(Status.WARNING, "m2", Cause.CPU_STARVED, ago(95)));
  }

  @Test
  void countsAnOverruledFindingAgainstStoppingAnotherMember() {
    m2.healthy(30);
    MemberAvailability member =
        RecordBuilder.of(MemberAvailability.class)
            .with("name", "m2")
            .with("service", new Service(ServingState.SERVING, Instant.EPOCH, null))
            .build();
    availability =
        RecordBuilder.of(ClusterAvailability.class).with("members", List.of(member)).build();
    StallReason limit = new StallReason(WaitReason.CPU_LIMIT, null, 1, Map.of());
    sidecar("m2", finding(Cause.CPU_STARVED, "peers").withReason(Cause.CPU_STARVED, limit), 95);

    WatchReport report = judge(finding(Cause.NETWORK_LOSS, "peers"));

    assertThat(only(report).cause()).isEqualTo(Cause.CPU_STARVED);
    assertThat(member.keepsUp()).isTrue();
    assertThat(Objects.requireNonNull(report.availability()).members())
        .noneMatch(MemberAvailability::keepsUp);
  }

  @ParameterizedTest
  @CsvSource({"nospace_alarms,etcd-probe top", "corrupt_alarms,endpoint hashkv"})
  void givesACommandForTheAlarmThatASidecarReports(String evidence, String command) {
    m2.healthy(30);
    sidecars.put("m2", new SidecarVerdict("m2", report(finding(Cause.ALARM, evidence))));

    assertThat(commands(only(judge()))).contains(command).doesNotContain("etcd-probe check");
  }
}
