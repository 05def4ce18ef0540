package io.etcdprobe.watch.live.polling;

import java.time.Duration;

/**
 * The time between two requests to one source of a member.
 *
 * @param nanos the normal interval in nanoseconds, greater than 0
 * @param quietNanos the interval while nothing is unusual, at least {@code nanos}
 * @param rounds the number of rounds between two requests while nothing is unusual. It applies only
 *     if the cluster is polled in rounds.
 * @param idleNanos the interval while nothing is unusual and there is no finding, at least {@code
 *     quietNanos}
 */
public record SourceInterval(long nanos, long quietNanos, int rounds, long idleNanos) {

  /** Creates the interval of a source that is polled in every round. */
  public SourceInterval(long nanos, long quietNanos) {
    this(nanos, quietNanos, 1, quietNanos);
  }

  /** Returns an interval that does not change during quiet periods. */
  public static SourceInterval always(long nanos) {
    return new SourceInterval(nanos, nanos);
  }

  /** Returns a copy with all intervals multiplied by a factor. */
  public SourceInterval times(int factor) {
    return new SourceInterval(
        factor * nanos, factor * quietNanos, factor * rounds, factor * idleNanos);
  }

  /** Returns whether the source is polled less often while there is no finding. */
  public boolean idles() {
    return idleNanos > quietNanos;
  }

  /**
   * Returns a copy that uses the given interval while there is no finding, or the quiet interval if
   * that is longer.
   */
  public SourceInterval idling(Duration interval) {
    return new SourceInterval(nanos, quietNanos, rounds, Math.max(quietNanos, interval.toNanos()));
  }
}
