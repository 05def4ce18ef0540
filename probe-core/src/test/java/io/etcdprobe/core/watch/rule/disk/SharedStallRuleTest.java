package io.etcdprobe.core.watch.rule.disk;

import static io.etcdprobe.core.watch.judge.Samples.MS;
import static io.etcdprobe.core.watch.judge.Samples.SECOND;
import static io.etcdprobe.core.watch.judge.Samples.cluster;
import static io.etcdprobe.core.watch.judge.Samples.follower;
import static io.etcdprobe.core.watch.judge.Samples.judge;
import static io.etcdprobe.core.watch.judge.Samples.leader;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.testing.Steps;
import java.util.List;
import java.util.Random;
import java.util.random.RandomGenerator;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import org.junit.jupiter.api.Test;

class SharedStallRuleTest {

  @Test
  void reportsOneClusterFindingWhenTwoMembersStallTogether() {
    Samples leader = stall(leader().healthy(300), 1.2).healthy(3);
    Samples second = stall(follower("m2").healthy(300), 0.9).healthy(3);

    List<Suspicion> found = judge(cluster(leader, second, follower("m3").healthy(304)));

    assertThat(found).hasSize(1);
    Suspicion only = found.getFirst();
    assertThat(only.member()).isEqualTo(Finding.CLUSTER);
    assertThat(only.cause()).isEqualTo(Cause.SHARED_STALL);
    assertThat(only.severity()).isEqualTo(Severity.CRITICAL);
    assertThat(only.text())
        .isEqualTo(
            "2 of 3 members stalled at about 00:05:00 UTC (m1 1.2s, m2 900ms), so they may share a"
                + " host or storage");
  }

  @Test
  void reportsSimultaneousStallOfThreeMembersAfterWatchingOnlyAMinute() {
    Samples[] members = {leader(), follower("m2"), follower("m3")};
    for (Samples member : members) {
      stall(member.healthy(60), 0.5).healthy(2);
    }

    assertThat(judge(cluster(members)))
        .extracting(Suspicion::cause, Suspicion::severity)
        .containsExactly(org.assertj.core.groups.Tuple.tuple(Cause.SHARED_STALL, Severity.WARNING));
  }

  /** All members compact at the same time, even if they share no hardware. */
  @Test
  void doesNotSuspectSharedHostWhenAllMembersWereCompacting() {
    Samples[] members = {leader(), follower("m2"), follower("m3")};
    for (Samples member : members) {
      member.histogram(EtcdMetric.COMPACTION_PAUSE, 50, 100).healthy(60);
      stall(member.histogram(EtcdMetric.COMPACTION_PAUSE, 70, 900), 0.5).healthy(2);
    }

    assertThat(judge(cluster(members)))
        .singleElement()
        .satisfies(only -> {
          assertThat(only.cause()).isEqualTo(Cause.SHARED_STALL);
          assertThat(only.text()).endsWith("), during a compaction");
          assertThat(Steps.flat(only.advice())).contains("--etcd-compaction-interval");
        });
  }

  @Test
  void reportsBothASharedStallAndASeparateStallOfOneMember() {
    Samples leader = leader().healthy(300);
    stall(stall(leader, 1.2).healthy(5), 1.1).healthy(3);
    Samples second = stall(follower("m2").healthy(300), 0.9).healthy(9);
    Samples third = stall(follower("m3").healthy(300), 0.9).healthy(9);

    assertThat(judge(cluster(leader, second, third)))
        .extracting(Suspicion::member, Suspicion::cause)
        .containsExactlyInAnyOrder(
            org.assertj.core.groups.Tuple.tuple(Finding.CLUSTER, Cause.SHARED_STALL),
            org.assertj.core.groups.Tuple.tuple("m1", Cause.DISK_STALL));
  }

  @Test
  void blamesEachMemberWhenStallsDoNotCoincide() {
    Samples leader = stall(leader().healthy(300), 1.2).healthy(9);
    Samples second = stall(follower("m2").healthy(305), 0.9).healthy(4);

    assertThat(judge(cluster(leader, second)))
        .extracting(Suspicion::cause)
        .containsExactly(Cause.DISK_STALL, Cause.DISK_STALL);
  }

  @Test
  void doesNotReportSharedStallIfTwoStallsOverlapOnceInTheFirstMinute() {
    Samples leader = stall(leader().healthy(50), 1.2).healthy(3);
    Samples second = stall(follower("m2").healthy(50), 0.9).healthy(3);

    assertThat(judge(cluster(leader, second)))
        .extracting(Suspicion::cause)
        .containsExactly(Cause.DISK_STALL, Cause.DISK_STALL);
  }

  @Test
  void doesNotReportSharedStallIfStallsOnlySeemToOverlapBecauseOfRarePolling() {
    Samples leader = stall(leader().healthy(300), 1.2).healthy(3);
    Samples second = follower("m2").healthy(300).fsync(0.9);
    second.second(2 * MS, 2 * MS, 2 * MS, MS).stalled(301 * SECOND, 900 * MS, 292 * SECOND);

    assertThat(judge(cluster(leader, second.healthy(3))))
        .extracting(Suspicion::cause)
        .doesNotContain(Cause.SHARED_STALL);
  }

  @Property(tries = 100)
  @Tag("slow")
  void rarelyReportsIndependentStallsAsShared(@ForAll Random random) {
    int reported = 0;
    for (int round = 0; round < 20; round++) {
      Samples[] members = {leader(), follower("m2"), follower("m3")};
      int mean = 5 + random.nextInt(40);
      for (int second = 0; second < 200; second++) {
        for (Samples member : members) {
          one(member, random, mean);
        }
      }
      reported += Facts.of(cluster(members)).sharedStalls().recent().isEmpty() ? 0 : 1;
    }
    assertThat(reported).isLessThan(5);
  }

  @Test
  void reportsDisksThatOftenStallTogether() {
    Samples[] members = {leader(), follower("m2"), follower("m3")};
    for (int i = 0; i < 20; i++) {
      for (Samples member : members) {
        stall(member.healthy(10), 0.4);
      }
    }

    assertThat(judge(cluster(members)))
        .singleElement()
        .satisfies(only ->
            assertThat(only.text())
                .startsWith("all members stalled at about")
                .contains("and 19 times before"));
  }

  private static void one(Samples member, RandomGenerator random, int mean) {
    if (random.nextInt(mean) == 0) {
      stall(member, 0.3);
    } else {
      member.healthy(1);
    }
  }

  /**
   * Simulates one second with an fdatasync stall of the given length. The metrics show the stall at
   * the end of that second.
   */
  private static Samples stall(Samples member, double seconds) {
    member.fsync(seconds).healthy(1);
    return member.stalled(
        member.seconds() * SECOND,
        Math.round(seconds * 1e9),
        (member.seconds() - 1) * SECOND - 2 * MS);
  }
}
