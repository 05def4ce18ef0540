package io.etcdprobe.core.watch.rule.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.rule.Suspicion;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadRuleTest {

  /** etcd's counter of slow applies also counts reads that were slow or failed. */
  @Test
  void describesSlowApplyCounterAsSlowRequests() {
    Samples busy =
        Samples.leader()
            .value(EtcdMetric.PROPOSALS_FAILED, 0)
            .value(EtcdMetric.SLOW_APPLY, 0)
            .healthy(10)
            .value(EtcdMetric.PROPOSALS_PENDING, 600)
            .value(EtcdMetric.PROPOSALS_FAILED, 7)
            .value(EtcdMetric.SLOW_APPLY, 5)
            .healthy(5);

    assertThat(new LoadRule().suspect(Facts.of(Samples.cluster(busy))))
        .extracting(Suspicion::text)
        .containsExactly(
            "600 proposals are pending, 7 failed and 5 requests were slow in the last 20s");
  }

  /** At 20,000 writes per second, 600 pending proposals wait only 30ms. */
  @ParameterizedTest
  @CsvSource({"20000, false", "1000, true", "0, true"})
  void ratesPendingProposalsByTheirWaitTime(int perSecond, boolean named) {
    Samples busy = Samples.leader().value(EtcdMetric.PROPOSALS_PENDING, 600);
    for (int second = 0; second < 20; second++) {
      busy.value(EtcdMetric.PROPOSALS_COMMITTED, 1e6 + second * perSecond).healthy(1);
    }

    assertThat(new LoadRule().suspect(Facts.of(Samples.cluster(busy)))).hasSize(named ? 1 : 0);
  }

  @Test
  void doesNotTakeRequestsThatWereLostWithALeaderBeforeTheWatchForOverload() {
    assertThat(afterSixFailures(2, 3)).doesNotContain(Cause.OVERLOAD, Cause.REQUESTS_FAIL);
  }

  @ParameterizedTest
  @CsvSource({"1, 3", "2, 10"})
  void reportsFailuresThatNoElectionCanExplain(int leadersSeen, int afterSeconds) {
    assertThat(afterSixFailures(leadersSeen, afterSeconds)).containsOnly(Cause.REQUESTS_FAIL);
  }

  /** etcd counts "user name not found" as FailedPrecondition. */
  @Test
  void doesNotBlameTheMemberForOurRefusedLogin() {
    Samples refusing =
        Samples.leader()
            .byLabel(EtcdMetric.HANDLED, Map.of("OK", 0.0, "FailedPrecondition", 0.0))
            .refusing(ReadError.Kind.UNAUTHENTICATED, 15)
            .byLabel(EtcdMetric.HANDLED, Map.of("OK", 7.0, "FailedPrecondition", 26.0))
            .refusing(ReadError.Kind.UNAUTHENTICATED, 10);

    assertThat(new LoadRule().suspect(Facts.of(Samples.cluster(refusing)))).isEmpty();
  }

  /** An MTU black hole makes a follower's requests fail at three writes per second. */
  @ParameterizedTest
  @CsvSource({"3, REQUESTS_FAIL, true", "600, OVERLOAD, false"})
  void callsFailuresOverloadOnlyBesideALongQueue(int pending, Cause cause, boolean asksLeader) {
    Samples failing =
        Samples.follower("m3")
            .value(EtcdMetric.PROPOSALS_PENDING, pending)
            .byLabel(EtcdMetric.HANDLED, Map.of("OK", 100.0, "Unavailable", 0.0))
            .healthy(15)
            .byLabel(EtcdMetric.HANDLED, Map.of("OK", 138.0, "Unavailable", 36.0))
            .healthy(10);

    List<Suspicion> found =
        Samples.judge(
            Samples.cluster(
                Samples.leader().healthy(25), Samples.follower("m2").healthy(25), failing));

    assertThat(found).extracting(Suspicion::member).containsOnly("m3");
    assertThat(found).extracting(Suspicion::cause).containsOnly(cause);
    assertThat(
            found.stream()
                .flatMap(each -> each.advice().stream())
                .anyMatch(step -> step.isOn("m1")))
        .isEqualTo(asksLeader);
  }

  private static List<Cause> afterSixFailures(int leadersSeen, int afterSeconds) {
    Samples leader =
        Samples.leader()
            .value(EtcdMetric.LEADER_CHANGES, leadersSeen)
            .value(EtcdMetric.PROPOSALS_FAILED, 0)
            .healthy(afterSeconds)
            .value(EtcdMetric.PROPOSALS_FAILED, 6)
            .healthy(15 - afterSeconds);
    Samples third = Samples.follower("m3").healthy(15);
    return Samples.judge(Samples.cluster(leader, Samples.follower("m2").healthy(15), third))
        .stream()
        .map(Suspicion::cause)
        .toList();
  }
}
