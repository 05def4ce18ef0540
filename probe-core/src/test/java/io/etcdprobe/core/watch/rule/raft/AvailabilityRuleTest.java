package io.etcdprobe.core.watch.rule.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Membership;
import io.etcdprobe.core.watch.window.Membership.NeverStarted;
import io.etcdprobe.testing.Steps;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that the rule distinguishes three cases. A member can be down, it can be unreachable only
 * from the probe, or it may never have started.
 */
class AvailabilityRuleTest {

  private static final long SECOND = Samples.SECOND;

  @Test
  void reportsUnreachableInsteadOfDownWhenLeaderSeesMemberReplicating() {
    Samples leader = writing(Samples.leader(), "m3", 10);

    List<Suspicion> found =
        judge(leader, Samples.follower("m2").healthy(10), neverResponding("m3", 10));

    assertThat(found)
        .singleElement()
        .satisfies(only -> {
          assertThat(only.member()).isEqualTo("m3");
          assertThat(only.cause()).isEqualTo(Cause.NOT_REACHABLE);
          assertThat(only.severity()).isEqualTo(Severity.INFO);
          assertThat(Steps.flat(only.advice())).contains("firewall rule");
        });
  }

  @ParameterizedTest
  @CsvSource({"1, 2 of 3 members are available", "0, 1 of 3 members is available"})
  void countsAMemberByItsPeersUntilItsFirstRequestEnds(double connections, String expected) {
    Samples leader =
        Samples.leader().byLabel(EtcdMetric.ACTIVE_PEERS, Map.of("m2", connections, "m3", 0.0));

    List<Suspicion> found =
        judge(leader.healthy(10), Samples.follower("m2"), neverResponding("m3", 10));

    assertThat(found).singleElement().satisfies(down -> assertThat(down.text()).contains(expected));
  }

  @Test
  void saysOnlyOnceHowManyMembersAreLeft() {
    List<Suspicion> found =
        judge(
            Samples.follower("m1").healthy(10).state("StateFollower", "0").healthy(5),
            Samples.follower("m2").healthy(10).silent(ReadError.Kind.REFUSED, 5),
            Samples.follower("m3").healthy(10).silent(ReadError.Kind.REFUSED, 5));

    assertThat(found)
        .hasSize(3)
        .filteredOn(each -> each.text().contains("1 of 3 members"))
        .extracting(Suspicion::cause)
        .containsExactly(Cause.NO_LEADER);
  }

  @Test
  void reportsUnresponsiveMemberAsUnreachableNotDownIfItStillReplicates() {
    Samples leader = writing(Samples.leader(), "m3", 10);
    Samples lost = Samples.follower("m3").healthy(5).silent(ReadError.Kind.NO_CONNECTION, 5);

    assertThat(judge(leader, Samples.follower("m2").healthy(10), lost))
        .extracting(Suspicion::cause)
        .containsExactly(Cause.NOT_REACHABLE);
  }

  /**
   * Even without permissions on the keys, the probe can see that the cluster has a working quorum.
   */
  @ParameterizedTest
  @CsvSource({"FORBIDDEN, true", "FORBIDDEN, false", "UNAUTHENTICATED, true"})
  void doesNotReportMemberDownWhenProbeLacksPermissions(ReadError.Kind refusal, boolean written) {
    Samples leader = Samples.leader().byLabel(EtcdMetric.ACTIVE_PEERS, Map.of("m3", 1.0));
    for (int i = 0; i < 10; i++) {
      long index = written ? 10_000 + i : 10_000;
      leader.committed(index).match("m3", index).refusing(refusal, 1);
    }
    Samples lost = Samples.follower("m3").healthy(5).silent(ReadError.Kind.NO_CONNECTION, 5);

    assertThat(judge(leader, Samples.follower("m2").refusing(refusal, 10), lost))
        .extracting(Suspicion::member, Suspicion::cause, Suspicion::severity)
        .containsExactly(tuple("m3", Cause.NOT_REACHABLE, Severity.INFO));
  }

  @Test
  void blamesNoMemberWhileNetworkOfTheProbeIsDown() {
    Samples[] members = {
      Samples.leader().healthy(10), Samples.follower("m2").healthy(10), Samples.follower("m3")
    };
    members[2].healthy(10).silent(ReadError.Kind.NO_ROUTE, 5);
    assertThat(judge(Samples.leader().healthy(15), Samples.follower("m2").healthy(15), members[2]))
        .as("the network is up, because the other members respond")
        .extracting(Suspicion::member, Suspicion::cause)
        .containsExactly(tuple("m3", Cause.MEMBER_DOWN));

    members[0].silent(ReadError.Kind.NO_ROUTE, 5);
    members[1].silent(ReadError.Kind.NO_ROUTE, 5);
    assertThat(judge(members)).isEmpty();
  }

