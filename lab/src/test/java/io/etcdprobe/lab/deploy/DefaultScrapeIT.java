package io.etcdprobe.lab.deploy;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.testing.AllVersions;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Require;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the example {@code prometheus.yml} can scrape a sidecar with default options. The test
 * runs in its own network and PID namespaces. There, the default ports are free and only one etcd
 * is visible.
 */
@AllVersions
@Timeout(180)
class DefaultScrapeIT {

  private static final int FIRST_PORT = 9090;

  /**
   * The shell script that starts etcd, the sidecar and the Prometheus servers. Its arguments are a
   * data directory, the etcd-probe executable, the port for the first Prometheus server, and the
   * Prometheus executables.
   */
  private static final String SCRIPT =
      """
      directory=$1 probe=$2 port=$3
      shift 3
      ip link set lo up
      etcd --name=m1 --data-dir="$directory/m1" >"$directory/etcd.log" 2>&1 &
      "$probe" sidecar &
      for prometheus; do
        "$prometheus" --config.file=../examples/prometheus/prometheus.yml --log.level=warn \\
          --storage.tsdb.path="$directory/$port" --web.listen-address="127.0.0.1:$port" &
        port=$((port + 1))
      done
      wait
      """;

  /**
   * A query that has a result only when the whole setup works. Exactly one sidecar must see writes
   * succeed. That sidecar must monitor m1 and must have measured the disk. The result contains the
   * address that alerts link to.
   */
  private static final String READY =
      "etcd_probe_build_info and on () count(etcd_probe_cluster_last_commit_age_seconds < 10) == 1"
          + " and on () etcd_probe_local_member_info{member='m1'}"
          + " and on () etcd_probe_disk_samples_total > 0";

  @Test
  void scrapesSidecarWithDefaultOptions(@TempDir(factory = MemoryDirectory.class) Path directory)
      throws Exception {
    Require.root();
    Require.programs("etcd", "ip", "unshare", "nsenter", "curl");
    List<PrometheusRelease> releases = PrometheusRelease.all();
    List<String> command =
        new ArrayList<>(List.of("unshare", "--net", "--pid", "--mount-proc", "--kill-child"));
    command.addAll(List.of("sh", "-c", SCRIPT, "sh", directory.toString()));
    command.add(Tool.distribution().resolve("bin/etcd-probe").toString());
    command.add(Integer.toString(FIRST_PORT));
    releases.forEach(release -> command.add(release.prometheus()));
    Path log = directory.resolve("log");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("ETCD"));
    builder.environment().put("ETCD_PROBE_HISTORY", "off");
    Process namespaces = builder.start();
    try {
      await("the sidecar listens").until(() -> Files.readString(log).contains("listening on"));
      for (int i = 0; i < releases.size(); i++) {
        String query = "http://127.0.0.1:" + (FIRST_PORT + i) + "/api/v1/query";
        String response =
            await(releases.get(i) + " has scraped the sidecar")
                .atMost(Duration.ofSeconds(75))
                .pollInterval(Duration.ofMillis(500))
                .until(
                    () -> curl(namespaces, query, "--data-urlencode", "query=" + READY),
                    text -> text.contains("instance"));
        String address =
            new ObjectMapper().readTree(response).at("/data/result/0/metric/instance").asText();

        assertThat(curl(namespaces, "http://" + address + "/runbook")).contains("id=\"disk-slow\"");
      }
    } finally {
      List<ProcessHandle> init = namespaces.children().toList();
      namespaces.destroyForcibly().waitFor();
      // Wait for PID 1 of the namespace. It exits only after all other processes in the namespace
      // have exited.
      init.forEach(process -> process.onExit().join());
    }
  }

  private static String curl(Process namespaces, String... arguments) throws Exception {
    List<String> command =
        new ArrayList<>(List.of("nsenter", "--net", "--target=" + namespaces.pid()));
    command.addAll(List.of("curl", "--silent", "--noproxy", "*", "--max-time", "10"));
    command.addAll(List.of(arguments));
    return Tool.run(command).output();
  }
}
