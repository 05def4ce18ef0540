package io.etcdprobe.lab;

import io.etcdprobe.lab.night.Night;
import io.etcdprobe.lab.night.score.NightScore;
import io.etcdprobe.lab.night.score.SavedNight;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs the nights that the {@code --keep} directory lacks, and prints the score of all. */
final class Nights {

  /** The time between two starts, because a start needs much CPU time. */
  private static final int SPACING_SECONDS = 20;

  private final LabOptions options;
  private final Path keep;

  Nights(LabOptions options) {
    this.options = options;
    keep = Objects.requireNonNull(options.output().keep()).toAbsolutePath();
  }

  /** Returns whether every night ran to its end. */
  boolean run(LabOptions.Seeds seeds) throws IOException, InterruptedException {
    List<Night> nights =
        IntStream.rangeClosed(seeds.first(), seeds.last())
            .mapToObj(seed -> Night.draw(seed, options.names()))
            .toList();
    List<Night> missing =
        nights.stream().filter(night -> Files.notExists(directory(night))).toList();
    if (!missing.isEmpty()) {
      Lab.prepareMachine(options);
    }
    try (ExecutorService workers = Executors.newFixedThreadPool(options.parallel())) {
      for (Night night : missing) {
        workers.execute(() -> record(night));
        TimeUnit.SECONDS.sleep(SPACING_SECONDS);
      }
    }
    boolean complete = true;
    for (Night night : nights) {
      complete &= score(directory(night));
    }
    return complete;
  }

  private boolean score(Path directory) {
    try {
      SavedNight saved = SavedNight.read(directory);
      System.out.println(new NightScore(saved).text());
      Path tests = options.output().traces();
      if (tests != null) {
        saved.saveForReplay(directory, tests.resolve(directory.getFileName()));
      }
      return true;
    } catch (IOException failed) {
      System.err.println("lab: " + directory + ": " + failed);
      return false;
    }
  }

  private Path directory(Night night) {
    return keep.resolve("night-" + night.seed());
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
      NightRun.record(night, options, Files.createDirectories(directory(night)));
    } catch (IOException | RuntimeException failed) {
      System.err.println("night " + night.seed() + " could not be run: " + failed);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
