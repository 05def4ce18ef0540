package io.etcdprobe.core.watch.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.testing.Steps;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The leader m1 has died, m2 campaigns, and only m3 can give it a majority. */
class DeadAndHungTest {

  private final Samples m1 = Samples.leader();
  private final Samples m2 = Samples.follower("m2");
  private final Samples m3 = Samples.follower("m3");

  DeadAndHungTest() {
    for (Samples member : List.of(m1, m2, m3)) {
      member.committed(100).value(EtcdMetric.PROPOSALS_APPLIED, 100).healthy(10);
    }
    m2.state("StatePreCandidate", "0").byLabel(EtcdMetric.ACTIVE_PEERS, Map.of("leader", 0.0));
  }

  private ClusterWindow after(int seconds) {
    return Samples.cluster(
        m1.silent(ReadError.Kind.REFUSED, seconds), m2.hanging(seconds), m3.hanging(seconds));
  }

  private static List<String> stalled(ClusterWindow cluster) {
    return Samples.judge(cluster).stream()
        .filter(each -> each.cause() == Cause.DISK_STALL)
        .map(Suspicion::member)
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"StateFollower, leader", "StateFollower, 0", "StateCandidate, 0"})
  void namesAVoterWhoseElectionTimerHasStoppedAndDoesNotCountIt(String state, String leader) {
    m3.state(state, leader);
    ClusterWindow cluster = after(8);

    assertThat(stalled(cluster)).containsExactly("m3");
    assertThat(Facts.of(cluster).quorum().serving()).isEqualTo(1);
  }

  @Test
  void waitsForTheLongestElectionTimeout() {
    m3.state("StateFollower", "0");

    assertThat(stalled(after(2))).isEmpty();
  }

  @Test
  void doesNotCountTheTimeInWhichTheMemberWasPaused() {
    m1.silent(ReadError.Kind.REFUSED, 20);
    m2.hanging(20);
    m3.silent(ReadError.Kind.TIMEOUT, 20);

    assertThat(stalled(after(2))).isEmpty();
    assertThat(stalled(after(6))).containsExactly("m3");
  }

  @Test
  void doesNotCountTheTimeBeforeTheMemberLastSynced() {
    m1.silent(ReadError.Kind.REFUSED, 8);
    m2.hanging(8);
    m3.healthy(8);

    assertThat(stalled(after(1))).isEmpty();
    assertThat(stalled(after(6))).containsExactly("m3");
  }

  @Test
  void doesNotBlameAPreCandidate() {
    m3.state("StatePreCandidate", "0");

    assertThat(stalled(after(8))).isEmpty();
  }

  @Test
  void doesNotBlameACandidateWhoseTermGrows() {
    m3.state("StateCandidate", "0");
    for (int term = 10; term < 18; term++) {
      m3.term(term);
      assertThat(stalled(after(1))).isEmpty();
    }
  }

  @Test
  void doesNotBlameALearner() {
    m3.learner();

    assertThat(stalled(after(8))).isEmpty();
  }

  @Test
  void doesNotBlameAMemberThatHasNoLogYet() {
    m3.state("StateFollower", "0").committed(0);

    assertThat(stalled(after(8))).isEmpty();
  }

  @Test
  void offersToRemoveADeadMemberOnlyWhileWritesCommit() {
    m2.state("StateFollower", "leader");
    m3.silent(ReadError.Kind.REFUSED, 70);
    m1.byLabel(EtcdMetric.ACTIVE_PEERS, Map.of("m3", 0.0));
    assertThat(offersRemoval(Samples.cluster(m1.healthy(70), m2.healthy(70), m3))).isTrue();

    m3.silent(ReadError.Kind.REFUSED, 3);
    assertThat(offersRemoval(Samples.cluster(m1.hanging(3), m2.hanging(3), m3))).isFalse();
  }

  @Test
  void doesNotOfferToRemoveADeadMemberWhileAnotherHangs() {
    m2.state("StateFollower", "leader").healthy(67).unsynced(1).committed(101).hanging(3);
    m3.silent(ReadError.Kind.REFUSED, 70);
    m1.byLabel(EtcdMetric.ACTIVE_PEERS, Map.of("m3", 0.0));
    ClusterWindow cluster = Samples.cluster(m1.healthy(70), m2, m3);

    assertThat(stalled(cluster)).containsExactly("m2");
    assertThat(offersRemoval(cluster)).isFalse();
  }

  private static boolean offersRemoval(ClusterWindow cluster) {
    return Samples.judge(cluster).stream()
        .anyMatch(each -> Steps.flat(each.advice()).contains("member remove"));
  }
}
