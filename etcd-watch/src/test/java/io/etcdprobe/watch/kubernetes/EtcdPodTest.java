package io.etcdprobe.watch.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.etcdprobe.core.watch.pod.PodState;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EtcdPodTest {

  private static final PodFiles NO_FILES = new PodFiles(new Kubectl(List.of("false")), "shop");

  private static EtcdPod pod(String container, String rest) throws Exception {
    return EtcdPod.of(
        new ObjectMapper()
            .readTree(
                """
                {"metadata": {"name": "etcd-1", "uid": "u"},
                 "spec": {"containers": [{"name": "etcd-probe", "image": "a/etcd-probe:1"},
                                         {"name": "db", "image": "a/etcd:v3", %s}],
                          "volumes": [{"name": "tmp", "emptyDir": {}},
                                      {"name": "disk", "persistentVolumeClaim": {"claimName": "c"}}]}%s}
                """
                    .formatted(container, rest)),
        NO_FILES);
  }

  private static PodState state(EtcdPod pod) {
    return pod.state(URI.create(pod.endpoint().toString()), MissingNode.getInstance());
  }

  @Test
  void expandsVariablesAndPrefersThePodsOwnUrlToThatOfTheService() throws Exception {
    EtcdPod pod =
        pod(
            """
            "env": [{"name": "ME", "valueFrom": {"fieldRef": {"fieldPath": "metadata.name"}}},
                    {"name": "ETCD_NAME", "value": "$(ME)"},
                    {"name": "ETCD_ADVERTISE_CLIENT_URLS", "value": "https://etcd.shop:2379,https://$(ME).etcd.shop:2379"}]\
            """,
            "");

    assertThat(pod.containerName()).isEqualTo("db");
    assertThat(pod.flags().value("name")).isEqualTo("etcd-1");
    assertThat(pod.endpoint()).hasToString("https://etcd-1.etcd.shop:2379");
  }

  @Test
  void givesEtcdctlTheTlsFilesOfThePodWithoutAConnection() throws Exception {
    EtcdPod pod =
        pod(
            """
            "command": ["etcd", "--advertise-client-urls=https://10.0.0.1:2379",
                        "--listen-client-urls=https://10.0.0.1:2379", "--client-cert-auth=true",
                        "--trusted-ca-file=/pki/ca.crt", "--cert-file=/pki/server.crt",
                        "--key-file=/pki/server.key"]\
            """,
            "");

    assertThat(PodCredentials.etcdctl(pod, null))
        .containsEntry("ETCDCTL_ENDPOINTS", pod.endpoint().toString())
        .containsEntry("ETCDCTL_CACERT", "/pki/ca.crt")
        .containsEntry("ETCDCTL_CERT", "/pki/server.crt")
        .containsEntry("ETCDCTL_KEY", "/pki/server.key")
        .hasSize(4);
  }

  @Test
  void readsFlagsFromAShellScript() throws Exception {
    EtcdPod pod =
        pod(
            """
            "command": ["sh", "-c", "exec etcd --name ${HOSTNAME} \\\\\\n --listen-client-urls 'http://0.0.0.0:4001' --election-timeout=5000"]\
            """,
            "");

    assertThat(pod.flags().value("election-timeout")).isEqualTo("5000");
    assertThat(state(pod).member()).isEqualTo("etcd-1");
    assertThat(pod.endpoint()).hasToString("http://etcd-1:4001");
  }

  @ParameterizedTest
  @CsvSource({"/data/etcd,false", "/data/tmp/etcd,true"})
  void findsTheVolumeOfTheDataDirectory(String directory, boolean ephemeral) throws Exception {
    EtcdPod pod =
        pod(
            """
            "args": ["--data-dir=%s"],
            "volumeMounts": [{"name": "disk", "mountPath": "/data"}, {"name": "tmp", "mountPath": "/data/tmp"}]\
            """
                .formatted(directory),
            "");

    assertThat(state(pod).volume())
        .isEqualTo(new PodState.Volume(ephemeral, ephemeral ? "" : "c", "", 0));
  }

  @Test
  void doesNotGuessThatAnyClaimHasTheData() throws Exception {
    EtcdPod pod =
        pod("\"volumeMounts\": [{\"name\": \"disk\", \"mountPath\": \"/snapshots\"}]", "");

    assertThat(state(pod).volume()).isNull();
  }

  @Test
  void keepsOnlyTheSchedulersReason() throws Exception {
    PodState state =
        state(
            pod(
                "\"args\": []",
                """
                , "status": {"conditions": [{"type": "PodScheduled", "message":
                  "0/1 nodes are available: 1 Insufficient cpu. no new claims to deallocate, preemption: 0/1 nodes"}]}\
                """));

    assertThat(state.phase()).isEqualTo(PodState.Phase.PENDING);
    assertThat(state.reason()).isEqualTo("0/1 nodes are available: 1 Insufficient cpu");
  }

  @Test
  void callsAPodOnALostNodeNotReady() throws Exception {
    EtcdPod pod =
        pod(
            "\"args\": []",
            """
            , "status": {"containerStatuses": [{"name": "db", "ready": true, "state": {"running": {}}}],
              "conditions": [{"type": "Ready", "status": "False"}, {"type": "ContainersReady", "status": "True"}]}\
            """);

    assertThat(pod.phase()).isEqualTo(PodState.Phase.NOT_READY);
  }

  @ParameterizedTest
  @CsvSource({"250m,0.25", "2,2", "192Mi,201326592", "1G,1e9", "129e6,129e6", "'',0"})
  void parsesQuantities(String text, double expected) {
    assertThat(EtcdPod.quantity(text)).isEqualTo(expected);
  }
}
