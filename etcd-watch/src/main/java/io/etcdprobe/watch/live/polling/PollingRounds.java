package io.etcdprobe.watch.live.polling;

/**
 * The schedule of one of many clusters while nothing is unusual: all members and sources are polled
 * within half a second, so that an evaluation has answers of one time.
 *
 * @param originNanos the first round, a nanoTime tick
 * @param everyNanos between two rounds, more than 0
 */
public record PollingRounds(long originNanos, long everyNanos) {

  /** The requests of a round are spread over this time. */
  static final long SPREAD_NANOS = 500_000_000L;

  /**
   * The start of the next round.
   *
   * @param every number of rounds between two requests to a source, 1 or more
   */
  long next(long now, int every) {
    long step = every * everyNanos;
    return originNanos + (Math.floorDiv(now - originNanos, step) + 1) * step;
  }
}
