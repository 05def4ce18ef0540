package io.etcdprobe.lab.deploy;

import static io.etcdprobe.testing.Waits.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.etcdprobe.testing.Nightly;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the rules and the dashboard on a real Prometheus that scrapes 100 clusters. All clusters
 * have the same member and instance names.
 *
 * <p>The pages were saved from the three sidecars of a real cluster, while it was healthy and while
 * strace delayed each fdatasync of m3 by 1.5s. The series that the alerts read are from a second
 * run, and those of the ranking are added here.
 */
@Nightly
class ManyClustersIT {

  private static final List<String> FAULTY = List.of("c17", "c42");
  private static final String RISK =
      "etcd_probe_member_risk_elections_per_day{member=\"m3\",concern=\"%s\"} %d\n";
  private static final String CRITICAL =
      "ALERTS{alertname='EtcdRequestsFailing', alertstate='firing'}";

  @Test
  @Timeout(240)
  void alertsOnFaultyClustersAndRanksThemFirst(@TempDir Path directory) throws Exception {
    HttpServer pages =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    pages.createContext("/", ManyClustersIT::serve);
    pages.start();
    String configuration = configuration(pages.getAddress().getPort());
    try (PrometheusServer server =
        new PrometheusServer(PrometheusRelease.all().getLast(), directory, configuration)) {
      await("all sidecars are scraped, and both alerts fire")
          .atMost(Duration.ofMinutes(3))
          .pollInterval(Duration.ofSeconds(1))
          .until(() ->
              rows(server, "up == 1").size() == 300
                  && rows(server, CRITICAL).size() >= FAULTY.size());

      assertThat(rows(server, CRITICAL, "cluster", "member"))
          .containsExactlyInAnyOrder("c17 m3", "c42 m3");
      assertThat(rows(server, "ALERTS", "cluster")).isSubsetOf(FAULTY);
      assertThat(rows(server, panel("Members at risk"), "cluster", "member", "concern"))
          .containsExactlyInAnyOrder("c17 m3 long-stalls", "c42 m3 long-stalls");
      assertThat(rows(server, panel("Clusters by status"))).hasSize(100);
      assertThat(rows(server, panel("Clusters by status") + " > 0", "cluster"))
          .containsExactlyInAnyOrderElementsOf(FAULTY);
      assertThat(rows(server, panel("Status"), "status")).containsExactly("ok");
      assertThat(rows(server, panel("Sidecars"), "member"))
          .containsExactlyInAnyOrder("m1", "m2", "m3");
    } finally {
      pages.stop(0);
    }
  }

  private static String configuration(int port) {
    StringBuilder text =
        new StringBuilder(
            """
            global: {scrape_interval: 15s}
            rule_files: ['%s']
            scrape_configs:
              - job_name: control-plane-probe
                static_configs:
            """
                .formatted(Rules.ALERTS.toAbsolutePath()));
    for (int cluster = 1; cluster <= 100; cluster++) {
      String state = FAULTY.contains("c" + cluster) ? "stalled" : "healthy";
      for (int member = 1; member <= 3; member++) {
        text.append(
            """
                  - targets: ['127.0.0.1:%d']
                    labels: {cluster: c%d, instance: 'node%d:9579', __metrics_path__: /%s-m%d}
            """
                .formatted(port, cluster, member, state, member));
      }
    }
    return text.toString();
  }

  /** Serves a saved page with the current time as the time of its report. */
  private static void serve(HttpExchange exchange) throws IOException {
    String name = "pages" + exchange.getRequestURI().getPath() + ".txt.gz";
    try (exchange;
        InputStream page = new GZIPInputStream(ManyClustersIT.class.getResourceAsStream(name))) {
      byte[] body =
          new String(page.readAllBytes(), UTF_8)
              .replaceAll(
                  "(?m)^(etcd_probe_last_report_timestamp_seconds) .*",
                  "$1 " + Instant.now().getEpochSecond())
              .concat(
                  name.contains("stalled")
                      ? RISK.formatted("long-stalls", 90)
                      : RISK.formatted("none", 0))
              .getBytes(UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "text/plain; version=0.0.4");
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  /** Returns a panel's query with a healthy cluster selected. */
  private static String panel(String title) {
    return DashboardIT.filled(DashboardIT.targets().get(title + " A").path("expr").asText(), "c1");
  }

  /** Returns the values of the given labels for each series of a query, in its order. */
  private static List<String> rows(PrometheusServer server, String query, String... labels)
      throws IOException {
    List<String> rows = new ArrayList<>();
    for (JsonNode series : server.query(query).at("/data/result")) {
      List<String> values = new ArrayList<>();
      for (String label : labels) {
        values.add(series.path("metric").path(label).asText());
      }
      rows.add(String.join(" ", values));
    }
    return rows;
  }
}
