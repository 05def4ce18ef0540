package io.etcdprobe.lab.bench.fidelity;

import io.etcdprobe.lab.bench.fidelity.FidelityRound.Measurement;
import io.etcdprobe.lab.bench.fidelity.FidelityRound.Side;
import io.etcdprobe.lab.bench.figures.LatencyStatistic;
import io.etcdprobe.lab.bench.figures.Output;
import io.etcdprobe.lab.bench.figures.RatioMedian;
import io.etcdprobe.lab.bench.figures.RatioTable;
import io.etcdprobe.lab.report.Table;
import java.util.Map;
import org.HdrHistogram.Histogram;

/**
 * Builds the result tables of the fidelity benchmark, which compares the disk probe with real etcd.
 * The tables show the latencies, bytes written and ratios of the rounds.
 */
final class FidelityTables {

  private static final double NANOS_PER_MICRO = 1000;

  private final Table syncs;
  private final Table writes;
  private final RatioTable walRatios;
  private final RatioTable databaseRatios;
  private final RatioTable reportedRatios;
  private boolean complete = true;

  FidelityTables(int rate, LatencyStatistic... metrics) {
    syncs =
        new Table(
            "fdatasync by the kernel's account, µs, at " + rate + " puts/s",
            "round",
            "program",
            "wal syncs",
            "mean",
            "p50",
            "p99",
            "max",
            "db syncs",
            "db mean",
            "db p50",
            "db p99");
    writes =
        new Table(
            "what was written",
            "round",
            "program",
            "proposals",
            "wal writes",
            "wal B/write",
            "wal B/proposal",
            "db commits",
            "db writes/commit",
            "db B/commit");
    walRatios = new RatioTable("WAL fdatasync, ratio to etcd", "etcd", metrics);
    databaseRatios = new RatioTable("bbolt fdatasync, ratio to etcd", "etcd", metrics);
    reportedRatios =
        new RatioTable(
            "the probe's own histogram, ratio to the kernel's account", "kernel", metrics);
  }

  void add(int round, Map<Side, Measurement> all) {
    Measurement etcd = seen(all, Side.ETCD);
    for (Side side : Side.values()) {
      Measurement seen = seen(all, side);
      complete &= seen.complete();
      addRows(round, side, seen);
      if (side != Side.ETCD) {
        walRatios.add(round, side.label(), seen.wal().syncs, etcd.wal().syncs);
      }
    }
    Measurement probe = seen(all, Side.PROBE);
    databaseRatios.add(round, "probe", probe.database().syncs, etcd.database().syncs);
    reportedRatios.add(round, "probe", probe.reported(), probe.wal().syncs);
  }

  private static Measurement seen(Map<Side, Measurement> all, Side side) {
    Measurement seen = all.get(side);
    if (seen == null) {
      throw new IllegalArgumentException("no turn of " + side);
    }
    return seen;
  }

  private void addRows(int round, Side side, Measurement seen) {
    Histogram wal = seen.wal().syncs;
    Histogram database = seen.database().syncs;
    syncs.row(
        round,
        side.label(),
        wal.getTotalCount(),
        micros(LatencyStatistic.MEAN, wal),
        micros(LatencyStatistic.P50, wal),
        micros(LatencyStatistic.P99, wal),
        micros(LatencyStatistic.MAX, wal),
        database.getTotalCount(),
        micros(LatencyStatistic.MEAN, database),
        micros(LatencyStatistic.P50, database),
        micros(LatencyStatistic.P99, database));
    // Each bbolt commit makes two syncs.
    double commits = database.getTotalCount() / 2.0;
    writes.row(
        round,
        side.label(),
        seen.proposals(),
        seen.wal().writes,
        seen.wal().meanWriteBytes(),
        seen.walBytesPerProposal(),
        commits,
        RatioMedian.of(seen.database().writes, commits),
        RatioMedian.of(seen.database().writtenBytes, commits));
  }

  private static double micros(LatencyStatistic metric, Histogram histogram) {
    return metric.of(histogram) / NANOS_PER_MICRO;
  }

  void print(Output out) {
    out.table(syncs);
    out.table(writes);
    out.table(walRatios.table());
    out.table(databaseRatios.table());
    out.table(reportedRatios.table());
    if (!complete) {
      out.note("WARNING: the kernel's buffer ran over; its account has gaps");
    }
  }
}
