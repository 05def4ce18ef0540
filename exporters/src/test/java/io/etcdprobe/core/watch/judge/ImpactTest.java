package io.etcdprobe.core.watch.judge;

import static io.etcdprobe.core.watch.judge.Samples.MS;
import static io.etcdprobe.core.watch.judge.Samples.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Impact;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.KubernetesReadings;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.export.text.FindingImpactText;
import io.etcdprobe.testing.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows readings through the judge to the sentences, which only this module can make. */
class ImpactTest {

  private static Finding only(ClusterWindow cluster) {
    List<Finding> findings = new ClusterJudge(() -> {}).evaluate(cluster).findings();
    assertThat(findings).hasSize(1);
    return findings.getFirst();
  }

  private static String impactOfStall(ClusterWindow cluster) {
    return new ClusterJudge(() -> {})
        .evaluate(cluster).findings().stream()
            .filter(finding -> finding.cause() == Cause.WRITES_STALLED)
            .findFirst()
            .map(FindingImpactText::of)
            .orElseThrow();
  }

  private static ClusterWindow allHang(int seconds) {
    return Samples.cluster(
        Samples.leader().healthy(10).hanging(seconds),
        Samples.follower("m2").healthy(10).hanging(seconds),
        Samples.follower("m3").healthy(10).hanging(seconds));
  }

  @Test
  void describesEveryImpactWithoutMentioningKubernetesIfEtcdRunsWithoutIt() {
    Facts facts =
        Facts.of(Samples.cluster(Samples.leader().healthy(10), Samples.follower("m2").healthy(10)));
    for (Cause cause : Cause.watched()) {
      for (String member : List.of("m1", "m2", "unwatched", Finding.CLUSTER)) {
        Finding finding =
            new Finding(member, cause, Severity.WARNING, Instant.EPOCH, "", List.of(), List.of());

        assertThat(FindingImpactText.of(ImpactJudge.describe(finding, facts)))
            .as("%s of %s", cause, member)
            .endsWith(".")
            .doesNotContain("Kubernetes", "API server");
      }
    }
  }

  @Test
  void saysForHowLongNoWriteHasBeenCommitted() {
    assertThat(impactOfStall(allHang(4)))
        .isEqualTo("No write has committed for at least 4s. A write fails if it waits for 7s.");
  }

