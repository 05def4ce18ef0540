package io.etcdprobe.core.watch.rule.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.Quorum;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Membership;
import io.etcdprobe.core.watch.window.Membership.NeverStarted;
import io.etcdprobe.testing.Steps;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests the findings about voters that are not serving yet. Also checks how many more members the
 * cluster can then lose.
 */
class ServingRuleTest {

  private static final MemberInfo NAMELESS =
      new MemberInfo("4d", "", List.of(), List.of("http://10.0.0.4:2380"), false);

  private static Samples sending(String to) {
    return Samples.leader().byLabel(EtcdMetric.SNAPSHOT_SENDING, Map.of(to, 1.0)).healthy(12);
  }

  private static Samples follower(String name) {
    return Samples.follower(name).healthy(12);
  }

  private static Samples unanswering(String name) {
    return Samples.follower(name).silent(ReadError.Kind.TIMEOUT, 12);
  }

  private static List<Suspicion> notServing(ClusterWindow cluster) {
    return Samples.judge(cluster).stream()
        .filter(found -> found.cause() == Cause.NOT_SERVING)
        .toList();
  }

  @Test
  void warnsThatClusterCannotLoseAnotherMemberWhileOneReceivesASnapshot() {
    ClusterWindow cluster = Samples.cluster(sending("m3"), follower("m2"), unanswering("m3"));

    assertThat(notServing(cluster))
        .singleElement()
        .satisfies(only -> {
          assertThat(only.member()).isEqualTo("m3");
          assertThat(only.severity()).isEqualTo(Severity.WARNING);
          assertThat(only.text())
              .contains(
                  "m1 is sending it the whole database (20 MB)",
                  "2 of 3 members are available (quorum is 2), with none to spare");
        });
    assertThat(Facts.of(cluster).quorum().margin()).isZero();
  }

  @Test
  void ratesNotYetServingMemberAsInfoIfClusterCanLoseOneMoreMember() {
    ClusterWindow cluster =
        Samples.cluster(
            sending("m5"), follower("m2"), follower("m3"), follower("m4"), unanswering("m5"));

    assertThat(notServing(cluster)).extracting(Suspicion::severity).containsExactly(Severity.INFO);
    assertThat(Facts.of(cluster).quorum().margin()).isEqualTo(1);
  }

  /**
   * A starting member has an open port, but does not respond while it reads its data. This must not
   * be reported as a pause.
   */
  @Test
  void doesNotMistakeStartingMemberForHangingMember() {
    Samples starts =
        Samples.follower("m3")
            .healthy(3)
            .silent(ReadError.Kind.REFUSED, 3)
            .silent(ReadError.Kind.TIMEOUT, 6);

    assertThat(Samples.judge(Samples.cluster(Samples.leader().healthy(12), follower("m2"), starts)))
        .singleElement()
        .satisfies(only -> {
          assertThat(only.cause()).isEqualTo(Cause.NOT_SERVING);
          assertThat(only.text()).contains("has not responded since it started");
        });
  }

  /**
   * m3 catches up without a snapshot, because the leader still has all the entries that m3 is
   * missing.
   */
  @Test
  void doesNotReportPauseOfMemberThatIsCatchingUp() {
    Samples leader = Samples.leader();
    for (int i = 0; i < 12; i++) {
      leader.match("m3", 100 * i).healthy(1);
    }
    Samples still = Samples.leader().match("m3", 100).healthy(12);

    assertThat(Samples.judge(Samples.cluster(leader, follower("m2"), unanswering("m3"))))
        .singleElement()
        .satisfies(only -> {
          assertThat(only.cause()).isEqualTo(Cause.NOT_SERVING);
          assertThat(only.text()).contains("it runs");
        });
    assertThat(Samples.judge(Samples.cluster(still, follower("m2"), unanswering("m3"))))
        .extracting(Suspicion::cause)
        .contains(Cause.UNRESPONSIVE)
        .doesNotContain(Cause.NOT_SERVING);

    Samples starved = unanswering("m3").waited(10, WaitReason.CPU_WAIT, null);
    assertThat(Samples.judge(Samples.cluster(leader, follower("m2"), starved)))
        .extracting(Suspicion::cause)
        .containsExactly(Cause.UNRESPONSIVE);
  }

  /**
   * A member that is already running can still have no name in the member list. The name appears
   * only after the member has published it.
   */
  @Test
  void doesNotAdviseRemovingMemberThatRunsButHasNoNameYet() {
    Membership membership =
        new Membership(
            4, 0, true, List.of(), List.of(new NeverStarted(NAMELESS, 9 * Samples.SECOND)));
    Samples leader =
        Samples.leader().byLabel(EtcdMetric.ACTIVE_PEERS, Map.of("4d", 1.0)).healthy(12);
    ClusterWindow cluster =
        Samples.withMembership(Samples.cluster(leader, follower("m2"), follower("m3")), membership);

    assertThat(Samples.judge(cluster))
        .singleElement()
        .satisfies(only -> {
          assertThat(only.member()).isEqualTo("10.0.0.4:2380");
          assertThat(only.cause()).isEqualTo(Cause.NOT_SERVING);
          assertThat(only.severity()).isEqualTo(Severity.WARNING);
          assertThat(Steps.flat(only.advice())).doesNotContain("remove");
        });
  }

  /**
   * A member without client URLs cannot be polled by the probe. But its peers can still reach it.
   */
  @Test
  void doesNotReportMemberWithoutClientUrlAsDownWhileItReceivesSnapshot() {
    MemberInfo unwatched = new MemberInfo("m3", "m3", List.of(), List.of(), false);
    Samples leader = Samples.leader().byLabel(EtcdMetric.SNAPSHOT_SENDING, Map.of("m3", 1.0));
    for (int i = 0; i < 12; i++) {
      leader.committed(10_000 + i).match("m3", 0).healthy(1);
    }
    ClusterWindow cluster =
        Samples.withMembership(
            Samples.cluster(leader, follower("m2")),
            new Membership(3, 0, true, List.of(unwatched), List.of()));

    assertThat(Samples.judge(cluster))
        .extracting(Suspicion::member, Suspicion::cause)
        .contains(org.assertj.core.groups.Tuple.tuple("m3", Cause.NOT_SERVING))
        .doesNotContain(org.assertj.core.groups.Tuple.tuple("m3", Cause.MEMBER_DOWN));
  }

  @Test
  void doesNotCountMemberTowardQuorumIfItRespondsButDoesNotReplicate() {
    Samples leader = Samples.leader();
    for (int i = 0; i < 12; i++) {
      leader.committed(10_000 + i).match("m2", 10_000 + i).match("m3", 10_002).healthy(1);
    }

    assertThat(Facts.of(Samples.cluster(leader, follower("m2"), follower("m3"))).quorum())
        .isEqualTo(new Quorum(3, 2, 2, true));
  }

  /**
   * A two-member cluster cannot lose a member even when it is healthy. That follows from its size
   * and is not a fault.
   */
  @Test
  void findsNothingInHealthyTwoMemberCluster() {
    ClusterWindow cluster = Samples.cluster(Samples.leader().healthy(12), follower("m2"));

    assertThat(Samples.judge(cluster)).isEmpty();
    assertThat(Facts.of(cluster).quorum().margin()).isZero();
  }
}
