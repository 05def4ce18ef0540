package io.etcdprobe.core.common.stall;

/**
 * A stall of a member's WAL, found in its metrics.
 *
 * @param atNanos when the reading that first showed it was taken, monotonic
 * @param nanos its length, as exact as the histogram's sum allows
 * @param afterNanos when the previous reading was requested: the stall ended between the two
 */
public record WalStall(long atNanos, long nanos, long afterNanos) {

  /** A stall between two readings that are a second apart. */
  public WalStall(long atNanos, long nanos) {
    this(atNanos, nanos, atNanos - 1_000_000_000L);
  }
}
