package io.etcdprobe.lab.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.lab.process.Cleanup;
import io.etcdprobe.testing.EtcdBuild;
import io.etcdprobe.testing.EtcdMember;
import io.etcdprobe.testing.FreePorts;
import io.etcdprobe.testing.Require;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code fleet.yml} with two etcd-probe processes, two Prometheus servers and real clusters.
 */
@Timeout(180)
class FleetShardsIT {

  private static final int CLUSTERS = 4;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  @TempDir Path directory;

  @Test
  void splitsClustersBetweenTwoEtcdProbeProcessesWithoutDuplicates() throws Exception {
    Require.programs("etcd");
    PrometheusRelease release = PrometheusRelease.all().getFirst();
    try (Cleanup cleanup = new Cleanup("fleet")) {
      List<String> members = new ArrayList<>();
      while (members.size() < CLUSTERS || shards(members) < 2) {
        Path data = Files.createDirectory(directory.resolve("m" + members.size()));
        EtcdMember member = cleanup.own(EtcdMember.prepare(EtcdBuild.onPath(), data));
        member.start();
        members.add(member.url().replace("http://", ""));
      }
      String configuration = configuration(members);
      for (String probe : List.of("etcd-probe-0:9579", "etcd-probe-1:9579")) {
        String address = "127.0.0.1:" + FreePorts.one();
        startProbe(cleanup, address);
        configuration = configuration.replace(probe, address);
      }
      List<Set<String>> seen = new ArrayList<>();
      for (String name : List.of("one", "other")) {
        PrometheusServer server =
            cleanup.own(
                new PrometheusServer(
                    release, Files.createDirectory(directory.resolve(name)), configuration));
        server.await(TIMEOUT, () -> clusters(server).size() == members.size());
        seen.add(clusters(server));
        assertThat(probes(server)).as("both etcd-probe instances have a shard").hasSize(2);
      }

      assertThat(seen.getFirst()).isEqualTo(seen.getLast());
    }
  }

  /**
   * Returns the number of shards (of two) that get at least one target. Each shard is an etcd-probe
   * instance. The shard is chosen from the last bytes of the target's MD5 hash, as in Prometheus's
   * {@code hashmod} action.
   */
  private static long shards(List<String> targets) throws NoSuchAlgorithmException {
    Set<Integer> shards = new TreeSet<>();
    for (String target : targets) {
      byte[] sum = MessageDigest.getInstance("MD5").digest(target.getBytes(StandardCharsets.UTF_8));
      shards.add(sum[sum.length - 1] & 1);
    }
    return shards.size();
  }

  /** Returns the example configuration, with shorter intervals and the paths of this test. */
  private String configuration(List<String> members) throws IOException {
    StringBuilder targets = new StringBuilder();
    for (int i = 0; i < members.size(); i++) {
      targets.append("- targets: ['" + members.get(i) + "']\n  labels: {cluster: c" + i + "}\n");
    }
    Path clusters = Files.createDirectory(directory.resolve("clusters"));
    Files.writeString(clusters.resolve("all.yml"), targets);
    Path rules =
        Files.writeString(
            directory.resolve("alerts.rules.yml"),
            Files.readString(Rules.ALERTS).replace("interval: 15s", "interval: 1s"));
    return Files.readString(Rules.DIRECTORY.resolve("fleet.yml"))
        .replaceAll("(interval|evaluation_interval): 15s", "$1: 1s")
        .replace("scrape_timeout: 10s", "scrape_timeout: 1s")
        .replace("clusters/*.yml", clusters.resolve("*.yml").toString())
        .replace("- alerts.rules.yml", "- " + rules);
  }

  private void startProbe(Cleanup cleanup, String address) throws IOException {
    Path list =
        Files.writeString(
            directory.resolve("clusters.yaml"),
            "modules:\n  - {name: clients, targets: ['127.0.0.1:*']}\n");
    Process probe =
        new ProcessBuilder(
                Tool.distribution().resolve("bin/etcd-probe").toString(),
                "sidecar",
                "--fleet=" + list,
                "--fleet-interval=5s",
                "--events=off",
                "--listen=" + address)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(directory.resolve(address.replace(':', '-')).toFile())
            .start();
    cleanup.own(() -> Cleanup.terminate(probe));
  }

  /** Returns the Prometheus labels of each cluster that exactly one etcd-probe process watches. */
  private static Set<String> clusters(PrometheusServer server) {
    Set<String> found = new TreeSet<>();
    try {
      JsonNode answer = server.query("cluster:etcd_probe_sidecars:count == 1").at("/data/result");
      answer.forEach(series -> found.add(series.path("metric").toString()));
      return found;
    } catch (IOException notYet) {
      throw new UncheckedIOException(notYet);
    }
  }

  /**
   * Returns the addresses of the etcd-probe processes whose {@code /probe} endpoint this Prometheus
   * server scrapes.
   */
  private static Set<String> probes(PrometheusServer server) throws IOException {
    Set<String> found = new TreeSet<>();
    for (JsonNode target : server.getJson("/api/v1/targets").at("/data/activeTargets")) {
      String url = target.path("scrapeUrl").asText();
      if (url.contains("/probe?")) {
        found.add(url.substring(0, url.indexOf("/probe")));
      }
    }
    return found;
  }
}
