package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.common.timing.MemberTiming;
import io.etcdprobe.watch.live.polling.SourceInterval;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Options of a watch.
 *
 * @param endpoints client URLs, at least one
 * @param interval between two requests to a source
 * @param canary the key that is read, and written if allowed
 * @param discover whether all listed members are watched
 * @param timing of members that do not show their own, or null for etcd's defaults
 * @param peerInterval the interval for all members but the first endpoint's. It differs from {@code
 *     interval} only if these members have a watch of their own on their machines
 * @param eases whether polling runs at about half the rate while nothing is unusual
 * @param rounds for one of many clusters: time between two rounds of requests while nothing is
 *     unusual; else null
 */
public record WatchOptions(
    List<URI> endpoints,
    Duration interval,
    Canary canary,
    boolean discover,
    @Nullable ElectionTiming timing,
    Duration peerInterval,
    boolean eases,
    @Nullable Duration rounds) {

  /**
   * The longest interval. Answers are current for five seconds, and the raft state is polled twice
   * in an interval.
   */
  public static final Duration LONGEST_INTERVAL = Duration.ofSeconds(8);

  /**
   * Some requests are made only once in this many intervals: those with the same answer on every
   * member, and those whose data other sources have too.
   */
  static final int RARELY = 4;

  private static final Duration CLOSELY = Duration.ofSeconds(1);

  private static final Duration RARE_HOLDS_AT_LEAST = Duration.ofSeconds(30);

  /** Takes a copy of the list. */
  public WatchOptions {
    endpoints = List.copyOf(endpoints);
  }

  /** Polls every member at the same interval, always. */
  public WatchOptions(
      List<URI> endpoints,
      Duration interval,
      Canary canary,
      boolean discover,
      @Nullable ElectionTiming timing) {
    this(endpoints, interval, canary, discover, timing, interval, false, null);
  }

  /**
   * Polls the members of one of many clusters.
   *
   * @param rounds time between two rounds of requests while nothing is unusual; else each second
   */
  public static WatchOptions inRounds(
      List<URI> endpoints,
      Duration rounds,
      Canary canary,
      boolean discover,
      @Nullable ElectionTiming timing) {
    return new WatchOptions(endpoints, CLOSELY, canary, discover, timing, CLOSELY, true, rounds);
  }

  /** Returns the intervals of all sources of a member. */
  MemberIntervals intervals(URI endpoint) {
    MemberIntervals all = MemberIntervals.of(interval(endpoint), metricsInterval(endpoint));
    if (!eases || rounds != null) {
      return all;
    }
    return endpoint.equals(endpoints.getFirst()) ? all.local(canary.written()) : all.peer();
  }

  /** The interval of most sources of a member. */
  SourceInterval interval(URI endpoint) {
    return interval(endpoint, 2);
  }

  /**
   * The interval of a member's metrics, which cost it far more time than any other request:
   * milliseconds that delay its clients.
   */
  SourceInterval metricsInterval(URI endpoint) {
    return interval(endpoint, 4);
  }

  /**
   * @param factor by which the interval is longer while nothing is unusual
   */
  private SourceInterval interval(URI endpoint, int factor) {
    Duration usual = endpoint.equals(endpoints.getFirst()) ? interval : peerInterval;
    long nanos = usual.toNanos();
    return eases
        ? new SourceInterval(nanos, Math.min(factor * nanos, LONGEST_INTERVAL.toNanos()))
        : SourceInterval.always(nanos);
  }

  /**
   * How long an answer to a request made {@link #RARELY} is valid: until the second request after
   * it is due, at least half a minute.
   */
  long rareHoldsNanos() {
    long quiet = rounds == null ? interval(endpoints.getFirst()).quietNanos() : rounds.toNanos();
    return Math.max(RARE_HOLDS_AT_LEAST.toNanos(), 2 * RARELY * quiet);
  }

  /** The timing of a member that does not show its own. */
  MemberTiming otherwise() {
    return timing == null ? MemberTiming.ASSUMED : MemberTiming.given(timing);
  }
}
