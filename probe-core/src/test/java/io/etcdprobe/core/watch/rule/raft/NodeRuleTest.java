package io.etcdprobe.core.watch.rule.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.Membership;
import io.etcdprobe.core.watch.window.Membership.NeverStarted;
import io.etcdprobe.core.watch.window.NodeReading;
import io.etcdprobe.core.watch.window.NodeReading.Alone;
import io.etcdprobe.core.watch.window.NodeReading.Peer;
import io.etcdprobe.core.watch.window.NodeReading.Stopped;
import io.etcdprobe.core.watch.window.NodeReading.Waiting;
import io.etcdprobe.testing.Steps;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the comparison of a node's flags, files and peer ports with the cluster. */
class NodeRuleTest {

  private static final MemberInfo M1 = member("m1");
  private static final MemberInfo M2 = member("m2");
  private static final MemberInfo M3 = member("m3");

  @Test
  void reportsAClusterOfOneThatItsFormerPeersStillList() {
    Alone alone =
        new Alone(M1, false, M1.peerUrls(), List.of(), List.of(responding(M2, M1, M2, M3)));

    Suspicion found = only(judge(alone));

    assertThat(found.cause()).isEqualTo(Cause.OTHER_CLUSTER);
    assertThat(found.severity()).isEqualTo(Severity.CRITICAL);
    assertThat(found.text()).contains("the cluster of m2 and m3 still lists it");
  }

  @Test
  void acceptsAnOutdatedInitialCluster() {
    List<Peer> former = List.of(responding(M2, M2, member("m9")), refusing(M3));

    assertThat(judge(new Alone(M1, false, M1.peerUrls(), former, List.of()))).isEmpty();
  }

  @Test
  void namesThePeersThatAWaitingMemberCannotReach() {
    Suspicion found = only(judgeWaiting(refusing(M2), refusing(M3)));

    assertThat(found.cause()).isEqualTo(Cause.NO_LEADER);
    assertThat(found.severity()).isEqualTo(Severity.CRITICAL);
    assertThat(found.text()).endsWith("m2 at m2:2380 and m3 at m3:2380 (connection refused)");
  }

  @Test
  void blamesTheNetworkOnlyIfThePeersDoNotEvenRefuse() {
    Peer silent =
        new Peer(
            "m2",
            "http://m2:2380",
            List.of(),
            new ReadError(ReadError.Kind.NO_CONNECTION, "timed out"));

    assertThat(only(judgeWaiting(silent, refusing(M3))).cause()).isEqualTo(Cause.NETWORK_PARTITION);
  }

  @Test
  void blamesNeitherNetworkNorCpuWhenAWaitingMemberReachesAQuorum() {
    Peer rejecting =
        new Peer("m2", "https://m2:2380", List.of(), new ReadError(ReadError.Kind.TLS, "rejected"));

    Suspicion found = only(judgeWaiting(rejecting, refusing(M3)));

    assertThat(found.cause()).isEqualTo(Cause.NOT_SERVING);
    assertThat(found.severity()).isEqualTo(Severity.CRITICAL);
  }

  @Test
  void doesNotTakeAStarvedMemberThatRespondedAtItsPeerPortForAWaitingOne() {
    Samples starved =
        Samples.follower("m1")
            .silent(ReadError.Kind.TIMEOUT, 10)
            .waited(10, WaitReason.CPU_LIMIT, null);
    Samples started =
        Samples.follower("m1")
            .silent(ReadError.Kind.TIMEOUT, 6)
            .waited(6, WaitReason.CPU_LIMIT, null)
            .silent(ReadError.Kind.TIMEOUT, 4)
            .waited(4, null, null);

    assertThat(only(judgeWaiting(starved, responding(M2), responding(M3))).cause())
        .isEqualTo(Cause.UNRESPONSIVE);
    assertThat(only(judgeWaiting(started, responding(M2), responding(M3))).cause())
        .isEqualTo(Cause.NOT_SERVING);
  }

  @Test
  void reportsAStoppedMemberThatWasRemoved() {
    assertThat(only(judgeAdded(stopped("c", "http://m3:2380"))).text())
        .contains("removed from the cluster");
    assertThat(judgeAdded(stopped("another", "http://m3:2380"))).isEmpty();
  }

  @Test
  void reportsOldDataOfAMemberThatWasAddedAgain() {
    MemberInfo added = new MemberInfo("4d", "", List.of(), M3.peerUrls(), false);

    Suspicion found = only(judgeAdded(stopped("c", "http://m3:2380"), added));

    assertThat(found.cause()).isEqualTo(Cause.NOT_STARTED);
    assertThat(found.text()).endsWith("still has the data of the previous member m3");
    assertThat(Steps.flat(found.advice())).startsWith("Move the old data directory away");
  }