  @Test
  void reportsALostQuorumWhenAllMembersRefuseConnections() {
    assertThat(
            judge(
                Samples.leader().healthy(10).silent(ReadError.Kind.REFUSED, 5),
                Samples.follower("m2").healthy(10).silent(ReadError.Kind.REFUSED, 5)))
        .noneMatch(each -> each.text().contains("network"))
        .extracting(Suspicion::cause)
        .containsExactly(Cause.MEMBER_DOWN, Cause.MEMBER_DOWN, Cause.NO_LEADER);
  }

  @Test
  void suggestsCheckingNetworkOfTheProbeWhenNoMemberResponds() {
    List<Suspicion> found =
        judge(
            Samples.leader().healthy(10).silent(ReadError.Kind.NO_CONNECTION, 10),
            Samples.follower("m2").healthy(10).silent(ReadError.Kind.NO_CONNECTION, 10));

    assertThat(found).hasSize(2);
    assertThat(found)
        .allSatisfy(each ->
            assertThat(each.text())
                .endsWith("no other member responds, so check this machine's network too"));
  }

  @Test
  void reportsMemberDownWhenItStopsReplicating() {
    Samples leader = Samples.leader();
    for (int i = 0; i < 10; i++) {
      leader.committed(10_000 + i).match("m3", Math.min(10_002, 10_000 + i)).healthy(1);
    }

    List<Suspicion> found =
        judge(leader, Samples.follower("m2").healthy(10), neverResponding("m3", 10));

    assertThat(found).extracting(Suspicion::cause).containsExactly(Cause.MEMBER_DOWN);
    assertThat(found.getFirst().text()).contains("2 of 3 members are available (quorum is 2)");
  }

  @ParameterizedTest
  @CsvSource({"0, INFO", "5, WARNING", "30, INFO"})
  void warnsIfAClientPortThatWorkedStaysUnreachable(int worked, Severity severity) {
    Samples lost =
        Samples.follower("m3").healthy(worked).silent(ReadError.Kind.NO_CONNECTION, 40 - worked);

    assertThat(judge(writing(Samples.leader(), "m3", 40), Samples.follower("m2").healthy(40), lost))
        .extracting(Suspicion::member, Suspicion::cause, Suspicion::severity)
        .containsExactly(tuple("m3", Cause.NOT_REACHABLE, severity));
  }

  @Test
  void doesNotReportMemberDownWhenItsNameNeverResolved() {
    Samples neverResolved = Samples.follower("m1").silent(ReadError.Kind.UNRESOLVABLE, 10);
    Samples gone = Samples.follower("m1").healthy(10).silent(ReadError.Kind.UNRESOLVABLE, 10);

    assertThat(judge(neverResolved))
        .extracting(Suspicion::cause, Suspicion::severity)
        .containsExactly(tuple(Cause.NOT_REACHABLE, Severity.INFO));
    // A name that no longer resolves can mean that the member is down, because a pod's DNS name
    // disappears with the pod.
    assertThat(judge(gone)).extracting(Suspicion::cause).contains(Cause.MEMBER_DOWN);
  }

  @Test
  void warnsAboutUnreachableMemberWhoseStateIsUnknown() {
    assertThat(
            judge(
                Samples.leader().healthy(10),
                Samples.follower("m2").healthy(10),
                neverResponding("m3", 10)))
        .singleElement()
        .satisfies(only -> {
          assertThat(only.cause()).isEqualTo(Cause.NOT_REACHABLE);
          assertThat(only.severity()).isEqualTo(Severity.WARNING);
          assertThat(only.text()).contains("it may be down");
        });
  }

  @Test
  void detectsDownMemberFromPeerConnectionsOfFollowerWhenLeaderIsUnreachable() {
    Samples follower =
        Samples.follower("m2")
            .byLabel(EtcdMetric.ACTIVE_PEERS, Map.of("leader", 1.0, "m3", 0.0))
            .healthy(10);
    Samples leader = Samples.leader().silent(ReadError.Kind.REFUSED, 10);

    assertThat(judge(follower, leader, neverResponding("m3", 10)))
        .extracting(Suspicion::member, Suspicion::cause)
        .containsExactlyInAnyOrder(
            org.assertj.core.groups.Tuple.tuple("m1", Cause.NOT_REACHABLE),
            org.assertj.core.groups.Tuple.tuple("m3", Cause.MEMBER_DOWN));
  }

  @Test
  void reportsUnreachableMembersAsDownWhenNothingCommits() {
    Samples leader = writing(Samples.leader(), "m3", 5).silent(ReadError.Kind.REFUSED, 5);

    assertThat(judge(leader, neverResponding("m2", 10), neverResponding("m3", 10)))
        .extracting(Suspicion::cause)
        .contains(Cause.MEMBER_DOWN)
        .doesNotContain(Cause.NOT_REACHABLE);
  }

