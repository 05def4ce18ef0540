package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Measures how late a member responds to {@code /debug/vars}. That request needs neither the disk
 * nor a quorum. The member's fastest recent response time is subtracted, so that network distance
 * does not count.
 */
public final class Lateness {

  private final Responses own;
  private final List<Responses> others;
  private final boolean comparable;

  private final long medianNanos;

  Lateness(MemberWindow member, ClusterWindow cluster, List<PathState> inbound) {
    own = Responses.of(member, cluster);
    others =
        cluster.members().stream()
            .filter(other -> !other.is(member))
            .map(other -> Responses.of(other, cluster))
            .toList();
    comparable = member.live() && !others.isEmpty();

    long median = own.median(own.forMedian());
    long now = cluster.nowNanos();
    long heartbeat = cluster.timing(member).heartbeatNanos();
    boolean always =
        own.late(own.forMedian(), heartbeat / 2)
            && own.late(notDelayedBy(inbound, own.forMedian(), heartbeat), heartbeat / 2)
            && !ProbeLateness.of(cluster).starved(now - Thresholds.SHORT_WINDOW_NANOS, now)
            && others.stream()
                .allMatch(
                    other -> other.median(other.forMedian()) <= median / Thresholds.OUTLIER_FACTOR);
    medianNanos = always ? median : 0;
  }

  private static List<ReadResult<RaftReading>> notDelayedBy(
      List<PathState> links, List<ReadResult<RaftReading>> responses, long heartbeatNanos) {
    return responses.stream()
        .filter(each ->
            links.stream()
                .noneMatch(
                    link -> link.delayed(each.startNanos(), each.endNanos(), heartbeatNanos)))
        .toList();
  }

  /**
   * Returns whether this member is consistently late while the others are not. The limit is half a
   * heartbeat interval, as for a slow link.
   */
  public boolean always() {
    return medianNanos > 0;
  }

  /**
   * Returns the median delay of the member's responses if {@link #always} is true, or 0 otherwise.
   */
  public long medianNanos() {
    return medianNanos;
  }

  /**
   * Returns whether this member was the only one that responded late during the polling interval
   * {@code step}. One late response within the interval is enough. So are consistently late
   * responses around that time.
   *
   * @param seconds the latency that the caller wants to explain. Response delays that are much
   *     shorter than this are ignored
   */
  boolean during(Lookback.Step step, double seconds) {
    if (!comparable || own.slow.isEmpty()) {
      return false;
    }
    long late =
        Math.max(
            Math.max(Thresholds.LATE_NANOS, own.fastest),
            Math.round(seconds * 1e9 / Thresholds.NEGLIGIBLE_FACTOR));
    return alone(each -> each.lateWithin(step, late)) || alone(each -> each.lateAround(step));
  }

  private boolean alone(Predicate<Responses> late) {
    return late.test(own) && others.stream().noneMatch(late);
  }

  /**
   * The requests to one member.
   *
   * @param slow the requests that took long enough to explain a slow fsync
   * @param fastest the member's fastest response time
   * @param comparableNanos the length of the recent period in which this member can be compared
   *     with another member. The period starts when another member first responded. The value is
   *     negative if no other member responds. Earlier responses are ignored, because the probe was
   *     still starting. It polled only one endpoint then, and was slow itself
   */
  private record Responses(
      List<ReadResult<RaftReading>> all,
      List<ReadResult<RaftReading>> slow,
      long fastest,
      long nowNanos,
      long comparableNanos) {

    static Responses of(MemberWindow member, ClusterWindow cluster) {
      long now = cluster.nowNanos();
      long comparable =
          cluster.members().stream()
              .filter(other -> !other.is(member))
              .filter(other ->
                  other.raft().reversed().stream()
                      .anyMatch(
                          last -> last.ok() && now - last.endNanos() <= Thresholds.WINDOW_NANOS))
              .flatMap(other -> other.raft().stream().filter(ReadResult::ok).limit(1))
              .mapToLong(first -> now - first.startNanos())
              .max()
              .orElse(-1);
      long fastest = Lookback.fastest(member.raft()).orElse(0);
      long least = fastest + Thresholds.LATE_NANOS;
      List<ReadResult<RaftReading>> slow = new ArrayList<>();
      for (ReadResult<RaftReading> request : member.raft()) {
        if (request.nanos() >= least) {
          slow.add(request);
        }
      }
      return new Responses(member.raft(), slow, fastest, now, comparable);
    }

    /**
     * Returns the responses to use for a median. These are the responses of the last 6s, or of the
     * last 12s if there are too few.
     */
    List<ReadResult<RaftReading>> forMedian() {
      List<ReadResult<RaftReading>> responses = recent(Thresholds.SHORT_WINDOW_NANOS);
      return responses.size() >= Thresholds.ENOUGH_RESPONSES
          ? responses
          : recent(Thresholds.WINDOW_NANOS);
    }

    long median(List<ReadResult<RaftReading>> responses) {
      return responses.isEmpty() ? 0 : Lookback.median(responses) - fastest;
    }

    boolean late(List<ReadResult<RaftReading>> responses, long lateNanos) {
      return responses.size() >= Thresholds.ENOUGH_RESPONSES
          && Lookback.median(responses) >= limit(lateNanos);
    }

    boolean lateWithin(Lookback.Step step, long lateNanos) {
      for (ReadResult<RaftReading> request : slow) {
        boolean overlaps =
            request.startNanos() - step.toNanos() < 0 && step.fromNanos() - request.endNanos() < 0;
        boolean waited =
            request.error() == null || request.error().kind() == ReadError.Kind.TIMEOUT;
        if (overlaps && waited && request.nanos() - fastest >= lateNanos) {
          return true;
        }
      }
      return false;
    }

    boolean lateAround(Lookback.Step step) {
      long half = Thresholds.SHORT_WINDOW_NANOS / 2;
      long from = step.fromNanos() - half;
      long to = step.toNanos() + half;
      // The median can be late only if half of the responses are. This check is much cheaper.
      return 2 * between(slow, from, to).size() >= Thresholds.ENOUGH_RESPONSES
          && late(between(all, from, to), Thresholds.LATE_NANOS);
    }

    /**
     * Returns the threshold for a late response. The threshold is at least twice the fastest
     * response time, because latency on a long-distance link can vary that much.
     */
    private long limit(long lateNanos) {
      return fastest + Math.max(lateNanos, fastest);
    }

    private List<ReadResult<RaftReading>> recent(long windowNanos) {
      return comparableNanos < 0
          ? List.of()
          : between(all, nowNanos - Math.min(windowNanos, comparableNanos), nowNanos);
    }

    private static List<ReadResult<RaftReading>> between(
        List<ReadResult<RaftReading>> requests, long fromNanos, long toNanos) {
      List<ReadResult<RaftReading>> responses = new ArrayList<>();
      for (ReadResult<RaftReading> request : requests) {
        if (request.ok()
            && request.endNanos() - fromNanos >= 0
            && request.startNanos() - toNanos <= 0) {
          responses.add(request);
        }
      }
      return responses;
    }
  }
}
