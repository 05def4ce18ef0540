package io.etcdprobe.core.watch.rule.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.Climb;
import io.etcdprobe.core.member.Climb.Rung;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.core.watch.fact.Reach;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.sidecar.PeerReading;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.LadderReading;
import io.etcdprobe.core.watch.window.LadderReading.Own;
import io.etcdprobe.core.watch.window.Membership;
import io.etcdprobe.core.watch.window.NodeReading;
import io.etcdprobe.testing.Steps;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what follows from the step that fails at each port of m3, and from Raft's view of m3. */
class ReachVerdictTest {

  private static final String M3 = "10.0.0.3";
  private static final String PEER_URL = "http://10.0.0.3:2380";

  private Samples m2 = Samples.follower("m2").healthy(20);

  @ParameterizedTest
  @CsvSource({
    "NEIGHBOR, NO_CONNECTION, true, Start the node of m3",
    "TCP, NO_CONNECTION, true, If m3 should run",
    "TCP, REFUSED, false, If m3 should run",
    "TCP, FORBIDDEN, false, Allow TCP port 2380 of m3 from 10.0.0.1",
    "TLS, TLS, false, Give m3 the same scheme",
    "MEMBER, NOT_ETCD, false, Stop the other server at 10.0.0.3:2380"
  })
  void callsAHostSilentOnlyIfNeitherPortSendsAnything(
      Rung rung, Kind kind, boolean silent, String fix) {
    Suspicion found = only(window(leader(false), silent(), null, peer(rung, kind)));

    assertThat(found.cause()).isEqualTo(Cause.MEMBER_DOWN);
    assertThat(Measure.HOST_SILENT.isIn(found.evidence())).isEqualTo(silent);
    assertThat(Steps.flat(found.advice())).startsWith(fix);
  }

  @Test
  void firstRemovesARouteThatLeadsToAnotherInterface() {
    Climb climb =
        peer(Rung.NEIGHBOR, Kind.NO_CONNECTION)
            .through(new Climb.Detour("10.0.0.0/28", "br0", "eth0"));

    assertThat(only(window(leader(false), silent(), null, climb)).advice().getFirst().command())
        .endsWith("route", "del", "10.0.0.0/28", "dev", "br0");
  }

  @Test
  void callsAMemberCutOffAndNotDownIfItsPeerPortResponds() {
    assertThat(only(window(leader(false), silent(), null, peer(Rung.SERVING, null))).cause())
        .isEqualTo(Cause.NETWORK_PARTITION);
  }

  @Test
  void callsASilentMemberCutOffIfAFollowerStillHearsFromIt() {
    m2 = Samples.follower("m2");
    for (int i = 0; i < 20; i++) {
      m2.byLabel(EtcdMetric.PEER_RECEIVED_BYTES, Map.of("m3", 50.0 * i)).healthy(1);
    }

    assertThat(only(window(leader(false), silent(), null)).cause())
        .isEqualTo(Cause.NETWORK_PARTITION);
  }

  @Test
  void doesNotCallAMemberDownThatKeepsUpAlthoughBothPortsTimeOut() {
    Suspicion found =
        only(window(leader(true), silent(), null, peer(Rung.TCP, Kind.NO_CONNECTION)));

    assertThat(found.cause()).isEqualTo(Cause.NOT_REACHABLE);
  }

  @ParameterizedTest
  @CsvSource({"false, CERTIFICATE", "true, NOT_REACHABLE"})
  void blamesTheCertificateOnlyIfTheMemberFallsBehind(boolean keepsUp, Cause cause) {
    Climb certificate = peer(Rung.CERTIFICATE, Kind.TLS);

    assertThat(only(window(leader(keepsUp), silent(), null, certificate)).cause()).isEqualTo(cause);
  }

