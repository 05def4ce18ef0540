package io.etcdprobe.export.text.disk;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Limits;
import io.etcdprobe.core.disk.Bound;
import io.etcdprobe.core.disk.DiskBounds;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.Reason;
import io.etcdprobe.core.disk.SequentialIops;
import io.etcdprobe.core.disk.WorkloadFacts;
import io.etcdprobe.core.disk.WritePattern;
import io.etcdprobe.core.disk.forecast.Forecast;
import io.etcdprobe.export.text.CommandText;
import io.etcdprobe.export.text.Quantity;
import io.etcdprobe.export.text.StepText;
import java.util.List;

/** Builds the {@code disk} command lines that repeat a measurement. */
public final class DiskCommandText {

  private static final long SECOND = 1_000_000_000;

  /**
   * A run counts as complete if it lasted this fraction of the planned duration. The fraction is
   * below 1, because the last write may finish slightly before the planned end.
   */
  private static final double FULL_RUN_FRACTION = 0.95;

  static final double DEFAULT_RATE = 150;
  private static final int DEFAULT_SIZE = 2300;

  private final DiskReport report;
  private final WorkloadFacts load;
  private final CommandText line = new CommandText("disk");

  private DiskCommandText(DiskReport report) {
    this.report = report;
    this.load = report.workload();
  }

  /** Returns the command that repeats the run exactly, including its load and duration. */
  public static String exact(DiskReport report) {
    return new DiskCommandText(report).exact();
  }

  private String exact() {
    line.add("pattern", load.pattern().key());
    line.add("rate", rate());
    line.add("size", Integer.toString(load.sizeBytes()));
    if (load.plannedNanos() != null) {
      line.add("duration", CommandText.duration(load.plannedNanos()));
      if (lastedToTheEnd()) {
        line.add("--full");
      }
    } else {
      line.add("count", Long.toString(Math.max(1, load.counts().proposals())));
    }
    burst();
    warmup();
    return finish().toString();
  }

  /**
   * Returns a short command that repeats the reported run with the same load and limits. Options
   * with default values are omitted.
   *
   * @param options additional options, such as {@code --duration=3m}
   */
  static CommandText again(DiskReport report, String... options) {
    return new DiskCommandText(report).again(List.of(options));
  }

  private CommandText again(List<String> options) {
    boolean etcd = load.pattern() == WritePattern.ETCD;
    if (!etcd) {
      line.add("pattern", load.pattern().key());
    }
    String usualRate = etcd ? Quantity.rate(DEFAULT_RATE) : "max";
    if (!rate().equals(usualRate) && !options.contains("--rate=max")) {
      line.add("rate", rate());
    }
    if (load.sizeBytes() != DEFAULT_SIZE) {
      line.add("size", Integer.toString(load.sizeBytes()));
    }
    burst();
    options.forEach(line::add);
    return finish();
  }

  /** Returns the fio recipe for the measured directory, with a time limit. It removes its file. */
  public static String fio(DiskReport report) {
    // fio splits a directory at each colon.
    return "fio --name=etcd-test --rw=write --ioengine=sync --fdatasync=1 --size=22m --bs=2300"
        + " --runtime=60 --unlink=1 "
        + StepText.command(List.of("--directory=" + report.target().path().replace(":", "\\:")));
  }

  /** Returns the p99 that fio's recipe should show, or an empty string if it was not measured. */
  public static String fioP99(DiskReport report) {
    SequentialIops burst = report.backToBack();
    WorkloadFacts load = report.workload();
    return burst == null
            || burst.fsyncP99Nanos() == null
            || load.pattern() != WritePattern.ETCD
            || load.sizeBytes() != DEFAULT_SIZE
        ? ""
        : LatencyText.of(burst.fsyncP99Nanos());
  }

  private String rate() {
    return load.ratePerSecond() == null ? "max" : Quantity.rate(load.ratePerSecond());
  }

  private void burst() {
    if (report.verdict().reasons().stream()
        .noneMatch(reason -> reason.bound() == Bound.SEQUENTIAL_IOPS)) {
      line.add("--no-burst");
    }
  }

  private CommandText finish() {
    line.timing(load.timing());
    Forecast forecast = report.forecast();
    if (forecast != null && forecast.members() != 3) {
      line.add("members", Integer.toString(forecast.members()));
    }
    limits();
    line.add(report.target().path());
    return line;
  }

  /**
   * Returns whether the run lasted its whole planned duration. To repeat such a run, the command
   * needs {@code --full}, because the new run might otherwise stop early. Returns false for the fio
   * pattern, which never stops early.
   */
  private boolean lastedToTheEnd() {
    return load.pattern() != WritePattern.FIO
        && !load.decided()
        && !load.interrupted()
        && load.plannedNanos() != null
        && load.measuredNanos() >= FULL_RUN_FRACTION * load.plannedNanos();
  }

  /**
   * Adds the {@code --warmup} option. A warm-up waits for its last write, so it takes slightly
   * longer than planned. The measured time is therefore rounded.
   */
  private void warmup() {
    long nanos = load.warmupNanos();
    long unit = nanos < SECOND ? SECOND / 100 : nanos < 10 * SECOND ? SECOND / 10 : SECOND;
    long given = (nanos + unit / 2) / unit * unit;
    long usual = load.pattern() == WritePattern.FIO ? 0 : SECOND;
    if (given != usual) {
      line.add("warmup", CommandText.duration(given));
    }
  }

  private void limits() {
    DiskBounds usual = DiskBounds.defaults(load.timing());
    for (Reason reason : report.verdict().reasons()) {
      if (reason.decision() == null) {
        continue;
      }
      Limits limits = reason.decision().limits();
      switch (reason.bound()) {
        case WAL_FSYNC_P99 -> limits("max-fsync-p99", limits, usual.walFsyncP99(), reason.bound());
        case BACKEND_COMMIT_P99 ->
            limits("max-commit-p99", limits, usual.backendCommitP99(), reason.bound());
        case SEQUENTIAL_IOPS -> limits("min-iops", limits, usual.sequentialIops(), reason.bound());
        case STALL -> limits("max-stall", limits, usual.stall(), reason.bound());
        case IO_ERROR, TARGET -> {}
      }
    }
  }

  private void limits(String option, Limits limits, Limits usual, Bound bound) {
    if (!limits.equals(usual)) {
      line.add(option, limit(limits.soft(), bound) + "," + limit(limits.hard(), bound));
    }
  }

  private static String limit(double value, Bound bound) {
    return bound.unit().equals("ns") ? CommandText.duration((long) value) : Quantity.rate(value);
  }
}
