package io.etcdprobe.core.attribution.host;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import org.jspecify.annotations.Nullable;

/** What the processes of a machine compete for. */
public enum Resource {
  /** The disks under etcd's data. */
  DISK(500e3),
  /** The processors. */
  PROCESSOR(0.1e9),
  /** The memory. */
  MEMORY(2e6);

  private final double leastPerSecond;

  Resource(double leastPerSecond) {
    this.leastPerSecond = leastPerSecond;
  }

  /**
   * Less than this disturbs nobody: bytes a second, or nanoseconds of processor time a second. A
   * small durable write of its own each 8 ms makes some 500 kB/s.
   */
  double leastPerSecond() {
    return leastPerSecond;
  }

  /**
   * The resource that a finding is about; null if it is about none, or if it has gone elsewhere.
   */
  public static @Nullable Resource of(Finding finding) {
    if (finding.cause() == Cause.DISK_SLOW || finding.cause() == Cause.DISK_STALL) {
      return DISK;
    }
    if (finding.cause() != Cause.CPU_STARVED || has(finding, "cpu_stolen_ratio")) {
      return null;
    }
    return has(finding, "memory_pressure_ratio") ? MEMORY : PROCESSOR;
  }

  private static boolean has(Finding finding, String figure) {
    return finding.evidence().stream().anyMatch(each -> each.key().equals(figure));
  }
}