  @Test
  void comparesTheSchemeOfTheFlagsWithTheMemberList() {
    Samples m3 = Samples.follower("m3").healthy(10).state("StateFollower", "0").healthy(10);
    Own own = own("https://10.0.0.3:2380", "10.0.0.3:2380");

    Suspicion found = only(window(leader(false), m3, own, peer(Rung.MEMBER, Kind.NOT_ETCD)));

    assertThat(found.cause()).isEqualTo(Cause.ADDRESS_MISMATCH);
    assertThat(Steps.flat(found.advice())).contains("--peer-urls https://10.0.0.3:2380");
  }

  @Test
  void doesNotCallThisNodesMemberDownWhileItListens() {
    Climb client = climb("http://m3", M3, Rung.TCP, Kind.NO_CONNECTION);

    assertThat(only(window(leader(false), silent(), own(PEER_URL, M3 + ":80"), client)).cause())
        .isEqualTo(Cause.NOT_REACHABLE);
  }

  /** Behind NAT, the node lacks the listed address, but the flags agree with the member list. */
  @ParameterizedTest
  @CsvSource({
    "10.0.0.3, 10.9.0.3, ADDRESS_MISMATCH, Use 10.0.0.3 again",
    "10.9.0.3, 10.9.0.3, ADDRESS_MISMATCH, If the new address is right",
    "10.9.0.3, 10.0.0.3, NETWORK_PARTITION, ''"
  })
  void comparesTheListenersWithTheMemberList(
      String nodeAddress, String advertised, Cause cause, String fix) {
    Samples m3 = Samples.follower("m3").healthy(10).state("StateFollower", "0").healthy(10);
    Own own = own("http://" + advertised + ":2380", "10.9.0.3:2380");

    Suspicion found =
        only(window(leader(false), m3, own, climb(PEER_URL, nodeAddress, Rung.TCP, Kind.REFUSED)));

    assertThat(found.cause()).isEqualTo(cause);
    assertThat(Steps.flat(found.advice())).startsWith(fix);
  }

  /** Many nodes map their own name to a loopback address, which the peers never see. */
  @Test
  void ignoresWhereAMembersOwnNameLeadsIfThatIsLoopback() {
    String url = "http://etcd3:2380";
    Samples m3 = Samples.follower("m3").healthy(10).state("StateFollower", "0").healthy(10);
    ReadError refused = new ReadError(Kind.REFUSED, "failed");
    Climb climb = new Climb(url, "127.0.0.1", "127.0.0.1", Rung.TCP, refused, List.of());

    assertThat(only(window(m3At(url), leader(false), m3, own(url, M3 + ":2380"), climb)).cause())
        .isEqualTo(Cause.NETWORK_PARTITION);
  }

  @ParameterizedTest
  @CsvSource({
    "[fd00::3], fd00:0:0:0:0:0:0:3, false",
    "[fd00::3], fd00:0:0:0:0:0:0:4, true",
    "etcd3.lab.test, *.lab.test, false",
    "etcd3.lab.test, ETCD3.lab.test, false",
    "etcd3.lab.test, *.test, true"
  })
  void comparesCertificateNamesAsEtcdDoes(String host, String name, boolean lacks) {
    Climb climb =
        new Climb("https://" + host + ":2380", "", "fd00:0:0:0:0:0:0:3", Rung.TCP, null, List.of());

    assertThat(climb.isCoveredBy(name)).isEqualTo(!lacks);
  }

  /** Behind NAT, the node lacks the address too, and may be unable to connect to it. */
  @ParameterizedTest
  @CsvSource({
    "10.0.0.13, 10.0.0.13, true, etcd3 to 10.0.0.13",
    "10.0.0.13, *, true, etcd3 to 10.0.0.13",
    "10.9.0.3, 10.0.0.13, true, etcd3 to 10.0.0.13",
    "10.0.0.13, 10.0.0.13, false,",
    "10.0.0.3, 10.0.0.3, true,"
  })
  void findsThatThisNodeHasMovedIfNoPeerConnectsToIt(
      String from, String listener, boolean uncalled, @Nullable String fix) {
    String url = "http://etcd3:2380";
    Samples m3 =
        Samples.follower("m3")
            .healthy(20)
            .peers(new PeerReading(true, List.of(), List.of(), null, null, uncalled));
    Climb climb = climb(url, from, Rung.TCP, Kind.NO_CONNECTION);
    ClusterWindow window = window(m3At(url), leader(true), m3, own(url, listener + ":2380"), climb);

    assertThat(Reach.suspects(window).containsKey("m3")).isEqualTo(uncalled);
    if (fix == null) {
      assertThat(Samples.judge(window)).isEmpty();
    } else {
      assertThat(only(window).cause()).isEqualTo(Cause.WRONG_ADDRESS);
      assertThat(Steps.flat(only(window).advice())).contains(fix);
    }
  }

