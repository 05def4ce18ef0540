package io.etcdprobe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.cli.ProbeProcess.Result;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdCluster;
import io.etcdprobe.testing.FreePorts;
import io.etcdprobe.testing.MemoryDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the plugin on a control plane with real members and sidecars. As in {@link
 * KubectlPluginIT}, a script stands in for kubectl. The nightly tier has three real nodes.
 */
class ControlPlanePluginIT {

  private static final String PODS =
      """
      {"metadata": {"name": "etcd-m%1$d", "namespace": "kube-system", "uid": "e%1$d"},
       "spec": {"nodeName": "m%1$d", "hostNetwork": true, "containers": [{"name": "etcd", "command": [
         "etcd", "--name=m%1$d", "--advertise-client-urls=https://127.0.0.%1$d:2379",
         "--listen-client-urls=https://127.0.0.%1$d:2379", "--client-cert-auth=true",
         "--trusted-ca-file=/ca.crt", "--listen-metrics-urls=http://127.0.0.1:2381"]}]},
       "status": {"hostIP": "127.0.0.1", "containerStatuses": [
         {"name": "etcd", "ready": true, "state": {"running": {}}, "containerID": "containerd://1"}]}},
      {"metadata": {"name": "probe-%1$d", "namespace": "kube-system", "uid": "p%1$d"},
       "spec": {"nodeName": "m%1$d", "hostNetwork": true,
                "containers": [{"name": "etcd-probe", "ports": [{"containerPort": %2$d}]}]},
       "status": {"containerStatuses": [{"name": "etcd-probe", "state": {"running": {}}}]}}\
      """;

  private static final String API_SERVER_DOWN = "Unable to connect to the server: EOF";

  @TempDir private Path scratch;

  @TempDir(factory = MemoryDirectory.class)
  private Path data;

  @AutoClose private EtcdCluster cluster;

  private final List<Integer> ports = FreePorts.some(3);
  private final List<ProbeProcess> sidecars = new ArrayList<>();

  @BeforeEach
  void describeTheControlPlane() throws Exception {
    KubectlPluginIT.installKubectl(scratch);
    List<String> pods = new ArrayList<>();
    for (int i = 1; i <= 3; i++) {
      pods.add(PODS.formatted(i, ports.get(i - 1)));
      write("probe-" + i + ".port", String.valueOf(ports.get(i - 1)));
      write("etcd-m" + i + ".log", "");
    }
    write("pods", "{\"items\": [" + String.join(",", pods) + "]}");
    write("nodes", "{\"items\": []}");
    write("config", "{\"server\": \"https://192.0.2.10:6443\"}");
  }

  private void startMembersAndSidecars() throws Exception {
    EtcdBuild.onPath().require();
    cluster = new EtcdCluster(data, 3);
    cluster.lead(0);
    for (int i = 0; i < 3; i++) {
      sidecars.add(
          ProbeProcess.start(
              scratch,
              List.of(),
              "sidecar",
              "--endpoints=" + cluster.url(i),
              "--listen=127.0.0.1:" + ports.get(i)));
    }
    for (int i = 0; i < 3; i++) {
      awaitReport(i, "3 of 3 members up");
    }
  }

  private void awaitReport(int sidecar, String text) {
    String address = "--sidecar=127.0.0.1:" + ports.get(sidecar);
    sidecars
        .get(sidecar)
        .until(text, () -> ProbeProcess.inside("check", "-v", address).text().contains(text));
  }

  @AfterEach
  void stopSidecars() throws Exception {
    for (ProbeProcess sidecar : sidecars) {
      if (sidecar.alive()) {
        sidecar.signal("KILL");
      }
    }
  }

  private void killNode(int index) throws Exception {
    cluster.member(index).kill();
    sidecars.get(index).signal("KILL");
    sidecars.get(index).await();
  }

  @Test
  void followsAControlPlaneUntilAllNodesAreGone() throws Exception {
    startMembersAndSidecars();
    // Without -v, the healthy rows share a line if a note fills the screen.
    assertThat(plugin("check", "--since=0s", "-v").text()).contains("3 of 3 members up");
    assertThat(scratch.resolve("etcd-m1.asked")).as("a tunnel to a member").doesNotExist();
    Result risk = plugin("risk");
    assertThat(risk.text()).as(risk.err()).contains("fsync mean", "m3", "of the sidecar's history");

    killNode(2);
    write("port-forward-probe-3.hangs", "");
    awaitReport(0, "m3: member down");
    awaitReport(1, "m3: member down");
    Result oneDead = plugin("check", "--since=0s");
    assertThat(oneDead.status()).as("%s", oneDead).isIn(1, 2);
    assertThat(oneDead.text())
        .contains(
            "m3: off, frozen or cut off", "No response from the kubelet on m3", "describe node m3");

    killNode(1);
    write("get-pods.error", API_SERVER_DOWN);
    sidecars
        .getFirst()
        .until(
            "the plugin finds the outage",
            () -> causes(plugin("check", "--format=json")).contains("no-leader"));
    Result outage = plugin("check");
    assertThat(outage.status()).isEqualTo(2);
    assertThat(outage.text())
        .contains("through its sidecars", "No response from the sidecar on m2 and m3")
        .doesNotContain("kubectl exec", "sudo etcd-probe");
    assertThat(plugin("can-stop", "m1").status()).isEqualTo(3);

    killNode(0);
    Result blind = plugin("check");
    assertThat(blind.status()).isEqualTo(3);
    assertThat(blind.err()).contains("http://127.0.0.1:" + ports.getFirst() + "/", "sudo ctr");
  }

  private static List<String> causes(Result result) throws IOException {
    return result.json().findValues("cause").stream().map(JsonNode::asText).toList();
  }

  @Test
  void offersTheOptionForNodesThatItDoesNotRemember() throws Exception {
    write("get-pods.error", API_SERVER_DOWN);

    Result result = plugin("check");

    assertThat(result.status()).isEqualTo(3);
    assertThat(result.err()).contains("cannot reach the API server", "--nodes", "sudo ctr");
    assertThat(plugin("check", "--nodes=127.0.0.1:" + ports.getFirst()).err())
        .contains("no sidecar responds at 127.0.0.1:" + ports.getFirst());
  }

  private Result plugin(String... arguments) throws Exception {
    return ProbeProcess.start(
            scratch,
            List.of(
                "env",
                "PATH=" + scratch + ":" + System.getenv("PATH"),
                "XDG_CACHE_HOME=" + scratch),
            Stream.concat(Stream.of("kubectl"), Stream.of(arguments)).toArray(String[]::new))
        .await();
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(scratch.resolve(name), text + "\n");
  }
}
