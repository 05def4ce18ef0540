package io.etcdprobe.lab.bench.cloop;

import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.disk.DiskObserver;
import io.etcdprobe.core.disk.WritePattern;
import io.etcdprobe.lab.bench.figures.Benchmark;
import io.etcdprobe.lab.bench.figures.LatencyStatistic;
import io.etcdprobe.lab.bench.figures.Output;
import io.etcdprobe.lab.bench.figures.RatioMedian;
import io.etcdprobe.lab.bench.figures.RatioTable;
import io.etcdprobe.lab.bench.parts.ProbeJob;
import io.etcdprobe.lab.bench.parts.ProbeProcess;
import io.etcdprobe.lab.bench.parts.ProbeResult;
import io.etcdprobe.lab.process.Cleanup;
import io.etcdprobe.lab.report.Table;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Compares the disk probe's measurement loop with a C loop that makes the same system calls. The
 * two loops take turns in one directory. Each loop writes one 22 MiB file and calls fdatasync after
 * every write.
 *
 * <p>On a disk, the result is a ratio: the probe's latency divided by the C loop's latency. It
 * should be at most 1.02 for p50, 1.05 for p99 and 1.15 for p99.9. On tmpfs, the system calls cost
 * almost nothing. There, the probe should need at most 1,000ns more per operation than the C loop.
 */
@Command(name = "c-loop", description = "Compares the measured loop with a C loop.")
public final class CLoop extends Benchmark {

  private static final LatencyStatistic[] FIGURES = {
    LatencyStatistic.MEAN, LatencyStatistic.P50, LatencyStatistic.P99, LatencyStatistic.P999
  };

  /**
   * The number of initial rounds that are not counted, because the JIT compiler is still working.
   */
  private static final int WARMUP_ROUNDS = 2;

  private static final int FRESH_WARMUP_MILLIS = 300;

  private final CFsyncLoop c = new CFsyncLoop(ROOT.resolve("lab/target/fsync_loop"));

  @Option(names = "--rounds", description = "number of rounds")
  int rounds = 9;

  @Option(names = "--rate", description = "writes per second; 0 for back to back")
  int rate;

  @Option(names = "--size", description = "bytes per write")
  int size = 2300;

  @Option(names = "--seconds", description = "length of a round; 0 for the whole file")
  int seconds;

  @Option(names = "--fresh", description = "run each Java round in a new process")
  boolean fresh;

  @Option(
      names = "--warmup-ms",
      description = "warm-up before each round (default: 300 with --fresh, else 0)")
  @Nullable Integer warmupMillis;

  @Override
  protected void run(Path directory) throws Exception {
    if (warmupMillis == null) {
      warmupMillis = fresh ? FRESH_WARMUP_MILLIS : 0;
    }
    requireAtLeast(1, "--rounds", "--size");
    requireAtLeast(0, "--rate", "--seconds", "--warmup-ms");
    long nanos = seconds * 1_000_000_000L;
    long warmup = warmupMillis * 1_000_000L;
    Output out = output();
    try (Cleanup cleanup = new Cleanup("bench")) {
      Path work = cleanup.directoryIn(directory);
      compare(cleanup, out, new ProbeJob(work, WritePattern.FIO, rate, size, nanos, warmup));
    }
    out.end();
  }

  private void compare(Cleanup cleanup, Output out, ProbeJob job) throws Exception {
    for (int i = 0; i < (fresh ? 0 : WARMUP_ROUNDS); i++) {
      out.progress("warm-up " + (i + 1) + " of " + WARMUP_ROUNDS);
      java(cleanup, job);
    }
    Phase[] phases = {Phase.WRITE, Phase.WAL_FSYNC, Phase.WAL_FSYNC_RESPONSE};
    String[] labels = {"write(2)", "fdatasync(2)", "both, from the intended start"};
    RatioTable[] tables = new RatioTable[phases.length];
    for (int i = 0; i < phases.length; i++) {
      tables[i] = new RatioTable(labels[i] + ", ratio to C", "C", FIGURES);
    }
    Table periods =
        new Table(
            "time per operation, ns", "round", "operations", "C", "java", "java - C", "C p50");
    double[] added = new double[rounds];
    for (int round = 1; round <= rounds; round++) {
      out.progress("round " + round + " of " + rounds);
      boolean javaFirst = round % 2 == 0;
      ProbeResult before = javaFirst ? java(cleanup, job) : c.run(cleanup, job);
      ProbeResult after = javaFirst ? c.run(cleanup, job) : java(cleanup, job);
      ProbeResult ours = javaFirst ? before : after;
      ProbeResult theirs = javaFirst ? after : before;
      for (int i = 0; i < phases.length; i++) {
        tables[i].add(round, "java", ours.of(phases[i]), theirs.of(phases[i]));
      }
      added[round - 1] = ours.periodNanos() - theirs.periodNanos();
      double p50 = LatencyStatistic.P50.of(theirs.of(Phase.WAL_FSYNC_RESPONSE));
      periods.row(
          Integer.toString(round),
          ours.proposals(),
          theirs.periodNanos(),
          ours.periodNanos(),
          added[round - 1],
          p50);
    }
    for (RatioTable table : tables) {
      out.table(table.table());
    }
    out.table(periods);
    out.note(
        "added per operation, median of the rounds: %.0f ns".formatted(RatioMedian.median(added)));
  }

  private ProbeResult java(Cleanup cleanup, ProbeJob job) throws Exception {
    if (!fresh) {
      return ProbeResult.of(job.run(DiskObserver.NONE));
    }
    try (ProbeProcess process = cleanup.own(new ProbeProcess(job))) {
      return process.run(600);
    }
  }
}
