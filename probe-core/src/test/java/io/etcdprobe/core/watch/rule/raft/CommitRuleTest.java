package io.etcdprobe.core.watch.rule.raft;

import static io.etcdprobe.core.watch.judge.Samples.MS;
import static io.etcdprobe.core.watch.judge.Samples.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.RequestWait;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Membership;
import io.etcdprobe.testing.RecordBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommitRuleTest {

  private final Samples m1 = Samples.leader().healthy(10);
  private final Samples m2 = Samples.follower("m2").healthy(10);
  private final Samples m3 = Samples.follower("m3").healthy(10);

  private static List<Severity> severities(ClusterWindow cluster) {
    return new CommitRule().suspect(Facts.of(cluster)).stream().map(Suspicion::severity).toList();
  }

  private ClusterWindow allHang(int seconds) {
    return Samples.cluster(m1.hanging(seconds), m2.hanging(seconds), m3.hanging(seconds));
  }

  @Test
  void ratesStalledWritesAsWarningAfterOneSecondAndCriticalAfterThree() {
    assertThat(severities(allHang(1))).containsExactly(Severity.WARNING);
    assertThat(severities(allHang(1))).containsExactly(Severity.WARNING);
    assertThat(severities(allHang(1))).containsExactly(Severity.CRITICAL);
  }

  @Test
  void blamesNoMemberForStalledWritesWithoutEvidence() {
    assertThat(Samples.judge(allHang(6)))
        .extracting(Suspicion::cause)
        .containsExactly(Cause.WRITES_STALLED);
  }

  @ParameterizedTest
  @CsvSource({
    // Columns: how long the leader hangs, whether the followers campaign, and the blamed members
    "2, false, m1",
    "6, true, m1",
    "6, false, m1 m2 m3"
  })
  void blamesFollowersThatShouldHaveReplacedTheirHangingLeader(
      int seconds, boolean campaign, String blamed) {
    List.of(m1, m2, m3).forEach(member -> member.value(EtcdMetric.PROPOSALS_APPLIED, 100));
    m1.unsynced(1);
    if (campaign) {
      m2.state("StatePreCandidate", "0");
      m3.state("StatePreCandidate", "0");
    }

    List<Suspicion> hangs =
        Samples.judge(allHang(seconds)).stream()
            .filter(found -> found.cause() == Cause.DISK_STALL)
            .toList();

    assertThat(hangs).extracting(Suspicion::member).containsExactly(blamed.split(" "));
    assertThat(hangs.getFirst().text().contains("disks of all members hang"))
        .isEqualTo(hangs.size() == 3);
  }

  @Test
  void detectsStalledWritesFromAWriteThatIsStillWaiting() {
    m1.hanging(2).writeWaiting(950 * MS);

    assertThat(severities(Samples.cluster(m1.unwatched(1), m2.unwatched(3), m3.unwatched(3))))
        .containsExactly(Severity.CRITICAL);
  }

  @Test
  void reportsStalledWritesOfSingleMemberEvenIfItsCommitIndexStillGrows() {
    for (int second = 1; second <= 5; second++) {
      m1.unsynced(second).hanging(1);
    }

    assertThat(severities(Samples.cluster(m1))).containsExactly(Severity.CRITICAL);
  }

  @Test
  void doesNotCountTheTimeInWhichNoCommitIndexArrived() {
    List.of(m1, m2, m3)
        .forEach(member -> member.committed(10_001).healthy(1).writeWaiting(5 * SECOND));
    ClusterWindow read = Samples.cluster(m1, m2, m3);

    assertThat(
            severities(
                RecordBuilder.from(read).with("nowNanos", read.nowNanos() + 3 * SECOND).build()))
        .isEmpty();
  }

  @Test
  void keepsTheLongestWaitAcrossTimeoutsForAMinute() {
    assertThat(RequestWait.longest(Facts.of(Samples.cluster(m1.hanging(3).healthy(30)))).get("m1"))
        .isGreaterThan(2500 * MS);
    assertThat(RequestWait.longest(Facts.of(Samples.cluster(m1.healthy(35)))).get("m1"))
        .isLessThan(100 * MS);
  }

  @Test
  void ignoresAnIdleCluster() {
    assertThat(severities(Samples.cluster(m1.healthy(20), m2.healthy(20), m3.healthy(20))))
        .isEmpty();
  }

  @Test
  void ignoresOneHangingFollowerEvenWithoutOtherWrites() {
    assertThat(severities(Samples.cluster(m1.unwatched(4), m2.hanging(4), m3.unwatched(4))))
        .isEmpty();
  }

  @Test
  void ignoresTimeoutsWhileTheCommitIndexGrows() {
    for (int second = 1; second <= 5; second++) {
      for (Samples member : List.of(m1, m2, m3)) {
        member.committed(10_000 + second).hanging(1);
      }
    }

    assertThat(severities(Samples.cluster(m1, m2, m3))).isEmpty();
  }

  @Test
  void doesNotReportStalledWritesWhenProbeCannotConnectToMostMembers() {
    m1.silent(ReadError.Kind.NO_CONNECTION, 8);
    m3.silent(ReadError.Kind.NO_CONNECTION, 8);

    assertThat(severities(Samples.cluster(m1, m2.hanging(8), m3))).isEmpty();
  }

  @Test
  void doesNotReportStalledWritesWhenOnlyOneFollowerIsWatched() {
    assertThat(severities(Samples.withMembership(Samples.cluster(m2.hanging(8)), Membership.of(3))))
        .isEmpty();
  }

  @Test
  void countsADeadMemberAndAHangingOneAsALostQuorum() {
    m1.silent(ReadError.Kind.REFUSED, 8);

    assertThat(severities(Samples.cluster(m1, m2.hanging(8), m3.unwatched(8))))
        .containsExactly(Severity.CRITICAL);
  }

  @Test
  void reportsStalledWritesWhenAllMembersStopResponding() {
    List.of(m1, m2, m3).forEach(member -> member.silent(ReadError.Kind.TIMEOUT, 4));

    assertThat(severities(Samples.cluster(m1, m2, m3))).containsExactly(Severity.CRITICAL);
  }

  @Test
  void doesNotReportStalledWritesWhenProbeItselfWasPaused() {
    assertThat(severities(Samples.ownDelay(allHang(4), 3 * SECOND))).isEmpty();
  }

  @Test
  void doesNotReportStalledWritesWhenProbeItselfIsThrottled() {
    ClusterWindow hung = allHang(4);

    assertThat(severities(Samples.throttled(hung, 90))).isEmpty();
    assertThat(severities(Samples.throttled(hung, 60))).containsExactly(Severity.CRITICAL);
  }
}
