package io.etcdprobe.core.disk.compare;

import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.disk.Bound;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.Reason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Ranks {@code disk} runs: safe ones first, then by verdict, then by fsync p99. */
public final class DiskComparison {

  private static final Comparator<ComparedRun> BEST_FIRST =
      Comparator.comparing(ComparedRun::unsafe)
          .thenComparing(DiskComparison::verdict)
          .thenComparingDouble(DiskComparison::p99);

  private DiskComparison() {}

  /**
   * Compares the runs.
   *
   * @param toolVersion the version of etcd-probe
   * @param files the file that each result was read from
   * @param reports two or more results
   * @throws IncomparableException if the runs cannot be compared meaningfully
   */
  public static Comparison of(String toolVersion, List<String> files, List<DiskReport> reports)
      throws IncomparableException {
    List<String> names = FileNames.of(files);
    List<String> notes = new ArrayList<>(Comparability.notes(names, reports));
    List<ComparedRun> runs = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      runs.add(ComparedRun.of(names.get(i), reports.get(i)));
    }
    runs.sort(BEST_FIRST);
    notes.addAll(
        0,
        runs.stream()
            .filter(ComparedRun::unsafe)
            .map(run -> run.name() + " can lose data")
            .toList());
    return new Comparison(
        Tool.version(toolVersion), summary(runs.get(0), runs.get(1)), runs, notes);
  }

  /** An undecided run can be slower than one with a warning, so the two count as equal. */
  private static Status verdict(ComparedRun run) {
    return run.status() == Status.UNKNOWN ? Status.WARNING : run.status();
  }

  private static double p99(ComparedRun run) {
    return run.measurement(Bound.WAL_FSYNC_P99)
        .map(Reason.Decision::measured)
        .orElse(Double.POSITIVE_INFINITY);
  }

  private static String summary(ComparedRun first, ComparedRun second) {
    String lead = first.name() + " ranks first";
    if (first.unsafe() != second.unsafe()) {
      return lead + ": " + second.name() + " can lose data";
    }
    if (verdict(first) != verdict(second)) {
      return lead + ": verdict " + first.status().name() + " vs. " + second.status().name();
    }
    Reason.Decision best = first.measurement(Bound.WAL_FSYNC_P99).orElse(null);
    Reason.Decision next = second.measurement(Bound.WAL_FSYNC_P99).orElse(null);
    return best != null && next != null && best.high() < next.low()
        ? lead + ": it has the lower fsync p99"
        : lead + ", but its fsync p99 interval overlaps that of " + second.name();
  }
}
