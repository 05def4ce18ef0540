package io.etcdprobe.logs.metrics;

import static io.etcdprobe.logs.metrics.ScrapedCluster.BEGIN;
import static io.etcdprobe.logs.metrics.ScrapedCluster.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Explanation.Conclusion;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import io.etcdprobe.core.incident.evidence.SourceFacts;
import io.etcdprobe.logs.log.EvidenceReader;
import io.etcdprobe.logs.metrics.ScrapedCluster.Series;
import io.etcdprobe.logs.metrics.ScriptedPrometheus.Answer;
import io.etcdprobe.watch.client.parse.SourceException;
import java.io.IOException;
import java.net.Proxy;
import java.net.URI;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code explain} against the Prometheus setups of different distributions and providers. */
class PrometheusHistoryTest {

  private static final Map<String, String> NONE = Map.of();

  private static Explanation explained(ScriptedPrometheus server, String selector)
      throws SourceException, NoSuchAlgorithmException {
    EvidenceReader reader =
        new EvidenceReader(
            new EvidenceReader.Given(
                ZoneOffset.UTC,
                (BEGIN - 1) * 1_000_000_000L,
                (BEGIN + SECONDS) * 1_000_000_000L,
                null));
    reader.read(
        new PrometheusServer(
            URI.create(server.url()),
            SSLContext.getDefault(),
            Map.of(),
            Duration.ofSeconds(20),
            Proxy.NO_PROXY),
        selector);
    return reader.explain("test");
  }

  private static Explanation explained(List<Series> series)
      throws IOException, SourceException, NoSuchAlgorithmException {
    try (ScriptedPrometheus server = new ScriptedPrometheus(series)) {
      return explained(server, "");
    }
  }

  private static List<Map<String, String>> targets(
      BiFunction<String, Integer, Map<String, String>> labels) {
    return IntStream.rangeClosed(1, 3)
        .mapToObj(number -> labels.apply("10.0.0." + number, number))
        .toList();
  }

  private static Map<String, String> with(Map<String, String> labels, String name, String value) {
    Map<String, String> all = new HashMap<>(labels);
    all.put(name, value);
    return all;
  }

  private static ScrapedCluster kubeadm(Map<String, String> further) {
    return ScrapedCluster.of(
        targets((ip, number) -> {
          Map<String, String> labels = new HashMap<>(Setup.KUBE_PROMETHEUS.labels(ip, number));
          labels.putAll(further);
          return labels;
        }));
  }

  private static void assertDiskOf(String member, Explanation explanation) {
    assertThat(explanation.members()).hasSize(3);
    assertThat(explanation.incidents()).hasSize(1);
    Culprit culprit = explanation.incidents().getFirst().culprit().orElseThrow();
    assertThat(culprit.member()).isEqualTo(member);
    assertThat(culprit.cause()).isEqualTo(Cause.DISK_STALL);
  }

  /** The target labels in different monitoring setups. */
  private enum Setup {
    KUBE_PROMETHEUS("etcd-cp1") {
      @Override
      Map<String, String> labels(String ip, int number) {
        return Map.of(
            "job", "kube-etcd",
            "instance", ip + ":2381",
            "pod", "etcd-cp" + number,
            "namespace", "kube-system",
            "service", "kube-prometheus-stack-kube-etcd",
            "endpoint", "http-metrics");
      }
    },
    OPENSHIFT("etcd-master-1") {
      @Override
      Map<String, String> labels(String ip, int number) {
        return Map.of(
            "job", "etcd",
            "instance", ip + ":9979",
            "pod", "etcd-master-" + number,
            "namespace", "openshift-etcd",
            "prometheus", "openshift-monitoring/k8s");
      }
    },
    RANCHER("10.0.0.1:2381") {
      @Override
      Map<String, String> labels(String ip, int number) {
        return Map.of(
            "job", "kube-etcd",
            "component", "kube-etcd",
            "instance", ip + ":2381",
            "pod", "pushprox-kube-etcd-client-x" + number + "k2f",
            "cluster_id", "local");
      }
    },
    /** The scrape targets are listed by hand, as is done for Talos and k3s. */
    LISTED("10.0.0.1:2381") {
      @Override
      Map<String, String> labels(String ip, int number) {
        return Map.of("job", "kube-etcd", "instance", ip + ":2381");
      }
    },
    /** Each host runs its own scrape agent, because etcd serves its metrics only on localhost. */
    AGENTS("cp1") {
      @Override
      Map<String, String> labels(String ip, int number) {
        return Map.of("job", "etcd", "instance", "127.0.0.1:2381", "nodename", "cp" + number);
      }
    },
    AGENTS_WITHOUT_NAMES("127.0.0.1:2381 a0e7b1c2") {
      @Override
      Map<String, String> labels(String ip, int number) {
        return Map.of("job", "etcd", "instance", "127.0.0.1:2381", "agent", "x" + number);
      }
    };

