package io.etcdprobe.lab.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Explanation.Conclusion;
import io.etcdprobe.logs.log.EvidenceReader;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.watch.client.parse.SourceException;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests {@code explain --prometheus} against real Prometheus servers. Each server stores the
 * metrics of two etcd clusters, and both clusters use the same member names.
 */
@Nightly
class ExplainPrometheusIT {

  private static final int STEP = 30;
  private static final int SECONDS = 1_800;

  /**
   * The time at which the leader's disk stalls in the "prod" cluster, in seconds since the start of
   * the test data.
   */
  private static final int STALL = 900;

  @TempDir Path directory;

  static List<PrometheusRelease> releases() throws Exception {
    return PrometheusRelease.all();
  }

  private static void series(
      StringBuilder text, String name, String labels, long begin, IntUnaryOperator value) {
    IntStream.iterate(0, second -> second < SECONDS, second -> second + STEP)
        .forEach(second ->
            text.append(
                "%s{%s} %d %d\n"
                    .formatted(name, labels, value.applyAsInt(second), begin + second)));
  }

  private static String metrics(long begin) {
    StringBuilder text = new StringBuilder();
    for (String cluster : List.of("dev", "prod")) {
      boolean stalls = cluster.equals("prod");
      for (int member = 1; member <= 3; member++) {
        int number = member;
        String labels =
            "cluster=\"%s\",job=\"kube-etcd\",instance=\"10.0.0.%d:2381\",pod=\"etcd-cp%d\""
                .formatted(cluster, member, member);
        String id = cluster.charAt(0) + "0" + member;
        series(text, "etcd_server_id", labels + ",server_id=\"" + id + "\"", begin, second -> 1);
        series(text, "etcd_server_has_leader", labels, begin, second -> 1);
        series(
            text,
            "etcd_server_is_leader",
            labels,
            begin,
            second -> number == (stalls && second > STALL ? 2 : 1) ? 1 : 0);
        series(
            text,
            "etcd_server_leader_changes_seen_total",
            labels,
            begin,
            second -> stalls && second > STALL ? 2 : 1);
        int slow = stalls && member == 1 ? 4 : 0;
        for (String bound : List.of("0.002", "2.048", "4.096", "+Inf")) {
          boolean all = bound.equals("4.096") || bound.equals("+Inf");
          series(
              text,
              "etcd_disk_wal_fsync_duration_seconds_bucket",
              labels + ",le=\"" + bound + "\"",
              begin,
              second -> 10 * second + (second > STALL && all ? slow : 0));
        }
        for (int peer = 1; peer <= 3; peer++) {
          if (peer != member) {
            String to = ",To=\"" + cluster.charAt(0) + "0" + peer + '"';
            series(text, "etcd_network_peer_sent_failures_total", labels + to, begin, second -> 0);
          }
        }
      }
    }
    return text + "# EOF\n";
  }

  private static Explanation explained(String url, String selector, long begin) throws Exception {
    EvidenceReader reader =
        new EvidenceReader(
            new EvidenceReader.Given(
                ZoneOffset.UTC,
                (begin - 1) * 1_000_000_000L,
                (begin + SECONDS) * 1_000_000_000L,
                null));
    reader.read(
        new io.etcdprobe.logs.metrics.PrometheusServer(
            URI.create(url),
            SSLContext.getDefault(),
            Map.of(),
            Duration.ofSeconds(20),
            Proxy.NO_PROXY),
        selector);
    return reader.explain("test");
  }

  @ParameterizedTest
  @MethodSource("releases")
  void explainsSelectedClusterWhenPrometheusHasSeveralClusters(PrometheusRelease release)
      throws Exception {
    long begin = System.currentTimeMillis() / 1000 - 7_200;
    Path metrics = Files.writeString(directory.resolve("metrics.om"), metrics(begin));
    Tool.Result loaded =
        Tool.run(
            release.promtool(),
            "tsdb",
            "create-blocks-from",
            "openmetrics",
            metrics.toString(),
            directory.resolve("data").toString());
    assertThat(loaded.status()).as(loaded.output()).isZero();
    try (PrometheusServer server = new PrometheusServer(release, directory, "{}\n")) {
      assertThatThrownBy(() -> explained(server.url(), "", begin))
          .isInstanceOf(SourceException.class)
          .hasMessageEndingWith(
              "Choose one: --select 'cluster=\"dev\"' or --select 'cluster=\"prod\"'");

      assertThat(explained(server.url(), "cluster=\"dev\"", begin).status())
          .isEqualTo(Conclusion.QUIET);
      Explanation prod = explained(server.url() + "/graph?g0.expr=up", "cluster=\"prod\"", begin);
      Culprit culprit = prod.incidents().getFirst().culprit().orElseThrow();
      assertThat(culprit.member()).isEqualTo("etcd-cp1");
      assertThat(culprit.cause()).isEqualTo(Cause.DISK_STALL);
    }
  }
}
