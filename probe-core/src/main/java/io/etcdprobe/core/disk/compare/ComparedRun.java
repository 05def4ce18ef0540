package io.etcdprobe.core.disk.compare;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.disk.Bound;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.Reason;
import io.etcdprobe.core.disk.TargetFacts;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One of the compared runs.
 *
 * @param name the path of the result file, without the leading directories that all compared files
 *     share
 * @param start when the measurement started, in UTC
 * @param measuredNanos the duration of the measurement, in nanoseconds
 * @param status the verdict of the run itself
 * @param unsafe whether the disk returned an error, or loses confirmed writes when the power fails
 * @param path the measured directory
 * @param fileSystem the file system type
 * @param device the kernel name of the block device; null if there is none
 * @param model the device model; null if unknown
 * @param reasons the run's own result for each criterion, with its 95% confidence interval
 */
public record ComparedRun(
    String name,
    Instant start,
    long measuredNanos,
    Status status,
    boolean unsafe,
    String path,
    String fileSystem,
    @Nullable String device,
    @Nullable String model,
    List<Reason> reasons) {

  private static final Set<String> NOT_DURABLE_WARNINGS =
      Set.of("tmpfs", "memory-device", "nobarrier");

  /** Copies the list. */
  public ComparedRun {
    reasons = List.copyOf(reasons);
  }

  /** Returns the value and interval for a criterion, or empty if the run did not measure it. */
  public Optional<Reason.Decision> measurement(Bound bound) {
    return reasons.stream()
        .filter(reason -> reason.bound() == bound)
        .flatMap(reason -> Optional.ofNullable(reason.decision()).stream())
        .filter(decision -> decision.samples() > 0)
        .findFirst();
  }

  static ComparedRun of(String name, DiskReport report) {
    List<Reason> reasons = report.verdict().reasons();
    boolean unsafe =
        report.warnings().stream()
                .anyMatch(warning -> NOT_DURABLE_WARNINGS.contains(warning.code()))
            || reasons.stream().anyMatch(reason -> reason.bound() == Bound.IO_ERROR);
    TargetFacts.BlockDevice device = report.target().device();
    return new ComparedRun(
        name,
        report.start(),
        report.workload().measuredNanos(),
        report.verdict().status(),
        unsafe,
        report.target().path(),
        report.target().fileSystem(),
        device == null ? null : device.name(),
        device == null ? null : device.model(),
        reasons);
  }
}