  private static List<MemberInfo> m3At(String... peerUrls) {
    return List.of(
        listed(1, "http://m1"),
        listed(2, "http://m2"),
        new MemberInfo("m3", "m3", List.of("http://m3"), List.of(peerUrls), false));
  }

  @Test
  void acceptsALoadBalancerWhileANewMemberHasNoClientUrl() {
    List<MemberInfo> listed =
        List.of(listed(1, "http://m2"), listed(2, "http://m2"), listed(3, "http://m2"), listed(4));
    Samples m3 = Samples.follower("m3").healthy(20);

    assertThat(WrongAddresses.find(window(listed, leader(true), m3, null))).isEmpty();
  }

  @Test
  void blamesNoMemberForAResolverThatHangs() {
    Samples m3 = Samples.follower("m3").healthy(10).silent(Kind.TIMEOUT, 10);
    Climb lookup = climb("http://m3", "", Rung.NAME, Kind.TIMEOUT);

    Suspicion found = only(window(leader(true), m3, null, lookup));

    assertThat(found.cause()).isEqualTo(Cause.NOT_REACHABLE);
    assertThat(Steps.flat(found.advice())).contains("/etc/resolv.conf", "/etc/hosts");
  }

  @ParameterizedTest
  @CsvSource({
    "http://10.0.0.2:2379, http://10.0.0.2:2379, true",
    "http://m2, http://m2, true",
    "http://10.0.0.2:2379, http://10.0.0.3:2379, false",
    "http://10.0.0.2:2379, http://10.0.0.2:2379 http://10.0.0.3:2379, false",
    "http://localhost:2379, http://localhost:2379, false",
    "http://balancer:2379, http://balancer:2379, false"
  })
  void warnsIfAMemberAdvertisesOnlyTheClientUrlOfAnother(String ofM2, String ofM3, boolean wrong) {
    List<MemberInfo> listed =
        List.of(listed(1, "http://m1"), listed(2, ofM2), listed(3, ofM3.split(" ", -1)));

    List<Suspicion> found =
        Samples.judge(window(listed, leader(true), Samples.follower("m3").healthy(20), null));

    assertThat(found)
        .map(each -> each.member() + " " + each.cause().key())
        .isEqualTo(wrong ? List.of("m3 wrong-address") : List.of());
  }

  @Test
  void blamesTheClientUrlIfNoHostHasItsAddressWhileThePeerPortResponds() {
    Climb client = climb("http://m3", "10.0.0.1", Rung.NEIGHBOR, Kind.NO_CONNECTION);

    Suspicion found = only(window(leader(true), silent(), null, client, peer(Rung.SERVING, null)));

    assertThat(found.cause()).isEqualTo(Cause.WRONG_ADDRESS);
    assertThat(Steps.flat(found.advice())).contains("--advertise-client-urls");
  }