  @ParameterizedTest
  @EnumSource(
      value = ReadError.Kind.class,
      names = {"OTHER", "TLS", "NOT_ETCD", "FORBIDDEN", "UNAUTHENTICATED", "GARBAGE"})
  void neverBlamesMemberForProbeConfigurationErrors(ReadError.Kind kind) {
    assertThat(judge(Samples.leader().healthy(10), Samples.follower("m2").silent(kind, 10)))
        .filteredOn(found -> found.member().equals("m2"))
        .allSatisfy(found -> {
          assertThat(found.cause()).isEqualTo(Cause.NOT_REACHABLE);
          assertThat(found.severity()).isEqualTo(Severity.INFO);
        });
  }

  @Test
  void warnsThatClusterWithNeverStartedVoterCannotLoseAnotherMember() {
    List<Suspicion> found = judgeListed(false, 4 * SECOND);

    assertThat(found)
        .singleElement()
        .satisfies(only -> {
          assertThat(only.member()).isEqualTo("10.0.0.4:2380");
          assertThat(only.cause()).isEqualTo(Cause.NOT_STARTED);
          assertThat(only.severity()).isEqualTo(Severity.WARNING);
          assertThat(only.text())
              .contains("3 of 4 members are available (quorum is 3)", "none to spare");
          assertThat(Steps.flat(only.advice()))
              .contains("`env ETCDCTL_ENDPOINTS=http://m1 etcdctl member remove 4d`");
        });
  }

  @Test
  void ratesNeverStartedLearnerAsInfo() {
    assertThat(judgeListed(true, 4 * SECOND))
        .extracting(Suspicion::severity)
        .containsExactly(Severity.INFO);
  }

  @Test
  void waitsBeforeReportingNewlyAddedMemberAsNeverStarted() {
    assertThat(judgeListed(false, 2 * SECOND)).isEmpty();
  }

  @Test
  void reportsUnwatchedMemberDownWhenItsPeersCannotReachIt() {
    MemberInfo unwatched = new MemberInfo("m3", "m3", List.of("unix://m3:2379"), List.of(), false);
    Samples leader =
        Samples.leader().byLabel(EtcdMetric.ACTIVE_PEERS, Map.of("m2", 1.0, "m3", 0.0)).healthy(10);

    List<Suspicion> found =
        Samples.judge(
            with(
                new Membership(3, 0, true, List.of(unwatched), List.of()),
                leader,
                Samples.follower("m2").healthy(10)));

    assertThat(found)
        .singleElement()
        .satisfies(only -> {
          assertThat(only.member()).isEqualTo("m3");
          assertThat(only.cause()).isEqualTo(Cause.MEMBER_DOWN);
          assertThat(only.text())
              .contains("its peers cannot reach it", "2 of 3 members are available");
        });
  }

  @Test
  void reportsClusterSizeAsUnknownWithoutMemberList() {
    Samples lost = Samples.follower("m2").healthy(5).silent(ReadError.Kind.REFUSED, 5);
    ClusterWindow window =
        with(new Membership(2, 0, false, List.of(), List.of()), Samples.leader().healthy(10), lost);

    assertThat(Samples.judge(window))
        .filteredOn(found -> found.cause() == Cause.MEMBER_DOWN)
        .singleElement()
        .satisfies(found -> assertThat(found.text()).contains("cluster size unknown"));
    assertThat(Samples.judge(window)).extracting(Suspicion::member).doesNotContain(Finding.CLUSTER);
  }

  private static List<Suspicion> judgeListed(boolean learner, long seenNanos) {
    MemberInfo added =
        new MemberInfo("4d", "", List.of(), List.of("http://10.0.0.4:2380"), learner);
    return Samples.judge(
        with(
            new Membership(
                learner ? 3 : 4,
                learner ? 1 : 0,
                true,
                List.of(),
                List.of(new NeverStarted(added, seenNanos))),
            Samples.leader().healthy(10),
            Samples.follower("m2").healthy(10),
            Samples.follower("m3").healthy(10)));
  }

  private static ClusterWindow with(Membership membership, Samples... members) {
    return Samples.withMembership(Samples.cluster(members), membership);
  }

  private static List<Suspicion> judge(Samples... members) {
    return Samples.judge(Samples.cluster(members));
  }

  /** Makes the leader commit one entry per second, which the follower replicates immediately. */
  private static Samples writing(Samples leader, String follower, int seconds) {
    for (int i = 0; i < seconds; i++) {
      leader.committed(10_000 + i).match(follower, 10_000 + i).healthy(1);
    }
    return leader;
  }

  /** Returns a member that has never responded. */
  private static Samples neverResponding(String name, int seconds) {
    return Samples.follower(name).silent(ReadError.Kind.REFUSED, seconds);
  }
}
