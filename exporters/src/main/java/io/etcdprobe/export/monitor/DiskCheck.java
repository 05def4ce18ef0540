package io.etcdprobe.export.monitor;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.Reason;
import io.etcdprobe.core.disk.Verdict;
import io.etcdprobe.export.text.disk.DiskAdvice;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Converts a disk report into a check result for a monitoring system. The result contains the
 * verdict and the measurements behind the verdict.
 */
final class DiskCheck {

  private DiskCheck() {}

  static CheckResult of(DiskReport report) {
    Verdict verdict = report.verdict();
    return new CheckResult(
        verdict.status(),
        verdict.summary(),
        verdict.summary()
            + (verdict.status() == Status.OK
                ? ""
                : ". Next: " + MonitorLine.advice(DiskAdvice.next(report))),
        performanceData(verdict.reasons()));
  }

  private static List<PerformanceData> performanceData(List<Reason> reasons) {
    return reasons.stream()
        .sorted(Comparator.comparing(Reason::bound))
        .flatMap(DiskCheck::toPerformanceData)
        .toList();
  }

  private static Stream<PerformanceData> toPerformanceData(Reason reason) {
    Reason.Decision decision = reason.decision();
    if (decision == null) {
      return Stream.empty();
    }
    double measured = decision.measured();
    boolean any = decision.samples() > 0;
    return switch (reason.bound()) {
      case WAL_FSYNC_P99 -> time(any, "fsync_p99", decision);
      case BACKEND_COMMIT_P99 -> time(any, "commit_p99", decision);
      case SEQUENTIAL_IOPS ->
          any
              ? Stream.of(
                  new PerformanceData("iops", Math.rint(measured), "", decision.limits(), true))
              : Stream.empty();
      // A run without stalls has no stall samples. Report longest_stall anyway, with the value 0.
      case STALL -> time(reason.status() != Status.UNKNOWN, "longest_stall", decision);
      case IO_ERROR, TARGET -> Stream.empty();
    };
  }

  private static Stream<PerformanceData> time(boolean any, String label, Reason.Decision decision) {
    return any
        ? Stream.of(PerformanceData.time(label, decision.measured(), decision.limits()))
        : Stream.empty();
  }
}
