package io.etcdprobe.watch.live.polling;

import java.time.Duration;

/**
 * The time between two requests to one source of a member.
 *
 * @param nanos usual interval, more than 0
 * @param quietNanos interval while nothing is unusual, not less than {@code nanos}
 * @param rounds number of rounds between two requests while nothing is unusual, if the cluster is
 *     polled in rounds
 * @param idleNanos interval while nothing is unusual and there is no finding, not less than {@code
 *     quietNanos}
 */
public record SourceInterval(long nanos, long quietNanos, int rounds, long idleNanos) {

  /** An interval of a source that is polled in every round. */
  public SourceInterval(long nanos, long quietNanos) {
    this(nanos, quietNanos, 1, quietNanos);
  }

  /** The same interval at all times. */
  public static SourceInterval always(long nanos) {
    return new SourceInterval(nanos, nanos);
  }

  /** An interval that is longer by a factor. */
  public SourceInterval times(int factor) {
    return new SourceInterval(
        factor * nanos, factor * quietNanos, factor * rounds, factor * idleNanos);
  }

  /** Returns whether the source is polled less often while there is no finding. */
  public boolean idles() {
    return idleNanos > quietNanos;
  }

  /** Returns the same with at least this interval while there is no finding. */
  public SourceInterval idling(Duration interval) {
    return new SourceInterval(nanos, quietNanos, rounds, Math.max(quietNanos, interval.toNanos()));
  }
}
