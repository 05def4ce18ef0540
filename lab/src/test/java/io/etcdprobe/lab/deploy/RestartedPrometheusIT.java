package io.etcdprobe.lab.deploy;

import static io.etcdprobe.testing.Waits.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.etcdprobe.testing.Nightly;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Restarts a real Prometheus during an outage. promtool cannot show what a restart leaves behind.
 */
@Nightly
class RestartedPrometheusIT {

  private static final String SURVIVOR =
      """
      etcd_probe_build_info 1
      etcd_probe_local_member_info{member="m1"} 1
      etcd_probe_problem_duration_seconds{cluster_id="a",kind="unavailable",member="cluster",headline="TEXT"} SECONDS
      etcd_probe_problem_duration_seconds{cluster_id="a",kind="cut-off",member="m1",headline="TEXT"} SECONDS
      """;

  private volatile String page = "";

  private static List<PrometheusRelease> releases() throws Exception {
    return PrometheusRelease.all();
  }

  @ParameterizedTest
  @MethodSource("releases")
  @Timeout(180)
  void keepsOnePageWithTheCurrentText(PrometheusRelease release, @TempDir Path directory)
      throws Exception {
    HttpServer sidecar =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    sidecar.createContext("/", this::serve);
    sidecar.start();
    String configuration =
        """
        global: {scrape_interval: 2s}
        rule_files: ['%s']
        scrape_configs:
          - {job_name: control-plane-probe, static_configs: [{targets: ['127.0.0.1:%d']}]}
        """
            .formatted(Rules.ALERTS.toAbsolutePath(), sidecar.getAddress().getPort());
    try {
      // A new outage is shorter, so its text replaces the one that is left from the first.
      for (String seconds : List.of("50", "40")) {
        String text = "outage of " + seconds;
        page = SURVIVOR.replace("TEXT", text).replace("SECONDS", seconds);
        try (PrometheusServer server = new PrometheusServer(release, directory, configuration)) {
          JsonNode alerts =
              await("an alert about the " + text)
                  .atMost(Duration.ofSeconds(60))
                  .pollInterval(Duration.ofSeconds(1))
                  .until(
                      () -> server.getJson("/api/v1/alerts"), all -> all.toString().contains(text));

          assertThat(
                  alerts
                      .at("/data/alerts")
                      .valueStream()
                      .filter(each -> each.path("state").asText().equals("firing"))
                      .map(each -> each.at("/labels/alertname").asText()))
              .containsExactly("EtcdUnavailable");
        }
      }
    } finally {
      sidecar.stop(0);
    }
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = page.getBytes(UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
