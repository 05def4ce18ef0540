package io.etcdprobe.lab.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import io.etcdprobe.core.alert.Problem;
import io.etcdprobe.core.alert.ProblemTracker;
import io.etcdprobe.core.alert.Problems;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.SelfReading;
import io.etcdprobe.core.watch.sidecar.SidecarReport;
import io.etcdprobe.export.prometheus.SidecarMetrics;
import io.etcdprobe.testing.MemoryDirectory;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.RecordBuilder;
import io.etcdprobe.watch.trace.Replay;
import io.prometheus.client.Collector.MetricFamilySamples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the alert rules against traces, which are recordings of a cluster during a fault. Each
 * trace is replayed through the metrics exporter. The test checks which alerts fire, from the start
 * of the fault until all alerts have resolved.
 *
 * <p>All traces go to the same Prometheus, each as a separate cluster. Each cluster has three
 * sidecars that are scraped 5s apart. A trace was recorded by a single process, so all three
 * sidecars report the same findings. {@code alerts.test.yml} tests sidecars that disagree.
 */
@Nightly
class AlertsOnTracesIT {

  /**
   * The test cases: a trace, a second of it, and the alerts that must fire, with their members. The
   * sidecars keep reporting that second's problems until the fault is fixed.
   */
  private static final String FAULTS =
      """
      healthy-busy                        999
      rolling-restart                     999
      defragmentation-large               999
      slow-leader-disk-1000ms             60   EtcdRequestsFailing:m3
      slow-leader-disk-200ms              80   EtcdDegraded:m2
      growing-stalls                      90   EtcdDegraded:m1
      leader-stall-1500ms                 71   EtcdDegraded:m3
      kubernetes-slow-leader-500ms        41   EtcdRequestsFailing:m2
      kubernetes-all-disks-hang-sidecar   84   EtcdUnavailable:cluster
      full-disk                           60   EtcdMemberDown:m1
      sidecar-disk-fills                  240  EtcdInDanger:m1
      cpu-starved-leader                  70   EtcdRequestsFailing:m3
      link-loss-leader                    90   EtcdDegraded:m2
      partition-follower                  50   EtcdRequestsFailing:m1
      quorum-lost                         50   EtcdUnavailable:cluster
      database-grows                      200  EtcdInDanger:cluster
      nospace                             60   EtcdInDanger:cluster EtcdWritesRefused:cluster
      data-diverged-busy                  999  EtcdInDanger:cluster
      kubernetes-restore                  999  EtcdInDanger:cluster
      quota-differs                       999  EtcdNeedsMaintenance:cluster
      """;

  private static final int SCRAPE_SECONDS = 15;
  private static final int FIXED_SECONDS = 7 * 60;
  private static final int SCRAPES = 13 * 60 / SCRAPE_SECONDS;
  private static final DiskProbeReport NO_PROBE = DiskProbeReport.off();
  private static final SelfReading SELF = RecordBuilder.of(SelfReading.class).build();

  private record State(WatchReport report, Problems problems) {}

  @Test
  void firesOneAlertForEachFault(@TempDir(factory = MemoryDirectory.class) Path memory)
      throws Exception {
    List<PrometheusRelease> releases = PrometheusRelease.all();
    List<Map<String, String>> series = new ArrayList<>();
    List<Map<String, Object>> alerts = new ArrayList<>();
    for (String line : FAULTS.lines().toList()) {
      String[] fault = line.split("[ :]+", -1);
      List<Replay.Step> steps = replay(fault[0], Long.parseLong(fault[1]));
      for (int sidecar = 1; sidecar <= 3; sidecar++) {
        series.addAll(scrape(fault[0], sidecar, states(steps, "m" + sidecar)));
      }
      for (int at = 2; at < fault.length; at += 2) {
        String labels = "{cluster='%s', alertname='%s', member='%s'}";
        alerts.add(
            Map.of("labels", labels.formatted(fault[0], fault[at], fault[at + 1]), "value", 1));
      }
    }
    String firing = "ALERTS{alertstate='firing'}";
    // Count how often each alert started firing. An alert that resolves and fires again counts as
    // 2.
    String starts =
        "sum by (cluster, alertname, member) (count_over_time((%s unless %s offset 15s)[1h:15s]))"
            .formatted(firing, firing);
    Map<String, Object> test =
        Map.of(
            "interval",
            "15s",
            "input_series",
            series,
            "promql_expr_test",
            List.of(atTheEnd(starts, alerts), atTheEnd("ALERTS", List.of())));
    Path file = memory.resolve("traces.test.json");
    new ObjectMapper()
        .writeValue(
            file.toFile(),
            Map.of(
                "rule_files", List.of(Rules.ALERTS.toAbsolutePath().toString()),
                "evaluation_interval", "15s",
                "tests", List.of(test)));

    for (PrometheusRelease release : releases) {
      Tool.Result result = Rules.test(release, file, memory);

      assertThat(result.status()).as("%s: %s", release, result.output()).isZero();
    }
  }

