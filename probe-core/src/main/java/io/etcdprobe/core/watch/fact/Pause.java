package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.window.Lookback;

/**
 * A period in which a member's process responded to no request.
 *
 * @param toNanos when the process responded again, on the monotonic clock
 * @param atLeastNanos how long the first blocked request waited
 * @param atMostNanos the time from the last response before the pause to the end of the pause
 * @param led whether the member was the leader at that time
 * @param single whether it rests on one late response that came over the network
 */
public record Pause(
    long toNanos, long atLeastNanos, long atMostNanos, boolean led, boolean single) {

  /**
   * Returns the estimated duration of the pause. The exact start is unknown. It lies in the gap
   * between the last response and the first blocked request. So half of that gap is added to the
   * measured wait. At most 25% of the wait is added.
   */
  public long aboutNanos() {
    return atLeastNanos
        + Math.round(
            Math.min(
                (atMostNanos - atLeastNanos) / 2.0, Thresholds.UNSEEN_PAUSE_SHARE * atLeastNanos));
  }

  /** Returns the earliest possible start of the pause, on the monotonic clock. */
  public long fromNanos() {
    return toNanos - atMostNanos;
  }

  /**
   * Returns whether the pause may overlap the given polling interval. If so, the pause may have
   * inflated the latencies that etcd measured in that interval.
   */
  public boolean overlaps(Lookback.Step step) {
    return fromNanos() - step.toNanos() < 0 && step.fromNanos() - toNanos < 0;
  }

  /** Returns whether the pause ended recently enough to be reported. */
  boolean recent(long nowNanos) {
    return nowNanos - toNanos <= Thresholds.RESPONSE_WINDOW_NANOS;
  }
}
