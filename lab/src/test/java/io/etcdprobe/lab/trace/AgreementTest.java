package io.etcdprobe.lab.trace;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.Main;
import io.etcdprobe.cli.common.Version;
import io.etcdprobe.core.alert.Problem;
import io.etcdprobe.core.alert.ProblemTracker;
import io.etcdprobe.core.alert.Problems;
import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.check.Topic;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.incident.Assessment;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.pod.PodReadings;
import io.etcdprobe.core.watch.sidecar.SidecarVerdict;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.export.html.WeekEntry;
import io.etcdprobe.export.prometheus.SidecarMetrics;
import io.etcdprobe.lab.trace.NodeOutputs.Series;
import io.etcdprobe.testing.Sweep;
import io.etcdprobe.testing.Sweeps;
import io.etcdprobe.watch.trace.Input;
import io.etcdprobe.watch.trace.Replay;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.tukaani.xz.XZInputStream;

/**
 * Compares what all outputs of one node say about the leading incident, at every evaluation. The
 * report's JSON gives the incident, and each output is read as the user gets it.
 */
class AgreementTest {

  /** No incident can go on for longer than this after the last update of a record. */
  private static final Duration RECENT = Duration.ofSeconds(15);

  private static final DateTimeFormatter CLOCK =
      DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

  private static final String STATUS = "etcd_probe_status";
  private static final String SEVERITY = "etcd_probe_finding_severity";
  private static final String PROBLEM = "etcd_probe_problem_duration_seconds";

  private static final Input<SidecarVerdict> SIDECAR =
      Input.of("report of sidecar", SidecarVerdict.class).as(Input.Role.STEP);
  private static final Input<History> HISTORY = Input.of("history in pod", History.class);
  private static final Input<PodReadings> PODS = Input.of("pods", PodReadings.class);

  /** The findings that stand for an unknown cause, because they only state the harm. */
  private static final List<Cause> ONLY_HARM =
      List.of(Cause.REQUESTS_FAIL, Cause.SLOW_REQUESTS, Cause.WRITES_STALLED, Cause.NO_LEADER);

  /** The first disagreement of each output. */
  private final Map<String, String> disagreements = new TreeMap<>();

  private String when = "";

  static List<Path> traces() throws IOException {
    return files(true);
  }

  /** Returns the recorded files with or without readings, the largest first. */
  private static List<Path> files(boolean readings) throws IOException {
    try (Stream<Path> files = Files.walk(Path.of(""))) {
      List<Path> all =
          files
              .filter(each -> each.toString().endsWith(".trace.xz") && !each.startsWith("target"))
              .sorted()
              .toList();
      return Sweeps.sample(all, 8).stream()
          .filter(each -> hasReadings(each) == readings)
          .sorted(Comparator.comparing((Path each) -> -each.toFile().length()))
          .toList();
    }
  }

  private static boolean hasReadings(Path trace) {
    return read(trace, lines -> lines.anyMatch(line -> line.startsWith("{")));
  }

  private static long count(Path trace, String start) {
    return read(trace, lines -> lines.filter(line -> line.startsWith(start)).count());
  }

