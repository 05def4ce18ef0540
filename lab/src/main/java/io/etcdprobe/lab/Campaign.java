package io.etcdprobe.lab;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.lab.campaign.Case;
import io.etcdprobe.lab.campaign.MachineRecorder;
import io.etcdprobe.lab.campaign.Observation;
import io.etcdprobe.lab.campaign.Tally;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Runs the cases of a random campaign or of the baseline. Each observation of a seed is one line of
 * the {@code --json} file. A seed that the file already has is judged again without running it.
 */
@SuppressWarnings("SystemOut") // This is a command-line program.
final class Campaign {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int ATTEMPTS = 2;
  private static final int SPACING_SECONDS = 9;

  /** The CPU pressure below which another case may start. */
  private static final double ROOM = 0.8;

  private final CaseRun.Setting setting;
  private final @Nullable Path file;
  private final Tally tally = new Tally();
  private final AtomicInteger running = new AtomicInteger();
  private volatile boolean complete = true;

  Campaign(CaseRun.Setting setting, @Nullable Path file) {
    this.setting = setting;
    this.file = file;
  }

  private Map<String, Observation> earlier() throws IOException {
    Map<String, Observation> earlier = new HashMap<>();
    if (file != null && Files.exists(file)) {
      for (String line : Files.readAllLines(file)) {
        Observation seen = JSON.readValue(line, Observation.class);
        earlier.put(Case.draw(seen.seed()).name(), seen);
      }
    }
    return earlier;
  }

  /** Runs the cases and prints their tally. Returns 0 if every case could be run, and else 1. */
  int run(List<Case> cases) throws IOException, InterruptedException {
    setting.options().lab.prepareMachine();
    Map<String, Observation> earlier = earlier();
    try (ExecutorService workers = Executors.newFixedThreadPool(setting.options().parallel)) {
      for (Case drawn : cases) {
        Observation seen = earlier.get(drawn.name());
        if (seen == null) {
          awaitRoom(setting.options().parallel);
          running.incrementAndGet();
          workers.execute(() -> {
            try {
              run(drawn);
            } finally {
              running.decrementAndGet();
            }
          });
        } else {
          System.err.println(tally.add(seen).text());
        }
      }
    }
    System.out.print(tally.text());
    return complete ? 0 : 1;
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
        Observation seen = new CaseRun(drawn, setting).run();
        save(seen);
        Tally.Judged judged = tally.add(drawn, seen);
        Path truth = setting.recording(drawn).truthFile();
        System.err.println(
            judged.text() + (judged.violations().isEmpty() ? "" : "\n    recorded in " + truth));
        return;
      } catch (IOException | RuntimeException failed) {
        System.err.println(drawn.name() + " could not be run: " + failed);
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        break;
      }
    }
    complete = false;
  }

  private synchronized void save(Observation seen) throws IOException {
    if (file != null && seen.seed() != Case.NO_SEED) {
      Files.writeString(
          file,
          JSON.writeValueAsString(seen) + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    }
  }
}
