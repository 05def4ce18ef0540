package io.etcdprobe.core.watch.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.fact.LinkHeartbeats;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.testing.RecordBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

/**
 * Tests the detection of broken links between followers. It uses etcd's counters for the keepalive
 * messages (link heartbeats) that peers send to each other.
 */
class PeerLinkTest {

  private static final double PERIOD = 5.0 / 3;

  /**
   * Returns a follower that receives keepalive messages from its peers. Each entry in {@code
   * phases} stands for one peer and shifts the times of its messages. The last peer stops sending
   * at second {@code cutAt}.
   */
  private static Samples follower(
      String name, int seconds, int cutAt, double period, double... phases) {
    Samples member = Samples.follower(name);
    for (int second = 1; second <= seconds; second++) {
      double received = 0;
      for (int peer = 0; peer < phases.length; peer++) {
        int until = peer == phases.length - 1 ? Math.min(second, cutAt) : second;
        received += 60 * Math.floor(until / period + phases[peer]);
      }
      member
          .byLabel(EtcdMetric.PEER_RECEIVED_BYTES, Map.of("0", received))
          .byLabel(
              EtcdMetric.PEER_SENT_BYTES,
              Map.of("leader", 1000.0 * second, "other", 60 * Math.floor(second / period)))
          .healthy(1);
    }
    return member;
  }

  private static List<String> found(Samples... followers) {
    List<Samples> all = new ArrayList<>(List.of(followers));
    all.add(Samples.leader().healthy(followers[0].seconds()));
    return Samples.judge(Samples.cluster(all.toArray(Samples[]::new))).stream()
        .filter(suspicion -> suspicion.cause() == Cause.PEER_LINK_DOWN)
        .map(Suspicion::text)
        .toList();
  }

  @Property(tries = 500)
  void estimatesNumberOfWorkingLinksForAnyTimingOfKeepaliveMessages(
      @ForAll @IntRange(min = 2, max = 6) int peers,
      @ForAll @IntRange(min = 2, max = 30) int seconds,
      @ForAll boolean cut,
      @ForAll long seed) {
    double[] phases = new Random(seed).doubles(peers).toArray();
    int live = cut ? peers - 1 : peers;

    LinkHeartbeats heard =
        Objects.requireNonNull(
            LinkHeartbeats.of(
                follower("m2", seconds, cut ? 0 : 99, PERIOD, phases).window(), peers));

    assertThat(live).isBetween(heard.atLeast(), heard.atMost());
    if (seconds >= 2 * peers + 1) {
      assertThat(heard.atLeast()).isEqualTo(live);
    }
    if (cut && seconds >= 25) {
      assertThat(heard.atMost()).isEqualTo(live);
    }
  }

  @Property(tries = 500)
  void provesWorkingLinksAndOnlyThoseInABurstOfPolling(
      @ForAll @IntRange(min = 2, max = 12) int pages, @ForAll boolean cut, @ForAll long seed) {
    double[] phases = new Random(seed).doubles(2).toArray();
    MemberWindow slowMotion = follower("m2", pages, cut ? 0 : 99, 4 * PERIOD, phases).window();
    List<ReadResult<MetricsReading>> burst =
        slowMotion.metrics().stream()
            .map(page ->
                new ReadResult<>(page.startNanos() / 4, page.endNanos() / 4, page.answer(), null))
            .toList();

    LinkHeartbeats heard =
        Objects.requireNonNull(
            LinkHeartbeats.of(RecordBuilder.from(slowMotion).with("metrics", burst).build(), 2));

    assertThat(cut ? 1 : 2).isBetween(heard.atLeast(), heard.atMost());
    if (!cut && pages >= 10) {
      assertThat(heard.atLeast()).isEqualTo(2);
    }
  }

  @Test
  void reportsWithinTenSecondsThatALinkBetweenFollowersDropsAllPackets() {
    assertThat(
            found(
                follower("m2", 30, 20, PERIOD, 0.1, 0.6), follower("m3", 30, 20, PERIOD, 0.9, 0.3)))
        .containsExactly(
            "m2 and m3 cannot reach each other, so an election may fail if the leader m1 stops");
  }

  @Test
  void reportsBrokenFollowerLinkFromTheActivePeersMetric() {
    Map<String, Double> leaderOnly = Map.of("leader", 1.0);

    assertThat(
            found(
                Samples.follower("m2").byLabel(EtcdMetric.ACTIVE_PEERS, leaderOnly).healthy(5),
                Samples.follower("m3").byLabel(EtcdMetric.ACTIVE_PEERS, leaderOnly).healthy(5)))
        .hasSize(1);
  }

  @Test
  void reportsNothingForHealthyLinksEvenIfKeepalivesAreSentLessOften() {
    for (double period : new double[] {PERIOD, 2 * PERIOD, 6 * PERIOD}) {
      assertThat(
              found(
                  follower("m2", 30, 99, period, 0.1, 0.6),
                  follower("m3", 30, 99, period, 0.9, 0.3)))
          .isEmpty();
    }
  }

  @Test
  void waitsForTheFollowersToReconnectAfterAnOutage() {
    assertThat(found(backFor("m2", 8), backFor("m3", 8))).isEmpty();
    assertThat(found(backFor("m2", 25), backFor("m3", 25))).hasSize(1);
  }

  private static Samples backFor(String name, int seconds) {
    return Samples.follower(name)
        .silent(ReadError.Kind.TIMEOUT, 10)
        .byLabel(EtcdMetric.ACTIVE_PEERS, Map.of("leader", 1.0))
        .healthy(seconds);
  }

  @Test
  void doesNotBlameTheLinkToAMemberThatIsDownOrIsolated() {
    Samples down = Samples.follower("m3").healthy(15).silent(ReadError.Kind.TIMEOUT, 15);
    Samples isolated =
        Samples.follower("m3").healthy(15).state("StatePreCandidate", "0").healthy(15);
    Samples back = Samples.follower("m3").healthy(15).silent(ReadError.Kind.REFUSED, 14).healthy(1);

    for (Samples third : List.of(down, isolated, back)) {
      assertThat(found(follower("m2", 30, 15, PERIOD, 0.1, 0.6), third)).isEmpty();
    }
  }
}
