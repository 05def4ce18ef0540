package io.etcdprobe.core.watch.judge;

import static io.etcdprobe.core.watch.judge.Samples.MS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Doubt;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.ProbeLateness;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Inspection;
import io.etcdprobe.core.watch.window.WatchReadings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that the rules draw no conclusions from missing data, such as unknown election timing or
 * missing disk metrics.
 */
class MissingDataTest {

  private static final ElectionTiming OF_K3S =
      new ElectionTiming(Duration.ofMillis(500), Duration.ofSeconds(5));

  private static ClusterWindow assumed(Samples... members) {
    return Samples.assuming(Samples.cluster(members));
  }

  private static Suspicion only(Cause cause, ClusterWindow cluster) {
    List<Suspicion> found =
        Samples.judge(cluster).stream().filter(each -> each.cause() == cause).toList();
    assertThat(found).hasSize(1);
    return found.getFirst();
  }

  @ParameterizedTest
  @CsvSource({"1.2, WARNING", "4.4, WARNING", "5.2, CRITICAL"})
  void ratesStallAsCriticalOnlyIfItExceedsAllCommonElectionTimeouts(
      double seconds, Severity severity) {
    Samples leader = Samples.leader().healthy(30).fsync(seconds).healthy(5);

    Suspicion stall =
        only(
            Cause.DISK_STALL,
            assumed(
                leader, Samples.follower("m2").healthy(35), Samples.follower("m3").healthy(35)));

    assertThat(stall.severity()).isEqualTo(severity);
    assertThat(stall.text()).contains("assuming default timeouts");
  }

  @Test
  void ratesSlowDiskAsCriticalOnlyIfTooSlowForEveryCommonElectionTimeout() {
    for (double seconds : new double[] {0.2, 0.6}) {
      Samples leader = Samples.leader().healthy(30);
      for (int i = 0; i < 12; i++) {
        leader.fsync(seconds).fsync(seconds).second(2 * MS, 2 * MS, 3 * MS, MS);
      }

      Suspicion slow =
          only(
              Cause.DISK_SLOW,
              assumed(
                  leader, Samples.follower("m2").healthy(42), Samples.follower("m3").healthy(42)));

      assertThat(slow.severity()).isEqualTo(seconds < 0.5 ? Severity.WARNING : Severity.CRITICAL);
    }
  }

  /**
   * etcd expects the same heartbeat interval and election timeout on all members. So the known
   * values of the local member m2 also apply to the leader.
   */
  @Test
  void usesElectionTimeoutReportedByAnotherMember() {
    Samples leader = Samples.leader().healthy(30).fsync(1.2).healthy(5);
    Samples told = Samples.follower("m2").timing(OF_K3S).healthy(35);

    Suspicion stall =
        only(Cause.DISK_STALL, assumed(leader, told, Samples.follower("m3").healthy(35)));

    assertThat(stall.severity()).isEqualTo(Severity.INFO);
    assertThat(stall.text()).contains("elections start at 4.5s").doesNotContain("assuming");
  }

  @Test
  void assumesDefaultElectionTimeoutIfOtherMembersReportConflictingTimeouts() {
    ClusterWindow cluster =
        assumed(
            Samples.leader().healthy(5),
            Samples.follower("m2").timing(OF_K3S).healthy(5),
            Samples.follower("m3").timing(ElectionTiming.DEFAULT).healthy(5));

    assertThat(cluster.knownTiming(cluster.members().getFirst())).isEqualTo(MemberTiming.ASSUMED);
  }

  /** Makes every fourth request take 900ms, as after a lost packet or a disk stall. */
  private static Samples late(Samples member) {
    member.healthy(10);
    for (int i = 0; i < 20; i++) {
      long takes = i % 4 == 0 ? 900 * MS : 3 * MS;
      member.fsync(0.0008).second(2 * MS, takes, takes, MS);
    }
    return member;
  }

  @Test
  void doesNotBlameNetworkWithoutDiskMetrics() {
    List<Suspicion> seen =
        Samples.judge(
            Samples.cluster(
                late(Samples.leader()),
                late(Samples.follower("m2")),
                late(Samples.follower("m3"))));
    List<Suspicion> unseen =
        Samples.judge(
            Samples.cluster(
                late(Samples.leader()).withoutMetrics("gRPC alone"),
                late(Samples.follower("m2")).withoutMetrics("gRPC alone"),
                late(Samples.follower("m3")).withoutMetrics("gRPC alone")));

    assertThat(seen).extracting(Suspicion::cause).containsExactly(Cause.NETWORK_LOSS);
    assertThat(unseen).extracting(Suspicion::cause).containsExactly(Cause.SLOW_REQUESTS);
    assertThat(unseen.getFirst().text())
        .contains("up to 900ms", "disk metrics are missing for m1, m2, m3")
        .doesNotContain("lost");
  }

