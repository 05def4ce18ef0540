package io.etcdprobe.lab.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.testing.Concurrent;
import io.etcdprobe.testing.Generated;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Require;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the Helm chart: its values, the options that it passes to etcd-probe, and the files that
 * are generated from the chart.
 */
@Nightly
class ChartIT {

  /** Returns sets of Helm values that together cover every branch of the templates. */
  static List<String> variants() {
    return List.of(
        "distribution=kubeadm,dashboard.enabled=true",
        "distribution=k3s,attribution.enabled=true,protection.mode=on",
        "distribution=rke2,attribution.cgroups=false,listener.nodeAddressOnly=true",
        Helm.CUSTOM,
        "stateDir=,protection.mode=on",
        Helm.NONROOT + "," + Helm.PASSWORD + ",imagePullSecrets[0].name=registry",
        "listener.secretName=web,nodeSelector.role=ops,tolerations[0].key=ops",
        "mode=static-pod,protection.mode=dry-run,podAnnotations.team=ops");
  }

  @ParameterizedTest
  @MethodSource("variants")
  void passesLint(String values) throws Exception {
    Tool.Result result = Helm.run("lint", "--strict", Helm.CHART.toString(), "--set=" + values);

    assertThat(result.status()).as(result.output()).isZero();
  }

  @Concurrent
  @ParameterizedTest
  @MethodSource("variants")
  void passesValidOptionsToSidecar(String values, @TempDir Path root) throws Exception {
    Tool.Result result = checked(values, "containers", "10.0.0.1", root);

    assertThat(result.status()).as(result.output()).isZero();
  }

  @Concurrent
  @Test
  void sidecarListensOnNodesIpv6Address(@TempDir Path root) throws Exception {
    Tool.Result result = checked("listener.nodeAddressOnly=true", "containers", "fd00::1", root);

    assertThat(result.output()).contains("listen: \"[fd00::1]:9579");
    assertThat(result.status()).isZero();
  }

  @Concurrent
  @Test
  void everySettingInValuesSchemaIsAcceptedBySidecar(@TempDir Path root) throws Exception {
    Map<String, String> texts =
        Map.of(
            "metrics-endpoints", "http://:2381",
            "canary-key", "canary",
            "server-name", "etcd",
            "share", ":10579");

    List<String> values = new ArrayList<>();
    JsonNode schema = Yaml.read(Helm.CHART.resolve("values.schema.json"));
    for (var setting : schema.at("/properties/settings/properties").properties()) {
      String name = setting.getKey();
      String value = setting.getValue().has("$ref") ? "5s" : "true";
      values.add("settings." + name + "=" + texts.getOrDefault(name, value));
    }
    values.add("settings.heartbeat-interval=250ms");

    Tool.Result result = checked(String.join(",", values), "containers", "10.0.0.1", root);

    assertThat(result.output()).contains("--no-writes", "--probe-off");
    assertThat(result.status()).as(result.output()).isZero();
  }

  @Concurrent
  @Test
  void initContainerLogsOneLineWhenDataIsMissing(@TempDir Path root) throws Exception {
    List<String> arguments = prepare("", "initContainers", root);

    Path member = root.resolve("host/var/lib/etcd/member");

    Tool.Result noData = probe(arguments);
    Files.createDirectories(member);
    Tool.Result complete = probe(arguments);

    assertThat(complete.status()).as(complete.output()).isZero();
    assertThat(noData.output()).hasLineCount(1).contains(member + " does not exist");
    assertThat(noData.status()).isEqualTo(3);
  }

