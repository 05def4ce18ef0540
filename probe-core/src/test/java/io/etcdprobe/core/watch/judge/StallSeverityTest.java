package io.etcdprobe.core.watch.judge;

import static io.etcdprobe.core.watch.judge.Samples.MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.StallSeverity;
import io.etcdprobe.core.watch.judge.Samples.Stop;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a stall's severity depends on its length, regardless of its cause. */
class StallSeverityTest {

  private static final Stop[] NONE = {};
  private static final ElectionTiming TOLD = ElectionTiming.DEFAULT;

  /** The reported severity, or NONE if nothing is reported. */
  private enum Reported {
    NONE,
    INFO,
    WARNING,
    CRITICAL
  }

  private static Reported severity(Cause cause, List<Suspicion> suspicions) {
    return suspicions.stream()
        .filter(suspicion -> suspicion.cause() == cause)
        .map(suspicion -> Reported.valueOf(suspicion.severity().name()))
        .max(Comparator.naturalOrder())
        .orElse(Reported.NONE);
  }

  @ParameterizedTest
  @CsvSource({
    // Columns: longest stall in seconds, number of stalls, whether the member was the leader,
    // whether other voters exist, expected severity
    "0.199, 1, true, SOME, NONE",
    "0.2, 1, true, SOME, INFO",
    "0.2, 1, false, SOME, INFO",
    "0.2, 2, false, SOME, WARNING",
    "0.2, 2, true, SOME, WARNING",
    "0.449, 1, true, SOME, INFO",
    "0.45, 1, true, SOME, WARNING",
    "0.45, 1, false, SOME, WARNING",
    "0.881, 1, true, SOME, WARNING",
    "0.883, 1, true, SOME, CRITICAL",
    "0.9, 1, true, SOME, CRITICAL",
    "0.9, 1, false, SOME, WARNING",
    "5, 9, false, SOME, WARNING",
    "5, 9, true, NONE, WARNING",
    "5, 9, true, UNKNOWN, WARNING"
  })
  void ratesStallsByLengthCountAndRole(
      double longest,
      int count,
      boolean led,
      ClusterWindow.OtherVoters otherVoters,
      String severity) {
    StallSeverity scale = new StallSeverity(0.2, 0.9, 0.9, otherVoters);
    StallSeverity.Stalls stalls = new StallSeverity.Stalls(longest, count, led);

    assertThat(scale.reportable(stalls) ? scale.severity(stalls).name() : "NONE")
        .isEqualTo(severity);
  }

  /**
   * The probe detects pauses with a request that does not use the disk. It sends this request only
   * twice per second, so the measured length of a pause is imprecise. Therefore not every run gets
   * the expected severity.
   */
  @ParameterizedTest
  @CsvSource({
    // Columns: pause length in seconds, number of pauses, whether the member is the leader,
    // expected severity, minimum number of runs (out of 20) with that severity
    "0.15, 1, true, NONE, 20",
    "0.25, 1, true, INFO, 20",
    "0.25, 1, false, INFO, 5",
    "0.25, 2, true, WARNING, 20",
    "0.7, 1, true, WARNING, 15",
    "0.7, 1, false, WARNING, 15",
    "0.7, 3, true, WARNING, 20",
    "0.7, 3, false, WARNING, 18",
    "1.3, 1, true, CRITICAL, 19",
    "1.3, 1, false, WARNING, 20"
  })
  void givesProcessPauseTheSameSeverityAsDiskStallOfSameLength(
      double length, int count, boolean leads, Reported severity, int runs) {
    int right = 0;
    for (int seed = 0; seed < 20; seed++) {
      List<Suspicion> paused = paused(length, count, leads, new Random(seed));
      Reported reported = severity(Cause.UNRESPONSIVE, paused);
      right += reported == severity ? 1 : 0;
      assertThat(reported).as("seed %d: %s", seed, paused).isLessThanOrEqualTo(severity);
      assertThat(paused)
          .allSatisfy(suspicion -> assertThat(suspicion.member()).isEqualTo(leads ? "m1" : "m2"));
    }

    assertThat(severity(Cause.DISK_STALL, stalled(length, count, leads))).isEqualTo(severity);
    assertThat(right).isGreaterThanOrEqualTo(runs);
  }

  private static List<Suspicion> paused(double length, int count, boolean leads, Random random) {
    Stop[] stops = new Stop[count];
    for (int i = 0; i < count; i++) {
      stops[i] = Stop.at(26 + 4 * i, length);
    }
    return Samples.judge(
        Samples.cluster(
            Samples.leader().asked(40, random, leads ? stops : NONE),
            Samples.follower("m2").asked(40, random, leads ? NONE : stops),
            Samples.follower("m3").asked(40, random)));
  }

  private static List<Suspicion> stalled(double length, int count, boolean leads) {
    Samples slow = leads ? Samples.leader() : Samples.follower("m2");
    slow.healthy(24);
    for (int i = 0; i < count; i++) {
      slow.fsync(length).healthy(5);
    }
    slow.healthy(16 - 5 * count);
    return Samples.judge(
        Samples.cluster(
            leads ? slow : Samples.leader().healthy(40),
            leads ? Samples.follower("m2").healthy(40) : slow,
            Samples.follower("m3").healthy(40)));
  }

