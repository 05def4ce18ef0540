package io.etcdprobe.core.watch.judge;

import static io.etcdprobe.core.watch.judge.Samples.MS;
import static io.etcdprobe.core.watch.judge.Samples.SECOND;
import static io.etcdprobe.core.watch.judge.Samples.cluster;
import static io.etcdprobe.core.watch.judge.Samples.follower;
import static io.etcdprobe.core.watch.judge.Samples.leader;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Impact;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.Assessment;
import io.etcdprobe.core.member.Alarm;
import io.etcdprobe.core.member.Buckets;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.RecordedFinding;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.testing.RecordBuilder;
import io.etcdprobe.testing.Steps;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterJudgeTest {

  @Test
  void findsNothingInHealthyCluster() {
    assertThat(judge(leader().healthy(30), follower("m2").healthy(30), follower("m3").healthy(30)))
        .isEmpty();
  }

  @Property(tries = 200)
  void doesNotWarnAboutNormalVariationInLatency(@ForAll Random random) {
    Samples[] members = {leader(), follower("m2"), follower("m3")};
    for (int second = 0; second < 40; second++) {
      for (Samples member : members) {
        for (int i = 0; i < 10; i++) {
          member.fsync(random.nextInt(60) == 0 ? 0.012 : 0.0005 + random.nextDouble() * 0.003);
          member.commit(0.001 + random.nextDouble() * 0.02);
        }
        member.second(
            (1 + random.nextInt(15)) * MS,
            (2 + random.nextInt(25)) * MS,
            (1 + random.nextInt(25)) * MS,
            (1 + random.nextInt(10)) * MS);
      }
    }
    assertThat(judge(members))
        .noneMatch(suspicion -> suspicion.severity().compareTo(Severity.INFO) > 0);
  }

  @ParameterizedTest
  @CsvSource({
    "0.15, NONE",
    "0.30, INFO",
    "0.60, WARNING",
    "0.95, CRITICAL",
    "1.50, CRITICAL",
    "9.00, CRITICAL"
  })
  void setsSeverityOfSingleLeaderStallFromItsLength(double seconds, String severity) {
    Samples leader = leader().healthy(20).fsync(seconds).healthy(3);

    List<Suspicion> found = judge(leader, follower("m2").healthy(23), follower("m3").healthy(23));

    if (severity.equals("NONE")) {
      assertThat(found).isEmpty();
    } else {
      assertThat(found)
          .singleElement()
          .satisfies(suspicion -> {
            assertThat(suspicion.member()).isEqualTo("m1");
            assertThat(suspicion.cause()).isEqualTo(Cause.DISK_STALL);
            assertThat(suspicion.severity()).isEqualTo(Severity.valueOf(severity));
          });
    }
  }

  @Test
  void warnsAboutGrowingStallsBeforeTheyTriggerAnElection() {
    Samples leader =
        leader().healthy(10).fsync(0.2).healthy(4).fsync(0.3).healthy(4).fsync(0.4).healthy(2);

    assertThat(judge(leader, follower("m2").healthy(20), follower("m3").healthy(20)))
        .singleElement()
        .satisfies(suspicion -> assertThat(suspicion.severity()).isEqualTo(Severity.WARNING))
        .satisfies(suspicion -> assertThat(suspicion.text()).contains("400ms", "3 stalls in 20s"));
  }

  @Test
  void ratesFollowerStallAsWarningNotCritical() {
    Samples slow = follower("m2").healthy(20).fsync(1.5).healthy(3);

    assertThat(judge(leader().healthy(23), slow, follower("m3").healthy(23)))
        .singleElement()
        .satisfies(suspicion -> assertThat(suspicion.member()).isEqualTo("m2"))
        .satisfies(suspicion -> assertThat(suspicion.severity()).isEqualTo(Severity.WARNING));
  }

  /** etcd records a stall when it ends, and by then another member may be the leader. */
  @ParameterizedTest
  @CsvSource({"StateFollower, m2, CRITICAL", "StateLeader, leader, CRITICAL"})
  void ratesStallThatTriggeredAnElectionAsCritical(
      String state, String leaderId, Severity severity) {
    Samples deposed = leader().healthy(20).second(2 * MS, 900 * MS, 900 * MS, MS);
    deposed.second(2 * MS, 900 * MS, 900 * MS, MS).state(state, leaderId).fsync(2.5).healthy(3);

    assertThat(judge(deposed, follower("m2").healthy(25), follower("m3").healthy(25)))
        .filteredOn(suspicion -> suspicion.cause() == Cause.DISK_STALL)
        .singleElement()
        .satisfies(suspicion -> assertThat(suspicion.severity()).isEqualTo(severity))
        .satisfies(suspicion ->
            assertThat(suspicion.text()).contains("long enough to trigger an election"));
  }

  @Test
  void detectsStallAmongThousandsOfFastFsyncs() {
    Samples leader = leader();
    for (int second = 0; second < 30; second++) {
      for (int i = 0; i < 1000; i++) {
        leader.fsync(0.0001);
      }
      leader.fsync(second == 20 ? 0.95 : 0.0001).second(2 * MS, 2 * MS, 3 * MS, MS);
    }
    Samples polled = leader.polledEvery(8);

    assertThat(judge(polled, follower("m2").healthy(30), follower("m3").healthy(30)))
        .singleElement()
        .satisfies(suspicion -> assertThat(suspicion.cause()).isEqualTo(Cause.DISK_STALL))
        .satisfies(suspicion -> assertThat(suspicion.severity()).isEqualTo(Severity.CRITICAL));
  }

  @Test
  void doesNotOverestimateStallAmongManyFastFsyncs() {
    Samples leader = leader();
    for (int second = 0; second < 30; second++) {
      for (int i = 0; i < 500; i++) {
        leader.fsync(0.00095);
      }
      leader.fsync(second == 25 ? 0.55 : 0.00095).second(2 * MS, 2 * MS, 3 * MS, MS);
    }
    Samples polled = leader.polledEvery(2);

    assertThat(judge(polled, follower("m2").healthy(30), follower("m3").healthy(30)))
        .singleElement()
        .satisfies(suspicion -> assertThat(suspicion.severity()).isEqualTo(Severity.WARNING));
  }

  /** On a throttled volume most fsyncs are fast, but the Raft loop is blocked 80% of the time. */
  @Test
  void warnsAboutIntermittentlySlowDisk() {
    Samples slow = leader();
    for (int second = 0; second < 30; second++) {
      for (int i = 0; i < 20; i++) {
        slow.fsync(i % 4 == 0 ? 0.15 : 0.002);
      }
      slow.second(2 * MS, 60 * MS, 4 * MS, MS);
    }

    assertThat(judge(slow, follower("m2").healthy(30), follower("m3").healthy(30)))
        .anySatisfy(suspicion -> {
          assertThat(suspicion.cause()).isEqualTo(Cause.DISK_SLOW);
          assertThat(suspicion.severity()).isEqualTo(Severity.WARNING);
        });
  }

  @Test
  void ignoresOldStall() {
    Samples leader = leader().healthy(5).fsync(1.5).healthy(25);

    assertThat(judge(leader, follower("m2").healthy(30), follower("m3").healthy(30))).isEmpty();
  }

  @Test
  void ignoresSlowFsyncDuringStartup() {
    Samples restarted = follower("m2").healthy(20).restart().fsync(2).healthy(3);

    assertThat(judge(leader().healthy(23), restarted, follower("m3").healthy(23))).isEmpty();
  }

  @Test
  void detectsSlowDiskWithinSeconds() {
    Samples slow = follower("m3").healthy(20);
    for (int second = 0; second < 4; second++) {
      for (int i = 0; i < 8; i++) {
        slow.fsync(0.05);
      }
      slow.second(2 * MS, 60 * MS, 4 * MS, MS);
    }

    assertThat(judge(leader().healthy(24), follower("m2").healthy(24), slow))
        .singleElement()
        .satisfies(suspicion -> assertThat(suspicion.cause()).isEqualTo(Cause.DISK_SLOW))
        .satisfies(suspicion -> assertThat(suspicion.member()).isEqualTo("m3"))
        .satisfies(suspicion -> assertThat(suspicion.severity()).isEqualTo(Severity.WARNING));
  }

  @Test
  void blamesLeadersSlowDiskInsteadOfTheNetwork() {
    Samples slow = leader().healthy(20);
    Samples second = follower("m2").healthy(20);
    Samples third = follower("m3").healthy(20);
    for (int i = 0; i < 6; i++) {
      slow.fsync(0.15).fsync(0.15).fsync(0.15).fsync(0.15).second(2 * MS, 300 * MS, 150 * MS, MS);
      second.fsync(0.001).second(2 * MS, 300 * MS, 170 * MS, MS);
      third.fsync(0.001).second(2 * MS, 300 * MS, 170 * MS, MS);
    }

    assertThat(judge(slow, second, third))
        .extracting(Suspicion::member, Suspicion::cause, Suspicion::severity)
        .containsExactly(
            org.assertj.core.groups.Tuple.tuple("m1", Cause.DISK_SLOW, Severity.CRITICAL));
  }

  @Test
  void reportsSlowResponsesWhenRequestsThatDoNotUseTheDiskAreSlow() {
    Samples starved = leader().healthy(20);
    for (int i = 0; i < 8; i++) {
      starved.fsync(0.12).fsync(0.09).fsync(0.1).fsync(0.2);
      starved.second(250 * MS, 900 * MS, 700 * MS, 300 * MS);
    }

    assertThat(judge(starved, follower("m2").healthy(28), follower("m3").healthy(28)))
        .singleElement()
        .satisfies(suspicion -> assertThat(suspicion.cause()).isEqualTo(Cause.UNRESPONSIVE))
        .satisfies(suspicion -> assertThat(suspicion.member()).isEqualTo("m1"));
  }

  @Test
  void distinguishesProcessPauseFromDiskStall() {
    Samples paused = leader().healthy(20).fsync(1.4).second(1400 * MS, 1500 * MS, 1500 * MS, MS);

    assertThat(judge(paused.healthy(2), follower("m2").healthy(23), follower("m3").healthy(23)))
        .extracting(Suspicion::cause)
        .containsExactly(Cause.UNRESPONSIVE);
  }

  @Test
  void distinguishesHangingMemberFromDownMember() {
    assertThat(
            judge(
                leader().healthy(23),
                follower("m2").healthy(20).silent(ReadError.Kind.TIMEOUT, 3),
                follower("m3").healthy(23)))
        .extracting(Suspicion::member, Suspicion::cause, Suspicion::severity)
        .containsExactly(
            org.assertj.core.groups.Tuple.tuple("m2", Cause.UNRESPONSIVE, Severity.CRITICAL));
    assertThat(
            judge(
                leader().healthy(23),
                follower("m2").healthy(20).silent(ReadError.Kind.REFUSED, 3),
                follower("m3").healthy(23)))
        .extracting(Suspicion::member, Suspicion::cause, Suspicion::severity)
        .containsExactly(
            org.assertj.core.groups.Tuple.tuple("m2", Cause.MEMBER_DOWN, Severity.CRITICAL));
  }

  @Test
  void doesNotBlameMemberForTimeoutsWhileProbeWasPaused() {
    ClusterWindow alone = cluster(leader().healthy(20).silent(ReadError.Kind.TIMEOUT, 3));

    assertThat(Samples.judge(alone)).extracting(Suspicion::cause).contains(Cause.UNRESPONSIVE);
    assertThat(Samples.judge(Samples.ownDelay(alone, 2_500 * MS))).isEmpty();
  }

  @Test
  void doesNotBlameAMemberIfTheRequestTimeoutIsUnrealisticallyShort() {
    ClusterWindow window = cluster(leader().healthy(20).silent(ReadError.Kind.TIMEOUT, 3));
    MemberWindow member = window.members().getFirst();
    List<ReadResult<RaftReading>> hurried =
        member.raft().stream()
            .map(result ->
                new ReadResult<>(
                    result.startNanos(), result.startNanos() + MS, result.answer(), result.error()))
            .toList();

    assertThat(Facts.of(window).of(member).unresponsive()).isTrue();
    ClusterWindow changed =
        RecordBuilder.from(window)
            .with("members", List.of(RecordBuilder.from(member).with("raft", hurried).build()))
            .build();
    assertThat(Facts.of(changed).of(member).unresponsive()).isFalse();
  }

  @Test
  void blamesUnresponsiveMemberIfProbePauseEndedBeforeTheTimeouts() {
    ClusterWindow window =
        cluster(
            leader().asked(23, new Random(1)),
            follower("m2").healthy(20).silent(ReadError.Kind.TIMEOUT, 3),
            follower("m3").asked(23, new Random(2)));

    assertThat(Samples.judge(Samples.ownDelay(window, 2_500 * MS, window.nowNanos() - 5_000 * MS)))
        .extracting(Suspicion::member, Suspicion::cause)
        .containsExactly(org.assertj.core.groups.Tuple.tuple("m2", Cause.UNRESPONSIVE));
  }

  @Test
  void doesNotCountLearnerAsAvailableVoter() {
    assertThat(
            judge(
                leader().healthy(23),
                follower("m2").healthy(20).silent(ReadError.Kind.REFUSED, 3),
                follower("m3").healthy(23),
                follower("m4").learner().healthy(23)))
        .singleElement()
        .satisfies(suspicion -> assertThat(suspicion.severity()).isEqualTo(Severity.CRITICAL))
        .satisfies(
            suspicion -> assertThat(suspicion.text()).contains("2 of 3 members are available"));
  }

  @Test
  void ratesDownLearnerOnlyAsWarning() {
    for (ReadError.Kind kind : List.of(ReadError.Kind.REFUSED, ReadError.Kind.TIMEOUT)) {
      assertThat(judge(leader().healthy(23), follower("m2").learner().healthy(20).silent(kind, 3)))
          .extracting(Suspicion::member, Suspicion::severity)
          .containsExactly(org.assertj.core.groups.Tuple.tuple("m2", Severity.WARNING));
    }
  }

  /**
   * During a brief election, a member reports that it has no leader. So one such response does not
   * prove a partition.
   */
  @Test
  void doesNotReportPartitionAfterSingleResponseWithoutLeader() {
    Samples once = follower("m2").healthy(20).state("StateFollower", "0").healthy(1).unwatched(2);
    Samples twice = follower("m2").healthy(20).state("StateFollower", "0").healthy(3);

    assertThat(judge(leader().healthy(23), once, follower("m3").healthy(23))).isEmpty();
    assertThat(judge(leader().healthy(23), twice, follower("m3").healthy(23)))
        .extracting(Suspicion::cause)
        .containsExactly(Cause.NETWORK_PARTITION);
  }

  @Test
  void ratesUnresponsiveMemberAsCriticalIfItIsLeaderOrDelaysRequests() {
    Samples[] five = {
      leader().healthy(20).silent(ReadError.Kind.TIMEOUT, 2),
      follower("m2").healthy(22),
      follower("m3").healthy(22),
      follower("m4").healthy(22),
      follower("m5").healthy(22)
    };
    assertThat(judge(five))
        .extracting(Suspicion::cause, Suspicion::severity)
        .containsExactly(
            org.assertj.core.groups.Tuple.tuple(Cause.UNRESPONSIVE, Severity.CRITICAL));

    five[1] = follower("m2").healthy(20).state("StateLeader", "m2").healthy(2);
    assertThat(judge(five))
        .extracting(Suspicion::cause, Suspicion::severity)
        .containsExactly(org.assertj.core.groups.Tuple.tuple(Cause.UNRESPONSIVE, Severity.WARNING));

    five[0].silent(ReadError.Kind.TIMEOUT, 1);
    assertThat(judge(five)).extracting(Suspicion::severity).containsExactly(Severity.CRITICAL);
  }

  @Test
  void reportsNothingWhenQuotaIsDisabled() {
    Samples leader = leader().value(EtcdMetric.QUOTA, -1).value(EtcdMetric.DB_SIZE, 5e9);

    assertThat(judge(leader.value(EtcdMetric.DB_IN_USE, 4.9e9).healthy(20))).isEmpty();
  }

  @Test
  void ratesDownMemberAsWarningIfClusterCanSurviveOneMoreFailure() {
    Samples down = follower("m2").healthy(20).silent(ReadError.Kind.REFUSED, 3);

    assertThat(
            judge(
                leader().healthy(23),
                down,
                follower("m3").healthy(23),
                follower("m4").healthy(23),
                follower("m5").healthy(23)))
        .extracting(Suspicion::severity)
        .containsExactly(Severity.WARNING);
  }

  @Test
  void reportsNoLeaderWhenQuorumIsLost() {
    Samples left = follower("m3").healthy(20).state("StateCandidate", "0").healthy(4);

    assertThat(
            judge(
                leader().healthy(20).silent(ReadError.Kind.REFUSED, 4),
                follower("m2").healthy(20).silent(ReadError.Kind.REFUSED, 4),
                left))
        .extracting(Suspicion::member, Suspicion::cause)
        .containsExactlyInAnyOrder(
            org.assertj.core.groups.Tuple.tuple("m1", Cause.MEMBER_DOWN),
            org.assertj.core.groups.Tuple.tuple("m2", Cause.MEMBER_DOWN),
            org.assertj.core.groups.Tuple.tuple("cluster", Cause.NO_LEADER));
  }

  @Test
  void doesNotAdviseMovingLeadershipInSingleMemberCluster() {
    List<Suspicion> alone =
        new ArrayList<>(Samples.judge(cluster(leader().healthy(24).fsync(1.5).healthy(2))));
    alone.addAll(Samples.judge(cluster(leader().healthy(24).hanging(4))));

    assertThat(alone).extracting(Suspicion::cause).contains(Cause.DISK_STALL, Cause.WRITES_STALLED);
    assertThat(alone).noneMatch(one -> Steps.flat(one.advice()).contains("move-leader"));
  }

  @Test
  void reportsMemberThatIsPartitionedFromItsPeers() {
    Samples cutOff = follower("m2").healthy(20).state("StateCandidate", "0").healthy(4);

    assertThat(judge(leader().healthy(24), cutOff, follower("m3").healthy(24)))
        .extracting(Suspicion::member, Suspicion::cause)
        .containsExactly(org.assertj.core.groups.Tuple.tuple("m2", Cause.NETWORK_PARTITION));
  }

  @ParameterizedTest
  @CsvSource({
    "m2,NETWORK_MTU,false",
    "m1,NETWORK_MTU,false",
    "m3,NETWORK_MTU,true",
    "m2,NETWORK_LOSS,true",
  })
  void doesNotReportPartitionIfAnMtuProblemExplainsTheLostLeader(
      String member, Cause cause, boolean cutOff) {
    Samples candidate = follower("m2").healthy(20).state("StateCandidate", "0").healthy(4);
    ClusterWindow window = cluster(leader().healthy(24), candidate, follower("m3").healthy(24));
    Finding found =
        new Finding(member, cause, Severity.WARNING, Instant.EPOCH, "", List.of(), List.of());

    assertThat(Samples.judge(window, List.of(found)))
        .extracting(Suspicion::cause)
        .isEqualTo(cutOff ? List.of(Cause.NETWORK_PARTITION) : List.of());
  }

  /**
   * m2 has lost its leader. Earlier responses from the other members do not prove that they still
   * have a leader, because an election may have started since then.
   */
  @ParameterizedTest
  @CsvSource({
    // Columns: seconds of recent responses from the leader, seconds of recent responses from the
    // other follower, and whether a partition is reported
    "0, 0, false",
    "1, 0, false",
    "0, 1, false",
    "1, 1, true"
  })
  void doesNotReportPartitionBasedOnStaleResponses(int leader, int other, boolean cutOff) {
    Samples candidate = follower("m2").healthy(20).state("StateCandidate", "0").healthy(4);

    assertThat(
            judge(
                leader().healthy(20).unwatched(4 - leader).healthy(leader),
                candidate,
                follower("m3").healthy(20).unwatched(4 - other).healthy(other)))
        .extracting(Suspicion::cause)
        .isEqualTo(cutOff ? List.of(Cause.NETWORK_PARTITION) : List.of());
  }

  @Test
  void reportsFollowerWithSlowLinks() {
    Samples far = follower("m2").healthy(20);
    for (int i = 0; i < 8; i++) {
      far.fsync(0.001).second(2 * MS, 220 * MS, 205 * MS, MS);
    }

    assertThat(judge(leader().healthy(28), far, follower("m3").healthy(28)))
        .extracting(Suspicion::member, Suspicion::cause)
        .containsExactly(org.assertj.core.groups.Tuple.tuple("m2", Cause.NETWORK_SLOW));
  }

  /**
   * A probe that waits for a CPU notices a response late. This delay is included in the measured
   * read latency.
   */
  @ParameterizedTest
  @CsvSource({"30, true", "120, false"})
  void doesNotMistakeCpuStarvedProbeForSlowLinks(long ownDelay, boolean named) {
    Samples far = follower("m2").healthy(20);
    for (int i = 0; i < 8; i++) {
      far.fsync(0.001).second(2 * MS, 90 * MS, 85 * MS, MS);
    }
    ClusterWindow window = Samples.cluster(leader().healthy(28), far, follower("m3").healthy(28));

    assertThat(Samples.judge(Samples.ownDelay(window, ownDelay * MS)))
        .extracting(Suspicion::cause)
        .isEqualTo(named ? List.of(Cause.NETWORK_SLOW) : List.of());
  }

  /**
   * A linearizable read has to wait for a CPU far more often than a serializable read. So a CPU
   * shortage can make linearizable reads very slow while serializable reads are only slightly slow.
   */
  @ParameterizedTest
  @CsvSource({"1, true", "4, true", "12, false", "20, false"})
  void doesNotMistakeSaturatedCpusForSlowLinks(long alone, boolean named) {
    Samples[] members = {
      leader().healthy(20), follower("m2").healthy(20), follower("m3").healthy(20)
    };
    for (int i = 0; i < 12; i++) {
      for (Samples member : members) {
        member.fsync(0.008).second(2 * MS, 100 * MS, 89 * MS, alone * MS);
      }
    }

    assertThat(judge(members))
        .extracting(Suspicion::cause)
        .isEqualTo(named ? List.of(Cause.NETWORK_SLOW) : List.of());
  }

  /** The probe runs as a sidecar next to m2 and polls the other members only every 5s. */
  @ParameterizedTest
  @CsvSource({"405, m1", "3, m2"})
  void blamesLeaderOnlyIfReadsThroughTheOtherFollowerAreAlsoSlow(long millis, String named) {
    Samples[] members = {
      leader().healthy(20), follower("m2").healthy(20), follower("m3").healthy(20)
    };
    for (int i = 0; i < 8; i++) {
      members[0].fsync(0.001).second(2 * MS, 210 * MS, 205 * MS, MS);
      members[1].fsync(0.001).second(2 * MS, 410 * MS, 405 * MS, MS);
      members[2].fsync(0.001).second(2 * MS, millis * MS, millis * MS, MS);
    }
    members[0].polledEvery(5);
    members[2].polledEvery(5);

    assertThat(judge(members))
        .extracting(Suspicion::member, Suspicion::cause)
        .containsExactly(org.assertj.core.groups.Tuple.tuple(named, Cause.NETWORK_SLOW));
  }

  @Test
  void blamesLeaderWhenAllLinksToItAreSlow() {
    Samples[] members = {
      leader().healthy(20), follower("m2").healthy(20), follower("m3").healthy(20)
    };
    for (int i = 0; i < 8; i++) {
      members[0].fsync(0.001).second(2 * MS, 210 * MS, 205 * MS, MS);
      members[1].fsync(0.001).second(2 * MS, 410 * MS, 405 * MS, MS);
      members[2].fsync(0.001).second(2 * MS, 410 * MS, 405 * MS, MS);
    }

    assertThat(judge(members))
        .extracting(Suspicion::member, Suspicion::cause)
        .containsExactly(org.assertj.core.groups.Tuple.tuple("m1", Cause.NETWORK_SLOW));
  }

  @Test
  void distinguishesPacketLossFromSlowLink() {
    Samples lossy = follower("m3").healthy(20);
    for (int i = 0; i < 20; i++) {
      long late = i % 4 == 0 ? 210 * MS : 3 * MS;
      lossy.fsync(0.001).second(2 * MS, 4 * MS, late, MS);
    }

    assertThat(judge(leader().healthy(40), follower("m2").healthy(40), lossy))
        .extracting(Suspicion::member, Suspicion::cause)
        .containsExactly(org.assertj.core.groups.Tuple.tuple("m3", Cause.NETWORK_LOSS));
  }

  @Test
  void detectsPacketLossThatDelaysMostRequests() {
    Samples lossy = follower("m3").healthy(20);
    for (long late : List.of(70, 640, 5, 1560, 690, 210, 80, 900)) {
      lossy.fsync(0.001).second(2 * MS, late * MS, late * MS, MS);
    }

    assertThat(judge(leader().healthy(28), follower("m2").healthy(28), lossy))
        .extracting(Suspicion::member, Suspicion::cause)
        .containsExactly(org.assertj.core.groups.Tuple.tuple("m3", Cause.NETWORK_LOSS));
  }

  @Test
  void reportsSlowLinksDespiteOneLateHeartbeat() {
    Samples[] members = {
      leader().healthy(20).value(EtcdMetric.HEARTBEAT_SEND_FAILURES, 2),
      follower("m2").healthy(20),
      follower("m3").healthy(20)
    };
    for (int i = 0; i < 8; i++) {
      for (Samples member : members) {
        member.fsync(0.001).second(2 * MS, 210 * MS, 205 * MS, MS);
      }
    }

    assertThat(judge(members))
        .extracting(suspicion -> suspicion.member() + " " + suspicion.cause())
        .containsExactlyInAnyOrder("m1 UNRESPONSIVE", "m1 NETWORK_SLOW");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 5, 8, 9, 10, 11, 12, 15})
  void doesNotMistakeWalReplayForCpuStarvation(int secondsAgo) {
    Samples back = follower("m3").healthy(20).silent(ReadError.Kind.REFUSED, 5).restart();
    back.silent(ReadError.Kind.TIMEOUT, 6).second(800 * MS, 4 * MS, 3 * MS, MS).healthy(secondsAgo);
    int seconds = back.seconds();

    assertThat(judge(leader().healthy(seconds), follower("m2").healthy(seconds), back)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"3, 70, false", "12, 45, false", "12, 70, true"})
  void reportsMemberWhoseResponsesAreMostlyHalfAHeartbeatLate(
      int late, long millis, boolean reported) {
    Samples slow = follower("m3").healthy(32 - late);
    for (int i = 0; i < late; i++) {
      slow.fsync(0.001).second(millis * MS, 4 * MS, 3 * MS, MS);
    }

    assertThat(judge(leader().healthy(32), follower("m2").healthy(32), slow))
        .extracting(suspicion -> suspicion.cause() + " " + suspicion.severity())
        .isEqualTo(reported ? List.of("UNRESPONSIVE WARNING") : List.of());
  }

  @Test
  void doesNotMistakeOneContinuousSlowdownForPacketLoss() {
    Samples late = follower("m3").healthy(25);
    for (int i = 0; i < 5; i++) {
      late.fsync(0.001).second(2 * MS, 212 * MS, 210 * MS, MS);
    }

    assertThat(judge(leader().healthy(35), follower("m2").healthy(35), late.healthy(5))).isEmpty();
  }

  /**
   * The reads that m3 serves locally were slow at the same time as its other requests. Local reads
   * don't use the links to other members, so the cause was a busy CPU.
   */
  @Test
  void doesNotMistakePastCpuSpikeForPacketLoss() {
    Samples late = follower("m3").healthy(15);
    for (long alone : List.of(95, 3, 110, 2, 120)) {
      late.fsync(0.001).second(2 * MS, 2 * alone * MS, 2 * alone * MS, alone * MS);
    }
    late.healthy(9);

    assertThat(judge(leader().healthy(29), follower("m2").healthy(29), late)).isEmpty();
  }

  @Test
  void trustsFastReadsOverStaleRoundTripMetrics() {
    Samples[] healed = {
      leader()
          .roundTrips("m3", AlertCounterpartTest.trips(10))
          .healthy(15)
          .roundTrips("m3", AlertCounterpartTest.trips(13))
          .healthy(30)
          .roundTrips("m3", AlertCounterpartTest.trips(16))
          .healthy(10),
      follower("m2").healthy(55),
      follower("m3").healthy(55)
    };

    assertThat(judge(healed)).isEmpty();
  }

  @Test
  void trustsFastReadsOverSlowRoundTripMetricsEvenIfPollingIsRare() {
    Samples[] healed = {
      leader()
          .roundTrips("m3", AlertCounterpartTest.trips(10))
          .healthy(15)
          .roundTrips("m3", AlertCounterpartTest.trips(13))
          .healthy(30)
          .roundTrips("m3", AlertCounterpartTest.trips(16))
          .healthy(10)
          .polledEvery(4),
      follower("m2").healthy(55).polledEvery(4),
      follower("m3").healthy(55).polledEvery(4)
    };

    assertThat(judge(healed)).isEmpty();
  }

  @Test
  void ignoresFallingRoundTripTimesOfRecoveredLink() {
    Samples[] members = {
      leader().healthy(55),
      follower("m2")
          .roundTrips("m3", tripsOf(0.2, 0.2, 0.2))
          .healthy(15)
          .roundTrips("m3", tripsOf(0.2, 0.2, 0.2, 0.2, 0.2))
          .healthy(30)
          .roundTrips("m3", tripsOf(0.2, 0.2, 0.2, 0.2, 0.2, 0.14))
          .healthy(10),
      follower("m3").healthy(55)
    };

    assertThat(judge(members)).isEmpty();
  }

  private static Buckets tripsOf(double... seconds) {
    double sum = java.util.Arrays.stream(seconds).sum();
    return Buckets.of(
        new double[] {0.05, 0.1, 0.4, Double.POSITIVE_INFINITY},
        new long[] {0, 0, seconds.length, seconds.length},
        sum);
  }

  /**
   * Returns a cluster with a slow link between the two followers. etcd's round-trip metric shows
   * the slow link twice, {@code secondsApart} seconds apart. Read requests don't use this link, so
   * they stay fast.
   */
  private static Samples[] slowTwice(int secondsApart) {
    return new Samples[] {
      leader().healthy(25 + secondsApart),
      follower("m2")
          .roundTrips("m3", AlertCounterpartTest.trips(10))
          .healthy(15)
          .roundTrips("m3", AlertCounterpartTest.trips(13))
          .healthy(secondsApart)
          .roundTrips("m3", AlertCounterpartTest.trips(16))
          .healthy(10),
      follower("m3").healthy(25 + secondsApart)
    };
  }

  /**
   * etcd records two kinds of round trips, so one brief slowdown can appear twice in its metric.
   * Two slow round trips that are only 20s apart therefore don't prove that the link is still slow.
   */
  @Test
  void ignoresRoundTripsThatWereSlowOnlyBriefly() {
    assertThat(judge(slowTwice(20))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void reportsSlowLinkBetweenFollowersFromRoundTripMetricsAlone(boolean permitted) {
    Samples[] members = slowTwice(30);
    if (!permitted) {
      List.of(members).forEach(Samples::unpermitted);
    }

    assertThat(judge(members))
        .singleElement()
        .satisfies(slow -> {
          assertThat(slow.member()).isIn("m2", "m3");
          assertThat(slow.cause()).isEqualTo(Cause.NETWORK_SLOW);
          assertThat(Measure.ONE_LINK.isIn(slow.evidence())).isTrue();
        });
  }

  @Test
  void namesTheLeaderIfMetricsGiveItsFollowerNoLeaderId() {
    Samples follower = follower("m2").healthy(2).withoutLeaderId();

    assertThat(cluster(follower, leader().healthy(2)).leaderName()).isEqualTo("m1");
    assertThat(cluster(follower).leaderName()).isEmpty();
  }

  @Test
  void countsNoMembersWhileTheFindingOfOneThatIsBackLingers() {
    ClusterJudge judge = new ClusterJudge(() -> {});
    Samples m1 = leader().healthy(10);
    Samples m2 = follower("m2").healthy(10);
    Samples m3 = follower("m3").healthy(10);
    for (int second = 0; second < 8; second++) {
      judge.evaluate(cluster(m1.healthy(1), m2.healthy(1), m3.silent(ReadError.Kind.REFUSED, 1)));
    }

    assertThat(judge.evaluate(cluster(m1.healthy(1), m2.healthy(1), m3.healthy(1))).findings())
        .extracting(each -> each.cause(), each -> each.impact().effect())
        .containsExactly(
            org.assertj.core.groups.Tuple.tuple(Cause.MEMBER_DOWN, Impact.Effect.MEMBER_BACK));
  }

  @Test
  void ignoresRoundTripsThatAPauseOfOneEndHasRaised() {
    Samples[] members = slowTwice(30);
    members[2] = follower("m3").healthy(20).lateRaft(1_000_000_000L).healthy(35);

    assertThat(judge(members)).extracting(Suspicion::cause).doesNotContain(Cause.NETWORK_SLOW);
  }

  /** etcd keeps recording the last round-trip time to a peer that is down. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void doesNotReportSlowNetworkBecausePeerIsDown(boolean gauge) {
    Samples living = follower("m2").roundTrips("m3", AlertCounterpartTest.trips(10)).healthy(15);
    if (gauge) {
      living.byLabel(EtcdMetric.ACTIVE_PEERS, Map.of("leader", 1.0, "m3", 0.0));
    }
    living.roundTrips("m3", AlertCounterpartTest.trips(13)).healthy(30);
    living.roundTrips("m3", AlertCounterpartTest.trips(16)).healthy(10);
    Samples dead = follower("m3").healthy(10).silent(ReadError.Kind.REFUSED, 45);

    assertThat(judge(leader().healthy(55), living, dead))
        .extracting(Suspicion::member, Suspicion::cause)
        .containsExactly(org.assertj.core.groups.Tuple.tuple("m3", Cause.MEMBER_DOWN));
  }

  /** m3 is running and the probe reaches it, but m2 has no connection to it. */
  @Test
  void doesNotReportDisconnectedLinkAsSlow() {
    Samples[] members = slowTwice(30);
    members[1].byLabel(EtcdMetric.ACTIVE_PEERS, Map.of("leader", 1.0, "m3", 0.0)).healthy(1);

    assertThat(judge(members)).extracting(Suspicion::cause).doesNotContain(Cause.NETWORK_SLOW);
  }

  /**
   * Half a minute after a member's links have recovered, etcd still reports the old round-trip
   * times.
   */
  @Test
  void ignoresRoundTripsOfFollowerWhoseLinksRecentlyRecovered() {
    Samples healed = follower("m2").roundTrips("m3", AlertCounterpartTest.trips(10)).healthy(15);
    healed.roundTrips("m3", AlertCounterpartTest.trips(13));
    for (int i = 0; i < 30; i++) {
      healed.fsync(0.001).second(2 * MS, 235 * MS, 230 * MS, MS);
    }
    healed.roundTrips("m3", AlertCounterpartTest.trips(16)).healthy(20);

    assertThat(judge(leader().healthy(65), healed, follower("m3").healthy(65))).isEmpty();
  }

  /**
   * Requests to a paused member have to wait. etcd reports a smoothed round-trip time, so the value
   * stays high for a minute after the pause.
   */
  @Test
  void ignoresRoundTripsToRecentlyPausedFollower() {
    Samples other = follower("m2").roundTrips("m3", AlertCounterpartTest.trips(10)).healthy(15);
    other.roundTrips("m3", AlertCounterpartTest.trips(13)).healthy(30);
    other.roundTrips("m3", AlertCounterpartTest.trips(16)).healthy(20);
    Samples paused = follower("m3").healthy(15).silent(ReadError.Kind.TIMEOUT, 5).healthy(45);

    assertThat(judge(leader().healthy(65), other, paused)).isEmpty();
  }

  /**
   * A new member opens its port before it can serve requests. Requests to it time out in that
   * period, as if it were paused.
   */
  @Test
  void doesNotMistakeStartingMemberForPausedMember() {
    Samples[] members = {
      leader().healthy(31),
      follower("m2").healthy(31),
      follower("m3").healthy(31),
      follower("m4").unwatched(25).silent(ReadError.Kind.TIMEOUT, 6)
    };
    assertThat(judge(members)).extracting(Suspicion::cause).doesNotContain(Cause.UNRESPONSIVE);

    Samples[] known = {leader().healthy(9), follower("m2").silent(ReadError.Kind.TIMEOUT, 9)};
    assertThat(judge(known))
        .as("a member that was there when the watch began")
        .extracting(Suspicion::member, Suspicion::cause)
        .contains(org.assertj.core.groups.Tuple.tuple("m2", Cause.UNRESPONSIVE));

    members[3] = follower("m4").unwatched(15).silent(ReadError.Kind.TIMEOUT, 16);
    assertThat(judge(members))
        .as("the grace period for a starting member is limited")
        .extracting(Suspicion::member, Suspicion::cause)
        .contains(org.assertj.core.groups.Tuple.tuple("m4", Cause.UNRESPONSIVE));
  }

  /**
   * A sidecar shares the CPU with its etcd member. So it gives up the CPU many times while it runs
   * the diagnosis rules.
   */
  @Test
  void yieldsTheCpuBetweenRules() {
    AtomicInteger moments = new AtomicInteger();

    new ClusterJudge(moments::incrementAndGet).evaluate(cluster(leader().healthy(28)));

    assertThat(moments).hasValueGreaterThan(10);
  }

  @ParameterizedTest
  @CsvSource({
    "m2,UNRESPONSIVE,WARNING,false",
    "m2,UNRESPONSIVE,INFO,true",
    "m2,QUOTA,CRITICAL,true",
    "m1,DISK_STALL,WARNING,false",
    "m3,DISK_STALL,CRITICAL,true",
  })
  void hidesSlowNetworkIfARecentFindingExplainsTheSlowRequests(
      String member, Cause cause, Severity severity, boolean suspected) {
    Samples far = follower("m2").healthy(20);
    for (int i = 0; i < 8; i++) {
      far.fsync(0.001).second(2 * MS, 220 * MS, 205 * MS, MS);
    }
    ClusterWindow window = cluster(leader().healthy(28), far, follower("m3").healthy(28));
    Finding found = new Finding(member, cause, severity, Instant.EPOCH, "", List.of(), List.of());

    assertThat(Samples.judge(window, List.of(found)))
        .extracting(Suspicion::cause)
        .isEqualTo(suspected ? List.of(Cause.NETWORK_SLOW) : List.of());
  }

  @Test
  void reportsDiskStallDespiteRecentCpuFinding() {
    ClusterWindow window =
        cluster(
            leader().healthy(28),
            follower("m2").healthy(25).fsync(1.5).healthy(3),
            follower("m3").healthy(28));
    Finding found =
        new Finding(
            "m2", Cause.UNRESPONSIVE, Severity.WARNING, Instant.EPOCH, "", List.of(), List.of());

    assertThat(Samples.judge(window, List.of(found)))
        .extracting(Suspicion::cause)
        .containsExactly(Cause.DISK_STALL);
  }

  @ParameterizedTest
  @CsvSource({"0.50, NONE", "0.85, WARNING", "0.96, CRITICAL"})
  void warnsBeforeQuotaIsReached(double part, String severity) {
    Samples filling =
        leader().value(EtcdMetric.DB_SIZE, part * 2e9).value(EtcdMetric.DB_IN_USE, part * 2e9);

    List<Suspicion> found =
        judge(filling.healthy(20), follower("m2").healthy(20), follower("m3").healthy(20));

    assertThat(found)
        .extracting(suspicion -> suspicion.cause() + " " + suspicion.severity())
        .isEqualTo(severity.equals("NONE") ? List.of() : List.of("QUOTA " + severity));
  }

  @Test
  void reportsAlarmForMemberThatRaisedIt() {
    assertThat(
            Samples.judge(
                cluster(
                    List.of(new Alarm("m2", "NOSPACE")),
                    List.of(),
                    leader().healthy(20),
                    follower("m2").healthy(20),
                    follower("m3").healthy(20))))
        .extracting(Suspicion::member, Suspicion::cause)
        .containsExactly(org.assertj.core.groups.Tuple.tuple("m2", Cause.ALARM));
  }

  @Test
  void reportsFlappingAfterFourLeaderChangesButNotThree() {
    Samples[] members = {
      leader().healthy(60), follower("m2").healthy(60), follower("m3").healthy(60)
    };
    List<Long> three = List.of(10 * SECOND, 20 * SECOND, 30 * SECOND);
    List<Long> four = List.of(10 * SECOND, 20 * SECOND, 30 * SECOND, 40 * SECOND);

    assertThat(Samples.judge(cluster(List.of(), three, members))).isEmpty();
    assertThat(Samples.judge(cluster(List.of(), four, members)))
        .extracting(Suspicion::cause)
        .containsExactly(Cause.LEADER_FLAPPING);
  }

  @Test
  void reportsFollowerThatIsFarBehind() {
    Samples leader = leader().match("m2", 10_000).match("m3", 1_000).healthy(20);

    assertThat(judge(leader, follower("m2").healthy(20), follower("m3").healthy(20)))
        .extracting(Suspicion::member, Suspicion::cause, Suspicion::severity)
        .containsExactly(
            org.assertj.core.groups.Tuple.tuple("m3", Cause.FOLLOWER_LAGGING, Severity.WARNING));
  }

  @Test
  void findsTheSameProblemsForAnyOrderOfMembers() {
    List<Samples> members =
        new ArrayList<>(
            List.of(
                leader().healthy(20).fsync(1.2).healthy(3),
                follower("m2").healthy(20).silent(ReadError.Kind.REFUSED, 3),
                follower("m3").healthy(23)));
    List<Suspicion> one = judge(members.toArray(Samples[]::new));
    Collections.reverse(members);

    assertThat(judge(members.toArray(Samples[]::new))).containsExactlyInAnyOrderElementsOf(one);
    assertThat(one).hasSize(2);
  }

  /**
   * The probe's test reads never use the link between two followers. The only data about that link
   * is etcd's smoothed round-trip time. After the link recovers, this value falls slowly, so it is
   * still high when reads are already fast again.
   */
  @ParameterizedTest
  @ValueSource(ints = {8, 21, 30})
  void ignoresRoundTripsOfRecoveredLinks(int secondsAgo) {
    Samples slow = follower("m2").roundTrips("m3", trips(0, 0));
    Samples other = follower("m3").roundTrips("m2", trips(0, 0));
    for (int second = 0; second < 60; second++) {
      if (second == 30) {
        slow.roundTrips("m3", trips(2, 0.12));
        other.roundTrips("m2", trips(2, 0.12));
      } else if (second == 57) {
        slow.roundTrips("m3", trips(4, 0.116));
        other.roundTrips("m2", trips(4, 0.116));
      }
      long read = second < 60 - secondsAgo ? 230 * MS : 3 * MS;
      slow.fsync(0.001).second(2 * MS, read, read, MS);
      other.fsync(0.001).second(2 * MS, 3 * MS, 3 * MS, MS);
    }

    assertThat(judge(leader().healthy(60), slow, other)).isEmpty();
  }

  private static Buckets trips(int count, double mean) {
    return Buckets.of(
        new double[] {0.1, 0.2, Double.POSITIVE_INFINITY},
        new long[] {0, count, count},
        mean * count);
  }

  /**
   * Clients and health checks send requests to a learner as to any member, and the learner rejects
   * them.
   */
  @Test
  void doesNotReportLearnerForRejectingRequests() {
    Samples refusing = refusing(follower("m3").learner());
    Samples promoted = refusing(follower("m3").learner()).promoted().healthy(10);

    assertThat(judge(leader().healthy(25), follower("m2").healthy(25), refusing)).isEmpty();
    assertThat(judge(leader().healthy(35), follower("m2").healthy(35), promoted)).isEmpty();
    assertThat(judge(leader().healthy(25), follower("m2").healthy(25), refusing(follower("m3"))))
        .extracting(Suspicion::cause)
        .containsExactly(Cause.REQUESTS_FAIL);
  }

  /**
   * The member's metrics count Unavailable errors, which may come from the probe's own requests. If
   * the probe's requests fail with a different gRPC code, the Unavailable errors must come from
   * other clients. Only then are they reported.
   */
  @ParameterizedTest
  @CsvSource({"UNAVAILABLE,false", "FORBIDDEN,true", "NO_SPACE,true"})
  void doesNotReportFailuresIfOnlyRequestsOfTheProbeFailed(ReadError.Kind kind, boolean reported) {
    Samples member =
        follower("m3")
            .byLabel(EtcdMetric.HANDLED, Map.of("OK", 100.0, "Unavailable", 10.0))
            .healthy(15)
            .byLabel(EtcdMetric.HANDLED, Map.of("OK", 124.0, "Unavailable", 40.0))
            .refusing(kind, 10);
    List<Cause> causes =
        judge(leader().healthy(25), follower("m2").healthy(25), member).stream()
            .map(Suspicion::cause)
            .toList();

    assertThat(causes.contains(Cause.REQUESTS_FAIL)).isEqualTo(reported);
  }

  private static Samples refusing(Samples member) {
    return member
        .byLabel(EtcdMetric.HANDLED, Map.of("OK", 100.0, "Unavailable", 10.0))
        .healthy(15)
        .byLabel(EtcdMetric.HANDLED, Map.of("OK", 124.0, "Unavailable", 58.0))
        .healthy(10);
  }

  private static List<Suspicion> judge(Samples... members) {
    return Samples.judge(cluster(members));
  }

  @Test
  void doesNotSayThatWritesWorkWhileTheRemainingMembersHaveNoLeader() {
    ClusterJudge judge = new ClusterJudge(() -> {});
    Samples m1 = leader().healthy(10);
    Samples m2 = follower("m2").healthy(10).state("StateCandidate", "0");
    Samples m3 = follower("m3").healthy(10).state("StateCandidate", "0");
    List<Finding> found = List.of();
    for (int second = 0; second < 12; second++) {
      found =
          judge
              .evaluate(cluster(m1.silent(ReadError.Kind.REFUSED, 1), m2.healthy(1), m3.healthy(1)))
              .findings();
    }

    assertThat(found)
        .filteredOn(each -> each.cause() == Cause.MEMBER_DOWN)
        .extracting(each -> each.impact().effect())
        .containsExactly(Impact.Effect.QUORUM_LOST);
  }

  @Test
  void letsOnlyThePresentReportSayHowManyMembersAreLeft() {
    ClusterWindow window =
        cluster(
            leader().healthy(20),
            follower("m2").healthy(20),
            follower("m3").healthy(10).silent(ReadError.Kind.REFUSED, 10));
    Finding down = new ClusterJudge(() -> {}).evaluate(window).findings().getFirst();
    Finding noLeader =
        new Finding(
            Finding.CLUSTER,
            Cause.NO_LEADER,
            Severity.CRITICAL,
            window.now(),
            "",
            List.of(),
            List.of());

    assertThat(down.impact().effect()).isEqualTo(Impact.Effect.NO_SPARE_MEMBER);
    assertThat(RecordedFinding.of(down, window.now()).finding().impact().effect().countsMembers())
        .isFalse();
    assertThat(effects(window, down)).containsExactly(Impact.Effect.NO_SPARE_MEMBER);
    assertThat(effects(window, down, noLeader)).containsExactly(Impact.Effect.QUORUM_UNKNOWN);
  }

  private static Stream<Impact.Effect> effects(ClusterWindow window, Finding... open) {
    WatchReport report = WatchReport.unknown(window.now()).withFindings(List.of(open));
    return Assessment.of(History.empty(window.now()), report).addTo(report).findings().stream()
        .flatMap(each -> Stream.ofNullable(each.impact()))
        .map(Impact::effect);
  }

  @Test
  void doesNotDateAStallFromThePollBeforeIt() {
    // The stall takes the last two seconds before a poll.
    ClusterWindow window =
        cluster(
            leader().healthy(30),
            follower("m2").healthy(29).fsync(2).healthy(1).polledEvery(5),
            follower("m3").healthy(30));
    Finding stall = new ClusterJudge(() -> {}).evaluate(window).findings().getFirst();

    assertThat(stall.cause()).isEqualTo(Cause.DISK_STALL);
    assertThat(RecordedFinding.of(stall, window.now()).from())
        .isBetween(window.now().minusMillis(2200), window.now().minusMillis(1800));
  }
}
