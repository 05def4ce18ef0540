package io.etcdprobe.lab;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.lab.cluster.Group;
import io.etcdprobe.lab.cluster.Layout;
import io.etcdprobe.lab.process.Cleanup;
import io.etcdprobe.lab.score.ClientImpact.Alert;
import io.etcdprobe.testing.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Runs a Prometheus that scrapes the members of a control plane and evaluates alerting rules every
 * 5s.
 */
final class AlertRecorder implements AutoCloseable {

  private final int port = FreePorts.one();
  private final Path log;
  private final Process process;

  /**
   * Starts Prometheus with an empty database.
   *
   * @param programs the directory that contains {@code prometheus}
   * @param rules a file of alerting rules
   */
  AlertRecorder(Path programs, Path rules, Group group, Path directory) throws IOException {
    log = directory.resolve("alerts.log");
    String targets =
        Layout.NODES.stream()
            .map(node -> "'" + node + ":" + Layout.NODE_METRICS_PORT + "'")
            .collect(Collectors.joining(", "));
    Path configuration =
        Files.writeString(
            directory.resolve("alerts.yml"),
            """
            global: {scrape_interval: 5s, scrape_timeout: 5s, evaluation_interval: 5s}
            rule_files: ['%s']
            scrape_configs: [{job_name: etcd, static_configs: [{targets: [%s]}]}]
            """
                .formatted(rules, targets));
    process =
        group.start(
            List.of(
                programs.resolve("prometheus").toString(),
                "--config.file=" + configuration,
                "--storage.tsdb.path=" + directory.resolve("alerts"),
                "--web.listen-address=127.0.0.1:" + port,
                "--log.level=warn"),
            new ProcessBuilder().redirectErrorStream(true).redirectOutput(log.toFile()));
  }

  /**
   * Returns when each alert first became pending and when it first fired. The times are {@link
   * System#nanoTime} values.
   *
   * @throws IOException if Prometheus has exited, or if there is a member that it has never scraped
   */
  List<Alert> alerts() throws IOException {
    if (!process.isAlive() || query("max_over_time(up[1d]) == 1").size() < Layout.NODES.size()) {
      throw new IOException("Prometheus did not scrape all members: " + Files.readString(log));
    }
    return firsts(query("ALERTS[1d]"), System.currentTimeMillis(), System.nanoTime());
  }

  /**
   * Returns when each alert was first seen. There is one entry for each combination of alert name,
   * severity and state (pending or firing). It does not matter which member the alert is about.
   */
  static List<Alert> firsts(JsonNode matrix, long nowMillis, long nowNanos) {
    List<Alert> all = new ArrayList<>();
    for (JsonNode series : matrix) {
      JsonNode labels = series.path("metric");
      long agoMillis = nowMillis - Math.round(series.at("/values/0/0").asDouble() * 1000);
      all.add(
          new Alert(
              nowNanos - agoMillis * 1_000_000,
              labels.path("alertstate").asText(),
              labels.path("severity").asText("none"),
              labels.path("alertname").asText()));
    }
    all.sort(Comparator.comparingLong(alert -> alert.atNanos() - nowNanos));
    Set<List<String>> seen = new HashSet<>();
    all.removeIf(alert -> !seen.add(List.of(alert.name(), alert.severity(), alert.state())));
    return all;
  }

  private JsonNode query(String expression) throws IOException {
    URI url =
        URI.create(
            "http://127.0.0.1:"
                + port
                + "/api/v1/query?query="
                + URLEncoder.encode(expression, StandardCharsets.UTF_8));
    try (InputStream response = url.toURL().openStream()) {
      return new ObjectMapper().readTree(response).at("/data/result");
    }
  }

  @Override
  public void close() {
    Cleanup.terminate(process);
  }
}
