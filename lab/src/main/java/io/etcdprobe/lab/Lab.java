package io.etcdprobe.lab;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.lab.campaign.Tally;
import io.etcdprobe.lab.cluster.Cgroups;
import io.etcdprobe.lab.cluster.Cluster;
import io.etcdprobe.lab.cluster.Layout;
import io.etcdprobe.lab.cluster.Scratch;
import io.etcdprobe.lab.cluster.Shell;
import io.etcdprobe.lab.kubernetes.ControlPlane;
import io.etcdprobe.lab.scenario.Scenario;
import io.etcdprobe.lab.scenario.ScenarioFile;
import io.etcdprobe.lab.score.PlayResult;
import io.etcdprobe.lab.score.Scoreboard;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The lab command, which runs fault scenarios and prints the scoreboard. */
@SuppressWarnings(
    "SystemOut") // This class is a command-line program, so it prints to standard output.
public final class Lab {

  private static final int EXIT_OK = 0;
  private static final int EXIT_RUN_FAILED = 1;
  private static final int EXIT_USAGE = 2;
  private static final int EXIT_UNAVAILABLE = 3;

  private Lab() {}

  /** Runs the lab. The options are described in {@code lab/README.md}. */
  public static void main(String[] arguments) throws InterruptedException {
    int status;
    try {
      status = run(LabOptions.parse(arguments));
    } catch (IllegalArgumentException usage) {
      System.err.println("lab: " + usage.getMessage());
      status = EXIT_USAGE;
    } catch (IOException failed) {
      System.err.println("lab: " + failed.getMessage());
      status = EXIT_UNAVAILABLE;
    }
    System.exit(status);
  }

  /** Returns the reason why a scenario cannot run on this machine, or empty if it can. */
  public static Optional<String> skipReason(Scenario scenario, LabOptions options)
      throws IOException {
    if (scenario.upgrades() && options.next() == null) {
      return Optional.of("needs a second build: --etcd-next DIR");
    }
    if (scenario.layout().httpApart()
        && !Shell.run(options.etcd().toString(), "--help").contains(Layout.CLIENT_HTTP_URLS)) {
      return Optional.of("this etcd does not know " + Layout.CLIENT_HTTP_URLS);
    }
    return scenario.layout().kubernetes() ? ControlPlane.missing() : Optional.empty();
  }

  /** Checks that this machine can run a cluster, and cleans up after earlier runs. */
  static void prepareMachine(LabOptions options) throws IOException {
    Optional<String> missing = missing();
    if (missing.isPresent()) {
      throw new IOException(missing.get());
    }
    for (String leftover : Scratch.removeLeftovers(options.disks())) {
      System.err.println("lab: removed " + leftover + ", left by a run that was killed");
    }
  }

  private static int run(LabOptions options) throws IOException, InterruptedException {
    if (options.nights() != null) {
      return new Nights(options).run(options.nights()) ? EXIT_OK : EXIT_RUN_FAILED;
    }
    List<Scenario> scenarios =
        options.baseline()
            ? List.of()
            : options.chosen(
                options.protect() == null
                    ? ScenarioFile.readAll(options.scenarios())
                    : ProtectionRun.scenarios());
    if (!options.earlier().explained().isEmpty()) {
      return explain(options, scenarios);
    }
    if (options.list()) {
      for (Scenario scenario : scenarios) {
        System.out.printf(
            "%-30s %4d s  %s%n", scenario.name(), scenario.seconds(), scenario.description());
      }
      return EXIT_OK;
    }
    prepareMachine(options);
    if (options.defragMib() > 0) {
      Optional<String> lacking = ControlPlane.missing();
      if (lacking.isPresent()) {
        throw new IOException("--defrag " + lacking.get());
      }
      System.out.print(new DefragComparison(options, options.defragMib(), System.err).run().text());
      return EXIT_OK;
    }
    if (options.campaign() != null || options.baseline()) {
      Campaign campaign = new Campaign(options, System.err);
      Tally tally =
          options.campaign() == null ? campaign.recordBaseline() : campaign.run(options.campaign());
      System.out.print(tally.text());
      return campaign.complete() ? EXIT_OK : EXIT_RUN_FAILED;
    }
    if (options.protect() != null) {
      return measureProtection(options, options.protect(), scenarios);
    }
    String version =
        Shell.run(options.etcd().toString(), "--version").lines().findFirst().orElse("");
    ScenarioRun.Setting setting =
        new ScenarioRun.Setting(
            options.next() == null ? options.etcd() : options.next(),
            options.watch(),
            options.sidecar(),
            TimeUnit.SECONDS.toNanos(options.graceSeconds()),
            options.settleSeconds(),
            options.output().keep(),
            options.output().prometheus(),
            options.output().alertRules(),
            options.output().traces());
    Scoreboard board = new Scoreboard();
    boolean failed = false;
    List<Scenario> playable = new ArrayList<>();
    for (Scenario scenario : scenarios) {
      Optional<String> reason = skipReason(scenario, options);
      reason.ifPresent(why -> System.err.println(scenario.name() + " skipped: " + why));
      if (reason.isEmpty()) {
        playable.add(scenario);
      }
    }
    try (Testbed testbed = new Testbed(options.disks(), options.etcd())) {
      for (List<Scenario> batch : batches(playable)) {
        for (int number = 1; number <= options.plays(); number++) {
          for (Scenario scenario : batch) {
            System.err.printf("%s, play %d of %d%n", scenario.name(), number, options.plays());
            PlayResult play = play(scenario, number, setting, testbed);
            failed |= play.score() == null;
            System.err.println(Scoreboard.line(play));
            board.add(play);
            save(options, version, board);
          }
        }
      }
    }
    System.out.println(version + "; " + options.watch());
    System.out.print(board.table().text());
    return failed ? EXIT_RUN_FAILED : EXIT_OK;
  }

