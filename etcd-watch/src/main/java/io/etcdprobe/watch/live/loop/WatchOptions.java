package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.watch.live.polling.SourceInterval;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds the options for monitoring one cluster.
 *
 * @param endpoints the client URLs, at least one
 * @param interval the time between two requests of the same kind to a member
 * @param canary the key for test reads and, if allowed, test writes
 * @param discover whether all members in the member list are watched
 * @param timing the heartbeat interval and election timeout to assume if a member does not report
 *     its own. If it is null, etcd's defaults are assumed.
 * @param peerInterval the polling interval for the other members, which are not at the first
 *     endpoint. It differs from {@code interval} only if each of those members is also monitored
 *     from its own machine.
 * @param eases whether polling drops to about half the rate while nothing is unusual
 */
public record WatchOptions(
    List<URI> endpoints,
    Duration interval,
    Canary canary,
    boolean discover,
    @Nullable ElectionTiming timing,
    Duration peerInterval,
    boolean eases) {

  /**
   * The maximum polling interval. The Raft state is polled twice per interval, so even at this
   * maximum a new Raft state arrives every 4s. That is soon enough, because a response counts as
   * current for 5s.
   */
  public static final Duration LONGEST_INTERVAL = Duration.ofSeconds(8);

  /**
   * The number of polling intervals between two low-priority requests. A request has low priority
   * if all members return the same data for it, or if other requests return that data too.
   */
  static final int RARELY = 4;

  private static final Duration MIN_RARE_VALIDITY = Duration.ofSeconds(30);

  /** Makes an immutable copy of the endpoints. */
  public WatchOptions {
    endpoints = List.copyOf(endpoints);
  }

  /** Creates options that always poll every member at the same interval. */
  public WatchOptions(
      List<URI> endpoints,
      Duration interval,
      Canary canary,
      boolean discover,
      @Nullable ElectionTiming timing) {
    this(endpoints, interval, canary, discover, timing, interval, false);
  }

  /** Returns the polling interval for each kind of request to a member. */
  MemberIntervals intervals(URI endpoint) {
    MemberIntervals all = MemberIntervals.of(interval(endpoint), metricsInterval(endpoint));
    if (!eases) {
      return all;
    }
    return endpoint.equals(endpoints.getFirst())
        ? all.local(canary.written())
        : all.peer(interval.toNanos() / 2);
  }

  /** Returns a member's general polling interval. Most kinds of requests use this interval. */
  SourceInterval interval(URI endpoint) {
    return interval(endpoint, 2);
  }

  /**
   * Returns the polling interval for a member's metrics. A metrics request costs the member
   * milliseconds, far more than any other request. It also delays the member's other clients.
   */
  SourceInterval metricsInterval(URI endpoint) {
    return interval(endpoint, 4);
  }

  /**
   * Returns a member's polling interval.
   *
   * @param factor the factor by which the interval grows while nothing is unusual
   */
  private SourceInterval interval(URI endpoint, int factor) {
    Duration usual = endpoint.equals(endpoints.getFirst()) ? interval : peerInterval;
    long nanos = usual.toNanos();
    return eases
        ? new SourceInterval(nanos, Math.min(factor * nanos, LONGEST_INTERVAL.toNanos()))
        : SourceInterval.always(nanos);
  }

  /**
   * Returns how long the response to a low-priority request (see {@link #RARELY}) stays valid. That
   * is twice the time between two such requests, but at least 30s.
   */
  long rareValidityNanos() {
    long quiet = interval(endpoints.getFirst()).quietNanos();
    return Math.max(MIN_RARE_VALIDITY.toNanos(), 2 * RARELY * quiet);
  }

  /** Returns the election timing to assume for a member that does not report its own. */
  MemberTiming fallbackTiming() {
    return timing == null ? MemberTiming.ASSUMED : MemberTiming.given(timing);
  }
}
