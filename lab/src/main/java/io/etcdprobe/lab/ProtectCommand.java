package io.etcdprobe.lab;

import io.etcdprobe.lab.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints a report of each {@link ProtectionRun}. A failed run is not retried. */
@Command(name = "protect", description = "Measures what --protect does for Kubernetes clients.")
@SuppressWarnings("SystemOut") // This is a command-line program.
final class ProtectCommand implements Callable<Integer> {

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
      names = "--mode",
      paramLabel = "MODE",
      description = "the sidecars' --protect: off, dry-run or on")
  String mode = "on";

  @Option(names = "--keep", paramLabel = "DIR", description = "gets the files of each run")
  @Nullable Path keep;

  @Override
  public Integer call() throws IOException, InterruptedException {
    List<Scenario> scenarios = Arguments.chosen(names, ProtectionRun.scenarios());
    if (list) {
      ScenarioCommand.print(scenarios);
      return 0;
    }
    if (keep == null || !List.of("off", "dry-run", "on").contains(mode)) {
      throw new IllegalArgumentException(
          "protect needs --keep, and a --mode of off, dry-run or on");
    }
    options.prepareKubernetes();
    boolean complete = true;
    try (Testbed testbed = options.testbed()) {
      for (int number = 1; number <= runs; number++) {
        for (Scenario scenario : scenarios) {
          complete &=
              report(scenario, new ProtectionRun(scenario, mode, options.probe, keep), testbed);
        }
      }
    }
    return complete ? 0 : 1;
  }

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
}
