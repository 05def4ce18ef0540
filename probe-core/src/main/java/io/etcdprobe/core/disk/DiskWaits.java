package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.Stall;
import io.etcdprobe.core.common.stall.StallOrigin;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.Wait;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.storage.TargetWarning;
import io.etcdprobe.core.common.text.OneLine;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Gives a stalled or slow disk test its measured reason (decision 0060). The reason changes the
 * summary and the advice, but never the status.
 */
public final class DiskWaits {
  /** Another process keeps a device busy only if it writes this much, and most of the bytes. */
  private static final double HEAVY_BYTES_PER_SECOND = 5e6;

  private final DiskReport report;
  private final List<Wait> waits;
  private final long startNanos;

  private DiskWaits(DiskReport report, List<Wait> waits, long startNanos) {
    this.report = report;
    this.waits = waits;
    this.startNanos = startNanos;
  }

  /**
   * Returns the report with the reason for its main problem, as far as that is known.
   *
   * @param waits the samples of etcd-probe's threads while a write was late, oldest first
   * @param startNanos the start of the measurement, on the clock of the samples
   */
  public static DiskReport explain(DiskReport report, List<Wait> waits, long startNanos) {
    DiskWaits judge = new DiskWaits(report, waits, startNanos);
    Reason main = report.verdict().reasons().getFirst();
    StallReason reason = judge.reason(main);
    if (reason != null && heavyNeighbor(report).isPresent()) {
      reason = reason.withBusyDevice(false);
    }
    return report.explained(judge.summary(main, reason), reason, null);
  }

  /** Returns a clause such as {@code because the file system was frozen}, or an empty string. */
  public static String because(DiskReport report) {
    return because(report, report.reason());
  }

  private static String because(DiskReport report, @Nullable StallReason reason) {
    if (reason == null || reason.kind() == WaitReason.DISK) {
      return "";
    }
    return "because "
        + heavyNeighbor(report)
            .filter(_ -> reason.kind() == WaitReason.BUSY_DEVICE)
            .map(writer -> OneLine.brief(writer.command()) + " keeps the disk busy")
            .orElse(reason.text("etcd-probe"));
  }

  private String summary(Reason main, @Nullable StallReason reason) {
    String because = because(report, reason);
    if (reason == null || because.isEmpty()) {
      // The writes might be just as slow with idle CPUs.
      return main.slow() && warns(TargetWarning.CPU_CONTENTION)
          ? "busy CPUs may have slowed the writes: " + main.text()
          : report.verdict().summary();
    }
    if (main.status() == Status.UNKNOWN) {
      return report.verdict().summary();
    }
    // The usual summary blames the disk.
    boolean device = reason.kind() == WaitReason.DEVICE;
    Optional<HostNoise.OtherWriter> neighbor = heavyNeighbor(report);
    if (device && neighbor.isPresent()) {
      return main.text()
          + ", while "
          + OneLine.brief(neighbor.get().command())
          + " wrote heavily to the disk";
    }
    return (device ? report.verdict().summary() : main.text()) + ", " + because;
  }

  private @Nullable StallReason reason(Reason main) {
    if (main.bound() == Bound.STALL && main.status().atLeast(Status.WARNING)) {
      return ofStalls();
    }
    if (!main.slow()) {
      return null;
    }
    // The back-to-back writes come after the measurement.
    List<Wait> samples =
        main.bound() == Bound.SEQUENTIAL_IOPS
            ? waits
            : waits.stream()
                .filter(wait -> endsIn(wait, startNanos, report.workload().measuredNanos()))
                .toList();
    return of(samples, warns(TargetWarning.CPU_CONTENTION) || warns(TargetWarning.CPU_LIMIT));
  }

  /** Returns the reason for the longest stall. If that one is too short, all stalls are used. */
  private @Nullable StallReason ofStalls() {
    List<Stall> stalls =
        report.stalls().stream()
            .filter(stall -> stall.origin() != StallOrigin.PROBE)
            .sorted(Comparator.comparingLong(Stall::nanos).reversed())
            .toList();
    if (stalls.isEmpty()) {
      return null;
    }
    boolean paused = stalls.getFirst().origin() == StallOrigin.HOST;
    StallReason longest = of(during(stalls.subList(0, 1)), paused);
    return longest != null ? longest : of(during(stalls), paused);
  }

  private List<Wait> during(List<Stall> stalls) {
    return waits.stream()
        .filter(wait -> stalls.stream().anyMatch(stall -> endsIn(wait, from(stall), stall.nanos())))
        .toList();
  }

  private long from(Stall stall) {
    return startNanos + Duration.between(report.start(), stall.at()).toNanos();
  }

  private static boolean endsIn(Wait wait, long fromNanos, long nanos) {
    return wait.toNanos() - fromNanos > 0 && wait.toNanos() - fromNanos <= nanos;
  }

  /**
   * Returns the reason that the samples give, or null. They cover all threads of the process, so a
   * wait for anything but the measured files counts only if the writing thread was delayed too.
   *
   * @param delayed whether the writing thread is known to have been paused or short of CPU time
   */
  private static @Nullable StallReason of(List<Wait> samples, boolean delayed) {
    StallReason reason =
        samples.isEmpty()
            ? null
            : StallReason.of(
                samples, samples.getFirst().fromNanos(), samples.getLast().toNanos(), 1);
    // The writing thread never logs.
    return reason != null
            && (reason.kind().ofDisk() || (delayed && reason.kind() != WaitReason.LOG_OUTPUT))
        ? reason
        : null;
  }

  private static Optional<HostNoise.OtherWriter> heavyNeighbor(DiskReport report) {
    HostNoise.DeviceActivity device = report.host().device();
    double heavy = HEAVY_BYTES_PER_SECOND * report.workload().measuredNanos() / 1e9;
    return report.neighbours().stream()
        .filter(writer -> writer.bytes() >= heavy)
        .filter(writer -> device != null && 2 * writer.bytes() > device.writtenBytes())
        .findFirst();
  }

  private boolean warns(String code) {
    return report.warnings().stream().anyMatch(warning -> warning.code().equals(code));
  }
}
