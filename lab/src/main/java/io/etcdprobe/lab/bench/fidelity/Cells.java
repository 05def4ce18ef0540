package io.etcdprobe.lab.bench.fidelity;

import com.fasterxml.jackson.databind.JsonNode;
import io.etcdprobe.lab.bench.fidelity.FidelityRound.Side;
import io.etcdprobe.lab.bench.figures.Benchmark;
import io.etcdprobe.lab.bench.figures.Output;
import io.etcdprobe.lab.bench.figures.PairedRatio;
import io.etcdprobe.lab.bench.figures.RatioMedian;
import io.etcdprobe.lab.bench.parts.TraceFs;
import io.etcdprobe.lab.process.Cleanup;
import io.etcdprobe.lab.report.Table;
import io.etcdprobe.testing.EtcdBuild;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Runs the {@link Fidelity} comparison in 20 setups, which are called cells. The setups differ in
 * load, file system, disk interference and etcd version.
 */
@Command(
    name = "fidelity-cells",
    description = "Compares the probe's fdatasyncs with etcd's, side by side, in twenty setups.")
public final class Cells extends Benchmark {

  /**
   * The minimum number of slow fdatasyncs in etcd. A call is slow if it exceeds the latency limit.
   * With fewer slow calls, the benchmark does not compare how often etcd and the disk probe are
   * slow.
   */
  private static final int ENOUGH_EVENTS = 20;

  /**
   * The latency limits in microseconds. For each limit, the fdatasyncs that exceed it are counted.
   */
  private static final long[] OVER_MICROS = {1_000, 4_000, 8_000};

  private static final PairedRatio.Estimate NOTHING =
      new PairedRatio.Estimate(Double.NaN, Double.NaN, Double.NaN);

  private static final long SEED = 29;

  @Option(names = "--rounds", description = "number of rounds; 0 only prints earlier results")
  int rounds = 1;

  @Option(names = "--seconds", description = "length of a turn")
  int seconds = 30;

  @Option(names = "--etcd-next", description = "a newer etcd, for the cells that need one")
  String next = "";

  @Option(names = "--only", description = "run only the cells whose name contains this text")
  String only = "";

  @Option(
      names = "--results",
      description = "file that keeps the results, so that a run can resume")
  Path file = Path.of("fidelity-cells.jsonl");

  @Override
  protected void run(Path directory) throws Exception {
    requireAtLeast(0, "--rounds");
    requireAtLeast(1, "--seconds");
    CellResults results = new CellResults(file);
    Output out = rounds == 0 ? output() : output(EtcdBuild.onPath());
    List<Cell> cells = new ArrayList<>();
    for (Cell cell : Cell.ALL) {
      if (!cell.name().contains(only)) {
        continue;
      }
      if (cell.next() && next.isEmpty()) {
        out.progress(cell.name() + ": skipped, needs --etcd-next PROGRAM");
      } else {
        cells.add(cell);
      }
    }
    if (cells.isEmpty()) {
      throw invalid("no cell matches the options");
    }
    if (rounds > 0) {
      runRounds(directory, cells, results, out);
    }
    Table fdatasync = table("WAL fdatasync, probe / etcd", "etcd's p50 µs", "mean", "p50", "p99");
    Table disk = table("the same without waits for a processor", "mean", "p50", "p99");
    Table shares =
        table("share of fdatasyncs over a limit, probe / etcd", "over 1 ms", "4 ms", "8 ms");
    Table others =
        new Table(
            "in the first turn",
            "cell",
            "fio / etcd p50",
            "p99",
            "reported / kernel mean",
            "p50",
            "p99");
    for (Cell cell : cells) {
      if (!results.of(cell).isEmpty()) {
        compare(cell, results, fdatasync, disk, shares, others);
      }
    }
    out.table(fdatasync);
    out.table(disk);
    out.table(shares);
    out.table(others);
    out.end();
  }

