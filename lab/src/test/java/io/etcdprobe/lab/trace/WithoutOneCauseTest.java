package io.etcdprobe.lab.trace;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Nature;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.Assessment;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.watch.history.HistoryRecorder;
import io.etcdprobe.core.watch.judge.ClusterJudge;
import io.etcdprobe.core.watch.judge.ClusterReport;
import io.etcdprobe.core.watch.judge.Evaluation;
import io.etcdprobe.core.watch.judge.Rules;
import io.etcdprobe.core.watch.rule.Rule;
import io.etcdprobe.core.watch.window.WatchReadings;
import io.etcdprobe.watch.trace.TraceReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Replays each recording without the detector of a cause that it shows. That turns a known fault
 * into one that no rule knows.
 */
class WithoutOneCauseTest {

  /** These say that the cause is unknown, and name only the member that the requests went to. */
  private static final Set<Cause> UNKNOWN = Set.of(Cause.SLOW_REQUESTS, Cause.REQUESTS_FAIL);

  /** The members that were off, which the recording node could only miss. */
  private static final Map<String, List<String>> OFF =
      Map.of(
          "links/peers-off.trace.xz", List.of("cp-2", "cp-3"),
          "trials/quorum-lost/during.cp-1.trace.xz", List.of("cp-2", "cp-3"));

  /**
   * Without a link's detector, these still name the healthy members behind that link. A
   * defragmentation without its detector is taken for client load.
   */
  private static final Map<String, List<String>> WRONG =
      Map.of(
          "links/cut-one-way.trace.xz", List.of("m3 not-reachable"),
          "links/cut-own.trace.xz", List.of("node1 member-down", "node3 member-down"),
          "links/flaps.trace.xz", List.of("node2 unresponsive"),
          "links/route-unreachable.trace.xz", List.of("node1 member-down", "node2 member-down"),
          "traces/defragmentation-large.3.5.30.1.trace.xz",
              List.of("m1 client-load", "m2 client-load"));

  /** Leaves out the night on a saturated host, in which every member had every problem. */
  static Stream<Path> traces() throws IOException {
    return AgreementTest.traces().stream().filter(each -> !each.startsWith("nights/night-2"));
  }

  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest
  @MethodSource("traces")
  void blamesNoHealthyMemberAndNoOtherReason(Path trace) throws IOException {
    List<WatchReadings> readings = read(trace);
    Set<Named> known = replay(readings, null).warnings();
    Set<String> wrong = new TreeSet<>();

    for (Cause removed : known.stream().map(Named::cause).collect(Collectors.toSet())) {
      for (Incident incident : replay(readings, removed).incidents()) {
        Cause cause = incident.cause();
        if (cause != null
            && !UNKNOWN.contains(cause)
            && !OFF.getOrDefault(trace.toString(), List.of()).contains(incident.member())
            && !isVaguer(new Named(incident.member(), cause), known)) {
          wrong.add(incident.member() + " " + cause.key());
        }
      }
    }

    assertThat(wrong)
        .as("%s, which shows %s", trace, known)
        .containsExactlyElementsOf(WRONG.getOrDefault(trace.toString(), List.of()));
  }

  private record Named(String member, Cause cause) {}

  private record Result(Set<Named> warnings, List<Incident> incidents) {}

  /** Returns whether it names a member that had a problem, and no reason of another nature. */
  private static boolean isVaguer(Named blamed, Set<Named> known) {
    boolean onlySeen = Nature.of(blamed.cause()).symptom() || blamed.cause().onlyAbsence();
    return known.stream()
        .filter(each ->
            each.member().equals(blamed.member())
                || each.member().equals(Finding.CLUSTER)
                || blamed.member().equals(Finding.CLUSTER))
        .filter(each -> !each.cause().ofOutage())
        .anyMatch(each ->
            onlySeen
                || Nature.of(each.cause()) == Nature.of(blamed.cause())
                || (each.cause().ofLink() && blamed.cause().ofLink()));
  }

  private static List<WatchReadings> read(Path trace) throws IOException {
    List<WatchReadings> all = new ArrayList<>();
    try (TraceReader reader = TraceReader.open(trace)) {
      for (WatchReadings next = reader.next(); next != null; next = reader.next()) {
        all.add(next);
      }
    }
    return all;
  }

  private static Result replay(List<WatchReadings> readings, @Nullable Cause removed) {
    List<Rule> rules = Rules.ALL.stream().map(each -> without(removed, each)).toList();
    ClusterJudge judge = new ClusterJudge(rules, () -> {});
    HistoryRecorder history = new HistoryRecorder(HistoryRecorder.Listener.NONE);
    List<Finding> findings = new ArrayList<>();
    Instant end = Instant.EPOCH;
    for (WatchReadings each : readings) {
      Evaluation evaluation = judge.evaluate(each.window());
      WatchReport report = ClusterReport.of(each, evaluation, evaluation.findings(), null);
      history.add(each.window(), report);
      findings.addAll(report.findings());
      end = report.time();
    }
    return new Result(
        findings.stream()
            .filter(each -> each.severity() != Severity.INFO)
            .map(each -> new Named(each.member(), each.cause()))
            .collect(Collectors.toSet()),
        Assessment.of(history.snapshot(end)).incidents());
  }

  private static Rule without(@Nullable Cause removed, Rule rule) {
    return facts -> rule.suspect(facts).stream().filter(each -> each.cause() != removed).toList();
  }
}