  @Test
  void reportsLengthAndNumberOfPauses() {
    assertThat(paused(0.7, 3, true, new Random(1)))
        .singleElement()
        .extracting(Suspicion::text)
        .asString()
        .containsPattern("did not respond for (at least )?0?[.0-9]+(ms|s)")
        .contains("on the leader, which delays heartbeats", "3 delays in 20s");
  }

  /**
   * A lost packet is retransmitted after 200ms, and again after another 400ms. So packet loss alone
   * can delay a single response by these times.
   */
  @ParameterizedTest
  @ValueSource(longs = {210, 230, 590})
  void doesNotMistakeOneSlowResponseForPause(long millis) {
    Samples late = Samples.follower("m2").healthy(20);
    for (int i = 0; i < 3; i++) {
      late.second(2 * MS, 3 * MS, 3 * MS, MS).lateRaft(millis * MS).healthy(5);
    }
    int seconds = late.seconds();

    assertThat(
            Samples.judge(
                Samples.cluster(
                    Samples.leader().healthy(seconds),
                    late,
                    Samples.follower("m3").healthy(seconds))))
        .noneMatch(suspicion -> suspicion.text().contains("did not respond"));
  }

  /** A link that fills up delays a response before the kernel shows the link as slow. */
  @Test
  void waitsBeforeItReportsAPauseThatRestsOnOneResponse() {
    Samples late = Samples.follower("m2").healthy(20).lateRaft(950 * MS).healthy(2);

    assertThat(
            Samples.judge(
                Samples.cluster(
                    Samples.leader().healthy(22), late, Samples.follower("m3").healthy(22))))
        .singleElement()
        .returns(Cause.UNRESPONSIVE, Suspicion::cause)
        .returns(Thresholds.LASTING_NANOS, Suspicion::afterNanos);
  }

  @Test
  void doesNotMistakeDelayedProbeForPausedMember() {
    Random random = new Random(3);
    Stop stop = Stop.at(30, 0.7);
    ClusterWindow all =
        Samples.cluster(
            Samples.leader().asked(40, random, stop),
            Samples.follower("m2").asked(40, random, stop),
            Samples.follower("m3").asked(40, random, stop));
    ClusterWindow window =
        Samples.cluster(
            Samples.follower("m2").asked(40, random, stop),
            Samples.follower("m3").asked(40, random));

    assertThat(Samples.judge(all)).noneMatch(one -> one.text().contains("did not respond"));
    assertThat(Samples.judge(window)).anyMatch(one -> one.text().contains("did not respond"));
    assertThat(Samples.judge(Samples.ownDelay(window, 400 * MS))).isEmpty();
    assertThat(Samples.judge(Samples.throttled(window, 90))).isEmpty();
  }

  @Test
  void treatsLateHeartbeatsAsStallsWhenFsyncIsFast() {
    assertThat(heartbeats(2)).isEqualTo(Reported.INFO);
    assertThat(heartbeats(3)).as("late heartbeats to two followers").isEqualTo(Reported.INFO);
    assertThat(heartbeats(4)).isEqualTo(Reported.WARNING);
    assertThat(heartbeats(1)).isEqualTo(Reported.NONE);
  }

  private static Reported heartbeats(int failures) {
    return severity(
        Cause.UNRESPONSIVE,
        Samples.judge(
            Samples.cluster(
                Samples.leader()
                    .healthy(20)
                    .value(EtcdMetric.HEARTBEAT_SEND_FAILURES, failures)
                    .healthy(3),
                Samples.follower("m2").healthy(23),
                Samples.follower("m3").healthy(23))));
  }

  @Test
  void warnsThatAStallMayTriggerAnElectionOnlyIfOtherVotersMayExist() {
    Samples alone = Samples.leader().healthy(24).fsync(1.3).healthy(5);
    ClusterWindow listed = Samples.cluster(alone);

    assertThat(Samples.judge(listed))
        .singleElement()
        .satisfies(one -> assertThat(one.severity()).isEqualTo(Severity.WARNING))
        .satisfies(one -> assertThat(one.text()).contains("every write waited"))
        .satisfies(one -> assertThat(one.text()).doesNotContain("election"));
    assertThat(Samples.judge(Samples.unlisted(listed)))
        .singleElement()
        .satisfies(one -> assertThat(one.severity()).isEqualTo(Severity.WARNING))
        .satisfies(one -> assertThat(one.text()).contains("may trigger an election"));
    assertThat(
            Samples.judge(
                Samples.unlisted(
                    Samples.cluster(alone.match("leader", 1).match("b", 1).healthy(1)))))
        .singleElement()
        .satisfies(one -> assertThat(one.severity()).isEqualTo(Severity.CRITICAL));
  }

