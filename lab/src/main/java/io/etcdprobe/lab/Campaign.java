package io.etcdprobe.lab;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.lab.campaign.Case;
import io.etcdprobe.lab.campaign.MachineRecorder;
import io.etcdprobe.lab.campaign.Observation;
import io.etcdprobe.lab.campaign.Tally;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs the cases of a random campaign. Each observation is one line of the {@code --json} file. A
 * seed that the file already has is judged again without running it.
 */
final class Campaign {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int ATTEMPTS = 2;
  private static final int SPACING_SECONDS = 9;

  /** The CPU pressure below which another case may start. */
  private static final double ROOM = 0.8;

  private final LabOptions options;
  private final PrintStream progress;
  private final Tally tally = new Tally();
  private final AtomicInteger running = new AtomicInteger();
  private volatile boolean complete = true;

  Campaign(LabOptions options, PrintStream progress) {
    this.options = options;
    this.progress = progress;
  }

  Tally run(LabOptions.Seeds seeds) throws IOException, InterruptedException {
    Map<Integer, Observation> earlier = new HashMap<>();
    Path file = options.output().json();
    if (file != null && Files.exists(file)) {
      for (String line : Files.readAllLines(file)) {
        Observation seen = JSON.readValue(line, Observation.class);
        earlier.put(seen.seed(), seen);
      }
    }
    try (ExecutorService workers = Executors.newFixedThreadPool(seeds.parallel())) {
      for (int seed = seeds.first(); seed <= seeds.last(); seed++) {
        Case drawn = Case.draw(seed);
        Observation seen = earlier.get(seed);
        if (seen == null) {
          awaitRoom(seeds.parallel());
          running.incrementAndGet();
          workers.execute(() -> {
            try {
              run(drawn);
            } finally {
              running.decrementAndGet();
            }
          });
        } else {
          progress.println(tally.add(seen).text());
        }
      }
    }
    return tally;
  }

  /** Waits until no case runs, or until the machine has the CPU time for one more. */
  private void awaitRoom(int parallel) throws IOException, InterruptedException {
    while (running.get() > 0) {
      // A case needs most of its CPU time only when the user asks.
      TimeUnit.SECONDS.sleep(SPACING_SECONDS);
      if (running.get() < parallel && MachineRecorder.recentPressure() < ROOM) {
        return;
      }
    }
  }

  /** Repeats a case only if the lab could not carry it out, and never because of an answer. */
  private void run(Case drawn) {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      try {
        Observation seen = new CaseRun(drawn, options).run();
        save(seen);
        progress.println(tally.add(seen).text());
        return;
      } catch (IOException | RuntimeException failed) {
        progress.println("seed " + drawn.seed() + " could not be run: " + failed);
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        break;
      }
    }
    complete = false;
  }

  private synchronized void save(Observation seen) throws IOException {
    Path file = options.output().json();
    if (file != null) {
      Files.writeString(
          file,
          JSON.writeValueAsString(seen) + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    }
  }

  /** Returns whether every case could be run. */
  boolean complete() {
    return complete;
  }
}
