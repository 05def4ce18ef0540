package io.etcdprobe.lab;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.lab.cluster.Cluster;
import io.etcdprobe.lab.cluster.Layout;
import io.etcdprobe.lab.cluster.Shell;
import io.etcdprobe.lab.kubernetes.ControlPlane;
import io.etcdprobe.lab.scenario.Scenario;
import io.etcdprobe.lab.scenario.ScenarioFile;
import io.etcdprobe.lab.score.PlayResult;
import io.etcdprobe.lab.score.Scoreboard;
import io.etcdprobe.lab.score.Scoring;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs scenarios and prints their scoreboard. See {@code lab/scenarios.md}. */
@Command(name = "scenario", description = "Scores watch against known faults.")
@SuppressWarnings("SystemOut") // This is a command-line program.
final class ScenarioCommand implements Callable<Integer> {

  @Mixin LabOptions options = new LabOptions();

  @Parameters(
      index = "0..*",
      paramLabel = "SCENARIO",
      showDefaultValue = CommandLine.Help.Visibility.NEVER,
      description = "all by default")
  List<String> names = new ArrayList<>();

  @Option(names = "--list", description = "list the scenarios instead of running them")
  boolean list;

  @Option(
      names = "--runs",
      paramLabel = "N",
      converter = Arguments.Count.class,
      description = "the number of runs of each scenario")
  int runs = 1;

  @Option(
      names = "--scenarios",
      paramLabel = "DIR",
      converter = Arguments.Directory.class,
      description = "the scenario files")
  Path directory = LabOptions.ROOT.resolve("lab/scenarios");

  @Option(
      names = "--etcd-next",
      paramLabel = "DIR",
      converter = Arguments.Etcd.class,
      description = "the etcd to upgrade to")
  @Nullable Path next;

  @Option(
      names = "--watch",
      paramLabel = "COMMAND",
      description = "another watchdog than watch, with {endpoints} and {access}")
  @Nullable String watch;

  @Option(
      names = "--sidecar",
      paramLabel = "COMMAND",
      description = "the watchdog of scenarios with a sidecar, regardless of --probe")
  String sidecar = "'" + LabOptions.ROOT.resolve("lab/sidecar-watch") + "' {endpoints} {access}";

  @Option(
      names = "--grace",
      paramLabel = "SECONDS",
      converter = Arguments.Seconds.class,
      description = "how long after a fault a finding still counts")
  int graceSeconds = Scoring.GRACE_SECONDS;

  @Option(
      names = "--settle",
      paramLabel = "SECONDS",
      converter = Arguments.Seconds.class,
      description = "the wait before the timeline. 0 means 5s, or 15s with a busy load")
  int settleSeconds;

  @Option(names = "--json", paramLabel = "FILE", description = "gets all results after each run")
  @Nullable Path json;

  @Option(
      names = "--keep",
      paramLabel = "DIR",
      description = "gets the watchdog's output and the members' logs")
  @Nullable Path keep;

  @Option(
      names = "--traces",
      paramLabel = "DIR",
      converter = Arguments.Directory.class,
      description = "gets the trace and the ground truth of each run")
  @Nullable Path traces;

  @Option(
      names = "--prometheus",
      paramLabel = "DIR",
      converter = Arguments.Prometheus.class,
      description = "Prometheus 2.48 or later, for --alert-rules")
  @Nullable Path prometheus;

