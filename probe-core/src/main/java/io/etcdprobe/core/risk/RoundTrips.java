package io.etcdprobe.core.risk;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.member.Buckets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Finds the late responses in one member's round trips to a peer. etcd probes a peer every 4s, and
 * records a moving average of the responses every 30s (rafthttp/probing_status.go). So it misses
 * most short pauses. Not thread-safe.
 */
final class RoundTrips {

  /** A response has a weight of 1/8 in the average (xiang90/probing, status.go). */
  private static final int WEIGHT = 8;

  /** A link that has been slow for this long is slow, and not late. */
  private static final Duration USUAL = Duration.ofMinutes(5);

  /** Linux's shortest timeout (TCP_RTO_MIN). */
  private static final Duration RETRANSMISSION = Duration.ofMillis(200);

  private final long heartbeatNanos;
  private final NavigableMap<Instant, Double> medians = new TreeMap<>();
  private final Map<Instant, Stalls> late = new HashMap<>();

  RoundTrips(ElectionTiming timing) {
    heartbeatNanos = timing.heartbeatNanos();
  }

  /** Adds the averages that were recorded in a slot. There must be at least one. */
  void add(Instant end, Buckets averages) {
    medians.headMap(end.minus(USUAL), true).clear();
    medians.put(end, averages.quantileAtMost(0.5));
    double usual = Collections.min(medians.values());
    double least = averages.slowestOver();
    long nanos = Math.round(WEIGHT * 1e9 * (least * Math.sqrt(2) - usual));
    // The next two buckets are ordinary noise on a long link.
    if (least > 2 * usual && nanos > heartbeatNanos) {
      // Both of etcd's probers see a late response, and it stays this high for about one record.
      long count = Math.max(1, averages.surelyOver(Math.max(least / 2, 2 * usual)) / 2);
      late.put(end, new Stalls(Stalls.Kind.UNKNOWN, nanos, count));
    }
  }

  /** Returns late responses as stalls of a link, which last for at least one retransmission. */
  static Stalls ofLink(Stalls late) {
    long least = Math.min(late.nanos(), RETRANSMISSION.toNanos());
    return new Stalls(Stalls.Kind.LINK, Math.max(least, late.nanos() / WEIGHT), late.count());
  }

  /** Returns the responses that were about as late as the slowest, by the end of their slot. */
  Map<Instant, Stalls> late() {
    return late;
  }
}
