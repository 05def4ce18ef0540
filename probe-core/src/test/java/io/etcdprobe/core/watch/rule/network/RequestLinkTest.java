package io.etcdprobe.core.watch.rule.network;

import static io.etcdprobe.core.watch.judge.Samples.MS;
import static io.etcdprobe.core.watch.judge.Samples.cluster;
import static io.etcdprobe.core.watch.judge.Samples.follower;
import static io.etcdprobe.core.watch.judge.Samples.leader;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.rule.Suspicion;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests healthy networks that only seem to be slow or to lose packets. Also tests slow networks
 * when the probe is far from the cluster.
 */
class RequestLinkTest {

  /**
   * Simulates three sites with the given round-trip time in milliseconds. etcd's guide sets a
   * round-trip limit for a heartbeat interval of 100ms, and the tested values are close to that
   * limit. A read through a follower crosses two links.
   */
  @ParameterizedTest
  @CsvSource({"40, NONE", "70, INFO", "110, WARNING"})
  void ratesMultiSiteClusterByRoundTripTimeBetweenSites(long roundTrip, String severity) {
    assertThat(judge(stretched(roundTrip, follower("m2"))))
        .extracting(suspicion -> suspicion.cause() + " " + suspicion.severity())
        .isEqualTo(severity.equals("NONE") ? List.of() : List.of("NETWORK_SLOW " + severity));
  }

  /**
   * Members that are far apart cause a permanent INFO finding about the slow network. If this
   * finding suppressed a warning, the warning would be hidden forever.
   */
  @Test
  void distanceBetweenMembersDoesNotSuppressWarnings() {
    Samples failing = follower("m2").byLabel(EtcdMetric.HANDLED, Map.of("Unavailable", 0.0));
    Samples[] members = stretched(70, failing);
    failing
        .byLabel(EtcdMetric.HANDLED, Map.of("Unavailable", 100.0))
        .second(2 * MS, 140 * MS, 140 * MS, MS);

    assertThat(judge(members))
        .extracting(Suspicion::member, Suspicion::cause, Suspicion::severity)
        .containsExactlyInAnyOrder(
            tuple("m1", Cause.NETWORK_SLOW, Severity.INFO),
            tuple("m2", Cause.REQUESTS_FAIL, Severity.WARNING));
  }

  /**
   * The probe knows nothing about the latency before it started watching. So the finding must
   * describe only the time since then.
   */
  @Test
  void describesSlowLinkOnlyForThePeriodThatWasWatched() {
    assertThat(judge(stretched(70, follower("m2"))))
        .singleElement()
        .satisfies(one -> assertThat(one.text()).contains("throughout the last 29"));
  }

