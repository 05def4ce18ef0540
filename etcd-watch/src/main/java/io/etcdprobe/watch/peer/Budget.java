package io.etcdprobe.watch.peer;

import java.time.Duration;

/** Limits a rate, but allows a burst. Times are on the monotonic clock. Not thread-safe. */
final class Budget {

  private final long unitNanos;
  private final long burstNanos;

  /** When all that was spent will have been earned again. */
  private long fullAtNanos;

  /** Creates a full budget of {@code burst} units, which earns one more in each {@code unit}. */
  Budget(Duration unit, int burst, long nowNanos) {
    unitNanos = unit.toNanos();
    burstNanos = burst * unitNanos;
    fullAtNanos = nowNanos;
  }

  void spend(long units, long nowNanos) {
    fullAtNanos = (full(nowNanos) ? nowNanos : fullAtNanos) + units * unitNanos;
  }

  boolean empty(long nowNanos) {
    return fullAtNanos - nowNanos > burstNanos - unitNanos;
  }

  boolean full(long nowNanos) {
    return fullAtNanos - nowNanos <= 0;
  }
}
