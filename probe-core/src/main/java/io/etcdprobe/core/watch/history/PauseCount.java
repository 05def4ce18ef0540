package io.etcdprobe.core.watch.history;

/**
 * The times in an interval of the history at which a member's process responded to no request.
 *
 * @param count the number of pauses, 1 or more
 * @param meanNanos their estimated mean length, in nanoseconds
 * @param longestNanos the estimated length of the longest, in nanoseconds
 */
public record PauseCount(long count, long meanNanos, long longestNanos) {

  /**
   * Checks the values.
   *
   * @throws IllegalArgumentException if a value is out of range
   */
  public PauseCount {
    if (count < 1 || meanNanos < 1 || longestNanos < meanNanos) {
      throw new IllegalArgumentException("impossible pause counts or lengths");
    }
  }

  PauseCount plus(PauseCount other) {
    long all = count + other.count;
    return new PauseCount(
        all,
        (count * meanNanos + other.count * other.meanNanos) / all,
        Math.max(longestNanos, other.longestNanos));
  }
}
