package io.etcdprobe.lab.deploy;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.lab.kubernetes.ControlPlane;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.FreePorts;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Require;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs the chart on a real API server that has no nodes and no Prometheus operator. */
@Nightly
class ChartInstallIT {

  private static final String STATEFUL_SET =
      "src/test/resources/io/etcdprobe/lab/deploy/statefulset.yaml";

  @TempDir private static Path directory;
  private static EtcdMember etcd;
  private static Process apiServer;
  private static String kubeconfig;

  @BeforeAll
  static void start() throws Exception {
    Require.programs("helm", "kubectl", "openssl");
    Require.that(ControlPlane.programs().isPresent(), "Kubernetes (see build/unpack-test-tools)");
    Path key = directory.resolve("tls.key");
    Path certificate = directory.resolve("tls.crt");
    Certificates.make("kubernetes", key, certificate);
    Path tokens = Files.writeString(directory.resolve("tokens"), "test,admin,1,system:masters\n");
    Path log = directory.resolve("kube-apiserver.log");
    int port = FreePorts.one();
    etcd = EtcdMember.launch(EtcdBuild.all().getLast(), directory);
    apiServer =
        new ProcessBuilder(
                ControlPlane.programs().orElseThrow().resolve("kube-apiserver").toString(),
                "--etcd-servers=" + etcd.url(),
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--endpoint-reconciler-type=none",
                "--secure-port=" + port,
                "--tls-cert-file=" + certificate,
                "--tls-private-key-file=" + key,
                "--token-auth-file=" + tokens,
                "--service-cluster-ip-range=10.96.0.0/24",
                "--service-account-issuer=https://kubernetes.default.svc",
                "--service-account-key-file=" + certificate,
                "--service-account-signing-key-file=" + key,
                // No controller runs here to create the default service account.
                "--disable-admission-plugins=ServiceAccount")
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    Path file = Files.createTempFile(directory, "kubeconfig", "");
    Files.writeString(
        file,
        """
        apiVersion: v1
        kind: Config
        clusters:
          - name: test
            cluster: {server: "https://127.0.0.1:%d", certificate-authority: "%s", tls-server-name: kubernetes}
        users: [{name: test, user: {token: test}}]
        contexts: [{name: test, context: {cluster: test, user: test}}]
        current-context: test
        """
            .formatted(port, certificate));
    kubeconfig = "--kubeconfig=" + file;
    await("the API server is ready")
        .atMost(Duration.ofMinutes(2))
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> !apiServer.isAlive() || kubectl("get", "--raw=/readyz").status() == 0);
    assertThat(apiServer.isAlive()).as(Files.readString(log)).isTrue();
  }

  @AfterAll
  static void stop() throws InterruptedException {
    if (apiServer != null) {
      apiServer.destroyForcibly().waitFor();
    }
    if (etcd != null) {
      etcd.close();
    }
  }

  @Test
  void apiServerAcceptsEveryObject() throws Exception {
    StringBuilder all =
        new StringBuilder(Files.readString(Path.of("../examples/kubernetes/daemonset.yaml")));
    for (String values : ChartIT.variants()) {
      all.append('\n').append(Helm.render(values));
    }
    all.append("\n---\n").append(KubernetesIT.etcdWithSidecar());
    Path file = Files.writeString(directory.resolve("all.yaml"), all);

    String output =
        passed(kubectl("create", "--dry-run=server", "--validate=strict", "--filename=" + file));

    assertThat(output)
        .contains("daemonset.apps/etcd-probe ", "pod/etcd ", "pod/etcd-probe ")
        .doesNotContain("Warning");
  }

  @Test
  void installsUpgradesAndUninstalls() throws Exception {
    String objects = "daemonsets,configmaps,secrets";

    String notes = passed(install("plain", "dashboard.enabled=true"));
    passed(install("plain", "settings.interval=5s"));
    String upgraded = passed(kubectl("get", objects, "--namespace=plain", "--output=yaml"));
    passed(Helm.run("uninstall", "etcd-probe", "--namespace=plain", kubeconfig));

    assertThat(notes)
        .contains("kubectl -n plain port-forward daemonset/etcd-probe 9579", "-c check-node")
        .doesNotContain("WARNING");
    assertThat(upgraded).contains("generation: 2", "--interval=5s");
    assertThat(passed(kubectl("get", objects, "--namespace=plain", "--output=name"))).isEmpty();
  }

  @Test
  void installNotesWarnWhenPodSecurityLevelBlocksPods() throws Exception {
    enforce("baseline", "baseline");

    assertThat(passed(install("baseline", "")))
        .contains("No pod can start", "pod-security.kubernetes.io/enforce=privileged");
  }

  @Test
  void acceptsStatefulSetExamplesInRestrictedNamespace() throws Exception {
    String examples = "../examples/kubernetes/statefulset/";
    String namespace = "--namespace=application";
    enforce("application", "restricted");
    StringBuilder output = new StringBuilder();

    for (String file : List.of(STATEFUL_SET, examples + "role.yaml", examples + "disk-job.yaml")) {
      output.append(passed(kubectl("create", namespace, "--validate=strict", "-f", file)));
    }
    for (String patch : List.of("sidecar.yaml", "sidecar-password.yaml", "sidecar-tls.yaml")) {
      output.append(
          passed(kubectl("patch", namespace, "sts/etcd", "--patch-file=" + examples + patch)));
    }

    assertThat(output).doesNotContain("Warning");
    assertThat(passed(kubectl("get", namespace, "sts/etcd", "-ojsonpath={..containers[*].name}")))
        .isEqualTo("etcd etcd-probe");
  }

  @Test
  void rejectsValuesThatNeedMissingOperatorAndRejectsStaticPodMode() throws Exception {
    assertThat(install("refused", Helm.OPERATOR).output())
        .contains("needs the Prometheus operator");
    assertThat(install("refused", "mode=static-pod").output()).contains("Use `helm template`");
  }

  /** Creates a namespace that enforces the given Pod Security level. */
  private static void enforce(String name, String level) throws Exception {
    passed(kubectl("create", "namespace", name));
    passed(kubectl("label", "namespace", name, "pod-security.kubernetes.io/enforce=" + level));
  }

  private static Tool.Result install(String namespace, String values) throws Exception {
    return Helm.run(
        "upgrade",
        "--install",
        "etcd-probe",
        Helm.CHART.toString(),
        "--create-namespace",
        "--namespace=" + namespace,
        "--set=" + values,
        kubeconfig);
  }

  private static Tool.Result kubectl(String... arguments) throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of("kubectl", kubeconfig, "--cache-dir=" + directory.resolve("cache")));
    command.addAll(List.of(arguments));
    return Tool.run(command);
  }

  private static String passed(Tool.Result result) {
    assertThat(result.status()).as(result.output()).isZero();
    return result.output();
  }
}
