package io.etcdprobe.core.preflight;

import io.etcdprobe.core.common.stat.Binomial;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The difference in round-trip time between two addresses of a member. It compares pairs of
 * datagrams that were sent together on one schedule, so changes that affect both links cancel out.
 *
 * @param pairs number of pairs in which both datagrams got a response
 * @param medianNanos median of the second round trip minus the first, in nanoseconds; negative if
 *     the second address is faster
 * @param lowNanos lower end of the median's 95% confidence interval from order statistics, in
 *     nanoseconds; may be negative
 * @param highNanos upper end of that interval, in nanoseconds; may be negative
 */
public record PairedDifference(long pairs, long medianNanos, long lowNanos, long highNanos) {

  /**
   * The minimum number of pairs for a confidence interval of the median. With 6 pairs, the chance
   * that all fall on a given side of the median is 1 in 64.
   */
  private static final int MIN_PAIRS = 6;

  private static final double TAIL = 0.025;

  /**
   * Compares two traces that were recorded on the same schedule.
   *
   * @return null if too few pairs got a response
   */
  public static @Nullable PairedDifference of(UdpTrace first, UdpTrace second) {
    int size = Math.min(first.size(), second.size());
    long[] differences = new long[size];
    int pairs = 0;
    for (int k = 0; k < size; k++) {
      if (first.roundTripNanos(k) >= 0 && second.roundTripNanos(k) >= 0) {
        differences[pairs++] = second.roundTripNanos(k) - first.roundTripNanos(k);
      }
    }
    if (pairs < MIN_PAIRS) {
      return null;
    }
    long[] sorted = Arrays.copyOf(differences, pairs);
    Arrays.sort(sorted);
    int low = (int) Binomial.quantile(TAIL, pairs, 0.5);
    return new PairedDifference(
        pairs,
        (sorted[(pairs - 1) / 2] + sorted[pairs / 2]) / 2,
        sorted[Math.max(0, low - 1)],
        sorted[Math.min(pairs - 1, pairs - low)]);
  }
}