  @Concurrent
  @Test
  void rejectsProbeDirOnDifferentDiskThanEtcd(@TempDir Path root) throws Exception {
    List<String> arguments = prepare("", "initContainers", root);
    Files.createDirectories(root.resolve("probe"));
    Path wal = Files.createDirectories(root.resolve("host/var/lib/etcd/member/wal"));

    Tool.Result sameDisk = probe(arguments);
    Files.delete(wal);
    Files.createSymbolicLink(wal, Path.of("/proc"));
    Tool.Result otherDisk = probe(arguments);
    Files.delete(wal);

    assertThat(sameDisk.status()).as(sameDisk.output()).isZero();
    assertThat(otherDisk.output()).hasLineCount(1).contains("another disk", "etcd.probeDir");
    assertThat(otherDisk.status()).isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          distribution=k8s                                          | rke2
          atribution.enabled=true                                   | atribution
          etcd.tls.secret=client                                    | /etcd/tls
          settings.intervall=5s                                     | intervall
          settings.interval=5                                       | /settings/interval
          protection.mode=always                                    | dry-run
          etcd.dataDir=data                                         | /etcd/dataDir
          distribution=custom                                       | Set etcd.dataDir
          distribution=custom,etcd.dataDir=/a                       | Set nodeSelector
          distribution=custom,etcd.dataDir=/a,nodeSelector.a=b      | certificates are incomplete
          podMonitor.enabled=true                                   | no PodMonitor CRD
          prometheusRule.enabled=true                               | no PrometheusRule CRD
          prometheusRule.test=true                                  | Set prometheusRule.enabled
          listener.basicAuth=true                                   | Set listener.secretName
          attribution.enabled=true,podSecurityContext.runAsUser=1   | needs root
          protection.mode=on,settings.no-writes=true                | needs test writes
          podSecurityContext.runAsUser=1                            | set etcd.probeDir
          etcd.probeDir=/var/lib/etcd                               | write access
          etcd.probeDir=/var/lib                                    | write access
          etcd.probeDir=/var/lib/etcd/member/wal                    | write access
          stateDir=/var/lib/etcd/etcd-probe                         | overlaps etcd's data
          stateDir=/var/lib/a/../etcd/etcd-probe                    | overlaps etcd's data
          stateDir=/var/lib                                         | overlaps etcd's data
          stateDir=/data                                            | Use /data/etcd-probe
          listener.port=2381                                        | from starting
          image.repository=registry.example.com:5000/probe:1        | image.tag
          mode=static-pod,etcd.tls.secretName=client                | cannot use Secrets
          mode=static-pod,dashboard.enabled=true                    | a single file
          mode=kubeadm-patch,attribution.enabled=true               | Use mode=static-pod
          """)
  void rejectsInvalidHelmValues(String values, String message) throws Exception {
    Tool.Result result = Helm.template(values);

    assertThat(result.output()).contains(message);
    assertThat(result.status()).isOne();
  }

  /**
   * Users who write {@code on} or {@code off} without quotes get a boolean from YAML, so the chart
   * must accept booleans.
   */
  @Test
  void acceptsBooleansAsProtectionModes() throws Exception {
    assertThat(Helm.render("protection.mode=true")).contains("--protect=on", "--state-dir=");
    assertThat(Helm.render("protection.mode=false")).doesNotContain("--protect");
  }

  @Test
  void chartVersionMatchesImageVersion() throws IOException {
    JsonNode chart = Yaml.read(Helm.CHART.resolve("Chart.yaml"));

    assertThat(chart.path("version")).isEqualTo(chart.path("appVersion"));
    assertThat(Files.readAllLines(Path.of("../examples/docker/Dockerfile")))
        .contains("ARG VERSION=" + chart.path("appVersion").asText());
  }

  /**
   * Helm packages only files inside the chart, so the chart contains copies of the rules and the
   * dashboard.
   */
  @ParameterizedTest
  @CsvSource({
    "../examples/prometheus/alerts.rules.yml, alerts.rules.yml",
    "../examples/prometheus/test.rules.yml, test.rules.yml",
    "../examples/grafana/etcd-probe.json, dashboard.json"
  })
  void containsUpToDateCopiesOfRulesAndDashboard(Path source, String copy) throws IOException {
    Generated.assertFile(Helm.CHART.resolve("files").resolve(copy), Files.readString(source));
  }

  @ParameterizedTest
  @CsvSource({
    "daemonset, daemonset.yaml",
    "static-pod, static-pod/etcd-probe.yaml",
    "kubeadm-patch, kubeadm-patches/etcd+strategic.yaml"
  })
  void checkedInManifestsMatchOutputOfHelmTemplate(String mode, String file) throws Exception {
    Tool.Result result = Helm.template("mode=" + mode, "--no-hooks");
    assertThat(result.status()).as(result.output()).isZero();

    Generated.assertFile(
        Path.of("../examples/kubernetes", file),
        "# Generated from the chart with mode=%s. Replace registry.example.com with your registry.\n%s\n"
            .formatted(mode, result.output().replaceFirst("---\n# Source: .*\n", "").strip()));
  }

  private static Tool.Result checked(String values, String containers, String node, Path root)
      throws Exception {
    List<String> arguments = prepare(values, containers, root);
    arguments.replaceAll(argument -> argument.replace("$(HOST_IP)", node));
    arguments.add("--check-config");
    return probe(arguments);
  }

  /**
   * Returns a container's arguments, with every path changed to point inside {@code root}. Also
   * creates the certificates and configuration files at these paths, because no kubelet mounts them
   * in this test.
   */
  private static List<String> prepare(String values, String containers, Path root)
      throws Exception {
    Require.programs("openssl");
    Certificates.make("etcd-probe", root.resolve("key"), root.resolve("crt"));
    List<String> arguments = new ArrayList<>();
    for (JsonNode object : Yaml.documents(Helm.render(values))) {
      JsonNode container = object.findPath(containers).path(0);
      if (container.at("/args/0").asText().equals("sidecar")) {
        for (JsonNode node : container.path("args")) {
          String argument = node.asText();
          if (argument.contains("=/")) {
            mount(root, argument.substring(argument.indexOf('/')));
          }
          arguments.add(argument.replace("=/", "=" + root + "/"));
        }
      }
    }
    return arguments;
  }

  private static void mount(Path root, String path) throws IOException {
    Path file = Path.of(root + path);
    if (path.endsWith(".crt") || path.endsWith(".key")) {
      write(file, Files.readString(root.resolve(path.substring(path.length() - 3))));
    } else if (path.endsWith("/password")) {
      write(file, "secret");
    } else if (path.endsWith("/web.yml")) {
      write(file, "tls_server_config: {cert_file: %1$s/crt, key_file: %1$s/key}".formatted(root));
    }
  }

  private static void write(Path file, String text) throws IOException {
    Files.createDirectories(file.resolveSibling(".").normalize());
    Files.writeString(file, text);
  }

  private static Tool.Result probe(List<String> arguments) throws Exception {
    List<String> command = new ArrayList<>(arguments);
    command.addFirst(Tool.distribution().resolve("bin/etcd-probe").toString());
    return Tool.run(command);
  }
}
