package io.etcdprobe.fsync.host.noise;

import java.nio.file.Path;

/**
 * Records when this process was throttled because its cgroup had used up its CPU quota. This
 * happens in a container with a CPU limit. Other processes keep running, so such a pause is not the
 * fault of the disk or the host.
 */
final class ThrottleLog {

  private final CpuThrottling group;
  private final PauseLog pauses;
  private long sampled;
  private volatile long begun;
  private volatile long begunAt;

  /**
   * Creates the log and reads the initial throttled time.
   *
   * @param proc the proc file system
   * @param groups the cgroup mount point
   * @param pauses receives the throttled periods
   */
  ThrottleLog(Path proc, Path groups, PauseLog pauses) {
    this.group = new CpuThrottling(proc, groups);
    this.pauses = pauses;
    this.sampled = group.nanos();
    this.begun = sampled;
    this.begunAt = System.nanoTime();
  }

  /**
   * Starts a new period for {@link #ratio}, the fraction of time in which this process was
   * throttled.
   */
  void begin() {
    begun = group.nanos();
    begunAt = System.nanoTime();
  }

  /**
   * Records a pause if this process was throttled for more than half of the interval between {@code
   * from} and {@code now}. The whole interval counts as the pause, because the kernel does not
   * report exactly when the throttling happened.
   */
  void sample(long from, long now) {
    long before = sampled;
    sampled = group.nanos();
    if (before >= 0 && sampled - before > StallAttribution.EXPLAINED * (now - from)) {
      pauses.add(from, now);
    }
  }

  /**
   * Returns the fraction of time that this process was throttled since {@link #begin}, 0 to 1. The
   * value can be too high, because the kernel adds up the throttled time of every CPU that the
   * process tried to run on.
   */
  double ratio() {
    long nanos = group.nanos() - begun;
    long time = System.nanoTime() - begunAt;
    return begun < 0 || nanos < 0 || time <= 0 ? 0 : Math.min(1, (double) nanos / time);
  }
}
