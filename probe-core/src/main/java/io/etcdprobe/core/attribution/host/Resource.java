package io.etcdprobe.core.attribution.host;

import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.storage.LayerFault;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A resource that the processes of a machine compete for. */
public enum Resource {
  /** I/O on the disks that hold etcd's data. */
  DISK(500e3),
  /** CPU time. */
  CPU(0.1e9),
  /** Main memory. */
  MEMORY(2e6);

  private final double minPerSecond;

  Resource(double minPerSecond) {
    this.minPerSecond = minPerSecond;
  }

  /**
   * Returns the lowest rate that can disturb etcd, in bytes or CPU nanoseconds per second. For
   * comparison, one small synced write every 8ms produces about 500 kB/s.
   */
  double minPerSecond() {
    return minPerSecond;
  }

  /** Returns the rate from which a process is worth naming even if its usage did not rise. */
  double heavyPerSecond() {
    return 10 * minPerSecond;
  }

  /**
   * Returns the resource (disk, CPU or memory) that a finding is about. Returns null if the finding
   * is about something else. Also returns null for CPU steal and for a stopped or limited etcd,
   * because no other process causes that.
   */
  public static @Nullable Resource of(Finding finding) {
    StallReason reason = finding.reason();
    if (reason != null && !reason.kind().ofDisk()) {
      return reason.kind() == WaitReason.CPU_WAIT
          ? CPU
          : reason.kind() == WaitReason.PAGE_FAULT ? MEMORY : null;
    }
    if (reason != null
        && (reason.kind() == WaitReason.FROZEN_FILESYSTEM
            || reason.kind() == WaitReason.BLOCKED_LAYER
            || ofArray(reason)
            || reason.kind() == WaitReason.DISCARDS)) {
      return null;
    }
    if (finding.cause() == Cause.DISK_SLOW || finding.cause() == Cause.DISK_STALL) {
      return DISK;
    }
    if (finding.cause() != Cause.CPU_STARVED
        || Measure.CPU_STEAL_RATIO.isIn(finding.evidence())
        || Measure.SWAPPED_BYTES.isIn(finding.evidence())) {
      return null;
    }
    return Measure.MEMORY_PRESSURE_RATIO.isIn(finding.evidence()) ? MEMORY : CPU;
  }

  /** No process causes a sync, or makes only one disk of an array slow. */
  private static boolean ofArray(StallReason reason) {
    return Optional.ofNullable(reason.detail())
        .map(WaitDetail::layer)
        .map(LayerFault::part)
        .isPresent();
  }
}
