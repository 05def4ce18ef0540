package io.etcdprobe.core.watch.rule.raft;

import static io.etcdprobe.core.watch.judge.Samples.SECOND;
import static io.etcdprobe.core.watch.judge.Samples.cluster;
import static io.etcdprobe.core.watch.judge.Samples.follower;
import static io.etcdprobe.core.watch.judge.Samples.leader;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.testing.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the Raft rule, especially on busy, large or restarting clusters that have no fault. */
class RaftRuleTest {

  /**
   * Each restart can cause a leader change. In the worst case, the new leader is always the member
   * that restarts next.
   */
  @ParameterizedTest
  @CsvSource({"3, 4, false", "5, 8, false", "5, 9, true", "0, 4, true", "0, 3, false"})
  void doesNotReportFlappingIfEachRestartCausesOneLeaderChange(
      int restarted, int changes, boolean named) {
    Samples[] members = {leader(), follower("m2"), follower("m3"), follower("m4"), follower("m5")};
    for (int i = 0; i < members.length; i++) {
      members[i].value(EtcdMetric.PROCESS_START, i < restarted ? 20 + 5 * i : -100_000).healthy(60);
    }
    List<Long> times = LongStream.rangeClosed(1, changes).map(i -> i * SECOND).boxed().toList();

    assertThat(Samples.judge(cluster(List.of(), times, members)))
        .extracting(Suspicion::cause)
        .isEqualTo(named ? List.of(Cause.LEADER_FLAPPING) : List.of());
  }

  @ParameterizedTest
  @CsvSource({"6, false", "3, false", "2, true"})
  void doesNotCountRequestedLeadershipMovesAsLeaderFlapping(int moves, boolean flapping) {
    List<Long> changes = LongStream.rangeClosed(11, 16).map(i -> i * SECOND).boxed().toList();
    ClusterWindow window =
        RecordBuilder.from(
                cluster(
                    List.of(),
                    changes,
                    leader().healthy(60),
                    follower("m2").healthy(60),
                    follower("m3").healthy(60)))
            .with("leaderMovesNanos", changes.subList(0, moves))
            .build();

    assertThat(Samples.judge(window))
        .extracting(Suspicion::cause)
        .isEqualTo(flapping ? List.of(Cause.LEADER_FLAPPING) : List.of());
  }

  /**
   * A leader that loses its followers stays the leader for one election timeout. Its requests hang
   * during that time, as they would with a stuck Raft loop.
   */
  @Test
  void doesNotReportStuckLoopOnLeaderThatLostItsFollowers() {
    Samples left = leader().healthy(20).hanging(4);

    assertThat(
            judge(
                left,
                follower("m2").healthy(20).silent(ReadError.Kind.REFUSED, 4),
                follower("m3").healthy(20).silent(ReadError.Kind.REFUSED, 4)))
        .extracting(Suspicion::cause)
        .containsExactly(Cause.MEMBER_DOWN, Cause.MEMBER_DOWN, Cause.WRITES_STALLED);
  }

  /** At 20,000 writes per second, 1,600 entries are in flight to a member that is 80ms away. */
  @ParameterizedTest
  @CsvSource({"1600, false", "40000, true"})
  void doesNotReportLagForEntriesInFlight(int behind, boolean late) {
    Samples leader = leader();
    for (int second = 0; second < 20; second++) {
      long index = 100_000 + 20_000L * second;
      leader.committed(index).match("m2", index).match("m3", index - behind).healthy(1);
    }

    assertThat(judge(leader, follower("m2").healthy(20), follower("m3").healthy(20)))
        .extracting(Suspicion::cause)
        .isEqualTo(late ? List.of(Cause.FOLLOWER_LAGGING) : List.of());
  }

  /** The WAL is on a separate disk, and the database disk hangs. */
  @ParameterizedTest
  @CsvSource({"2, SLOW_REQUESTS WARNING", "5, RAFT_STUCK CRITICAL", "8, RAFT_STUCK CRITICAL"})
  void reportsLeaderThatStopsApplyingEntries(int seconds, String expected) {
    assertThat(judge(appliesNothing(seconds, 0.002)))
        .extracting(suspicion -> suspicion.cause() + " " + suspicion.severity())
        .containsExactly(expected);
  }

  /**
   * A disk is often slow before it hangs. The earlier finding about the slow disk must not hide the
   * hang.
   */
  @Test
  void reportsHangingWritesEvenAfterSlowDiskFinding() {
    Finding slow =
        new Finding(
            "m1", Cause.DISK_SLOW, Severity.WARNING, Instant.EPOCH, "", List.of(), List.of());

    assertThat(Samples.judge(cluster(appliesNothing(8, 0.25)), List.of(slow)))
        .extracting(suspicion -> suspicion.cause() + " " + suspicion.severity())
        .containsExactlyInAnyOrder("DISK_SLOW CRITICAL", "RAFT_STUCK CRITICAL");
  }

  private static Samples[] appliesNothing(int seconds, double commitBefore) {
    Samples leader = leader();
    for (int second = 0; second < 20 + seconds; second++) {
      leader
          .value(EtcdMetric.PROPOSALS_COMMITTED, 100 + 5 * second)
          .value(EtcdMetric.PROPOSALS_APPLIED, 100 + 5 * Math.min(second, 20))
          .fsync(0.001);
      if (second > 20) {
        leader.failing(ReadError.Kind.TIMEOUT);
      } else {
        for (int i = 0; i < 10; i++) {
          leader.commit(commitBefore);
        }
        leader.healthy(1);
      }
    }
    return new Samples[] {
      leader, follower("m2").healthy(20 + seconds), follower("m3").healthy(20 + seconds)
    };
  }

  /** On k3s without --metrics-endpoints, hanging reads are the only sign of a hanging disk. */
  @Test
  void reportsFollowerWithHangingReadsAndNoDiskMetrics() {
    Samples hangs = follower("m2").healthy(20).hanging(8).withoutMetrics("gRPC alone");

    assertThat(judge(leader().healthy(28), hangs, follower("m3").healthy(28)))
        .singleElement()
        .satisfies(one -> {
          assertThat(one.member()).isEqualTo("m2");
          assertThat(one.cause()).isEqualTo(Cause.SLOW_REQUESTS);
          assertThat(one.text()).startsWith("reads through it have timed out for 8s");
        });
  }

  private static List<Suspicion> judge(Samples... members) {
    return Samples.judge(cluster(members));
  }
}
