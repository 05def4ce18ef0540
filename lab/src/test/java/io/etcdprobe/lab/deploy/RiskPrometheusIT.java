package io.etcdprobe.lab.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.lab.deploy.Tool.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code risk --prometheus} against a real Prometheus that has six hours of two clusters.
 *
 * <p>In both, cp2 stalls every ten minutes. In "fixed", it is replaced after four hours, and the
 * new member does not stall. cp1 has one long stall. cp3 restarts twice with a slow start, and is
 * not scraped for half an hour.
 */
class RiskPrometheusIT {

  private static final int MINUTES = 360;
  private static final int REPLACED = 240;
  private static final ObjectMapper MAPPER = new ObjectMapper();

  @TempDir Path directory;

  private static double stallSeconds(int member, int minute, boolean replaced) {
    return switch (member) {
      case 1 -> minute == 100 ? 6 : 0;
      case 2 -> minute % 10 == 5 && !replaced ? 0.7 : 0;
      default -> minute == 200 || minute == 300 ? 1.5 : 0;
    };
  }

  private static void member(
      Map<String, StringBuilder> series, String cluster, int member, long begin) {
    String labels = "cluster=\"%s\",job=\"etcd\",instance=\"cp%d\"".formatted(cluster, member);
    List<Double> stalls = new ArrayList<>();
    int start = -60;
    for (int minute = 0; minute < MINUTES; minute++) {
      boolean replaced = cluster.equals("fixed") && member == 2 && minute >= REPLACED;
      if ((replaced && minute == REPLACED) || (member == 3 && (minute == 200 || minute == 300))) {
        start = minute;
        stalls.clear();
      }
      double stall = stallSeconds(member, minute, replaced);
      if (stall > 0) {
        stalls.add(stall);
      }
      long fast = 600L * (minute - start + 1);
      Map<String, Number> values = new LinkedHashMap<>();
      String fsync = EtcdMetric.WAL_FSYNC;
      for (int bucket = 0; bucket <= 14; bucket++) {
        double bound = bucket == 14 ? Double.POSITIVE_INFINITY : (1 << bucket) / 1e3;
        values.put(
            "%s_bucket{%s,le=\"%s\"}".formatted(fsync, labels, bucket == 14 ? "+Inf" : bound),
            fast + stalls.stream().filter(each -> each <= bound).count());
      }
      values.put(fsync + "_count{" + labels + "}", fast + stalls.size());
      values.put(
          fsync + "_sum{" + labels + "}",
          fast * 0.0005 + stalls.stream().mapToDouble(each -> each).sum());
      values.put("process_start_time_seconds{" + labels + "}", begin + 60L * start - 10);
      values.put(
          "etcd_server_id{%s,server_id=\"%s%d\"}"
              .formatted(labels, cluster.charAt(0), replaced ? 4 : member),
          1);
      long time = begin + 60L * minute;
      if (member != 3 || minute < 30 || minute >= 60) {
        values.forEach((name, value) ->
            series
                .computeIfAbsent(name, _ -> new StringBuilder())
                .append(name + " " + value + " " + time + "\n"));
      }
    }
  }

  private static Result risk(PrometheusServer server, String... options) throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(
                Tool.distribution().resolve("bin/etcd-probe").toString(),
                "risk",
                "--prometheus",
                server.url()));
    command.addAll(List.of(options));
    return Tool.run(command);
  }

  @Test
  void ranksTheSelectedClusterAndConfirmsAReplacement() throws Exception {
    PrometheusRelease release = PrometheusRelease.all().getFirst();
    long begin = Instant.now().getEpochSecond() - 60L * MINUTES;
    Map<String, StringBuilder> series = new TreeMap<>();
    List.of("fixed", "bad")
        .forEach(cluster ->
            IntStream.rangeClosed(1, 3).forEach(each -> member(series, cluster, each, begin)));
    Path metrics =
        Files.writeString(
            directory.resolve("metrics.om"), String.join("", series.values()) + "# EOF\n");
    Result loaded =
        Tool.run(
            release.promtool(),
            "tsdb",
            "create-blocks-from",
            "openmetrics",
            metrics.toString(),
            directory.resolve("data").toString());
    assertThat(loaded.status()).as(loaded.output()).isZero();

    try (PrometheusServer server = new PrometheusServer(release, directory, "{}\n")) {
      assertThat(risk(server).output())
          .hasLineCount(1)
          .contains("Choose one: --select 'cluster=\"bad\"'");
      assertThat(risk(server, "--select", "cluster=\"other\"").output())
          .hasLineCount(1)
          .contains("Check --select");

      Result bad = risk(server, "--select", "cluster=\"bad\"", "--format=json");
      assertThat(bad.status()).as(bad.output()).isEqualTo(1);
      JsonNode members = MAPPER.readTree(bad.output()).path("members");
      assertThat(members)
          .extracting(each -> each.path("name").asText() + " " + each.path("status").asText())
          .containsExactly("cp2 warning", "cp1 ok", "cp3 ok");
      assertThat(members.at("/0/stalls/per_hour").asDouble()).isBetween(5.5, 6.5);
      assertThat(members.at("/0/stalls/longest_ns").asDouble()).isBetween(0.6e9, 0.8e9);
      assertThat(members.at("/1/past/count").asInt()).isOne();
      assertThat(members.at("/2/past").isNull()).isTrue();

      String replaced = Instant.ofEpochSecond(begin + 60L * REPLACED).toString();
      Result fixed = risk(server, "--select", "cluster=\"fixed\"", "--changed-at", replaced);
      assertThat(fixed.output()).startsWith("OK  cp2 is better since");
      assertThat(risk(server, "--select", "cluster=\"fixed\"").status()).isZero();
    }
  }
}