  /**
   * On an RKE2 node, the probe cannot read the metrics of the other members. Without the leader's
   * metrics, the probe cannot rule out the leader's disk as the cause of the slow requests.
   */
  @Test
  void doesNotBlameNetworkWhenTheLeaderHasNoDiskMetrics() {
    List<Suspicion> found =
        Samples.judge(
            Samples.cluster(
                late(Samples.leader()).withoutMetrics("gRPC alone"),
                late(Samples.follower("m2")),
                late(Samples.follower("m3"))));

    assertThat(found).extracting(Suspicion::cause).containsExactly(Cause.SLOW_REQUESTS);
    assertThat(found.getFirst().text()).contains("disk metrics are missing for m1");
  }

  /**
   * m1 has made too few fdatasync calls for a p99. m2 has made enough, because the 200 calls before
   * the probe's first reading also count.
   */
  @Test
  void omitsP99WhenThereAreTooFewFdatasyncs() {
    Samples idle = Samples.leader();
    Samples older = Samples.follower("m2");
    for (int i = 0; i < 200; i++) {
      older.fsync(0.003);
    }
    ClusterWindow cluster = Samples.cluster(idle.healthy(5), older.healthy(5));

    assertThat(report(cluster).members())
        .extracting(MemberReport::name, member -> member.latency().get(MemberReport.DISK))
        .containsExactly(tuple("m1", null), tuple("m2", 4 * MS));
  }

  @Test
  void reportsMembersWithoutDiskMetrics() {
    ClusterWindow cluster =
        Samples.cluster(
            Samples.leader().healthy(5).withoutMetrics("gRPC alone"),
            Samples.follower("m2").healthy(5),
            Samples.follower("m3").healthy(5));

    WatchReport report = report(cluster);

    assertThat(report.members().stream().filter(MemberReport::diskUnseen))
        .extracting(MemberReport::name, member -> member.errors().get(MemberReport.DISK))
        .containsExactly(tuple("m1", "gRPC alone"));
  }

  private static WatchReport report(ClusterWindow cluster) {
    return ClusterReport.of(
        new WatchReadings(cluster, List.of(), List.of(), 5, 0, 0, List.of()),
        new Evaluation(Facts.of(cluster), List.of(), List.of(), 0),
        List.of(),
        AvailabilityFacts.of(Facts.of(cluster), null, List.of(), Inspection.NONE, new Probation()));
  }

  @Test
  void statusIsUnknownWhenTestRequestsTimeOutAndNoCauseIsFound() {
    WatchReport report = report(Samples.cluster(Samples.leader().hanging(7)));

    assertThat(report.status()).isEqualTo(Status.UNKNOWN);
    assertThat(Headline.of(report).title())
        .isEqualTo("Test writes through m1 fail (no answer in time)");
  }

  @Test
  void showsTheWaitOfRequestsThatCanStillSucceed() {
    WatchReport report = report(Samples.cluster(Samples.leader().hanging(3)));

    assertThat(report.status()).isEqualTo(Status.UNKNOWN);
    assertThat(report.doubts()).extracting(Doubt::kind).containsExactly(Doubt.Kind.TESTS_SLOW);
    assertThat(report.members().getFirst().errors()).doesNotContainKeys("put", "linearizable-read");
    assertThat(report.members().getFirst().latency()).containsEntry("put", 3 * Samples.SECOND);
  }

  @ParameterizedTest
  @CsvSource({
    "90, 'Requests are slow, possibly because etcd-probe is short of CPU'",
    "60, No member is responding"
  })
  void doesNotBlameAMemberForTheTimeoutsOfAThrottledProbe(int percent, String title) {
    ClusterWindow cluster = Samples.cluster(Samples.leader().silent(ReadError.Kind.TIMEOUT, 20));

    WatchReport report = report(Samples.throttled(cluster, percent));

    assertThat(report.status()).isEqualTo(Status.UNKNOWN);
    assertThat(Headline.of(report).title()).isEqualTo(title);
  }

