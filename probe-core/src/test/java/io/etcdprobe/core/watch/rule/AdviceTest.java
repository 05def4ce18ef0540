package io.etcdprobe.core.watch.rule;

import static io.etcdprobe.core.watch.judge.Samples.MS;
import static io.etcdprobe.core.watch.judge.Samples.cluster;
import static io.etcdprobe.core.watch.judge.Samples.follower;
import static io.etcdprobe.core.watch.judge.Samples.leader;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.member.EtcdMetric;
import io.etcdprobe.core.watch.member.ReadError;
import org.junit.jupiter.api.Test;

/** The advice of findings: it harms no member, and covers the causes that the finding names. */
class AdviceTest {

  private static Suspicion only(Samples... members) {
    assertThat(Samples.judge(cluster(members))).hasSize(1);
    return Samples.judge(cluster(members)).getFirst();
  }

  private static Samples slow(Samples member) {
    member.healthy(10);
    for (int second = 0; second < 8; second++) {
      for (int i = 0; i < 8; i++) {
        member.fsync(0.05);
      }
      member.second(2 * MS, 60 * MS, 4 * MS, MS);
    }
    return member;
  }

  @Test
  void shouldNotAddWritesToADiskThatStalls() {
    Samples well = follower("m3").healthy(26);

    assertThat(
            only(leader().healthy(26), follower("m2").healthy(24).fsync(1.5).healthy(2), well)
                .advice())
        .isEqualTo(
            "check who else writes to the disk of m2 or to its storage, and whether it is"
                + " throttled or out of burst credits; then measure it at a quiet hour with"
                + " etcd-probe disk --no-burst");
    assertThat(
            only(leader().healthy(24).fsync(1.5).healthy(2), follower("m2").healthy(26), well)
                .advice())
        .isEqualTo(
            "move the leadership away first (etcdctl move-leader); check who else writes to the"
                + " disk of m1 or to its storage, and whether it is throttled or out of burst"
                + " credits; then measure it at a quiet hour with etcd-probe disk --no-burst");
  }

  @Test
  void shouldNotMeasureASlowDiskWhileItsMemberLeads() {
    String measure = "then measure it at a quiet hour with etcd-probe disk --no-burst";

    assertThat(only(slow(leader()), follower("m2").healthy(18), follower("m3").healthy(18)))
        .satisfies(one -> assertThat(one.cause()).isEqualTo(Cause.DISK_SLOW))
        .extracting(Suspicion::advice)
        .asString()
        .endsWith(measure + ", once another member leads (etcdctl move-leader)");
    assertThat(only(leader().healthy(18), slow(follower("m2")), follower("m3").healthy(18)))
        .extracting(Suspicion::advice)
        .asString()
        .endsWith(measure);
    assertThat(only(slow(leader()))).extracting(Suspicion::advice).asString().endsWith(measure);
  }

  @Test
  void shouldCoverWhatMakesHeartbeatsLateBesidesTheProcessor() {
    Samples late = leader().healthy(20).value(EtcdMetric.HEARTBEAT_SEND_FAILURES, 8).healthy(3);

    Suspicion found = only(late, follower("m2").healthy(23), follower("m3").healthy(23));

    assertThat(found.text()).contains("waits for a processor, a write or its log");
    assertThat(found.advice()).contains("CPU quota", "disk", "the target of etcd's log");
  }

  @Test
  void shouldThinkOfAFullVolumeWhenAMemberIsDown() {
    Samples down = follower("m2").healthy(20).silent(ReadError.Kind.REFUSED, 3);

    assertThat(only(leader().healthy(23), down, follower("m3").healthy(23)).advice())
        .contains("the space on its volume");
  }
}