  /**
   * Runs the scenarios that measure the sidecar's {@code --protect} option, and prints a report for
   * each run. A failed run is reported and not retried.
   */
  private static int measureProtection(LabOptions options, String mode, List<Scenario> scenarios)
      throws IOException, InterruptedException {
    Optional<String> missing = ControlPlane.missing();
    if (missing.isPresent()) {
      throw new IOException("--protect " + missing.get());
    }
    Path keep = Objects.requireNonNull(options.output().keep());
    int status = EXIT_OK;
    try (Testbed testbed = new Testbed(options.disks(), options.etcd())) {
      for (int number = 1; number <= options.plays(); number++) {
        for (Scenario scenario : scenarios) {
          ProtectionRun run = new ProtectionRun(scenario, mode, options.earlier().probe(), keep);
          status = report(scenario, run, testbed) ? status : EXIT_RUN_FAILED;
        }
      }
    }
    return status;
  }

  /**
   * Runs one scenario that measures the {@code --protect} option (see {@link ProtectionRun}), and
   * prints the result. Returns false if the run failed.
   */
  private static boolean report(Scenario scenario, ProtectionRun run, Testbed testbed)
      throws InterruptedException {
    try {
      System.out.print(run.run(testbed));
      return true;
    } catch (IOException failed) {
      testbed.close();
      System.out.println(scenario.name() + " failed: " + failed.getMessage());
      return false;
    }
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

  private static int explain(LabOptions options, List<Scenario> scenarios)
      throws IOException, InterruptedException {
    if (options.output().keep() == null) {
      throw new IllegalArgumentException("--explain needs the folder of --keep as well");
    }
    ExplainScore explainScore =
        new ExplainScore(
            ExplainScore.program(options.earlier().probe()), options.output().keep(), scenarios);
    for (Path results : options.earlier().explained()) {
      explainScore.judge(results);
    }
    System.out.print(explainScore.markdown());
    return EXIT_OK;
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
          "%s could not be played, trying once more: %s%n", scenario.name(), failed.getMessage());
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
  private static void save(LabOptions options, String version, Scoreboard board)
      throws IOException {
    if (options.output().json() == null) {
      return;
    }
    Map<String, Object> all = new LinkedHashMap<>();
    all.put("etcd", version);
    all.put("watch", options.watch());
    all.put("graceSeconds", options.graceSeconds());
    all.put("scoreboard", board.table().json().get("rows"));
    all.put("plays", board.json());
    Files.writeString(
        options.output().json(), new ObjectMapper().valueToTree(all).toPrettyString() + "\n");
  }

  /** Returns one line that describes the missing requirements, or empty if nothing is missing. */
  static Optional<String> missing() throws IOException {
    if (!Shell.run("id", "-u").equals("0")) {
      return Optional.of("root is needed: loop devices, mounts and control groups");
    }
    List<String> lacking = new ArrayList<>();
    for (Cgroups.Controller controller : Cgroups.Controller.values()) {
      if (Cgroups.mount(controller).isEmpty()) {
        lacking.add("a mounted hierarchy of control groups version 1 for " + controller);
      }
    }
    for (String command :
        List.of(
            "losetup",
            "fsfreeze",
            "mkfs.ext4",
            "mkfs.xfs",
            "mount",
            "umount",
            "strace",
            "fio",
            "openssl")) {
      if (!onPath(command)) {
        lacking.add(command);
      }
    }
    return lacking.isEmpty()
        ? Optional.empty()
        : Optional.of("needed and not here: " + String.join(", ", lacking));
  }

  static boolean onPath(String command) throws IOException {
    Process process =
        new ProcessBuilder("sh", "-c", "command -v \"$1\"", "sh", command)
            .redirectErrorStream(true)
            .start();
    return !new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).isEmpty();
  }
}
