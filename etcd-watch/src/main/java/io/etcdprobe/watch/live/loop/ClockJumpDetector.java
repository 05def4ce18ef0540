package io.etcdprobe.watch.live.loop;

/**
 * Detects jumps of the wall clock against the monotonic clock. While a machine is suspended, its
 * monotonic clock stands still, so that is a jump too. Call {@link #look} every second or two, from
 * one thread.
 */
final class ClockJumpDetector {

  private static final long JUMP_NANOS = 500_000_000L;
  private static final long REMEMBERED_NANOS = 60_000_000_000L;

  private boolean looked;
  private long ahead;
  private boolean jumped;
  private long jumpNanos;
  private long jumpedAt;

  /**
   * Compares the clocks.
   *
   * @param now monotonic
   * @param wallNanos the same moment of the wall clock, nanoseconds since the epoch
   * @return the latest jump within the last minute, nanoseconds, forwards if positive; 0 if there
   *     was none
   */
  long look(long now, long wallNanos) {
    if (jumps(now, wallNanos)) {
      jumped = true;
      jumpedAt = now;
    }
    jumped &= now - jumpedAt < REMEMBERED_NANOS;
    return jumped ? jumpNanos : 0;
  }

  /** Compares the clocks, and returns whether they jumped since the last comparison. */
  boolean jumps(long now, long wallNanos) {
    long difference = wallNanos - now;
    boolean jumps = looked && Math.abs(difference - ahead) > JUMP_NANOS;
    jumpNanos = jumps ? difference - ahead : jumpNanos;
    looked = true;
    ahead = difference;
    return jumps;
  }
}
