package io.etcdprobe.lab.bench.fidelity;

import io.etcdprobe.lab.bench.fidelity.FidelityRound.Load;
import io.etcdprobe.lab.bench.fidelity.FidelityRound.Measurement;
import io.etcdprobe.lab.bench.fidelity.FidelityRound.Side;
import io.etcdprobe.lab.bench.figures.Benchmark;
import io.etcdprobe.lab.bench.figures.LatencyStatistic;
import io.etcdprobe.lab.bench.figures.Output;
import io.etcdprobe.lab.bench.parts.TraceFs;
import io.etcdprobe.lab.process.Cleanup;
import io.etcdprobe.testing.EtcdBuild;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Compares the disk probe's fdatasync latency with etcd's. Three programs take turns on one disk.
 * The first is a real etcd member under a put load. The second is the probe at the same load. The
 * third is the fio command that is commonly used to test disks for etcd. A kernel trace measures
 * the fdatasync calls of all three.
 *
 * <p>The probe's latency divided by etcd's latency should be between 0.80 and 1.25. This target
 * applies to the mean, p50 and p99.
 */
@Command(
    name = "fidelity",
    description = "Compares the probe's and fio's fdatasyncs with etcd's, in turns.")
public final class Fidelity extends Benchmark {

  private static final LatencyStatistic[] FIGURES = {
    LatencyStatistic.MEAN, LatencyStatistic.P50, LatencyStatistic.P99
  };

  @Option(names = "--rates", split = ",", description = "puts per second")
  List<Integer> rates = List.of(150);

  @Option(names = "--size", description = "bytes per value")
  int size = 512;

  @Option(names = "--rounds", description = "number of rounds")
  int rounds = 5;

  @Option(names = "--seconds", description = "length of a turn")
  int seconds = 10;

  @Option(names = "--warmup", description = "seconds of warm-up before a turn")
  int warmup = 2;

  @Override
  protected void run(Path directory) throws Exception {
    requireAtLeast(1, "--size", "--rounds", "--seconds");
    requireAtLeast(0, "--warmup");
    if (rates.stream().anyMatch(rate -> rate < 1)) {
      throw invalid("--rates must be at least 1, not " + rates);
    }
    String missing = TraceFs.missing(FidelityRound.EVENTS);
    if (!missing.isEmpty()) {
      throw invalid("cannot trace system calls: " + missing);
    }
    Output out = output(EtcdBuild.onPath());
    try (Cleanup cleanup = new Cleanup("bench")) {
      Path work = cleanup.directoryIn(directory);
      TraceFs trace = cleanup.own(new TraceFs(FidelityRound.EVENTS));
      for (int rate : rates) {
        Load load = new Load(rate, size, seconds, warmup);
        compare(
            out,
            new FidelityRound(cleanup, trace, work, load, FidelityRound.Surroundings.PLAIN),
            rate,
            rounds);
      }
    }
    out.end();
  }

  private static void compare(Output out, FidelityRound round, int rate, int rounds)
      throws Exception {
    out.progress("calibrating at " + rate + " puts/s");
    round.calibrate();
    FidelityTables tables = new FidelityTables(rate, FIGURES);
    List<Side> order = new ArrayList<>(List.of(Side.values()));
    for (int number = 1; number <= rounds; number++) {
      Map<Side, Measurement> seen = new EnumMap<>(Side.class);
      for (Side side : order) {
        out.progress("round %d of %d: %s".formatted(number, rounds, side.label()));
        seen.put(side, round.measure(side));
      }
      Collections.rotate(order, -1);
      tables.add(number, seen);
    }
    tables.print(out);
    out.note(
        "the probe's --size for etcd's WAL bytes per put: " + round.calibration().proposalBytes());
  }
}
