package io.etcdprobe.watch.peer;

import java.time.Duration;
import java.time.Instant;

/**
 * The offset from a peer's clock to ours. It changes as rarely as possible, so that a record keeps
 * its times from one view to the next. Not thread-safe.
 */
final class PeerClock {

  /**
   * How far a peer's clock may be behind. It may not be ahead, because no view is from our future.
   */
  static final Duration TOLERANCE = Duration.ofSeconds(2);

  /** Keeps a slightly faster response from changing the offset again. */
  private static final Duration MARGIN = Duration.ofMillis(10);

  private Duration offset = Duration.ZERO;

  /** Returns what to add to the peer's times. */
  Duration offset() {
    return offset;
  }

  /** Takes a time that the peer read between the start and the end of our request. */
  void see(Instant sent, Instant theirs, Instant received) {
    if (!fits(sent, theirs.plus(offset), received)) {
      offset =
          fits(sent, theirs, received)
              ? Duration.ZERO
              : Duration.between(theirs, received).minus(MARGIN);
    }
  }

  private static boolean fits(Instant sent, Instant time, Instant received) {
    return !time.isAfter(received) && !time.isBefore(sent.minus(TOLERANCE));
  }
}