  private void runRounds(Path directory, List<Cell> cells, CellResults results, Output out)
      throws Exception {
    String missing = TraceFs.missing(FidelityRound.EVENTS);
    if (!missing.isEmpty()) {
      throw invalid("cannot trace system calls: " + missing);
    }
    try (Cleanup cleanup = new Cleanup("bench")) {
      List<String> events = new ArrayList<>(FidelityRound.EVENTS);
      events.addAll(FidelityRound.SCHEDULER);
      TraceFs trace = cleanup.own(new TraceFs(events));
      TraceFs probeTrace = cleanup.own(new TraceFs(events));
      for (int number = 1; number <= rounds; number++) {
        for (Cell cell : cells) {
          if (results.of(cell).size() >= number) {
            continue;
          }
          out.progress("round %d of %d: %s".formatted(number, rounds, cell.name()));
          CellRound turn = new CellRound(directory, trace, probeTrace, cell.next() ? next : "etcd");
          results.add(
              cell,
              turn.run(cell, number == 1, seconds, results.proposalBytes(cell.bytes())),
              seconds);
        }
      }
    }
  }

  private static Table table(String title, String... metrics) {
    List<String> columns = new ArrayList<>(List.of("cell", "seconds"));
    for (String metric : metrics) {
      columns.add(metric);
      if (!metric.contains("µs")) {
        columns.add("at least");
        columns.add("at most");
      }
    }
    return new Table(title, columns.toArray(String[]::new));
  }

  private static void compare(
      Cell cell, CellResults results, Table fdatasync, Table disk, Table shares, Table others) {
    List<long[]> ours = results.seconds(cell, Side.PROBE);
    List<long[]> theirs = results.seconds(cell, Side.ETCD);
    PairedRatio pairs = new PairedRatio(ours, theirs, new Random(SEED));
    long[] etcd = theirs.stream().flatMapToLong(Arrays::stream).sorted().toArray();
    double middle = etcd[etcd.length / 2];
    List<Object> row = new ArrayList<>(List.of(cell.name(), ours.size(), middle));
    add(row, pairs.means());
    add(row, pairs.quantiles(0.5));
    add(row, pairs.quantiles(0.99));
    fdatasync.row(row.toArray());

    row = new ArrayList<>(List.of(cell.name(), ours.size()));
    PairedRatio ofDisk =
        new PairedRatio(
            results.secondsWithoutCpuWait(cell, Side.PROBE),
            results.secondsWithoutCpuWait(cell, Side.ETCD),
            new Random(SEED));
    add(row, ofDisk.means());
    add(row, ofDisk.quantiles(0.5));
    add(row, ofDisk.quantiles(0.99));
    disk.row(row.toArray());

    row = new ArrayList<>(List.of(cell.name(), ours.size()));
    for (long limit : OVER_MICROS) {
      long events = Arrays.stream(etcd).filter(time -> time > limit).count();
      add(row, events < ENOUGH_EVENTS ? NOTHING : pairs.sharesOver(limit));
    }
    shares.row(row.toArray());

    JsonNode first = results.of(cell).getFirst();
    double last = etcd[(int) (etcd.length * 0.99)];
    others.row(
        cell.name(),
        first.path("fio").path("p50").asDouble(Double.NaN) / 1000 / middle,
        first.path("fio").path("p99").asDouble(Double.NaN) / 1000 / last,
        reported(first, "mean"),
        reported(first, "p50"),
        reported(first, "p99"));
  }

  private static double reported(JsonNode turn, String metric) {
    return RatioMedian.of(
        turn.path("reported").path(metric).asDouble(Double.NaN),
        turn.path("kernel").path(metric).asDouble(Double.NaN));
  }

  private static void add(List<Object> row, PairedRatio.Estimate estimate) {
    row.addAll(List.of(estimate.ratio(), estimate.atLeast(), estimate.atMost()));
  }
}
