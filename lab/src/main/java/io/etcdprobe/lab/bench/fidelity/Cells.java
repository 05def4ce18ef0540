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
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Runs the {@link Fidelity} comparison in 20 setups, which are called cells. The setups differ in
 * load, file system, disk interference and etcd version.
 */
@Command(
    name = "fidelity-cells",
    description = "Compares the probe and fio with etcd, side by side, in twenty setups.")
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

  /** The programs that take turns beside etcd. */
  static final List<Side> COMPARED = List.of(Side.PROBE, Side.FIO);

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
    cells.removeIf(cell -> results.of(cell).isEmpty());
    for (Side side : COMPARED) {
      compare(side, cells, results, out);
    }
    Table reported =
        new Table("the probe's own histogram / the kernel's", "cell", "mean", "p50", "p99");
    for (Cell cell : cells) {
      JsonNode first = results.of(cell).getFirst();
      reported.row(
          cell.name(), reported(first, "mean"), reported(first, "p50"), reported(first, "p99"));
    }
    out.table(reported);
    out.table(summary(cells, results));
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
          results.add(cell, turn.run(cell, seconds, results.proposalBytes(cell.bytes())), seconds);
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

  private static void compare(Side side, List<Cell> cells, CellResults results, Output out) {
    String ratio = side.label() + " / etcd";
    Table fdatasync = table("WAL fdatasync, " + ratio, "etcd's p50 µs", "mean", "p50", "p99");
    Table disk = table("the same without waits for a CPU", "mean", "p50", "p99");
    Table shares = table("share of fdatasyncs over a limit, " + ratio, "over 1ms", "4ms", "8ms");
    for (Cell cell : cells) {
      List<long[]> seconds = results.etcdBeside(cell, side);
      long[] etcd = seconds.stream().flatMapToLong(Arrays::stream).sorted().toArray();
      PairedRatio pairs = results.ratio(cell, side);
      fdatasync.row(row(pairs, cell.name(), seconds.size(), (double) etcd[etcd.length / 2]));
      disk.row(row(results.ratioWithoutCpuWait(cell, side), cell.name(), seconds.size()));
      List<Object> row = new ArrayList<>(List.of(cell.name(), seconds.size()));
      for (long limit : OVER_MICROS) {
        long events = Arrays.stream(etcd).filter(time -> time > limit).count();
        add(row, events < ENOUGH_EVENTS ? NOTHING : pairs.sharesOver(limit));
      }
      shares.row(row.toArray());
    }
    out.table(fdatasync);
    out.table(disk);
    out.table(shares);
  }

  private static Object[] row(PairedRatio pairs, Object... start) {
    List<Object> row = new ArrayList<>(List.of(start));
    add(row, pairs.means());
    add(row, pairs.quantiles(0.5));
    add(row, pairs.quantiles(0.99));
    return row.toArray();
  }

  private static Table summary(List<Cell> cells, CellResults results) {
    Table table =
        new Table("ratio to etcd, all cells", "", "median", "lowest", "highest", "close", "of");
    for (Side side : COMPARED) {
      List<PairedRatio> all = cells.stream().map(cell -> results.ratio(cell, side)).toList();
      summarize(table, side.label() + " p50", all, 0.5, 0.9, 1.1);
      summarize(table, side.label() + " p99", all, 0.99, 0.8, 1.25);
    }
    return table;
  }

  /** Adds a row for one quantile. A ratio between {@code low} and {@code high} counts as close. */
  private static void summarize(
      Table table, String name, List<PairedRatio> cells, double quantile, double low, double high) {
    double[] ratios =
        cells.stream().mapToDouble(cell -> cell.quantiles(quantile).ratio()).toArray();
    table.row(
        name,
        RatioMedian.median(ratios),
        Arrays.stream(ratios).min().orElse(Double.NaN),
        Arrays.stream(ratios).max().orElse(Double.NaN),
        Arrays.stream(ratios).filter(ratio -> ratio >= low && ratio <= high).count(),
        ratios.length);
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