  @Test
  void leadsToTheLogOfAPodThatNeverStarted() {
    List<String> urls = List.of("http://etcd-2.etcd-headless.app.svc.cluster.local:2380");

    Suspicion found =
        only(judgeAdded(NodeReading.NONE, new MemberInfo("4d", "", List.of(), urls, false)));

    Installation pods = Installation.UNKNOWN.measuring(null, List.of(found.member()));
    assertThat(Steps.flat(pods.fit(found.advice())))
        .contains("`kubectl logs --tail 50 --namespace app etcd-2`", "empty", "member remove 4d`");
  }

  @Test
  void reportsAStoppedMemberWhosePeerUrlHasChanged() {
    Suspicion changed = judgeDown(stopped("c", "http://new:2380"));

    assertThat(changed.text()).contains("http://new:2380 in its flags, but http://m3:2380");
    assertThat(Steps.flat(changed.advice()))
        .contains("member update m3 --peer-urls http://new:2380`");
    assertThat(Steps.flat(judgeDown(stopped("c", "http://m3:2380")).advice()))
        .contains("Find out why etcd exited", "start it")
        .doesNotContain("Replace a member")
        .doesNotContain("member update");
  }

  @Test
  void advisesNoRemovalWithoutAQuorum() {
    List<Suspicion> found =
        judge(
            Membership.of(3),
            List.of(M1, M2, M3),
            NodeReading.NONE,
            Samples.follower("m1").state("StateCandidate", "0").healthy(23),
            down("m2"),
            down("m3"));

    assertThat(found)
        .filteredOn(each -> each.cause() == Cause.MEMBER_DOWN)
        .hasSize(2)
        .allSatisfy(each ->
            assertThat(Steps.flat(each.advice()))
                .contains("Recover from a lost majority")
                .doesNotContain("member remove"));
  }

  private static MemberInfo member(String name) {
    return new MemberInfo(
        name, name, List.of("http://" + name), List.of("http://" + name + ":2380"), false);
  }

  private static Peer responding(MemberInfo peer, MemberInfo... list) {
    return new Peer(peer.name(), peer.peerUrls().getFirst(), List.of(list), null);
  }

  private static Peer refusing(MemberInfo peer) {
    ReadError error = new ReadError(ReadError.Kind.REFUSED, "connection refused. Check the port");
    return new Peer(peer.name(), peer.peerUrls().getFirst(), List.of(), error);
  }

  private static NodeReading stopped(String cluster, String peerUrl) {
    return new NodeReading(
        null, null, new Stopped("m3", "m3", cluster, List.of(peerUrl), 2379), null);
  }

  private static Samples down(String name) {
    return Samples.follower(name).healthy(20).silent(ReadError.Kind.REFUSED, 3);
  }

  private static Suspicion only(List<Suspicion> found) {
    assertThat(found).hasSize(1);
    return found.getFirst();
  }

  private static List<Suspicion> judgeWaiting(Peer... peers) {
    return judgeWaiting(Samples.follower("m1").silent(ReadError.Kind.TIMEOUT, 10), peers);
  }

  private static List<Suspicion> judgeWaiting(Samples member, Peer... peers) {
    List<MemberInfo> all = List.of(M1, M2, M3);
    return judge(
        new Membership(3, 0, true, List.of(M2, M3), List.of()),
        all,
        new NodeReading(null, new Waiting(M1, all, List.of(peers), 0), null, null),
        member);
  }

  /** Judges a healthy m1 and m2, and members that were added but never started. */
  private static List<Suspicion> judgeAdded(NodeReading node, MemberInfo... added) {
    List<NeverStarted> waiting =
        Stream.of(added).map(each -> new NeverStarted(each, 10 * Samples.SECOND)).toList();
    return judge(
        new Membership(2 + added.length, 0, true, List.of(), waiting),
        Stream.concat(Stream.of(M1, M2), Stream.of(added)).toList(),
        node,
        Samples.leader().healthy(10),
        Samples.follower("m2").healthy(10));
  }

  private static Suspicion judgeDown(NodeReading node) {
    return only(
        judge(
            Membership.of(3),
            List.of(M1, M2, M3),
            node,
            Samples.leader().healthy(23),
            Samples.follower("m2").healthy(23),
            down("m3")));
  }

  private static List<Suspicion> judge(Alone alone) {
    return judge(
        Membership.of(1),
        List.of(M1),
        new NodeReading(alone, null, null, null),
        Samples.leader().healthy(10));
  }

  private static List<Suspicion> judge(
      Membership size, List<MemberInfo> listed, NodeReading node, Samples... members) {
    return Samples.judge(
        Samples.withMembership(
            Samples.cluster(members), size.with(List.of(), List.of(), listed, node)));
  }
}
