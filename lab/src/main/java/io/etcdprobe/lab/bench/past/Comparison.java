package io.etcdprobe.lab.bench.past;

import io.etcdprobe.lab.bench.figures.Output;
import io.etcdprobe.lab.bench.figures.RatioMedian;
import io.etcdprobe.lab.process.Cleanup;
import io.etcdprobe.lab.report.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Runs programs in alternating order and compares their run time and peak memory.
 *
 * @param scratch a directory for the programs' output
 */
record Comparison(Cleanup cleanup, Path scratch, Output out, int rounds) {

  /** One of the programs being compared, with the name that the result table shows for it. */
  record Side(String name, List<String> command) {

    static Side of(String... command) {
      return new Side(command[0], List.of(command));
    }
  }

  private record Cost(double seconds, double megabytes, int status) {}

  /**
   * Runs each program on the given number of CPUs. Prints a table of run times and memory, in which
   * each program is compared with the first one.
   */
  void run(String title, int cpus, List<Side> sides) throws IOException, InterruptedException {
    Cost[][] costs = new Cost[sides.size()][rounds];
    for (int round = 0; round < rounds; round++) {
      out.progress(title + ": round " + (round + 1) + " of " + rounds);
      for (int turn = 0; turn < sides.size(); turn++) {
        int side = (round + turn) % sides.size();
        costs[side][round] = cost(cpus, sides.get(side).command);
      }
    }
    Table table =
        new Table(
            title,
            "program",
            "seconds",
            "ours / theirs",
            "peak RSS, MB",
            "RSS ratio",
            "exit status");
    Cost[] ours = costs[0];
    for (int side = 0; side < sides.size(); side++) {
      Cost[] theirs = costs[side];
      table.row(
          sides.get(side).name,
          median(round -> theirs[round].seconds),
          median(round -> ours[round].seconds / theirs[round].seconds),
          median(round -> theirs[round].megabytes),
          median(round -> ours[round].megabytes / theirs[round].megabytes),
          // Show the exit status, because a program that fails also looks fast.
          IntStream.range(0, rounds).map(round -> theirs[round].status).max().orElseThrow());
    }
    out.table(table);
  }

  private double median(IntToDoubleFunction ofRound) {
    return RatioMedian.median(IntStream.range(0, rounds).mapToDouble(ofRound).toArray());
  }

  private Cost cost(int cpus, List<String> command) throws IOException, InterruptedException {
    List<String> pinned = new ArrayList<>(List.of("taskset", "-c", "0-" + (cpus - 1)));
    pinned.addAll(command);
    long begin = System.nanoTime();
    Process process =
        new ProcessBuilder(pinned)
            // Write to a file, because grep stops at the first match if its output is /dev/null.
            .redirectOutput(scratch.resolve("out").toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    cleanup.own(() -> Cleanup.terminate(process));
    long peak = peakKilobytes(process.pid());
    while (!process.waitFor(20, TimeUnit.MILLISECONDS)) {
      peak = Math.max(peak, peakKilobytes(process.pid()));
    }
    return new Cost((System.nanoTime() - begin) / 1e9, peak / 1e3, process.exitValue());
  }

  /** Returns the peak resident memory of a process so far, or 0 if it has exited. */
  private static long peakKilobytes(long pid) {
    try {
      return Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream()
          .filter(line -> line.startsWith("VmHWM:"))
          .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
          .findFirst()
          .orElse(0);
    } catch (IOException exited) {
      return 0;
    }
  }
}
