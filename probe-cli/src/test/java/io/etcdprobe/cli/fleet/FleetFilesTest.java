package io.etcdprobe.cli.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcdprobe.cli.common.UsageException;
import io.etcdprobe.core.watch.fleet.ClusterState;
import io.etcdprobe.watch.live.fleet.ClusterPlan;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FleetFilesTest {

  @TempDir Path directory;

  private Path write(String name, String text) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  private static FleetPlan read(Path place) throws UsageException {
    return new FleetFiles(place).read();
  }

  @Test
  void readsClusterListWithEveryKindOfKey() throws Exception {
    Path file =
        write(
            "fleet.yaml",
            """
            clusters:
              - name: prod-eu
                endpoints: [https://10.0.0.1:2379, https://10.0.0.2:2379]
                cacert: tls/ca.crt
                labels: {region: eu, tier: gold}
                no-writes: true
                timeout: 3s
              - name: test
                endpoints: 10.0.1.1:2379
            """);

    FleetPlan plan = read(file);

    assertThat(plan.faults()).isEmpty();
    assertThat(plan.clusters()).extracting(ClusterPlan::name).containsExactly("prod-eu", "test");
    ClusterPlan prod = plan.clusters().getFirst();
    assertThat(prod.labels()).isEqualTo(Map.of("region", "eu", "tier", "gold"));
    assertThat(prod.endpoints()).hasSize(2);
    assertThat(prod.access().trustedCa()).isEqualTo(directory.resolve("tls/ca.crt"));
    assertThat(prod.canary().written()).isFalse();
    assertThat(prod.timeout()).isEqualTo(Duration.ofSeconds(3));
    assertThat(plan.clusters().get(1).endpoints())
        .containsExactly(URI.create("http://10.0.1.1:2379"));
  }

  @Test
  void readsSidecarAddresses() throws Exception {
    Path file =
        write(
            "fleet.yaml",
            """
            clusters:
              - {name: a, endpoints: '10.0.0.1:2379,10.0.0.2:2379', sidecars: 'https://:9579'}
              - {name: b, endpoints: ['10.0.1.1:2379'], sidecars: ['http://probe.b:9579']}
              - {name: c, endpoints: '10.0.2.1:2379'}
              - {name: d, endpoints: '10.0.3.1:2379', sidecars: 'ftp://a:1'}
            """);

    FleetPlan plan = read(file);

    assertThat(plan.clusters())
        .extracting(cluster -> cluster.sidecars().of(cluster.endpoints().getLast()))
        .containsExactly(
            URI.create("https://10.0.0.2:9579"), URI.create("http://probe.b:9579"), null);
    assertThat(plan.faults())
        .singleElement()
        .asString()
        .contains("fleet.yaml:5", "d.sidecars", "ftp://a:1");
  }

  /**
   * Kubernetes mounts a Secret as symbolic links into a directory whose name starts with two dots.
   */
  @Test
  void readsDirectoryOfMountedKubernetesSecrets() throws Exception {
    write("prod/..2026_12_01/cluster.yaml", "endpoints: 10.0.0.1:2379\n");
    Files.createSymbolicLink(directory.resolve("prod/..data"), Path.of("..2026_12_01"));
    Files.createSymbolicLink(
        directory.resolve("prod/cluster.yaml"), Path.of("..data/cluster.yaml"));
    write("stage.yml", "endpoints: 10.0.1.1:2379\n");
    write("notes.txt", "nothing");
    FleetFiles files = new FleetFiles(directory);

    assertThat(files.read().clusters())
        .extracting(ClusterPlan::name)
        .containsExactly("prod", "stage");
    assertThat(files.changed()).isFalse();

    write("prod/..2026_12_02/cluster.yaml", "endpoints: 10.0.0.2:2379\n");
    Files.delete(directory.resolve("prod/..data"));
    Files.createSymbolicLink(directory.resolve("prod/..data"), Path.of("..2026_12_02"));

    assertThat(files.changed()).isTrue();
    assertThat(files.read().clusters().getFirst().endpoints())
        .containsExactly(URI.create("http://10.0.0.2:2379"));
  }

  @Test
  void keepsPreviousClustersWhileFileIsInvalid() throws Exception {
    Path file = write("a.yaml", "clusters:\n  - {name: a, endpoints: 10.0.0.1:2379}\n");
    write("b.yaml", "clusters:\n  - {name: b, endpoints: 10.0.0.2:2379}\n");
    FleetFiles files = new FleetFiles(directory);
    FleetPlan before = files.read();

    Files.writeString(file, "clusters: [}");
    FleetPlan broken = files.read();
    Files.writeString(
        file,
        """
        clusters:
          - {name: a, endpoints: "10.0.0.1:port"}
          - {name: c, endpoints: 10.0.0.3:2379}
        """);
    FleetPlan half = files.read();

    assertThat(broken.clusters()).isEqualTo(before.clusters());
    assertThat(broken.faults()).singleElement().asString().startsWith(file + ":1: is not YAML");
    assertThat(half.clusters()).extracting(ClusterPlan::name).containsOnly("a", "b", "c");
    assertThat(half.faults()).singleElement().asString().startsWith(file + ":2: ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "clusters:", "clusters: oops", "cluster:\n  - {name: a}", "\u0000"})
  void keepsPreviousClustersWhileFileHasNoValidList(String text) throws Exception {
    Path file = write("a.yaml", "clusters:\n  - {name: a, endpoints: 10.0.0.1:2379}\n");
    FleetFiles files = new FleetFiles(directory);
    FleetPlan before = files.read();

    Files.writeString(file, text);
    FleetPlan broken = files.read();
    FleetPlan unknown = read(directory);
    Files.writeString(file, "clusters: []");

    assertThat(broken.clusters()).isEqualTo(before.clusters());
    assertThat(broken.faults()).singleElement().asString().startsWith(file.toString());
    assertThat(unknown.refused()).singleElement().extracting(ClusterState::name).isEqualTo("a");
    assertThat(files.read()).isEqualTo(new FleetPlan(List.of(), List.of(), List.of(), List.of()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "- {name: a}                                | :2: a: needs endpoints",
        "- {endpoints: '10.0.0.1:2379'}             | :2: a cluster needs a name",
        "- {name: a, endpoints: 'ftp://h:1'}        | :2: endpoints: ",
        "- {name: a, endpoints: 'h:1', pasword: x}  | :2: a.pasword: unknown key",
        "- {name: a, endpoints: 'h:1', password: x} | :2: a.password: secrets are not accepted"
            + " here",
        "- {name: a, endpoints: 'h:1', listen: x}   | :2: a.listen: cannot be set for one cluster",
        "- {name: a, endpoints: 'h:1', cert: x}     | :2: cert: also needs key",
        "- {name: a, endpoints: 'h:1', labels: x}   | :2: labels: expected nested keys",
        "- h:2379                                   | :2: clusters: each item must start with",
        "a                                          | :1: clusters: expected a list",
      })
  void reportsInvalidClusterInOneLine(String text, String fault) throws Exception {
    Path file = write("fleet.yaml", "clusters:\n  " + text + "\n");

    FleetPlan plan = read(file);

    assertThat(plan.clusters()).isEmpty();
    assertThat(plan.faults()).singleElement().asString().startsWith(file + fault);
    assertThat(plan.refused())
        .singleElement()
        .extracting(ClusterState::error)
        .isEqualTo(plan.faults().getFirst().replace(directory + "/", ""));
  }

  @Test
  void rejectsPerClusterKeyAtTopLevel() throws Exception {
    Path file =
        write("fleet.yaml", "no-writes: true\nclusters:\n  - {name: a, endpoints: 'h:1'}\n");

    assertThat(read(file).faults())
        .singleElement()
        .asString()
        .isEqualTo(file + ":1: no-writes: applies to a single cluster. Set it for each cluster.");
  }

  @Test
  void rejectsDuplicateClusterName() throws Exception {
    write("a.yaml", "clusters:\n  - {name: x, endpoints: 10.0.0.1:2379}\n");
    write("b.yaml", "clusters:\n  - {name: x, endpoints: 10.0.0.2:2379}\n");

    FleetPlan plan = read(directory);

    assertThat(plan.clusters())
        .singleElement()
        .extracting(cluster -> cluster.endpoints().getFirst().getHost())
        .isEqualTo("10.0.0.1");
    assertThat(plan.faults()).singleElement().asString().contains("cluster x is already in");
  }

  @Test
  void warnsOnceAboutWorldReadableKeys() throws Exception {
    StringBuilder list = new StringBuilder("clusters:\n");
    for (String name : List.of("open", "closed", "alike")) {
      Path key = write(name + ".key", "");
      Files.setPosixFilePermissions(
          key, PosixFilePermissions.fromString(name.equals("closed") ? "rw-r-----" : "rw-r--r--"));
      list.append(
          "  - {name: %1$s, endpoints: 'h:1', cert: %1$s.crt, key: %1$s.key}\n".formatted(name));
    }

    assertThat(read(write("fleet.yaml", list.toString())).readableSecretsWarning())
        .contains(
            "all users can read 2 files with secrets. Restrict access, for example: chmod o-r "
                + directory.resolve("open.key"));
  }

  @Test
  void rejectsEmptyOrMissingDirectory() {
    assertThatThrownBy(() -> read(directory)).hasMessageContaining("no .yaml or .yml file");
    assertThatThrownBy(() -> read(directory.resolve("gone")))
        .hasMessageContaining("does not exist");
  }
}