    private final String leader;

    Setup(String leader) {
      this.leader = leader;
    }

    abstract Map<String, String> labels(String ip, int number);
  }

  @ParameterizedTest
  @EnumSource(Setup.class)
  void namesMembersByMostReadableLabel(Setup setup) throws Exception {
    assertDiskOf(setup.leader, explained(ScrapedCluster.of(targets(setup::labels)).series('a')));
  }

  @Test
  void findsDiskStallWithOneMinuteScrapeInterval() throws Exception {
    assertDiskOf("etcd-cp1", explained(kubeadm(NONE).each(60).series('a')));
  }

  @Test
  void asksUserToSelectClusterWhenServerHasSeveral() throws Exception {
    List<Series> both = new ArrayList<>(kubeadm(Map.of("cluster", "prod")).series('a'));
    both.addAll(kubeadm(Map.of("cluster", "dev")).quiet().series('b'));
    try (ScriptedPrometheus server = new ScriptedPrometheus(both)) {
      assertThatThrownBy(() -> explained(server, ""))
          .isInstanceOf(SourceException.class)
          .hasMessage(
              server.url()
                  + ": has metrics of 2 etcd clusters. Choose one: --select 'cluster=\"dev\"' or"
                  + " --select 'cluster=\"prod\"'");
      assertDiskOf("etcd-cp1", explained(server, "{cluster=\"prod\"}"));
      assertThat(explained(server, "cluster=\"dev\"").status()).isEqualTo(Conclusion.QUIET);
    }
  }

  /** Cilium, Patroni and other tools run their own etcd clusters. */
  @Test
  void suggestsJobLabelToSelectAClusterWhenThereIsNoClusterLabel() throws Exception {
    List<Series> both = new ArrayList<>(kubeadm(NONE).series('a'));
    both.addAll(
        ScrapedCluster.of(
                targets((ip, number) -> Map.of("job", "patroni", "instance", ip + ":2379")))
            .quiet()
            .series('b'));

    assertThatThrownBy(() -> explained(both))
        .hasMessageContaining("--select 'job=\"kube-etcd\"' or --select 'job=\"patroni\"'");
  }

  @Test
  void escapesIpv6AddressesInSuggestedMatchers() throws Exception {
    List<Series> both = new ArrayList<>();
    for (char cluster : new char[] {'a', 'b'}) {
      both.addAll(
          ScrapedCluster.of(
                  Stream.of(1, 2)
                      .map(number -> Map.of("instance", "[fd00::" + cluster + number + "]:2381"))
                      .toList())
              .quiet()
              .series(cluster));
    }

    assertThatThrownBy(() -> explained(both))
        .hasMessageContaining("'instance=~\"\\\\[fd00::a1\\\\]:2381|\\\\[fd00::a2\\\\]:2381\"'");
  }

  /** Each member is alone in its cluster, so no member reports a peer. */
  @ParameterizedTest
  @ValueSource(strings = {"abc", "" + ScrapedCluster.DEFAULTS + ScrapedCluster.DEFAULTS + "c"})
  void countsEachSingleMemberClusterAsASeparateCluster(String clusters) throws Exception {
    List<Series> all =
        IntStream.range(0, 3)
            .mapToObj(number ->
                ScrapedCluster.of(List.of(Map.of("instance", "edge" + number + ":2381")))
                    .quiet()
                    .series(clusters.charAt(number)))
            .flatMap(List::stream)
            .toList();

    assertThatThrownBy(() -> explained(all)).hasMessageContaining("has metrics of 3 etcd clusters");
  }

  /**
   * k3s is a single binary that includes etcd. So k3s agents export etcd's metrics although they do
   * not run etcd. All values are zero.
   */
  @Test
  void doesNotTreatProgramThatOnlyExportsZeroEtcdMetricsAsAMember() throws Exception {
    List<Series> all = new ArrayList<>(kubeadm(NONE).quiet().series('a'));
    for (String name :
        List.of(
            "etcd_server_has_leader",
            "etcd_server_is_leader",
            "etcd_disk_wal_fsync_duration_seconds_count")) {
      Map<Long, Double> zeros = new HashMap<>();
      for (long second = 0; second < SECONDS; second += 15) {
        zeros.put(BEGIN + second, 0.0);
      }
      all.add(new Series(name, Map.of("job", "kubelet", "instance", "10.0.0.9:10250"), zeros));
    }

    Explanation explanation = explained(all);

    assertThat(explanation.status()).isEqualTo(Conclusion.QUIET);
    assertThat(explanation.members()).hasSize(3);
  }

