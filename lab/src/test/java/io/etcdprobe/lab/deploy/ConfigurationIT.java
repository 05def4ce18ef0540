package io.etcdprobe.lab.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.Require;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that the sidecar accepts the example configuration file for systemd. {@link ChartIT}
 * checks the configuration in the Helm chart.
 */
class ConfigurationIT {

  @TempDir private Path directory;

  @Concurrent
  @Test
  void sidecarAcceptsExampleConfiguration() throws Exception {
    String withProtection =
        Files.readString(Path.of("../examples/systemd/probe.yaml"))
            .replaceAll("(?m)^# (protect|state-dir): ", "$1: ");

    Tool.Result result = checked(withProtection);

    assertThat(result.status()).as(result.output()).isZero();
    assertThat(result.output())
        .contains("probe-dir: \"/var/lib/etcd\"", "state-dir: \"/var/lib/etcd-probe\"")
        .containsPattern("(?m)^protect: \"?dry-run");
  }

  @Concurrent
  @Test
  void sidecarRejectsUnknownKey() throws Exception {
    Tool.Result result =
        checked(
            Files.readString(Path.of("../examples/systemd/probe.yaml"))
                .replace("probe-dir", "probe-folder"));

    assertThat(result.status()).isEqualTo(3);
    assertThat(result.output()).contains("probe-folder");
  }

  @Concurrent
  @Test
  void sidecarAcceptsExampleEnvironmentVariables() throws Exception {
    Map<String, String> variables = new TreeMap<>();
    for (String line : Files.readAllLines(Path.of("../examples/systemd/etcd-probe.env"))) {
      if (line.startsWith("# ETCD_PROBE_")) {
        String[] variable = line.substring(2).split("=", 2);
        variables.put(variable[0], variable[1]);
      }
    }
    assertThat(variables).hasSize(2);

    Tool.Result result =
        checked(Files.readString(Path.of("../examples/systemd/probe.yaml")), variables);

    assertThat(result.status()).as(result.output()).isZero();
    variables.values().forEach(value -> assertThat(result.output()).contains(value));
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
    // Replace the certificate paths, because those files exist only on a real node. Any valid
    // certificate works here.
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
