package io.etcdprobe.core.preflight;

import org.jspecify.annotations.Nullable;

/**
 * The offset of the remote host's wall clock from the probing host's wall clock.
 *
 * @param offsetNanos the offset in nanoseconds; negative if the remote clock is behind
 * @param errorNanos the maximum error of the offset, in nanoseconds. It is half of the fastest round trip, and holds even if the two directions have different delays
 */
public record ClockOffset(long offsetNanos, long errorNanos) {

  /**
   * Computes the offset from the fastest round trip (NTP's clock filter, RFC 5905, section 10).
   *
   * @return null if there was no response
   */
  static @Nullable ClockOffset of(UdpTrace trace) {
    int quickest = -1;
    for (int k = 0; k < trace.size(); k++) {
      long nanos = trace.roundTripNanos(k);
      if (nanos >= 0 && (quickest < 0 || nanos < trace.roundTripNanos(quickest))) {
        quickest = k;
      }
    }
    if (quickest < 0) {
      return null;
    }
    long up = trace.taken().at(quickest) - trace.sent().at(quickest);
    long down = trace.answered().at(quickest) - trace.got().at(quickest);
    return new ClockOffset(
        trace.clockNanos() + (up + down) / 2, (trace.roundTripNanos(quickest) + 1) / 2);
  }

  /**
   * Returns the smallest possible difference between the clocks, in nanoseconds.
   */
  long leastNanos() {
    return Math.max(0, Math.abs(offsetNanos) - errorNanos);
  }
}