  @Test
  void aProbeWithoutDelaysExplainsNoRequestThatStartedAfterTheEvaluation() {
    assertThat(new ProbeLateness(List.of(), 0).explains(MS, 2 * MS, MS)).isFalse();
  }

  @Test
  void doubtsAThrottledProbeOnlyIfItsRequestsAreSlow() {
    ClusterWindow slow = Samples.cluster(Samples.leader().healthy(3).hanging(3));
    ClusterWindow fast = Samples.cluster(Samples.leader().healthy(6));

    assertThat(report(Samples.throttled(slow, 90)).doubts())
        .containsExactly(new Doubt(Doubt.Kind.PROBE_STARVED, "m1"));
    assertThat(report(Samples.throttled(fast, 90)).doubts()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"m1, VERSION_DEFECT, INFO", "m1, UNRESPONSIVE, INFO", "m2, DISK_SLOW, WARNING"})
  void statusIsUnknownIfTestRequestsKeepFailingAndNoFindingExplainsIt(
      String member, Cause cause, Severity severity) {
    ClusterWindow cluster = Samples.cluster(Samples.leader().hanging(2).healthy(1).hanging(1));
    List<Finding> notice =
        List.of(new Finding(member, cause, severity, Instant.EPOCH, "", List.of(), List.of()));

    WatchReport report =
        ClusterReport.of(
            new WatchReadings(cluster, List.of(), List.of(), 5, 0, 0, List.of()),
            new Evaluation(Facts.of(cluster), List.of(), List.of(), 0),
            notice,
            AvailabilityFacts.of(
                Facts.of(cluster), null, notice, Inspection.NONE, new Probation()));

    assertThat(report.of("m1").status()).isEqualTo(Status.UNKNOWN);
  }

  /** The leader's links are delayed by 300ms, and it had one short stall. */
  @Test
  void reportsSteadilySlowRequestsBesideANote() {
    Samples leader = Samples.leader().healthy(10).fsync(0.25);
    Samples follower = Samples.follower("m2").healthy(10);
    for (int i = 0; i < 10; i++) {
      leader.fsync(0.001).second(2 * MS, 600 * MS, 600 * MS, MS);
      follower.fsync(0.001).second(2 * MS, 1200 * MS, 1200 * MS, MS);
    }

    assertThat(Samples.judge(Samples.cluster(leader, follower.withoutMetrics("gRPC alone"))))
        .extracting(Suspicion::cause, Suspicion::severity)
        .contains(
            tuple(Cause.DISK_STALL, Severity.INFO), tuple(Cause.SLOW_REQUESTS, Severity.WARNING));
  }

  /** The follower is paused every other second, and never while a gRPC request waits. */
  @Test
  void statusIsUnknownWhilePausesRecurInStepWithThePolling() {
    Samples follower = Samples.follower("m2").healthy(4);
    for (int i = 0; i < 4; i++) {
      follower.second(400 * MS, MS, MS, MS).healthy(1);
    }

    WatchReport report = report(Samples.cluster(Samples.leader().healthy(12), follower));

    assertThat(report.status()).isEqualTo(Status.UNKNOWN);
    assertThat(Headline.of(report).title())
        .isEqualTo("Requests through m2 are slow (cause unknown)");
    assertThat(report(Samples.cluster(Samples.leader().healthy(16), follower.healthy(4))).status())
        .isEqualTo(Status.OK);
  }

  @Test
  void statusIsUnknownWhileTestRequestsKeepBeingSlowAndNoCauseIsFound() {
    Samples member = Samples.leader().healthy(5);
    member.second(2 * MS, 600 * MS, 600 * MS, MS).second(2 * MS, 600 * MS, 600 * MS, MS);
    assertThat(report(Samples.cluster(member)).status()).isEqualTo(Status.OK);

    WatchReport report = report(Samples.cluster(member.second(2 * MS, 600 * MS, 600 * MS, MS)));

    assertThat(report.status()).isEqualTo(Status.UNKNOWN);
    assertThat(Headline.of(report).title())
        .isEqualTo("Requests through m1 are slow (cause unknown)");
  }

  @Test
  void statusIsUnknownOnlyJustAfterASingleTimeout() {
    assertThat(report(Samples.cluster(Samples.leader().healthy(5).hanging(1))).status())
        .isEqualTo(Status.UNKNOWN);
    assertThat(report(Samples.cluster(Samples.leader().healthy(5).hanging(1).healthy(20))).status())
        .isEqualTo(Status.OK);
  }
}