  /** Two Prometheus servers scrape the same members, and each is down at a different time. */
  @Test
  void reportsNoProblemWhenOneOfTwoPrometheusServersWasDown() throws Exception {
    for (String dropped : List.of("nothing", "etcd_server_id")) {
      List<Series> both = new ArrayList<>();
      both.addAll(
          kubeadm(Map.of("replica", "0"))
              .quiet()
              .without(dropped)
              .scraped((member, second) -> second < 300 || second > 420)
              .series('a'));
      both.addAll(
          kubeadm(Map.of("replica", "1"))
              .quiet()
              .without(dropped)
              .scraped((member, second) -> second < 800 || second > 840)
              .series('a'));

      Explanation explanation = explained(both);

      assertThat(explanation.status()).as("without " + dropped).isEqualTo(Conclusion.QUIET);
      assertThat(explanation.members()).hasSize(3);
    }
  }

  @Test
  void ignoresGapsInSamplesIfServerWarnsThatItsResponseIsIncomplete() throws Exception {
    List<Series> gap =
        kubeadm(NONE)
            .quiet()
            .scraped((member, second) -> member != 1 || second < 300 || second > 420)
            .series('a');
    try (ScriptedPrometheus whole = new ScriptedPrometheus(gap);
        ScriptedPrometheus part =
            new ScriptedPrometheus(gap)
                .withExtraFields("\"warnings\":[\"No StoreAPIs matched\"],")) {
      assertThat(explained(whole, "").incidents().getFirst().events())
          .anySatisfy(event -> assertThat(event.type()).isEqualTo(EventType.UNANSWERED));
      Explanation explanation = explained(part, "");
      assertThat(explanation.incidents()).isEmpty();
      assertThat(explanation.sources())
          .extracting(SourceFacts::problem)
          .containsExactly(
              "is incomplete because a server behind it did not respond (No StoreAPIs matched)");
    }
  }

  /** Some setups drop all histogram buckets to save money, which hides a slow disk. */
  @Test
  void reportsDiskLatencyAsUnknownWhenHistogramBucketsAreMissing() throws Exception {
    Explanation explanation =
        explained(
            kubeadm(NONE).series('a').stream()
                .filter(series -> !series.name().endsWith("_bucket"))
                .toList());

    assertThat(explanation.status()).isEqualTo(Conclusion.OPEN);
    assertThat(explanation.sources().getFirst().problem())
        .isEqualTo(
            "lacks etcd_disk_wal_fsync_duration_seconds, so disk latency is unknown. Check whether"
                + " a rule drops it (metricRelabelings)");
  }

  /**
   * Many setups drop the metrics that start with {@code process_}, so the process start time is not
   * available to show a restart.
   */
  @Test
  void detectsRestartFromCounterReset() throws Exception {
    List<Series> series = new ArrayList<>();
    for (Series each : kubeadm(NONE).without("process_").series('a')) {
      boolean restarted =
          each.name().startsWith("etcd_disk") && each.labels().containsValue("etcd-cp1");
      Map<Long, Double> samples = new HashMap<>(each.samples());
      if (restarted) {
        samples.replaceAll((time, value) -> time < BEGIN + 605 ? value : Math.floor(value / 100));
      }
      series.add(new Series(each.name(), each.labels(), samples));
    }

    assertThat(explained(series).incidents())
        .flatExtracting(Incident::events)
        .anySatisfy(event -> {
          assertThat(event.type()).isEqualTo(EventType.STARTED);
          assertThat(event.member()).isEqualTo("etcd-cp1");
        });
  }