  @Test
  void doesNotReportSlowLinkWhenSlowAndFastReadsAlternate() {
    Samples busy = follower("m2").healthy(20);
    for (int i = 0; i < 21; i++) {
      long read = i % 2 == 0 ? 80 * MS : 5 * MS;
      busy.fsync(0.001).second(2 * MS, read, read, MS);
    }

    assertThat(judge(leader().healthy(41), busy, follower("m3").healthy(41))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1, true", "60, false"})
  void reportsPacketLossOnlyIfLeaderIsNotWaitingForACpu(long leaderWaitMillis, boolean loss) {
    Samples leader = leader().healthy(20);
    Samples late = follower("m2").healthy(20);
    for (int i = 0; i < 20; i++) {
      boolean hit = i % 4 == 0;
      leader.fsync(0.001).second(2 * MS, 4 * MS, 3 * MS, (hit ? leaderWaitMillis : 1) * MS);
      late.fsync(0.001).second(2 * MS, 4 * MS, hit ? 300 * MS : 3 * MS, MS);
    }

    assertThat(judge(leader, late, follower("m3").healthy(40)))
        .extracting(Suspicion::cause)
        .isEqualTo(loss ? List.of(Cause.NETWORK_LOSS) : List.of());
  }

  private static Samples[] stretched(long roundTrip, Samples second) {
    Samples[] members = {leader(), second, follower("m3")};
    for (int i = 0; i < 30; i++) {
      members[0].fsync(0.001).second(2 * MS, (roundTrip + 3) * MS, (roundTrip + 1) * MS, MS);
      for (Samples follower : List.of(members[1], members[2])) {
        follower.fsync(0.001).second(2 * MS, 2 * roundTrip * MS, 2 * roundTrip * MS, MS);
      }
    }
    return members;
  }

  /**
   * Simulates a sidecar on m2. The sidecar polls the other members only every 5s, and has no
   * permission to read the probe's test key.
   */
  @Test
  void blamesLeaderForSlowLinksEvenWithoutReadPermission() {
    Samples[] members = {leader(), follower("m2"), follower("m3")};
    for (int i = 0; i < 30; i++) {
      long more = i < 15 ? 2 : 200;
      members[0].fsync(0.001).second(2 * MS, more * MS, more * MS, MS);
      for (Samples follower : List.of(members[1], members[2])) {
        follower.fsync(0.001).second(2 * MS, 2 * more * MS, 2 * more * MS, MS);
      }
    }
    members[0].polledEvery(5);
    members[2].polledEvery(5);
    List.of(members).forEach(Samples::unpermitted);

    assertThat(judge(members))
        .extracting(Suspicion::member, Suspicion::cause)
        .containsExactly(tuple("m1", Cause.NETWORK_SLOW));
  }

  /** Every response takes 300ms or more, as if the probe were on another continent. */
  @Test
  void detectsSlowPeerLinkEvenWhenProbeIsFarFromTheCluster() {
    Samples[] members = {leader(), follower("m2"), follower("m3")};
    for (int i = 0; i < 30; i++) {
      long more = i < 20 ? 2 : 200;
      for (Samples member : members) {
        long read = 300 + (member == members[1] ? more : 2);
        member.fsync(0.001).second(300 * MS, read * MS, read * MS, 301 * MS);
      }
    }

    assertThat(judge(members))
        .extracting(Suspicion::member, Suspicion::cause)
        .containsExactly(tuple("m2", Cause.NETWORK_SLOW));
  }

  /**
   * The network path between the probe and m3 loses packets. All of the probe's requests to m3 use
   * that path.
   */
  @Test
  void doesNotBlameClusterNetworkForPacketLossBetweenProbeAndMember() {
    Samples lossy = follower("m3").healthy(20);
    for (int i = 0; i < 20; i++) {
      long raft = i % 7 == 3 ? 220 * MS : 2 * MS;
      lossy.fsync(0.001).second(raft, 4 * MS, i % 4 == 0 ? 210 * MS : 3 * MS, MS);
    }

    assertThat(judge(leader().healthy(40), follower("m2").healthy(40), lossy))
        .extracting(Suspicion::cause)
        .doesNotContain(Cause.NETWORK_LOSS);
  }

  /**
   * m3 is far away, with a round trip of 60ms. Half of its responses take about 50ms longer. This
   * variation must not be reported as CPU starvation.
   */
  @Test
  void doesNotMistakeDistantMemberForCpuStarvation() {
    Samples far = follower("m3");
    for (int i = 0; i < 30; i++) {
      far.fsync(0.001).second((i % 2 == 0 ? 60 : 115) * MS, 62 * MS, 62 * MS, 61 * MS);
    }

    assertThat(judge(leader().healthy(30), follower("m2").healthy(30), far)).isEmpty();
  }

  /**
   * The network path to the leader's site is blocked for a second, but the leader keeps running.
   */
  @ParameterizedTest
  @CsvSource({"0, false", "2, true"})
  void doesNotMistakeBlockedPathForPausedLeader(int lateHeartbeats, boolean paused) {
    Samples far = leader();
    for (int i = 0; i < 25; i++) {
      long more = i == 22 ? 1000 : 0;
      far.value(EtcdMetric.HEARTBEAT_SEND_FAILURES, i < 23 ? 0 : lateHeartbeats).fsync(0.001);
      far.second((40 + more) * MS, (42 + more) * MS, (42 + more) * MS, (41 + more) * MS);
    }

    assertThat(judge(far, follower("m2").healthy(25), follower("m3").healthy(25)))
        .extracting(Suspicion::cause)
        .isEqualTo(paused ? List.of(Cause.UNRESPONSIVE) : List.of());
  }

  /**
   * A sidecar reads the metrics of other members only every 5s. Here it has seen one slow response
   * from the leader. It does not know yet whether the leader's heartbeats were late too.
   */
  @Test
  void doesNotReportDistantLeaderAsPausedBeforeItsMetricsAreRead() {
    Samples far = leader();
    for (int i = 0; i < 24; i++) {
      far.fsync(0.001).second((i == 20 ? 1040 : 40) * MS, 42 * MS, 42 * MS, 41 * MS);
    }

    assertThat(judge(far.polledEvery(5), follower("m2").healthy(24), follower("m3").healthy(24)))
        .isEmpty();
  }

  private static List<Suspicion> judge(Samples... members) {
    return Samples.judge(cluster(members));
  }
}
