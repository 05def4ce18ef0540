package io.etcdprobe.core.watch.rule.database;

import static io.etcdprobe.core.watch.judge.Samples.MS;
import static io.etcdprobe.core.watch.judge.Samples.SECOND;
import static io.etcdprobe.core.watch.judge.Samples.cluster;
import static io.etcdprobe.core.watch.judge.Samples.follower;
import static io.etcdprobe.core.watch.judge.Samples.judge;
import static io.etcdprobe.core.watch.judge.Samples.leader;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.testing.Steps;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class DefragmentationRuleTest {

  @Test
  void reportsDurationOfDefragmentationAndWhichRequestsItBlocks() {
    Samples follower = rewriting(follower("m2").healthy(30), 8);

    Suspicion only = only(cluster(leader().healthy(38), follower, follower("m3").healthy(38)));

    assertThat(only.member()).isEqualTo("m2");
    assertThat(only.cause()).isEqualTo(Cause.DEFRAGMENTATION);
    assertThat(only.severity()).isEqualTo(Severity.INFO);
    assertThat(only.text())
        .startsWith("it has been defragmenting 20 MB for 7")
        .endsWith(", blocking read/write requests");
  }

  @Test
  void doesNotMentionBlockedRequestsWhenNoneAreSlow() {
    Samples follower = follower("m2").healthy(30).value(EtcdMetric.DEFRAG_INFLIGHT, 1).healthy(2);

    assertThat(only(cluster(leader().healthy(32), follower, follower("m3").healthy(32))).text())
        .doesNotContain("blocking");
  }

  @Test
  void warnsWhenLeaderDefragmentsLongEnoughToRiskAnElection() {
    ClusterWindow shortly = cluster(rewriting(leader().healthy(30), 1), follower("m2").healthy(31));
    ClusterWindow longer = cluster(rewriting(leader().healthy(30), 3), follower("m2").healthy(33));

    assertThat(only(shortly).severity()).isEqualTo(Severity.INFO);
    assertThat(only(longer).severity()).isEqualTo(Severity.WARNING);
    assertThat(only(longer).text()).contains("as the leader");
    assertThat(Steps.flat(only(longer).advice()))
        .contains("after moving its clients and the leadership");
  }

  @Test
  void warnsWhenTwoMembersDefragmentAtOnce() {
    List<Suspicion> both =
        judge(
            cluster(
                leader().healthy(34),
                rewriting(follower("m2").healthy(30), 4),
                rewriting(follower("m3").healthy(30), 4)));

    assertThat(both)
        .allSatisfy(suspicion -> {
          assertThat(suspicion.cause()).isEqualTo(Cause.DEFRAGMENTATION);
          assertThat(suspicion.severity()).isEqualTo(Severity.WARNING);
        })
        .extracting(Suspicion::text)
        .anySatisfy(text -> assertThat(text).contains("at the same time as m3"))
        .anySatisfy(text -> assertThat(text).contains("at the same time as m2"));
  }

  /**
   * Simulates {@code etcdctl defrag --cluster}, which defragments one member after another. The
   * metrics of m2 are read only every 5s, so the two runs can appear to overlap.
   */
  @Test
  void doesNotTreatConsecutiveDefragmentationsAsSimultaneous() {
    Samples first = rewriting(follower("m2").healthy(31), 4).value(EtcdMetric.DEFRAG_INFLIGHT, 0);
    Samples second = rewriting(follower("m3").healthy(36), 2);

    assertThat(judge(cluster(leader().healthy(38), first.healthy(3).polledEvery(5), second)))
        .extracting(Suspicion::member, Suspicion::cause, Suspicion::severity)
        .containsExactlyInAnyOrder(
            tuple("m2", Cause.DEFRAGMENTATION, Severity.INFO),
            tuple("m3", Cause.DEFRAGMENTATION, Severity.INFO));
  }

  @Test
  void suppressesFindingsThatDefragmentationCausesOnTheSameMember() {
    Samples follower = follower("m2").healthy(30).value(EtcdMetric.DEFRAG_INFLIGHT, 1);
    follower.value(EtcdMetric.PROPOSALS_PENDING, 3000);
    for (int second = 0; second < 15; second++) {
      for (int i = 0; i < 10; i++) {
        follower.fsync(0.040);
        follower.commit(0.2);
      }
      follower.fsync(0.5);
      follower.second(30 * MS, 4000 * MS, 4000 * MS, 4000 * MS);
    }

    assertThat(judge(cluster(leader().healthy(45), follower, follower("m3").healthy(45))))
        .extracting(Suspicion::cause)
        .containsExactly(Cause.DEFRAGMENTATION);
  }

  @Test
  void doesNotReportStuckRaftLoopWhileSingleMemberClusterDefragments() {
    Samples only = leader().healthy(30).value(EtcdMetric.DEFRAG_INFLIGHT, 1);
    for (int second = 1; second <= 6; second++) {
      // Raft still commits the entries, which then wait to be applied.
      only.committed(10_000 + second).hanging(1);
    }

    Suspicion found = only(cluster(only));

    assertThat(found.cause()).isEqualTo(Cause.DEFRAGMENTATION);
    assertThat(found.severity()).isEqualTo(Severity.CRITICAL);
    assertThat(found.text()).doesNotContain("as the leader");
  }

  @Test
  void ratesDefragmentationAsCriticalWhenItCausesCriticalStallOnLeader() {
    Samples leader = leader().healthy(30).value(EtcdMetric.DEFRAG_INFLIGHT, 1).fsync(1.2);
    leader.second(2 * MS, 2 * MS, 2 * MS, MS);

    Suspicion only = only(cluster(leader, follower("m2").healthy(31)));

    assertThat(only.severity()).isEqualTo(Severity.CRITICAL);
    assertThat(only.text()).contains("with an fsync of 1.2s");
  }

  @Test
  void reportsDiskStallThatHappensAfterDefragmentationHasEnded() {
    Samples leader =
        rewriting(leader().healthy(30), 2).value(EtcdMetric.DEFRAG_INFLIGHT, 0).healthy(4);
    leader.fsync(1.2).healthy(1);

    assertThat(judge(cluster(leader, follower("m2").healthy(37))))
        .anySatisfy(suspicion -> {
          assertThat(suspicion.cause()).isEqualTo(Cause.DISK_STALL);
          assertThat(suspicion.severity()).isEqualTo(Severity.CRITICAL);
        });
  }

  @Test
  void reportsDefragmentationThatStartedAndEndedBetweenTwoPolls() {
    Samples follower = follower("m2").histogram(EtcdMetric.DEFRAG, 0, 0).healthy(30).polledEvery(5);
    follower.histogram(EtcdMetric.DEFRAG, 1, 3.2).healthy(5);

    assertThat(only(cluster(leader().healthy(35), follower)).text())
        .startsWith("it defragmented 20 MB in 3.2s");
  }

  @Test
  void stillSuppressesOverloadFindingShortlyAfterDefragmentationEnds() {
    Samples leader = leader().healthy(60);
    Samples follower =
        rewriting(follower("m2").healthy(30), 15).value(EtcdMetric.DEFRAG_INFLIGHT, 0);
    follower.value(EtcdMetric.PROPOSALS_PENDING, 3000).healthy(15);
    ClusterWindow after = cluster(leader, follower, follower("m3").healthy(60));
    Finding ended =
        new Finding(
            "m2",
            Cause.DEFRAGMENTATION,
            Severity.INFO,
            Instant.EPOCH,
            "it defragmented its database",
            List.of(),
            List.of());

    assertThat(judge(after)).extracting(Suspicion::cause).containsOnly(Cause.OVERLOAD);
    assertThat(Samples.judge(after, List.of(ended))).isEmpty();
  }

  @Test
  void doesNotBlameDefragmentationForUnresponsiveMember() {
    Samples leader = rewriting(leader().healthy(30), 3);
    leader.silent(io.etcdprobe.core.member.ReadError.Kind.TIMEOUT, 4);

    assertThat(judge(cluster(leader, follower("m2").healthy(37), follower("m3").healthy(37))))
        .extracting(Suspicion::cause)
        .contains(Cause.UNRESPONSIVE)
        .doesNotContain(Cause.DEFRAGMENTATION);
  }

  private static Samples rewriting(Samples member, int seconds) {
    member.value(EtcdMetric.DEFRAG_INFLIGHT, 1);
    for (int i = 0; i < seconds; i++) {
      member.second(2 * MS, 4 * SECOND, 4 * SECOND, 4 * SECOND);
    }
    return member;
  }

  private static Suspicion only(ClusterWindow cluster) {
    List<Suspicion> all = judge(cluster);
    assertThat(all).hasSize(1);
    return all.getFirst();
  }
}
