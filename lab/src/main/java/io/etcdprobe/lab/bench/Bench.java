package io.etcdprobe.lab.bench;

import io.etcdprobe.lab.bench.allocation.Allocation;
import io.etcdprobe.lab.bench.cloop.CLoop;
import io.etcdprobe.lab.bench.distribution.SizeAndStart;
import io.etcdprobe.lab.bench.fidelity.Cells;
import io.etcdprobe.lab.bench.fidelity.Fidelity;
import io.etcdprobe.lab.bench.forecast.Forecasts;
import io.etcdprobe.lab.bench.past.CheckLog;
import io.etcdprobe.lab.bench.past.ClusterLogs;
import io.etcdprobe.lab.bench.past.Past;
import io.etcdprobe.lab.bench.preflight.PreflightTime;
import io.etcdprobe.lab.bench.verdict.Verdicts;
import picocli.CommandLine.Command;

/** Runs one of the benchmarks that {@code lab/bench/README.md} describes. */
@Command(
    name = "bench",
    description = "Runs a benchmark.",
    subcommands = {
      Allocation.class,
      CLoop.class,
      CheckLog.class,
      ClusterLogs.class,
      SizeAndStart.class,
      Fidelity.class,
      Cells.class,
      Forecasts.class,
      Past.class,
      PreflightTime.class,
      Verdicts.class
    })
public final class Bench {}