  private static Map<String, Object> atTheEnd(String query, List<Map<String, Object>> expected) {
    return Map.of(
        "expr", query, "eval_time", (SCRAPES - 1) * SCRAPE_SECONDS + "s", "exp_samples", expected);
  }

  private static List<Replay.Step> replay(String trace, long lastSecond) throws IOException {
    List<Replay.Step> steps = new ArrayList<>();
    try (Replay replay = new Replay(Path.of("traces", trace + ".3.5.30.1.trace.xz"))) {
      for (Replay.Step step = replay.next();
          step != null && second(step) <= lastSecond;
          step = replay.next()) {
        steps.add(step);
      }
    }
    return steps;
  }

  private static long second(Replay.Step step) {
    return TimeUnit.NANOSECONDS.toSeconds(step.elapsedNanos());
  }

  /** Returns what a member's sidecar reports from each second on. */
  private static NavigableMap<Long, State> states(List<Replay.Step> steps, String member) {
    NavigableMap<Long, State> states = new TreeMap<>();
    ProblemTracker tracker = new ProblemTracker();
    for (Replay.Step step : steps) {
      states.put(
          second(step),
          new State(
              step.report(),
              tracker.update(step.evaluation(), step.report(), step.assessment(), member)));
    }
    // The sidecar confirms a danger for 30s, which a trace may not last.
    Replay.Step end = steps.getLast();
    for (int later = 5; later <= 35; later += 5) {
      WatchReport report =
          RecordBuilder.from(end.report())
              .with("time", end.report().time().plusSeconds(later))
              .build();
      Problems problems = tracker.update(end.evaluation(), report, end.assessment(), member);
      List<Problem> dangers =
          problems.open().stream()
              .filter(each -> each.id().kind() == Problem.Kind.IN_DANGER)
              .toList();
      if (!dangers.isEmpty()) {
        Problems due = new Problems(problems.clusterId(), problems.sinceCommit(), dangers);
        states.put(second(end) + later, new State(report, due));
      }
    }
    State last = states.lastEntry().getValue();
    states.put(
        (long) FIXED_SECONDS,
        new State(
            last.report.judgedAgain(List.of(), List.of()),
            new Problems(last.problems.clusterId(), Duration.ZERO, List.of())));
    return states;
  }

  /**
   * Returns one sidecar's time series in the input format of {@code promtool test rules}. Metrics
   * that no rule uses are left out.
   */
  private static List<Map<String, String>> scrape(
      String cluster, int sidecar, NavigableMap<Long, State> states) throws IOException {
    String rules = Files.readString(Rules.ALERTS);
    String target =
        "job='control-plane-probe', cluster='%s', instance='node%d:9579'"
            .formatted(cluster, sidecar);
    SidecarMetrics metrics = new SidecarMetrics(ElectionTiming.DEFAULT);
    Map<String, String[]> series = new LinkedHashMap<>();
    for (int scrape = 0; scrape < SCRAPES; scrape++) {
      long second = (long) scrape * SCRAPE_SECONDS + 5L * (sidecar - 1);
      State state = Objects.requireNonNull(states.floorEntry(second)).getValue();
      WatchReport watch =
          RecordBuilder.from(state.report).with("time", Instant.ofEpochSecond(second)).build();
      metrics.updateProblems(state.problems, Installation.UNKNOWN);
      metrics.update(
          new SidecarReport(
              "",
              "",
              "m" + sidecar,
              MemberTiming.ASSUMED,
              watch,
              NO_PROBE,
              null,
              Map.of(),
              SELF,
              false));
      Map<String, Double> page = new HashMap<>(Map.of("up{" + target + "}", 1.0));
      for (MetricFamilySamples family :
          Collections.list(metrics.registry().metricFamilySamples())) {
        if (rules.contains(family.name)) {
          family.samples.forEach(sample -> page.put(selector(sample, target), sample.value));
        }
      }
      for (Map.Entry<String, Double> sample : page.entrySet()) {
        series.computeIfAbsent(sample.getKey(), name -> stale())[scrape] =
            sample.getValue().toString();
      }
    }
    return series.entrySet().stream()
        .map(each -> Map.of("series", each.getKey(), "values", String.join(" ", each.getValue())))
        .toList();
  }

  private static String selector(MetricFamilySamples.Sample sample, String target) {
    StringBuilder text = new StringBuilder(sample.name + "{" + target);
    for (int i = 0; i < sample.labelNames.size(); i++) {
      text.append(
          ", " + sample.labelNames.get(i) + "=" + TextNode.valueOf(sample.labelValues.get(i)));
    }
    return text.append('}').toString();
  }

  private static String[] stale() {
    return Collections.nCopies(SCRAPES, "stale").toArray(String[]::new);
  }
}
