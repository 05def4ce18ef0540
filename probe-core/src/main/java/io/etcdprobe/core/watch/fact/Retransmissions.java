package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.window.Lookback;
import java.util.Comparator;
import java.util.List;

/**
 * Detects packet loss from request latencies. A lost packet is retransmitted after 200ms or more
 * (tcp.h, TCP_RTO_MIN), and the whole connection is blocked until then. The requests before and
 * after that delay are fast.
 */
public final class Retransmissions {

  /** Slightly less than TCP's minimum retransmission timeout. */
  public static final long RETRANSMIT_NANOS = 180_000_000;

  private Retransmissions() {}

  /** Returns whether a request succeeded but took at least {@code lateNanos}. */
  public static boolean late(ReadResult<?> request, long lateNanos) {
    return request.ok() && request.nanos() >= lateNanos;
  }

  /**
   * Returns whether the read latencies vary widely. Only the newer half of the reads is examined.
   *
   * <p>This tells packet loss from distance. On a long-distance link, all reads take about the same
   * time. On a link with 10% loss or more, retransmissions block other packets. Most reads are then
   * slow, each by a different amount.
   */
  public static boolean uneven(List<ReadResult<Long>> reads) {
    long[] times =
        reads.subList(reads.size() / 2, reads.size()).stream()
            .filter(ReadResult::ok)
            .mapToLong(ReadResult::nanos)
            .sorted()
            .toArray();
    return times.length > 1
        && times[times.length - 1] >= Thresholds.OUTLIER_FACTOR * times[0]
        && times[times.length - 1] - times[0] >= RETRANSMIT_NANOS;
  }

  /**
   * Returns whether some requests were late, but not most. Requests must have been late on at least
   * three separate occasions, and fewer than 75% of all requests must be late.
   */
  public static boolean some(List<ReadResult<Long>> requests, long lateNanos) {
    long late = requests.stream().filter(request -> late(request, lateNanos)).count();
    return moments(requests, lateNanos) >= Thresholds.LOSS_MOMENTS
        && late < requests.size() * Thresholds.MOST;
  }

  /**
   * Counts the separate occasions on which requests were late. Requests that are late at the same
   * time, or one after another, count as one occasion. Such a pattern does not indicate packet
   * loss.
   */
  private static int moments(List<ReadResult<Long>> requests, long lateNanos) {
    List<ReadResult<Long>> answered =
        requests.stream()
            .filter(ReadResult::ok)
            .sorted(Comparator.comparingLong(ReadResult::endNanos))
            .toList();
    int moments = 0;
    boolean fast = true;
    long late = 0;
    for (ReadResult<Long> request : answered) {
      if (!late(request, lateNanos)) {
        fast = true;
        continue;
      }
      boolean apart = late == 0 || request.endNanos() - late >= Lookback.SECOND / 2;
      moments += fast && apart ? 1 : 0;
      fast = false;
      late = request.endNanos();
    }
    return moments;
  }
}