  @Test
  void detectsPauseInSingleMemberCluster() {
    assertThat(
            Samples.judge(
                Samples.cluster(Samples.leader().asked(40, new Random(5), Stop.at(30, 1.3)))))
        .singleElement()
        .satisfies(one -> assertThat(one.cause()).isEqualTo(Cause.UNRESPONSIVE))
        .satisfies(one -> assertThat(one.text()).contains("every write waited"));
  }

  @Test
  void saysThatItAssumesDefaultTimeoutsOnlyIfTheRealOnesAreUnknown() {
    ClusterWindow given = Samples.cluster(Samples.leader().healthy(24).fsync(1.3).healthy(5));
    ClusterWindow told =
        Samples.cluster(Samples.leader().timing(TOLD).healthy(24).fsync(1.3).healthy(5));

    assertThat(Samples.judge(Samples.assuming(given)))
        .singleElement()
        .satisfies(one -> assertThat(one.text()).endsWith("(assuming default timeouts)"));
    assertThat(Samples.judge(told))
        .singleElement()
        .satisfies(one -> assertThat(one.text()).doesNotContain("assuming"));
    assertThat(Samples.judge(given))
        .singleElement()
        .satisfies(one -> assertThat(one.text()).doesNotContain("assuming"));
  }

  @Test
  void setsSeverityOfPauseFromTheMembersHeartbeatIntervalAndElectionTimeout() {
    ElectionTiming slow = new ElectionTiming(Duration.ofMillis(500), Duration.ofSeconds(5));

    assertThat(
            Samples.judge(
                Samples.cluster(
                    Samples.leader().timing(slow).asked(40, new Random(2), Stop.at(30, 0.8)),
                    Samples.follower("m2").timing(slow).asked(40, new Random(3)),
                    Samples.follower("m3").timing(slow).asked(40, new Random(4)))))
        .noneMatch(one -> one.severity() != Severity.INFO);
  }

  @Test
  void reportsMemberThatDoesNotSyncItsWrites() {
    Samples flagged = Samples.leader().unsafe().healthy(20);
    Samples quiet = Samples.leader().healthy(5);
    for (int i = 0; i < 45; i++) {
      quiet.value(EtcdMetric.PROPOSALS_COMMITTED, i).second(2 * MS, 3 * MS, 3 * MS, MS);
    }
    Samples idle = Samples.leader().value(EtcdMetric.PROPOSALS_COMMITTED, 7).healthy(5);
    for (int i = 0; i < 45; i++) {
      idle.second(2 * MS, 3 * MS, 3 * MS, MS);
    }

    assertThat(Samples.judge(Samples.cluster(flagged)))
        .extracting(one -> one.cause() + " " + one.severity())
        .containsExactly("NOT_DURABLE WARNING");
    assertThat(Samples.judge(Samples.cluster(quiet)))
        .extracting(one -> one.cause() + " " + one.severity())
        .containsExactly("NOT_DURABLE WARNING");
    assertThat(Samples.judge(Samples.cluster(idle))).isEmpty();
  }

  /**
   * m1 loses the leadership because of several short stalls. Its longest stall happens after that.
   */
  @ParameterizedTest
  @ValueSource(ints = {5, 30})
  void callsAMemberThePreviousLeaderWhenItStallsAfterLosingLeadership(int secondsSinceElection) {
    Samples slow = Samples.leader().healthy(10).fsync(0.5).healthy(1).fsync(0.5).healthy(1);
    slow.state("StateFollower", "m2").healthy(secondsSinceElection + 5).fsync(4.1).healthy(2);
    Samples next = Samples.follower("m2").healthy(12).state("StateLeader", "m2");
    Samples other = Samples.follower("m3").healthy(12).state("StateFollower", "m2");
    int left = slow.seconds() - 12;

    assertThat(Samples.judge(Samples.cluster(slow, next.healthy(left), other.healthy(left))))
        .filteredOn(suspicion -> suspicion.cause() == Cause.DISK_STALL)
        .singleElement()
        .extracting(Suspicion::text)
        .asString()
        .contains("on the previous leader, long enough to trigger an election (900ms)");
  }

  /**
   * The stall began before the probe first polled the member. So the probe cannot know whether the
   * member was the leader at that time.
   */
  @Test
  void saysNeitherLeaderNorFollowerIfStallBeganBeforeTheFirstPoll() {
    Samples slow = Samples.follower("m2").healthy(2).fsync(4.1).healthy(4);

    assertThat(
            Samples.judge(
                Samples.cluster(
                    Samples.leader().healthy(6), slow, Samples.follower("m3").healthy(6))))
        .filteredOn(suspicion -> suspicion.cause() == Cause.DISK_STALL)
        .singleElement()
        .extracting(Suspicion::text)
        .asString()
        .startsWith("fsync took 4.1s, long enough to trigger an election (900ms)");
  }

  @Test
  void saysThatTheStallWasOnAFollowerIfTheMemberWasNeverLeader() {
    assertThat(stalled(1.3, 1, false))
        .extracting(Suspicion::text)
        .anyMatch(text -> text.contains("on a follower, long enough to trigger an election if"));
  }
}
