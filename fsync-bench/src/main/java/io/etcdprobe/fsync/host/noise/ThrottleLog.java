package io.etcdprobe.fsync.host.noise;

import java.nio.file.Path;

/**
 * Notes when this process stood still because its control group had used up its processor time, as
 * in a container with a limit. No other process stands still then, so neither the disk nor the host
 * is the cause.
 */
final class ThrottleLog {

  private final CpuThrottling group;
  private final PauseLog pauses;
  private long sampled;
  private volatile long begun;
  private volatile long begunAt;
  private volatile double ratioBefore;

  /**
   * @param proc the proc file system
   * @param groups where the control groups are mounted
   * @param pauses receives the times
   */
  ThrottleLog(Path proc, Path groups, PauseLog pauses) {
    this.group = new CpuThrottling(proc, groups);
    this.pauses = pauses;
    this.sampled = group.nanos();
    this.begun = sampled;
    this.begunAt = System.nanoTime();
  }

  /** Discards the time so far. */
  void begin() {
    ratioBefore = ratio();
    begun = group.nanos();
    begunAt = System.nanoTime();
  }

  /**
   * Looks at an interval that ends now. It is unknown where in it the process stood still. So all
   * of it is a pause if more than half of it was.
   */
  void sample(long from, long now) {
    long before = sampled;
    sampled = group.nanos();
    if (before >= 0 && sampled - before > StallAttribution.EXPLAINED * (now - from)) {
      pauses.add(from, now);
    }
  }

  /**
   * The largest part of the time since {@link #begin} in which the process can have stood still, 0
   * to 1. The kernel adds up the times of all processors on which it wanted to run.
   */
  double ratio() {
    long nanos = group.nanos() - begun;
    long time = System.nanoTime() - begunAt;
    return begun < 0 || nanos < 0 || time <= 0 ? 0 : Math.min(1, (double) nanos / time);
  }

  /** The same of the time that {@link #begin} discarded last. */
  double ratioBefore() {
    return ratioBefore;
  }
}
