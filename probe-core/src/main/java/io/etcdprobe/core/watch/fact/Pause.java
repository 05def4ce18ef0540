package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.window.Lookback;

/**
 * A period in which a member's process answered no request.
 *
 * @param toNanos when it answered again, monotonic
 * @param atLeastNanos how long the first of the waiting requests waited
 * @param atMostNanos the time from the last answer before the pause to the end of the pause
 * @param led whether the member led then
 */
public record Pause(long toNanos, long atLeastNanos, long atMostNanos, boolean led) {

  /**
   * The estimated length. The pause may have begun at any time since the last answer, so half of
   * the time before the first request is added, up to a limit.
   */
  public long aboutNanos() {
    return atLeastNanos
        + Math.round(
            Math.min(
                (atMostNanos - atLeastNanos) / 2.0, Thresholds.UNSEEN_PAUSE_SHARE * atLeastNanos));
  }

  /** Returns the earliest time at which the pause can have begun, monotonic. */
  public long fromNanos() {
    return toNanos - atMostNanos;
  }

  /** Whether the pause may have delayed events of the step. */
  public boolean overlaps(Lookback.Step step) {
    return fromNanos() - step.toNanos() < 0 && step.fromNanos() - toNanos < 0;
  }

  /** Returns whether it ended recently enough to be reported. */
  boolean recent(long nowNanos) {
    return nowNanos - toNanos <= Thresholds.RESPONSE_WINDOW_NANOS;
  }
}
