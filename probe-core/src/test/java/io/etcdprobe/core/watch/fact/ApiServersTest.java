package io.etcdprobe.core.watch.fact;

import static io.etcdprobe.core.watch.judge.Samples.follower;
import static io.etcdprobe.core.watch.judge.Samples.leader;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.ApiServer;
import io.etcdprobe.core.member.ApiServerKeys;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.judge.Samples;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.KubernetesReadings;
import io.etcdprobe.testing.RecordBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ApiServersTest {

  /** Returns a member whose revision is 10 for ten seconds, and then 20. */
  private static Samples up(Samples member) {
    return member.revision(10).healthy(10).revision(20).healthy(10);
  }

  /**
   * Returns a cluster with API servers on the nodes of m2 and m3. Member m3 goes down after five
   * seconds.
   */
  private static ClusterWindow cluster(ApiServerKeys.Key... keys) {
    Samples down = follower("m3").revision(10).healthy(5).silent(ReadError.Kind.REFUSED, 15);
    return RecordBuilder.from(
            Samples.cluster(
                up(leader()), up(follower("m2")), up(follower("m4")), up(follower("m5")), down))
        .with(
            "kubernetes",
            new KubernetesReadings(
                true,
                ReadResult.answered(0, 0, new ApiServerKeys(true, List.of(keys))),
                null,
                Map.of("10.0.0.2", "m2", "10.0.0.3", "m3")))
        .build();
  }

  private static ApiServerKeys.Key key(int node, long modRevision) {
    return new ApiServerKeys.Key("10.0.0." + node, 1, modRevision, 5);
  }

  private static Severity memberDown(ClusterWindow cluster) {
    return Samples.judge(cluster).stream()
        .filter(found -> found.cause() == Cause.MEMBER_DOWN)
        .findFirst()
        .orElseThrow()
        .severity();
  }

  @Test
  void estimatesWhenAnApiServerRenewedItsKeyFromTheRevisionsOfTestReads() {
    ClusterWindow cluster = cluster(key(2, 11), key(9, 10));

    List<ApiServer> servers = Facts.of(cluster).apiServers().all();

    assertThat(servers).extracting(ApiServer::displayName).containsExactly("10.0.0.9", "m2", "m3");
    assertThat(servers).extracting(ApiServer::alive).containsExactly(true, true, false);
    assertThat(servers.get(0).renewed()).isNull();
    assertThat(servers.get(1).renewed()).isEqualTo(cluster.now().minusMillis(10_003));
  }

  @Test
  void treatsADownMemberAsCriticalIfItsNodeRunsAnApiServer() {
    assertThat(memberDown(cluster(key(2, 11))))
        .as("controllers on its node lose their leases")
        .isEqualTo(Severity.CRITICAL);
    assertThat(memberDown(cluster(key(3, 10))))
        .as("before its key expires")
        .isEqualTo(Severity.CRITICAL);
    assertThat(memberDown(cluster())).as("after its key expired").isEqualTo(Severity.CRITICAL);
  }

  @Test
  void treatsApiServerAsWorkingIfItKeepsWritingWhileItsLocalEtcdIsDown() {
    ClusterWindow cluster = cluster(key(3, 11));

    assertThat(Facts.of(cluster).apiServers().on(cluster.members().getLast())).isEmpty();
    assertThat(memberDown(cluster)).isEqualTo(Severity.WARNING);
  }
}