  /**
   * Google's servers reject a regular expression for the metric name, and other servers reject
   * large queries.
   */
  @Test
  void adaptsQueriesToServerLimits() throws Exception {
    List<Series> series = kubeadm(NONE).series('a');
    Answer unsupported =
        new Answer(
            400,
            "{\"status\":\"error\",\"errorType\":\"bad_data\",\"error\":\"invalid parameter"
                + " \\\"query\\\": convert vector selector failed: =~ is an unsupported matchtype"
                + " for the __name__ label: invalid argument\"}");
    Answer large =
        new Answer(
            422,
            "{\"status\":\"error\",\"errorType\":\"execution\",\"error\":\"the query exceeded the"
                + " maximum number of chunks (limit: 9)\"}");
    Answer late = new Answer(504, "<html><title>504 Gateway Time-out</title></html>");
    try (ScriptedPrometheus google =
            new ScriptedPrometheus(
                series, (query, seconds) -> query.contains("__name__=~") ? unsupported : null);
        ScriptedPrometheus mimir =
            new ScriptedPrometheus(series, (query, seconds) -> seconds > 600 ? large : null);
        ScriptedPrometheus slow =
            new ScriptedPrometheus(series, (query, seconds) -> seconds > 120 ? late : null)) {
      for (ScriptedPrometheus server : List.of(google, mimir, slow)) {
        assertDiskOf("etcd-cp1", explained(server, ""));
        assertThat(server.requests).containsOnly("GET /api/v1/query");
      }
    }
  }

  @Test
  void explainsMatcherSyntaxAfterParseError() throws Exception {
    Answer error = new Answer(400, "{\"error\":\"1:70: parse error: unexpected identifier\"}");
    try (ScriptedPrometheus server =
        new ScriptedPrometheus(
            List.of(), (query, seconds) -> query.contains("=prod") ? error : null)) {
      assertThatThrownBy(() -> explained(server, "cluster=prod"))
          .hasMessage(
              server.url()
                  + ": 1:70: parse error: unexpected identifier; --select takes matchers such as"
                  + " cluster=\"prod\"");
    }
  }

  @Test
  void explainsPossibleCausesWhenServerHasNoEtcdMetrics() throws Exception {
    Explanation explanation = explained(List.of());

    assertThat(explanation.status()).isEqualTo(Conclusion.UNKNOWN);
    assertThat(explanation.sources().getFirst().problem())
        .startsWith("has no etcd metrics in that time range.")
        .contains("--listen-metrics-urls");
  }

  /** The peers still refer to the replaced member by its old ID. */
  @Test
  void resolvesOldIdOfReplacedMemberToItsName() throws Exception {
    List<Series> all = new ArrayList<>();
    for (Series each : kubeadm(NONE).quiet().series('a')) {
      boolean third = each.labels().containsValue("etcd-cp3");
      if (third && each.name().equals("etcd_server_id")) {
        all.add(between(each, 0, 300));
        all.add(
            between(
                new Series(each.name(), with(each.labels(), "server_id", "b1"), each.samples()),
                600,
                SECONDS));
      } else if (third) {
        all.add(between(each, 0, 300));
        all.add(between(each, 600, SECONDS));
      } else if (each.labels().getOrDefault("To", "").startsWith("a2")) {
        Map<Long, Double> failures = new HashMap<>(each.samples());
        failures.replaceAll((time, value) -> Math.clamp(time - BEGIN - 300.0, 0, 200));
        all.add(new Series(each.name(), each.labels(), failures));
      } else {
        all.add(each);
      }
    }

    Incident incident = explained(all).incidents().getFirst();

    assertThat(incident.events())
        .filteredOn(event -> event.type() == EventType.UNREACHABLE)
        .isNotEmpty()
        .allSatisfy(event -> assertThat(event.about()).isEqualTo("etcd-cp3"));
    assertThat(incident.culprit().orElseThrow().member()).isEqualTo("etcd-cp3");
  }

  private static Series between(Series series, int from, int to) {
    Map<Long, Double> samples = new HashMap<>(series.samples());
    samples.keySet().removeIf(time -> time < BEGIN + from || time >= BEGIN + to);
    return new Series(series.name(), series.labels(), samples);
  }

  /** Each pod is recreated partway through and has a different label from then on. */
  @Test
  void recognizesMemberAfterLabelChange() throws Exception {
    ScrapedCluster before = kubeadm(NONE).quiet();
    ScrapedCluster after =
        ScrapedCluster.of(
                before.labels().stream().map(labels -> with(labels, "service", "renamed")).toList())
            .quiet();
    List<Series> all =
        Stream.concat(
                before.scraped((member, second) -> second < 600).series('a').stream(),
                after.scraped((member, second) -> second >= 600).series('a').stream())
            .toList();

    Explanation explanation = explained(all);

    assertThat(explanation.members())
        .extracting(MemberCoverage::member)
        .containsExactlyInAnyOrder("etcd-cp1", "etcd-cp2", "etcd-cp3");
    assertThat(explanation.status()).isEqualTo(Conclusion.QUIET);
  }
}