  @Option(
      names = "--alert-rules",
      paramLabel = "FILE",
      converter = Arguments.RegularFile.class,
      description = "the rules to evaluate in Kubernetes scenarios")
  @Nullable Path alertRules;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (alertRules != null && prometheus == null) {
      throw new IllegalArgumentException("--alert-rules needs --prometheus");
    }
    List<Scenario> scenarios = Arguments.chosen(names, ScenarioFile.readAll(directory));
    if (list) {
      print(scenarios);
      return 0;
    }
    options.prepareMachine();
    return run(scenarios);
  }

  static void print(List<Scenario> scenarios) {
    for (Scenario scenario : scenarios) {
      System.out.printf(
          "%-30s %4ds  %s%n", scenario.name(), scenario.seconds(), scenario.description());
    }
  }

  private String watchCommand() {
    return Objects.requireNonNullElse(
        watch, "'" + options.probe + "' watch --format json --endpoints {endpoints} {access}");
  }

  private int run(List<Scenario> scenarios) throws IOException, InterruptedException {
    String version = Shell.run(options.etcd.toString(), "--version").lines().findFirst().orElse("");
    ScenarioRun.Setting setting =
        new ScenarioRun.Setting(
            next == null ? options.etcd : next,
            watchCommand(),
            sidecar,
            TimeUnit.SECONDS.toNanos(graceSeconds),
            settleSeconds,
            keep,
            prometheus,
            alertRules,
            traces);
    Scoreboard board = new Scoreboard();
    boolean failed = false;
    List<Scenario> playable = new ArrayList<>();
    for (Scenario scenario : scenarios) {
      Optional<String> reason = skipReason(scenario);
      reason.ifPresent(why -> System.err.println(scenario.name() + " skipped: " + why));
      if (reason.isEmpty()) {
        playable.add(scenario);
      }
    }
    try (Testbed testbed = options.testbed()) {
      for (List<Scenario> batch : batches(playable)) {
        for (int number = 1; number <= runs; number++) {
          for (Scenario scenario : batch) {
            System.err.printf("%s, run %d of %d%n", scenario.name(), number, runs);
            PlayResult play = play(scenario, number, setting, testbed);
            failed |= play.score() == null;
            System.err.println(Scoreboard.line(play));
            board.add(play);
            save(version, board);
          }
        }
      }
    }
    System.out.println(version + "; " + watchCommand());
    System.out.print(board.table().text());
    return failed ? 1 : 0;
  }

  /** Returns the reason why a scenario cannot run on this machine, or empty if it can. */
  Optional<String> skipReason(Scenario scenario) throws IOException {
    if (scenario.upgrades() && next == null) {
      return Optional.of("needs a second build: --etcd-next DIR");
    }
    if (scenario.layout().httpApart()
        && !Shell.run(options.etcd.toString(), "--help").contains(Layout.CLIENT_HTTP_URLS)) {
      return Optional.of("this etcd does not know " + Layout.CLIENT_HTTP_URLS);
    }
    return scenario.layout().kubernetes() ? ControlPlane.missing() : Optional.empty();
  }

  /**
   * Splits the scenarios into groups. The scenarios in a group can share one Kubernetes control
   * plane. All scenarios without Kubernetes form one more group.
   */
  private static Collection<List<Scenario>> batches(List<Scenario> scenarios) {
    Map<Optional<Cluster.Plan>, List<Scenario>> batches = new LinkedHashMap<>();
    for (Scenario scenario : scenarios) {
      batches
          .computeIfAbsent(
              Optional.of(scenario.plan()).filter(plan -> plan.layout().kubernetes()),
              first -> new ArrayList<>())
          .add(scenario);
    }
    return batches.values();
  }

  /**
   * Runs a scenario. If the run fails, for example because another process took a member's port,
   * this method prints a message and retries once.
   */
  private static PlayResult play(
      Scenario scenario, int number, ScenarioRun.Setting setting, Testbed testbed)
      throws InterruptedException {
    try {
      return new ScenarioRun(scenario, number, setting).run(testbed);
    } catch (IOException failed) {
      testbed.close();
      System.err.printf(
          "%s could not be run, trying once more: %s%n", scenario.name(), failed.getMessage());
    }
    try {
      return new ScenarioRun(scenario, number, setting).run(testbed);
    } catch (IOException failed) {
      testbed.close();
      return PlayResult.failed(scenario.name(), number, String.valueOf(failed.getMessage()));
    }
  }

  /**
   * Writes the results so far to the {@code --json} file. It is called after each scenario run, so
   * that an interrupted lab keeps its results.
   */
  private void save(String version, Scoreboard board) throws IOException {
    if (json == null) {
      return;
    }
    Map<String, Object> all = new LinkedHashMap<>();
    all.put("etcd", version);
    all.put("watch", watchCommand());
    all.put("graceSeconds", graceSeconds);
    all.put("scoreboard", board.table().json().get("rows"));
    all.put("plays", board.json());
    Files.writeString(json, new ObjectMapper().valueToTree(all).toPrettyString() + "\n");
  }
}