  @Test
  void saysWhenControllersLoseTheirLeasesOnAKubernetesCluster() {
    KubernetesReadings served = new KubernetesReadings(true, null, null, Map.of());

    assertThat(impactOfStall(RecordBuilder.from(allHang(4)).with("kubernetes", served).build()))
        .endsWith("Kubernetes controllers lose their leases if they wait for 10s.");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void advisesStoppingACutOffMemberOnlyForKubernetes(boolean kubernetes) {
    ClusterWindow cluster =
        Samples.cluster(
            Samples.leader().healthy(40),
            Samples.follower("m2").healthy(30).state("StatePreCandidate", "0").healthy(10),
            Samples.follower("m3").healthy(40));
    KubernetesReadings served = new KubernetesReadings(kubernetes, null, null, Map.of());

    Finding cutOff = only(RecordBuilder.from(cluster).with("kubernetes", served).build());

    assertThat(cutOff.advice().stream().anyMatch(step -> step.action() == Step.Action.STOP))
        .isEqualTo(kubernetes);
  }

  @ParameterizedTest
  @CsvSource({"300, true", "50, false"})
  void mentionsTheReadinessCheckForSlowWrites(long millis, boolean mentioned) {
    Finding slow =
        new Finding(
                "m1", Cause.DISK_SLOW, Severity.WARNING, Instant.EPOCH, "", List.of(), List.of())
            .withImpact(
                new Impact(
                    Impact.Effect.LEADER_DELAYS,
                    millis * Samples.MS,
                    Impact.LocalApiServer.ALIVE,
                    true,
                    0));

    assertThat(FindingImpactText.of(slow).contains("/readyz")).isEqualTo(mentioned);
  }

  @Test
  void saysThatPatroniDependsOnLeaseRenewalsAndNotOnWrites() {
    assertThat(impactOfStall(withPatroni(allHang(4))))
        .contains("Patroni demotes its primary when lease renewals fail", "not when writes fail");
  }

  @ParameterizedTest
  @CsvSource({
    "QUOTA, db_bytes, no replica can be promoted",
    "ALARM, nospace_alarms, no replica can be promoted",
    "ALARM, corrupt_alarms, cannot store data or take locks",
    "NO_LEADER, quorum, 'Lease renewals fail too, so Patroni demotes its primary'"
  })
  void describesTheImpactOnPatroni(Cause cause, String evidence, String expected) {
    Facts facts = Facts.of(withPatroni(Samples.cluster(Samples.leader().healthy(10))));
    Finding finding =
        new Finding(
            "m1",
            cause,
            Severity.CRITICAL,
            Instant.EPOCH,
            "",
            List.of(new Evidence(evidence, 1, "test")),
            List.of());

    assertThat(FindingImpactText.of(ImpactJudge.describe(finding, facts))).contains(expected);
  }

  private static ClusterWindow withPatroni(ClusterWindow cluster) {
    return RecordBuilder.from(cluster)
        .with("kubernetes", new KubernetesReadings(false, null, null, Map.of(), true))
        .build();
  }

  @ParameterizedTest
  @CsvSource({"500, INFO", "1000, WARNING", "3000, CRITICAL"})
  void setsSeverityOfFollowerDefragmentationFromHowLongClientsWait(long millis, Severity severity) {
    Samples follower =
        Samples.follower("m2").healthy(10).value(EtcdMetric.DEFRAG_INFLIGHT, 1).healthy(1);
    Finding finding =
        only(
            Samples.cluster(
                Samples.leader().healthy(11),
                follower.writeWaiting(millis * MS),
                Samples.follower("m3").healthy(11)));

    assertThat(finding.cause()).isEqualTo(Cause.DEFRAGMENTATION);
    assertThat(finding.severity()).isEqualTo(severity);
  }

  @Test
  void ratesStallAsCriticalIfItCausedAnElectionEvenWithUnknownTimeout() {
    Samples leader = Samples.leader().healthy(20).state("StateFollower", "m2").fsync(2).healthy(3);
    Samples[] members = {
      leader, Samples.follower("m2").healthy(23), Samples.follower("m3").healthy(23)
    };

    Finding withElection =
        only(Samples.assuming(Samples.cluster(List.of(), List.of(21 * SECOND), members)));

    assertThat(withElection.severity()).isEqualTo(Severity.CRITICAL);
    assertThat(FindingImpactText.of(withElection)).startsWith("m1 lost the leadership.");
    assertThat(only(Samples.assuming(Samples.cluster(members))).severity())
        .isEqualTo(Severity.WARNING);
  }

  @ParameterizedTest
  @CsvSource({"22, WARNING", "20, CRITICAL"})
  void waitsForTheProofOfATransferBeforeItCallsASlowDiskCritical(int changed, Severity severity) {
    Samples leader = Samples.leader();
    for (int second = 0; second < 23; second++) {
      leader.state(
          second < changed ? "StateLeader" : "StateFollower", second < changed ? "leader" : "m2");
      leader.fsync(0.04).fsync(0.04).second(MS, MS, MS, MS);
    }

    assertThat(
            Samples.judge(
                Samples.cluster(
                    List.of(),
                    List.of(changed * SECOND),
                    leader,
                    Samples.follower("m2").healthy(23))))
        .filteredOn(each -> each.cause() == Cause.DISK_SLOW)
        .extracting(Suspicion::severity)
        .containsExactly(severity);
  }

  @Test
  void ratesFollowerStallAsWarningEvenIfAnElectionHappened() {
    Samples follower = Samples.follower("m2").healthy(20).fsync(2).healthy(3);
    ClusterWindow cluster =
        Samples.cluster(
            List.of(),
            List.of(21 * SECOND),
            Samples.leader().healthy(23),
            follower,
            Samples.follower("m3").healthy(23));

    assertThat(only(cluster).severity()).isEqualTo(Severity.WARNING);
  }

  @Test
  void doesNotMentionClientTimeoutsWhenSeverityIsOnlyInfo() {
    Samples leader = Samples.leader().healthy(20).fsync(0.3).healthy(3);

    assertThat(FindingImpactText.of(only(Samples.cluster(leader))))
        .isEqualTo("Recent writes through m1 took 2ms.");
  }

  @Test
  void doesNotDuplicateAFindingWhenTheMembersNameBecomesKnown() {
    ClusterWindow named = Samples.cluster(Samples.leader().healthy(20).fsync(1.5).healthy(3));
    MemberWindow unnamed =
        RecordBuilder.from(named.members().getFirst()).with("name", "m1:2379").build();
    ClusterJudge judge = new ClusterJudge(() -> {});
    judge.evaluate(RecordBuilder.from(named).with("members", List.of(unnamed)).build());

    assertThat(judge.evaluate(named).findings()).extracting(Finding::member).containsExactly("m1");
  }

  @Test
  void remembersTheLongestCommitStallForAMinute() {
    ClusterJudge judge = new ClusterJudge(() -> {});
    judge.evaluate(allHang(4));

    assertThat(
            judge.evaluate(Samples.cluster(Samples.leader().healthy(70))).longestCommitStallNanos())
        .isEqualTo(4 * SECOND);
    assertThat(
            judge.evaluate(Samples.cluster(Samples.leader().healthy(80))).longestCommitStallNanos())
        .isZero();
  }
}
