package io.etcdprobe.lab.trace;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.alert.Problem;
import io.etcdprobe.core.alert.ProblemTracker;
import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.check.PastReport;
import io.etcdprobe.core.check.Retrospect;
import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.core.explain.Assessment;
import io.etcdprobe.core.explain.Incident;
import io.etcdprobe.core.explain.LookbackPeriod;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.OngoingIncident;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryRecord;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.SelfReading;
import io.etcdprobe.core.watch.sidecar.SidecarReport;
import io.etcdprobe.export.html.WatchBanner;
import io.etcdprobe.export.html.Week;
import io.etcdprobe.export.html.WeekEntry;
import io.etcdprobe.export.text.check.ClusterChecklist;
import io.etcdprobe.testing.RecordBuilder;
import io.etcdprobe.watch.trace.Replay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares what all outputs of one node say about the leading incident, at every evaluation. */
class AgreementTest {

  private static final SelfReading SELF = RecordBuilder.of(SelfReading.class).build();

  /** No incident can go on for longer than this after the last update of a record. */
  private static final Duration RECENT = Duration.ofSeconds(15);

  private record Told(Status status, String member, @Nullable Cause cause, Instant start) {

    Told {
      start = start.truncatedTo(ChronoUnit.SECONDS);
    }

    static Optional<Told> first(Stream<Incident> incidents) {
      return incidents
          .min(Incident.ORDER)
          .filter(Incident::ongoing)
          .map(each -> new Told(each.status(), each.member(), each.cause(), each.time().from()));
    }
  }

  static List<Path> traces() throws IOException {
    List<Path> all = new ArrayList<>();
    for (String directory : List.of("traces", "nights", "links", "overlaps", "recordings")) {
      try (Stream<Path> files = Files.walk(Path.of(directory))) {
        files
            .filter(each -> each.toString().endsWith(".trace.xz"))
            // A command that only asked a sidecar has recorded no readings.
            .filter(each -> !each.toString().contains("-sidecar-url."))
            .sorted()
            .forEach(all::add);
      }
    }
    return all;
  }

  @ParameterizedTest
  @MethodSource("traces")
  void allOutputsNameTheSameLeadingIncident(Path trace) throws IOException {
    ProblemTracker alerts = new ProblemTracker();
    try (Replay replay = new Replay(trace)) {
      for (Replay.Step step = replay.next(); step != null; step = replay.next()) {
        WatchReport report = step.report();
        History history = replay.history(report.time());
        List<Problem> due =
            alerts.update(step.evaluation().facts(), report, step.assessment(), "m1").open();
        if (history.last(RECENT).records().isEmpty()) {
          assertThat(report.lead()).as("%s has a problem without a record", trace).isEmpty();
          continue;
        }
        String when = trace + " at " + Duration.ofNanos(step.elapsedNanos()).toSeconds() + "s";
        Optional<Told> json =
            report.incidents().stream()
                .findFirst()
                .map(each -> new Told(each.status(), each.member(), each.cause(), each.since()));

        Map<String, Optional<Told>> told = new TreeMap<>();
        told.put("banner", banner(report));
        told.put("page", page(history, report));
        told.put("check", check(history, report));
        told.put("explain", explain(history));
        assertThat(told).as(when).allSatisfy((_, each) -> assertThat(each).isEqualTo(json));

        due.forEach(alert -> assertFollowsAnIncident(alert, report, when));
      }
    }
  }

  /** Returns what the page's banner, watch and the metrics show. */
  private static Optional<Told> banner(WatchReport report) {
    Duration age = new WatchBanner(report).age();
    return Headline.of(report)
        .finding()
        .map(lead ->
            new Told(
                report.status(),
                lead.member(),
                cause(lead, report),
                report.time().minus(Objects.requireNonNull(age))));
  }

  /** A finding that only states the harm stands for an unknown cause. */
  private static @Nullable Cause cause(Finding lead, WatchReport report) {
    boolean onlyHarm = lead.member().equals(Finding.CLUSTER) || lead.cause() == Cause.REQUESTS_FAIL;
    return onlyHarm && report.incidents().getFirst().cause() == null ? null : lead.cause();
  }

  private static Optional<Told> page(History history, WatchReport report) {
    SidecarReport sidecar =
        new SidecarReport(
            "",
            "",
            "",
            MemberTiming.ASSUMED,
            report,
            DiskProbeReport.off(),
            null,
            Map.of(),
            SELF,
            false);
    Week week = new Week(history, sidecar, Map.of(), Week.ALL);
    return Told.first(week.listed().stream().filter(WeekEntry::counts).map(WeekEntry::incident));
  }

  /** Returns the headline of a check beside the sidecar, unless its row of the incident differs. */
  private static Optional<Told> check(History history, WatchReport report) {
    PastReport past =
        new Retrospect(history, null, report.findings(), LookbackPeriod.DEFAULT)
            .report(List.of(), report.known(), List.of(), _ -> true);
    CheckReport check = new ClusterChecklist(report).report(Tool.version("1"), "").with(past);
    return banner(report)
        .map(lead ->
            Told.first(
                    past.ongoing().stream()
                        .filter(each ->
                            each.member().equals(lead.member) && each.cause() == lead.cause))
                .orElse(lead))
        .map(row -> new Told(check.status().worse(row.status), row.member, row.cause, row.start));
  }

  /** Returns what is concluded from the saved history alone. */
  private static Optional<Told> explain(History history) throws IOException {
    List<HistoryRecord> records = new ArrayList<>(history.records());
    // Only the last record has changed since the previous evaluation.
    byte[] file = Json.mapper().writeValueAsBytes(records.removeLast());
    records.add(Json.mapper().readValue(file, HistoryRecord.class));
    History saved = new History(history.time(), history.intervals(), records);
    return Told.first(Assessment.of(saved).incidents().stream());
  }

  /** An alert for one member's slowness or failures has the cause of an ongoing incident. */
  private static void assertFollowsAnIncident(Problem alert, WatchReport report, String when) {
    Problem.Kind kind = alert.id().kind();
    Finding named = alert.report().lead().orElse(null);
    if (named == null || alert.episodes() > 1) {
      return;
    }
    if (kind == Problem.Kind.UNAVAILABLE) {
      assertThat(report.lead()).as(when).contains(named);
    } else if (kind == Problem.Kind.DEGRADED) {
      assertThat(report.incidents())
          .as(when)
          .filteredOn(each -> each.member().equals(named.member()))
          .filteredOn(each -> each.cause() == null || each.cause() == named.cause())
          .extracting(OngoingIncident::since)
          .contains(report.time().minus(alert.length()));
    }
  }
}
