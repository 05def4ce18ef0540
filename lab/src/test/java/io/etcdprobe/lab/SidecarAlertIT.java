package io.etcdprobe.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.lab.cluster.Cluster;
import io.etcdprobe.lab.cluster.Layout;
import io.etcdprobe.lab.cluster.Member;
import io.etcdprobe.lab.deploy.Certificates;
import io.etcdprobe.lab.deploy.PrometheusRelease;
import io.etcdprobe.lab.deploy.PrometheusServer;
import io.etcdprobe.lab.deploy.Tool;
import io.etcdprobe.lab.process.Cleanup;
import io.etcdprobe.testing.FreePorts;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Require;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests alerting end to end, with a real member on its own disk, the packaged sidecar and a real
 * Prometheus. Prometheus scrapes the sidecar with TLS and a password. It evaluates the example
 * alert rules, but more often than in production.
 */
@Nightly
class SidecarAlertIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(45);

  private static final String LONG_STALL =
      "etcd_probe_disk_stalls_total{longer_than='leadership_at_risk', origin='disk'} > 0";

  private static final String DISK_ALERT = "ALERTS{severity='critical', alertstate='firing'}";

  /** The bcrypt hash of "scrape-me". */
  private static final String PASSWORD_HASH =
      "$2y$05$abcdefghijklmnopqrstuuuThTKwrGjGDwr9keMpUmIYOfXrvmflO";

  @Test
  @Timeout(value = 120, unit = TimeUnit.SECONDS)
  void firesAlertWhenMemberDiskBecomesSlow(@TempDir Path directory) throws Exception {
    Require.root();
    Require.programs("losetup", "mkfs.ext4", "mkfs.xfs", "strace", "fio", "openssl");
    Optional<String> missing = LabOptions.missing();
    assumeTrue(missing.isEmpty(), () -> missing.orElse(""));
    Require.programs("etcd", "openssl");
    Path program = Tool.distribution().resolve("bin/etcd-probe");
    try (Cleanup cleanup = new Cleanup("alert")) {
      Testbed testbed = cleanup.own(new Testbed(directory, Path.of("etcd")));
      Cluster.Plan plan = new Cluster.Plan(Layout.PLAIN, 0, List.of(), 1, Set.of());
      Member member = testbed.start(plan).cluster().member("m1");
      int port = FreePorts.one();
      startSidecar(cleanup, program, directory, member, port);
      List<PrometheusServer> servers = new ArrayList<>();
      for (PrometheusRelease release : PrometheusRelease.all()) {
        servers.add(cleanup.own(scraping(release, directory, port)));
      }
      for (PrometheusServer prometheus : servers) {
        await(
            prometheus,
            directory,
            () -> value(prometheus, "sum_over_time(etcd_probe_disk_samples_total[1m]) > 3"));
        assertThat(value(prometheus, LONG_STALL)).as("before the fault").isFalse();
      }

      member.group().limitWrites(member.disk().device(), 1);
      try {
        for (PrometheusServer prometheus : servers) {
          await(
              prometheus,
              directory,
              () -> value(prometheus, LONG_STALL) && value(prometheus, DISK_ALERT));
        }
      } finally {
        member.group().limitWrites(member.disk().device(), 0);
      }

      for (PrometheusServer prometheus : servers) {
        assertThat(firing(prometheus))
            .singleElement()
            .satisfies(alert ->
                assertThat(alert.at("/annotations/summary").asText()).contains("m1: disk"));
      }
    }
  }

  /**
   * Waits for a condition. On timeout, the error shows the stall counters, the scrape errors and
   * the sidecar's log.
   */
  private static void await(PrometheusServer prometheus, Path directory, BooleanSupplier holds)
      throws IOException, InterruptedException {
    try {
      prometheus.await(TIMEOUT, holds);
    } catch (IOException late) {
      throw new AssertionError(
          "%s%n%s%n%s"
              .formatted(
                  prometheus.query("etcd_probe_disk_stalls_total > 0"),
                  prometheus.getJson("/api/v1/targets").findValuesAsText("lastError"),
                  Files.readString(directory.resolve("sidecar.log"))),
          late);
    }
  }

  /** Starts a sidecar that uses the member's disk and cgroups, as a real sidecar would. */
  private static void startSidecar(
      Cleanup cleanup, Path program, Path directory, Member member, int port) throws Exception {
    Certificates.make("etcd-probe", directory.resolve("tls.key"), directory.resolve("tls.crt"));
    Path web = directory.resolve("web.yml");
    Files.writeString(
        web,
        """
        tls_server_config: {cert_file: tls.crt, key_file: tls.key}
        basic_auth_users: {prometheus: "%s"}
        """
            .formatted(PASSWORD_HASH));
    Path probed = Files.createDirectory(member.disk().mount().resolve("etcd-probe"));
    Process process =
        member
            .group()
            .start(
                List.of(
                    program.toString(),
                    "sidecar",
                    "--endpoints=" + member.addresses().endpoint(),
                    "--probe-dir=" + probed,
                    "--listen=127.0.0.1:" + port,
                    "--web-config=" + web),
                new ProcessBuilder()
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve("sidecar.log").toFile()));
    cleanup.own(() -> Cleanup.terminate(process));
  }

  /** Starts a Prometheus that scrapes and evaluates every second. */
  private static PrometheusServer scraping(PrometheusRelease release, Path directory, int port)
      throws Exception {
    Path own = Files.createDirectory(directory.resolve(release.version()));
    Files.writeString(
        own.resolve("alerts.rules.yml"),
        Files.readString(Path.of("../examples/prometheus/alerts.rules.yml"))
            .replace("interval: 5s", "interval: 1s"));
    String configuration =
        """
        global: {scrape_interval: 1s, scrape_timeout: 1s, evaluation_interval: 1s}
        rule_files: [alerts.rules.yml]
        scrape_configs:
          - job_name: control-plane-probe
            scheme: https
            tls_config: {ca_file: ../tls.crt, server_name: etcd-probe}
            basic_auth: {username: prometheus, password: scrape-me}
            static_configs: [{targets: ["127.0.0.1:%d"]}]
        """
            .formatted(port);
    return new PrometheusServer(release, own, configuration);
  }

  private static boolean value(PrometheusServer prometheus, String expression) {
    try {
      return !prometheus.query(expression).path("data").path("result").isEmpty();
    } catch (IOException notYet) {
      return false;
    }
  }

  private static List<JsonNode> firing(PrometheusServer prometheus) throws IOException {
    List<JsonNode> firing = new ArrayList<>();
    prometheus.getJson("/api/v1/alerts").at("/data/alerts").forEach(firing::add);
    firing.removeIf(alert -> !alert.path("state").asText().equals("firing"));
    return firing;
  }
}
