package io.etcdprobe.core.common.stall;

/**
 * A stall of a member's WAL, detected from its metrics.
 *
 * @param atNanos the time of the first reading that showed the stall, on the monotonic clock
 * @param nanos the duration of the stall, as precisely as the histogram's sum allows
 * @param afterNanos the time when the previous reading was requested. The stall ended between the
 *     two readings
 */
public record WalStall(long atNanos, long nanos, long afterNanos) {

  /** Creates a stall that ended between two readings taken one second apart. */
  public WalStall(long atNanos, long nanos) {
    this(atNanos, nanos, atNanos - 1_000_000_000L);
  }
}