  @ParameterizedTest
  @CsvSource({
    "etcd3, etcd3, 2, true, WRONG_ADDRESS, etcd3 to 10.0.0.13 in /etc/hosts",
    "etcd3, '', 2, true, WRONG_ADDRESS, DNS record of etcd3 to 10.0.0.13",
    "10.0.0.3, '', 2, true, WRONG_ADDRESS, http://10.0.0.13:2380",
    "etcd3, etcd3, 1, true, NOT_REACHABLE, ''",
    "etcd3, etcd3, 2, false, MEMBER_DOWN, ''"
  })
  void findsAMemberThatKeepsUpFromAnotherAddress(
      String host, String pinned, int callers, boolean keepsUp, Cause cause, String fix) {
    String url = "http://" + host + ":2380";
    List<String> none = List.of();
    Own own =
        new Own(
            "http://m1", none, none, none, none, callers, List.of("10.0.0.13"), List.of(pinned));
    Climb peer = climb(url, "10.0.0.1", Rung.NEIGHBOR, Kind.NO_CONNECTION);

    Suspicion found = only(window(m3At(url), leader(keepsUp), silent(), own, peer));

    assertThat(found.cause()).isEqualTo(cause);
    assertThat(Steps.flat(found.advice())).contains(fix);
    assertThat(
            WrongAddresses.find(
                window(m3At(url, "http://other:2380"), leader(keepsUp), silent(), own, peer)))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"FORBIDDEN, WARNING", "NO_CONNECTION, INFO"})
  void warnsIfOnlyOneMembersFirewallRejectsItsClientPort(Kind kind, Severity severity) {
    Samples m3 = Samples.follower("m3").silent(Kind.NO_CONNECTION, 20);
    Climb client = climb("http://m3", "10.0.0.1", Rung.TCP, kind);

    Suspicion found = only(window(leader(true), m3, null, client, peer(Rung.SERVING, null)));

    assertThat(found.cause()).isEqualTo(Cause.NOT_REACHABLE);
    assertThat(found.severity()).isEqualTo(severity);
    assertThat(Steps.flat(found.advice())).startsWith("Allow TCP port 80 of m3");
  }

  private static MemberInfo listed(int number, String... clientUrls) {
    String name = "m" + number;
    return new MemberInfo(
        name, name, List.of(clientUrls), List.of("http://10.0.0." + number + ":2380"), false);
  }

  @Test
  void triesNoPortWhileTheClusterIsHealthy() {
    Samples healthy = Samples.follower("m3").healthy(20);

    assertThat(Reach.suspects(window(leader(true), healthy, null))).isEmpty();
    assertThat(Reach.suspects(window(leader(false), silent(), null))).containsOnlyKeys("m3");
  }

  private static Samples silent() {
    return Samples.follower("m3").healthy(10).silent(Kind.NO_CONNECTION, 10);
  }

  /** Returns a leader that commits an entry each second. */
  private static Samples leader(boolean m3KeepsUp) {
    Samples leader = Samples.leader();
    for (int i = 0; i < 20; i++) {
      int written = m3KeepsUp ? i : Math.min(i, 9);
      leader.committed(10_000 + i).match("m3", 10_000 + written).healthy(1);
    }
    return leader;
  }

  private static Own own(String advertised, String listener) {
    return new Own(
        "http://m3",
        List.of(listener),
        List.of("2380"),
        List.of(advertised),
        List.of(),
        0,
        List.of(),
        List.of());
  }

  private static Climb peer(Rung rung, @Nullable Kind failure) {
    return climb(PEER_URL, "10.0.0.1", rung, failure);
  }

  private static Climb climb(String url, String from, Rung rung, @Nullable Kind failure) {
    ReadError error = failure == null ? null : new ReadError(failure, "failed");
    return new Climb(url, from, M3, rung, error, List.of());
  }

  private ClusterWindow window(Samples leader, Samples m3, @Nullable Own own, Climb... climbs) {
    return window(List.of(listed(3, "http://m3")), leader, m3, own, climbs);
  }

  private ClusterWindow window(
      List<MemberInfo> listed, Samples leader, Samples m3, @Nullable Own own, Climb... climbs) {
    NodeReading node = NodeReading.NONE.with(new LadderReading(List.of(climbs), own));
    return Samples.withMembership(
        Samples.cluster(leader, m2, m3), Membership.of(3).with(List.of(), List.of(), listed, node));
  }

  private static Suspicion only(ClusterWindow window) {
    List<Suspicion> found = Samples.judge(window);
    assertThat(found).singleElement().extracting(Suspicion::member).isEqualTo("m3");
    return found.getFirst();
  }
}