  private static <T> T read(Path trace, Function<Stream<String>, T> reader) {
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(
                new XZInputStream(new BufferedInputStream(Files.newInputStream(trace))), UTF_8))) {
      return reader.apply(lines.lines());
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest
  @MethodSource("traces")
  void allOutputsNameTheSameLeadingIncident(Path trace) throws IOException {
    ProblemTracker alerts = new ProblemTracker();
    SidecarMetrics metrics = new SidecarMetrics(ElectionTiming.DEFAULT);
    StepsComparison steps = new StepsComparison(trace);
    try (Replay replay = new Replay(trace)) {
      for (Replay.Step step = replay.next(); step != null; step = replay.next()) {
        WatchReport report = step.report();
        String local =
            step.evaluation().facts().window().localMember().map(MemberWindow::name).orElse("");
        NodeOutputs node = new NodeOutputs(report, replay.history(report.time()), local);
        Problems problems = alerts.update(step.evaluation(), report, step.assessment(), local);
        node.update(metrics, problems);
        Told lead = report.incidents().stream().findFirst().map(Told::of).orElse(null);
        when = "at " + Duration.ofNanos(step.elapsedNanos()).toSeconds() + "s, for " + lead;

        steps.add(step);
        if (lead != null) {
          comparePage("banner", node.banner(), report, lead);
          comparePage("page's first finding", node.firstCard(), report, lead);
          compareWatch(node, lead);
          compareCheck(node, lead);
          compareList(node, lead);
          compareExplain(node, lead);
        } else {
          compareWithoutIncident(node);
        }
        if (lead != null || !problems.open().isEmpty()) {
          Map<String, List<Series>> series =
              NodeOutputs.scrape(metrics, Set.of(STATUS, SEVERITY, PROBLEM));
          if (lead != null) {
            compareMetrics(series, lead);
          }
          for (Problem alert : problems.open()) {
            // While the cluster's ID is unknown, only an outage is exported.
            if (!problems.clusterId().isEmpty() || alert.id().kind() == Problem.Kind.UNAVAILABLE) {
              compareAlert(alert, series.get(PROBLEM), step);
            }
          }
        }
      }
    }
    assertAgreement(trace);
  }

  static List<Path> recordingsWithoutReadings() throws IOException {
    return files(false);
  }

  /** Such a command has only asked the sidecars, or has found etcd stopped. */
  @Execution(ExecutionMode.CONCURRENT)
  @Sweep
  @ParameterizedTest
  @MethodSource("recordingsWithoutReadings")
  void checkNamesWhatTheSidecarReported(Path trace) throws Exception {
    io.etcdprobe.watch.trace.Recording recording =
        new io.etcdprobe.watch.trace.Recording(trace, Version.number());
    WatchReport reported = null;
    for (long i = count(trace, "[\"report of sidecar\",{"); i > 0; i--) {
      reported = recording.request(SIDECAR, () -> null).watch();
    }
    for (long i = count(trace, "[\"pods\","); i > 0; i--) {
      reported = recording.request(PODS, () -> null).overview().orElse(reported);
    }
    if (reported != null && count(trace, "[\"history in pod\",{") > 0) {
      // This is what a node concludes if it has the records of all sidecars.
      WatchReport open = reported.judgedAgain(reported.findings(), reported.doubts());
      reported = Assessment.of(recording.request(HISTORY, () -> null), open).addTo(open);
    }
    if (reported == null || !recording.command().name().equals("check")) {
      // No sidecar has responded, or the command is can-stop, which names no incident.
      return;
    }

    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Main.run(
        new String[] {"check", "--replay=" + trace, "--format=text"},
        new PrintStream(out, true, UTF_8),
        new PrintStream(OutputStream.nullOutputStream(), true, UTF_8));
    String headline = out.toString(UTF_8).split("\n\n", 2)[0].replaceAll("\\s+", " ");

    Told lead = lead(reported).orElse(null);
    when = "for " + lead;
    // check gives at most a warning for an incident that has ended.
    expect(
        "check", lead == null ? !headline.startsWith("CRITICAL") : lead.leads(headline), headline);
    assertAgreement(trace);
  }

  /** An older sidecar has recorded no incidents, so its first finding stands for the lead. */
  private static Optional<Told> lead(WatchReport report) {
    return report.incidents().stream()
        .findFirst()
        .map(Told::of)
        .or(() ->
            report
                .lead()
                .map(each -> new Told(report.status(), each.member(), each.cause(), each.since())));
  }

  private void assertAgreement(Path trace) {
    assertThat(disagreements.isEmpty())
        .withFailMessage("%s:%n%s", trace, String.join("\n", disagreements.values()))
        .isTrue();
  }

  private void compareWithoutIncident(NodeOutputs node) throws IOException {
    WatchReport report = node.report();
    expect(
        "JSON",
        report.lead().isEmpty() && !report.status().atLeast(Status.WARNING),
        report.findings());
    if (!node.history().last(RECENT).records().isEmpty()) {
      expectNone("list", node.listed().stream().map(WeekEntry::incident));
      expectNone("explain", node.explain().incidents().stream());
      CheckReport check = node.check();
      expect(
          "check",
          check.status() != Status.CRITICAL
              && check.items().stream().noneMatch(row -> row.topic() == Topic.ONGOING),
          check.headline());
    }
  }

  private void expectNone(String output, Stream<Incident> incidents) {
    Optional<Told> first = Told.first(incidents);
    expect(output, first.isEmpty(), first);
  }

  private void comparePage(String output, String heading, WatchReport report, Told lead) {
    String age = " for " + age(report);
    expect(output, heading.endsWith(age) && lead.leads(heading), heading);
  }

  private void compareWatch(NodeOutputs node, Told lead) {
    List<String> screen = node.watch();
    expect("watch", lead.leads(screen.getFirst()), screen.getFirst());
    String finding = first(screen, " (began ").replace("━", "").strip();
    expect("watch's first finding", lead.leads(finding), finding);
    expect("watch's start", finding.endsWith("(began " + age(node.report()) + " ago)"), finding);
  }

  private static String age(WatchReport report) {
    return LatencyText.span(Duration.between(report.incidents().getFirst().since(), report.time()));
  }

  private void compareCheck(NodeOutputs node, Told lead) {
    CheckReport check = node.check();
    List<String> screen = NodeOutputs.screen(check);
    expect("check", lead.leads(screen.getFirst()), screen.getFirst());
    expectNoDiskTestDuringHang("check", node, screen);

    Cause cause = lead.cause();
    if (cause != null) {
      String row = first(screen, "  " + Topic.of(cause).title() + "  ").strip();
      expect(
          "check's row",
          row.startsWith(lead.status().name())
              && (lead.member().equals(Finding.CLUSTER)
                  || row.replaceFirst(": .*", "").contains(lead.member())),
          row);
    }

    // A young incident has no such row, because the headline says all that is known.
    List<Incident> ongoing = Objects.requireNonNull(check.earlier()).ongoing();
    List<String> rows =
        screen.stream().filter(line -> line.contains("  " + Topic.ONGOING.title() + "  ")).toList();
    List<Told> all = node.report().incidents().stream().map(Told::of).toList();
    List<Told> shown = ongoing.stream().map(Told::of).toList();
    expect(
        "check's incidents",
        rows.size() == shown.size() && shown.equals(all.stream().filter(shown::contains).toList()),
        shown);
    for (int i = 0; i < Math.min(rows.size(), shown.size()); i++) {
      Told told = shown.get(i);
      String[] row = rows.get(i).strip().split("  +", 3);
      expect(
          "check's Ongoing row",
          row[0].equals(told.status().name())
              && row[2].startsWith(CLOCK.format(told.start()))
              && told.isNamedBy(row[2].split(": ", 2)[1]),
          told + ": " + rows.get(i));
    }
  }

  private void compareList(NodeOutputs node, Told lead) {
    WeekEntry entry =
        node.listed().stream()
            .min(Comparator.comparing(WeekEntry::incident, Incident.ORDER))
            .orElse(null);
    String[] line = (entry == null ? "" : NodeOutputs.line(entry)).split(" \\(ongoing\\) ", 2);
    expect(
        "list",
        entry != null
            && Told.of(entry.incident()).equals(lead)
            && line.length == 2
            && lead.leads(line[0])
            && line[1].contains(CLOCK.format(lead.start())),
        String.join(" (ongoing) ", line));
  }

  private void compareExplain(NodeOutputs node, Told lead) throws IOException {
    Explanation explanation = node.explain();
    Optional<Told> json = Told.first(explanation.incidents().stream());
    expect("explain's JSON", json.equals(Optional.of(lead)), json);
    List<String> screen = NodeOutputs.screen(explanation);
    expect(
        "explain's status", screen.getFirst().startsWith(lead.status().name()), screen.getFirst());
    expect("explain", lead.isNamedBy(screen.getFirst().split(" +", 2)[1]), screen.getFirst());
    expectNoDiskTestDuringHang("explain", node, screen);
    String time = first(screen, "when  ");
    expect("explain's start", time.split(" to ", 2)[0].contains(CLOCK.format(lead.start())), time);
  }

  /** That test would hang too, and keep the user from the steps after it. */
  private void expectNoDiskTestDuringHang(String output, NodeOutputs node, List<String> screen) {
    if (node.report().lead().filter(each -> each.text().contains(" has hung for ")).isPresent()) {
      String step = first(screen, "etcd-probe disk");
      expect(output + "'s steps", step.isEmpty(), step);
    }
  }

  private void compareMetrics(Map<String, List<Series>> series, Told lead) {
    List<String> statuses = nonzero(series, STATUS).map(each -> each.label("status")).toList();
    expect("status metric", statuses.equals(List.of(lead.status().key())), statuses);

    List<Cause> causes = lead.cause() == null ? ONLY_HARM : List.of(lead.cause());
    List<Series> findings = nonzero(series, SEVERITY).toList();
    expect(
        "severity metric",
        findings.stream()
            .filter(each -> each.label("member").equals(lead.member()))
            .filter(each -> causes.stream().map(Cause::key).anyMatch(each.label("cause")::equals))
            .anyMatch(each -> each.value() == (lead.status() == Status.CRITICAL ? 3 : 2)),
        findings);
  }

  private static Stream<Series> nonzero(Map<String, List<Series>> series, String name) {
    return series.getOrDefault(name, List.of()).stream().filter(each -> each.value() != 0);
  }

  /** Compares the series that an alert rule reads with the incident that the alert is about. */
  private void compareAlert(Problem alert, List<Series> exported, Replay.Step step) {
    Problem.Id id = alert.id();
    Series series =
        exported.stream()
            .filter(each -> each.label("kind").equals(id.kind().key()))
            .filter(each -> each.label("member").equals(id.member()))
            .filter(each -> each.label("cause").equals(id.cause() == null ? "" : id.cause().key()))
            .findFirst()
            .orElseThrow();
    String output = id.kind().key() + " alert";
    String said = "%s '%s' for %ds".formatted(id, series.label("headline"), series.value());
    Instant now = step.report().time();
    List<Incident> ongoing = step.assessment().ongoing();

    if (id.kind() == Problem.Kind.UNAVAILABLE) {
      // Its value is the length of the outage, which can begin long after the incident.
      ongoing.stream()
          .findFirst()
          .ifPresent(
              lead -> expect(output, Told.of(lead).isNamedBy(series.label("headline")), said));
      // Only a commit resolves it, which can be some seconds after the members are back.
      List<Long> ages =
          step.assessment().incidents().stream()
              .filter(each ->
                  each.ongoing()
                      || (each.stoppedWrites() && seconds(each.time().to(), now) < series.value()))
              .map(each -> seconds(each.time().from(), now))
              .toList();
      expect(
          output + "'s start",
          ages.stream().anyMatch(age -> series.value() <= age),
          said + ", incidents for " + ages);
      return;
    }

    Finding named = alert.report().lead().orElse(null);
    if (named == null || id.kind() == Problem.Kind.DISRUPTED) {
      // It is about a note that lasts, or about an incident that has ended.
      return;
    }
    Incident about =
        ongoing.stream()
            .filter(each -> Assessment.shown(each).anyMatch(named::isSameAs))
            .findFirst()
            .orElse(null);
    if (about == null) {
      // Only a series of incidents keeps its ticket open between them.
      expect(output + " without an incident", alert.episodes() > 1, said);
      return;
    }
    Told told = Told.of(about);
    Instant start = about.time().from();
    boolean ownTicket = id.cause() != null || id.kind() == Problem.Kind.MEMBER_DOWN;
    if (ownTicket && !Assessment.shown(about).findFirst().orElseThrow().isSameAs(named)) {
      // A further fault in an incident, such as a second member that is down, has its own alert.
      start = named.member().equals(about.member()) ? start : named.since();
      told = new Told(told.status(), named.member(), named.cause(), start);
    }
    String both = said + ", about " + told;
    expect(output + "'s text", told.isNamedBy(series.label("headline")), both);
    expect(
        output + "'s member",
        id.member().equals(told.member())
            || (id.member().equals(Finding.CLUSTER) && isShared(named.cause(), step.report())),
        both);
    expect(
        output + "'s cause",
        (id.cause() == null || id.cause() == told.cause())
            && (told.cause() == null || series.label("runbook").equals(told.cause().key())),
        both);
    // A series counts from its first incident.
    long age = seconds(start, now);
    expect(
        output + "'s start",
        alert.episodes() > 1 ? series.value() >= age : series.value() == age,
        both + " for " + age + "s");
  }

  /** Returns whether a cause is the whole cluster's, so that one alert stands for all members. */
  private static boolean isShared(Cause cause, WatchReport report) {
    long affected =
        report.findings().stream()
            .filter(each -> each.cause() == cause && each.severity() != Severity.INFO)
            .count();
    return cause.ofCluster() || (affected > 1 && affected >= report.members().size());
  }

  private static long seconds(Instant from, Instant to) {
    return Duration.between(from, to).toSeconds();
  }

  private static String first(List<String> screen, String part) {
    return screen.stream().filter(line -> line.contains(part)).findFirst().orElse("");
  }

  private void expect(String output, boolean agrees, Object said) {
    if (!agrees) {
      disagreements.computeIfAbsent(output, _ -> "  [" + output + "] " + when + ": " + said);
    }
  }
}
