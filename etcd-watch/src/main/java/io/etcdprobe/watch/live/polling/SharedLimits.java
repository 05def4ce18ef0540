package io.etcdprobe.watch.live.polling;

import io.etcdprobe.watch.live.timer.SleepClock;

/**
 * Shared by the watches of many clusters in one process. Close it after them.
 *
 * @param ownDelay pauses of this process
 * @param requestLimiter the limit of concurrent requests
 * @param attention the limit of clusters at the full rate
 */
public record SharedLimits(
    SchedulingDelay ownDelay, RequestLimiter requestLimiter, FullRateClusters attention)
    implements AutoCloseable {

  /**
   * For many clusters.
   *
   * @param clock by which they all are watched
   * @param fullRate most clusters at the full rate at the same time, 1 or more
   * @param requestLimiter most concurrent requests, 1 or more
   */
  public static SharedLimits of(SleepClock clock, int fullRate, int requestLimiter) {
    SchedulingDelay ownDelay = new SchedulingDelay(clock);
    ownDelay.start();
    return new SharedLimits(
        ownDelay,
        new RequestLimiter(requestLimiter),
        new FullRateClusters(fullRate, QuietPeriod.AFTER_NANOS));
  }

  /** For one cluster that has the process to itself. */
  public static SharedLimits none(SleepClock clock) {
    return new SharedLimits(
        new SchedulingDelay(clock),
        RequestLimiter.unlimited(),
        new FullRateClusters(1, QuietPeriod.AFTER_NANOS));
  }

  @Override
  public void close() {
    ownDelay.close();
  }
}
