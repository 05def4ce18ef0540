package io.etcdprobe.lab.backtest;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Records runs in a directory, and scores them.
 *
 * @param out gets a line for each run that failed
 */
public record Backtest(Path directory, PrintWriter out) {

  /** The history has intervals of five minutes, so it needs a few to show a change. */
  private static final Duration SEEN = Duration.ofMinutes(11);

  private static final Duration TERM = Duration.ofSeconds(150);

  /** Keeps the start of one cluster from stalling the others. */
  private static final Duration STAGGER = Duration.ofSeconds(8);

  /**
   * Records the seeds that the directory lacks, and returns whether all runs completed.
   *
   * @param disks the directory for the members' disk images
   */
  public boolean record(List<Integer> seeds, int atOnce, Path disks, Path etcd)
      throws InterruptedException {
    LiveRun live = new LiveRun(disks, etcd, SEEN, TERM, InstantSource.system());
    List<Future<Boolean>> runs = new ArrayList<>();
    try (ExecutorService pool = Executors.newFixedThreadPool(atOnce)) {
      for (int seed : seeds) {
        if (!Files.exists(RecordedRun.file(directory, seed))) {
          runs.add(pool.submit(() -> record(live, seed)));
          Thread.sleep(STAGGER);
        }
      }
    }
    return runs.stream().allMatch(Future::resultNow);
  }

  private boolean record(LiveRun live, int seed) throws InterruptedException {
    try {
      live.run(seed).writeTo(directory);
      return true;
    } catch (IOException | ExecutionException failed) {
      out.println("lab: seed " + seed + " failed: " + failed.getMessage());
      return false;
    }
  }

  /** Returns the score of all runs in the directory, as tables. */
  public String score() throws IOException {
    return new Score(RecordedRun.readAll(directory)).text();
  }
}
