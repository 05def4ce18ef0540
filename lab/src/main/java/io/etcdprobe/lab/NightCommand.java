package io.etcdprobe.lab;

import io.etcdprobe.lab.night.Night;
import io.etcdprobe.lab.night.score.NightScore;
import io.etcdprobe.lab.night.score.SavedNight;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs the nights that the {@code --keep} directory lacks, and prints the score of all. */
@Command(name = "night", description = "Scores three sidecars through 30 minutes of faults.")
final class NightCommand implements Callable<Integer> {

  /** The time between two starts, because a start needs much CPU time. */
  private static final int SPACING_SECONDS = 20;

  @Mixin LabOptions options = new LabOptions();

  @Parameters(
      index = "0",
      paramLabel = "FIRST-LAST",
      converter = Arguments.SeedRange.class,
      showDefaultValue = CommandLine.Help.Visibility.NEVER,
      description = "the seeds, or one seed")
  Arguments.Seeds seeds = new Arguments.Seeds(1, 1);

  @Parameters(
      index = "1..*",
      paramLabel = "TROUBLE",
      showDefaultValue = CommandLine.Help.Visibility.NEVER,
      description = "shortens each night to these troubles")
  List<String> names = new ArrayList<>();

  @Option(
      names = "--keep",
      paramLabel = "DIR",
      required = true,
      showDefaultValue = CommandLine.Help.Visibility.NEVER,
      description = "gets the nights. A night that it has is only scored again")
  Path keep = Path.of("");

  @Option(
      names = "--parallel",
      paramLabel = "N",
      converter = Arguments.Count.class,
      description = "the most nights at a time")
  int parallel = 1;

  @Option(
      names = "--traces",
      paramLabel = "DIR",
      converter = Arguments.Directory.class,
      description = "gets what a unit test needs to replay each night")
  @Nullable Path traces;

  @Option(
      names = "--prometheus",
      paramLabel = "DIR",
      converter = Arguments.Prometheus.class,
      description = "another Prometheus than that on the PATH")
  @Nullable Path prometheus;

  @Option(
      names = "--alert-rules",
      paramLabel = "FILE",
      converter = Arguments.RegularFile.class,
      description = "rules to evaluate beside ours")
  @Nullable Path alertRules;

  @Override
  public Integer call() throws IOException, InterruptedException {
    List<Night> nights =
        IntStream.rangeClosed(seeds.first(), seeds.last())
            .mapToObj(seed -> Night.draw(seed, names))
            .toList();
    List<Night> missing =
        nights.stream().filter(night -> Files.notExists(directory(night))).toList();
    if (!missing.isEmpty()) {
      options.prepareMachine();
    }
    try (ExecutorService workers = Executors.newFixedThreadPool(parallel)) {
      for (Night night : missing) {
        workers.execute(() -> record(night));
        TimeUnit.SECONDS.sleep(SPACING_SECONDS);
      }
    }
    boolean complete = true;
    for (Night night : nights) {
      complete &= score(directory(night));
    }
    return complete ? 0 : 1;
  }

  private boolean score(Path directory) {
    try {
      SavedNight saved = SavedNight.read(directory);
      System.out.println(new NightScore(saved).text());
      if (traces != null) {
        saved.saveForReplay(directory, traces.resolve(directory.getFileName()));
      }
      return true;
    } catch (IOException failed) {
      System.err.println("lab: " + directory + ": " + failed);
      return false;
    }
  }

  private NightRun.Alerting alerting() throws IOException {
    Path examples = LabOptions.ROOT.resolve("examples/prometheus").toRealPath();
    Path ours = examples.resolve("alerts.rules.yml");
    return new NightRun.Alerting(
        prometheus == null ? Path.of("prometheus") : prometheus.resolve("prometheus"),
        alertRules == null ? List.of(ours) : List.of(ours, alertRules),
        examples.resolve("alertmanager.yml"));
  }

  private Path directory(Night night) {
    return keep.toAbsolutePath().resolve("night-" + night.seed());
  }

  private void record(Night night) {
    System.err.printf(
        "night %d takes %ds: %s%n",
        night.seed(),
        night.seconds(),
        night.troubles().stream()
            .map(each -> each.kind().key() + " at " + each.at())
            .collect(Collectors.joining(", ")));
    try {
      NightRun.record(night, options, alerting(), Files.createDirectories(directory(night)));
    } catch (IOException | RuntimeException failed) {
      System.err.println("night " + night.seed() + " could not be run: " + failed);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
