package io.etcdprobe.examples.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.Require;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The sidecar accepts the configurations that we ship. */
class ConfigurationIT {

  @TempDir private Path directory;

  @Concurrent
  @ParameterizedTest
  @ValueSource(
      strings = {
        "kubernetes/base/probe.yaml",
        "kubernetes/nonroot/probe.yaml",
        "kubernetes/rke2/probe.yaml",
        "systemd/probe.yaml"
      })
  void shouldBeTakenByTheSidecar(String configuration) throws Exception {
    String withProtection =
        Files.readString(Path.of(configuration)).replaceAll("(?m)^# (protect|state-dir): ", "$1: ");

    Tool.Result result = checked(withProtection);

    assertThat(result.status()).as(result.output()).isZero();
    assertThat(result.output())
        .contains(
            "probe-dir: \"/var/lib/etcd/etcd-probe\"", "state-dir: \"/var/lib/etcd/etcd-probe\"")
        .containsPattern("(?m)^protect: \"?dry-run");
  }

  @ParameterizedTest
  @ValueSource(strings = {"static-pod/etcd-probe.yaml", "kubeadm-patches/etcd+strategic.yaml"})
  void keepsTheStateOfProtectionInTheProbeDirectory(String manifest) throws Exception {
    assertThat(Files.readString(Path.of("kubernetes", manifest)))
        .contains(
            "- --probe-dir=/var/lib/etcd/etcd-probe\n",
            "# - --state-dir=/var/lib/etcd/etcd-probe\n");
  }

  @Concurrent
  @Test
  void shouldBeRefusedWithAKeyThatTheSidecarDoesNotKnow() throws Exception {
    Tool.Result result =
        checked(
            Files.readString(Path.of("systemd/probe.yaml")).replace("probe-dir", "probe-folder"));

    assertThat(result.status()).isEqualTo(3);
    assertThat(result.output()).contains("probe-folder");
  }

  @Concurrent
  @Test
  void shouldNameOnlyVariablesThatTheSidecarTakes() throws Exception {
    Map<String, String> variables = new TreeMap<>();
    for (String line : Files.readAllLines(Path.of("systemd/etcd-probe.env"))) {
      if (line.startsWith("# ETCD_PROBE_")) {
        String[] variable = line.substring(2).split("=", 2);
        variables.put(variable[0], variable[1]);
      }
    }
    assertThat(variables).hasSize(2);

    Tool.Result result = checked(Files.readString(Path.of("systemd/probe.yaml")), variables);

    assertThat(result.status()).as(result.output()).isZero();
    variables.values().forEach(value -> assertThat(result.output()).contains(value));
  }

  @Concurrent
  @ParameterizedTest
  @ValueSource(
      strings = {
        "base/daemonset.yaml",
        "static-pod/etcd-probe.yaml",
        "kubeadm-patches/etcd+strategic.yaml"
      })
  void shouldListenOnNodesOfEitherFamily(String manifest) throws Exception {
    Matcher listen =
        Pattern.compile("name: ETCD_PROBE_LISTEN\\s+value: (.*)")
            .matcher(Files.readString(Path.of("kubernetes", manifest)));
    assertThat(listen.find()).isTrue();

    for (String address : new String[] {"10.0.0.1", "fd00::1"}) {
      // As the kubelet does it.
      String value = listen.group(1).replace("\"", "").replace("$(HOST_IP)", address);
      Tool.Result result =
          checked(
              Files.readString(Path.of("kubernetes/base/probe.yaml")),
              Map.of("ETCD_PROBE_LISTEN", value));

      assertThat(result.output()).contains("listen: \"" + value);
      assertThat(result.status()).isZero();
    }
  }

  private Tool.Result checked(String configuration) throws Exception {
    return checked(configuration, Map.of());
  }

  private Tool.Result checked(String configuration, Map<String, String> variables)
      throws Exception {
    Require.programs("openssl");
    Path program = Tool.distribution().resolve("bin/etcd-probe");
    Path key = directory.resolve("client.key");
    Path certificate = directory.resolve("client.crt");
    Certificates.make("etcd-probe", key, certificate);
    Path file = directory.resolve("probe.yaml");
    // The files exist only on the node. This test does not need their content.
    Files.writeString(
        file,
        configuration
            .replaceAll("(?m)^(cacert|cert): /.*$", "$1: " + certificate)
            .replaceAll("(?m)^key: /.*$", "key: " + key));
    ProcessBuilder check =
        new ProcessBuilder(
                program.toString(), "sidecar", "--check-config", "--config", file.toString())
            .redirectErrorStream(true);
    check.environment().putAll(variables);
    return Tool.run(check);
  }
}
