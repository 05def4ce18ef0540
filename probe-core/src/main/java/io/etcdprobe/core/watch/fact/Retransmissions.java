package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.window.Lookback;
import java.util.Comparator;
import java.util.List;

/**
 * Recognises by the times of requests that packets were lost. A lost packet is sent again after 200
 * ms or more (tcp.h, TCP_RTO_MIN) and holds up everything on its connection, while the requests
 * before and after it are fast.
 */
public final class Retransmissions {

  /** A little less than the shortest time until a packet is sent again. */
  public static final long RESENT_NANOS = 180_000_000;

  private Retransmissions() {}

  /** Whether a request was answered, but not within this time. */
  public static boolean late(ReadResult<?> request, long lateNanos) {
    return request.ok() && request.nanos() >= lateNanos;
  }

  /**
   * Whether the later half of the reads took very different times. Over a long link, each takes
   * much the same. Over a link that loses a tenth or more, the resent packets hold up the others:
   * most reads are slow, each by another time.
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
        && times[times.length - 1] - times[0] >= RESENT_NANOS;
  }

  /** Whether some requests were late, at three moments or more, and most were not. */
  public static boolean some(List<ReadResult<Long>> requests, long lateNanos) {
    long late = requests.stream().filter(request -> late(request, lateNanos)).count();
    return moments(requests, lateNanos) >= Thresholds.LOSS_MOMENTS
        && late < requests.size() * Thresholds.MOST;
  }

  /**
   * The number of times that requests became late, with fast ones before and after. A delay of all
   * requests at once, or of all for a time, is no loss.
   */
  private static int moments(List<ReadResult<Long>> requests, long lateNanos) {
    List<ReadResult<Long>> answered =
        requests.stream()
            .filter(ReadResult::ok)
            .sorted(Comparator.comparingLong(ReadResult::endNanos))
            .toList();
    int moments = 0;
    boolean quick = true;
    long late = 0;
    for (ReadResult<Long> request : answered) {
      if (!late(request, lateNanos)) {
        quick = true;
        continue;
      }
      boolean apart = late == 0 || request.endNanos() - late >= Lookback.SECOND / 2;
      moments += quick && apart ? 1 : 0;
      quick = false;
      late = request.endNanos();
    }
    return moments;
  }
}
