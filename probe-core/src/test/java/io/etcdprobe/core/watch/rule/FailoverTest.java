package io.etcdprobe.core.watch.rule;

import static io.etcdprobe.core.watch.judge.Samples.cluster;
import static io.etcdprobe.core.watch.judge.Samples.follower;
import static io.etcdprobe.core.watch.judge.Samples.leader;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.installation.ClientPort;
import io.etcdprobe.core.member.ApiServerKeys;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.KubernetesReadings;
import io.etcdprobe.testing.RecordBuilder;
import io.etcdprobe.testing.Steps;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class FailoverTest {

  private static final String STEPS =
      "make its clients fail over (to undo, run the rule with -D in place of -I) (on m2): `sudo"
          + " etcd-probe can-stop m2 && sudo iptables -I INPUT -p tcp --dport 2379 -j REJECT"
          + " --reject-with tcp-reset && sudo ss -K sport = :2379`";

  /** Returns m2 in three states: with a hanging WAL, paused, and hanging without metrics. */
  static Stream<Samples> hanging() {
    return Stream.of(
        walHangs(),
        follower("m2").healthy(20).silent(ReadError.Kind.TIMEOUT, 8),
        follower("m2").healthy(20).hanging(8).withoutMetrics("gRPC alone"));
  }

  private static Samples walHangs() {
    return follower("m2")
        .value(EtcdMetric.PROPOSALS_APPLIED, 100)
        .healthy(20)
        .unsynced(5)
        .hanging(8);
  }

  private static String advice(ClusterWindow cluster) {
    return Steps.flat(
        Samples.judge(cluster).stream()
            .filter(found -> found.member().equals("m2"))
            .findFirst()
            .orElseThrow()
            .advice());
  }

  @ParameterizedTest
  @MethodSource("hanging")
  void advisesBlockingTheClientPortLastAndOnlyIfCanStopSaysYes(Samples m2) {
    assertThat(advice(cluster(leader().healthy(28), m2, follower("m3").healthy(28))))
        .containsSubsequence("sudo etcd-probe check", "If it still hangs")
        .endsWith(STEPS);
  }

  @ParameterizedTest
  @MethodSource("hanging")
  void doesNotAdviseBlockingClientPortIfAnotherMemberIsDown(Samples m2) {
    Samples down = follower("m3").healthy(22).silent(ReadError.Kind.REFUSED, 6);

    assertThat(advice(cluster(leader().healthy(28), m2, down))).doesNotContain("iptables");
  }

  @Test
  void doesNotAdviseBlockingClientPortIfOtherMembersHangToo() {
    assertThat(
            advice(
                cluster(
                    leader().healthy(20).hanging(8),
                    walHangs(),
                    follower("m3").healthy(20).hanging(8))))
        .startsWith("Do not stop any member now.");
  }

  @Test
  void mentionsLoadBalancerIfNodeRunsAnApiServer() {
    assertThat(advice(withApiServers(Map.of("10.0.0.1", "m1", "10.0.0.2", "m2"))))
        .contains("its API server uses only this member (kubeadm), take that server out of")
        .endsWith(STEPS);
  }

  @Test
  void mentionsLoadBalancerAfterTheKeyOfItsApiServerHasExpired() {
    assertThat(advice(withApiServers(Map.of("10.0.0.1", "m1")))).contains("load balancer");
  }

  @Test
  void doesNotAdviseBlockingClientPortIfNodeRunsTheOnlyApiServer() {
    assertThat(advice(withApiServers(Map.of("10.0.0.2", "m2")))).doesNotContain("iptables");
  }

  @Test
  void usesTheAddressFamilyOfTheEndpoint() {
    assertThat(
            String.join(" ", ClientPort.block("Block", "m2", "https://[fd00::2]:2379").command()))
        .endsWith(
            "sudo ip6tables -I INPUT -p tcp --dport 2379 -j REJECT --reject-with tcp-reset"
                + " && sudo ss -K sport = :2379");
  }

  private static ClusterWindow withApiServers(Map<String, String> nodes) {
    List<ApiServerKeys.Key> keys =
        nodes.keySet().stream().map(address -> new ApiServerKeys.Key(address, 1, 1, 5)).toList();
    return RecordBuilder.from(cluster(leader().healthy(28), walHangs(), follower("m3").healthy(28)))
        .with(
            "kubernetes",
            new KubernetesReadings(
                true, ReadResult.answered(0, 0, new ApiServerKeys(true, keys)), null, nodes))
        .build();
  }
}
