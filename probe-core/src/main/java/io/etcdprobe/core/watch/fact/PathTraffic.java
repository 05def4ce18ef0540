package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.sidecar.TcpConnection;
import io.etcdprobe.core.watch.window.Lookback;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What happened to the packets on one link in the last 20s, from the changes in the kernel's
 * counters.
 *
 * @param outgoing the segments that this node sent, and had to send again
 * @param incoming the segments from the peer, and the gaps between them. A gap can be several
 *     segments long, and a lost last segment leaves none, so this is a lower bound
 * @param acknowledgments the segments that this node sent, and those that arrived twice
 * @param roundTrips the round trips of the last 5s in nanoseconds, oldest first
 * @param spikes the round trips that took a retransmission timeout longer than usual, by how many
 *     seconds ago they were
 * @param droppedHere how many of the outgoing losses never left this node
 */
public record PathTraffic(
    Loss outgoing,
    Loss incoming,
    Loss acknowledgments,
    List<Long> roundTrips,
    Map<Long, Long> spikes,
    long droppedHere) {
  /** A connection is stuck after this many retransmission timeouts in a row. */
  static final int STUCK = 3;

  /** More segments between two readings often have several gaps, which we cannot tell apart. */
  private static final int BULK_SEGMENTS = 64;

  /** A fault that comes and goes is over after this many seconds without it. */
  private static final int OVER_SECONDS = 8;

  /** The weight that the old value keeps in the kernel's smoothed round trip (RFC 6298). */
  private static final double SMOOTHING = 7.0 / 8;

  /**
   * A count of packets.
   *
   * @param seconds how many seconds ago each loss was
   */
  public record Loss(long sent, long lost, Set<Long> seconds) {

    /** Returns the fraction that was lost, 0 to 1. */
    public double share() {
      return sent == 0 ? 0 : Math.min(1, (double) lost / sent);
    }

    /** Returns whether packets keep being lost, as opposed to once or some time ago. */
    boolean recurs() {
      return lost > Thresholds.MANY_EVENTS
          && seconds.size() >= Thresholds.MANY_EVENTS
          && Collections.min(seconds) <= OVER_SECONDS;
    }

    /** Returns whether the loss is two standard deviations of a Poisson count above a fraction. */
    boolean surelyOver(double fraction) {
      return lost - 2 * Math.sqrt((double) lost) > fraction * sent;
    }
  }

  private static final class Tally {
    private final Set<Long> seconds = new HashSet<>();
    private long sent;
    private long lost;

    void add(long packets, long missing, long secondsAgo) {
      sent += packets;
      lost += missing;
      if (missing > 0) {
        seconds.add(secondsAgo);
      }
    }

    Loss loss() {
      return new Loss(sent, Math.clamp(lost, 0, Math.max(0, sent)), seconds);
    }
  }

  /** Compares each sample with the one before it. They are ordered oldest first. */
  static PathTraffic of(List<PeerPath.Sample> samples) {
    long now = samples.getLast().atNanos();
    List<Long> roundTrips = roundTripsBetween(samples, now - Thresholds.FRESH_NANOS, now);
    Tally outgoing = new Tally();
    Tally incoming = new Tally();
    Tally acknowledgments = new Tally();
    long droppedHere = 0;
    Map<Long, Long> spikes = new HashMap<>();
    for (int i = 1; i < samples.size(); i++) {
      PeerPath.Sample before = samples.get(i - 1);
      PeerPath.Sample sample = samples.get(i);
      long age = now / Lookback.SECOND - sample.atNanos() / Lookback.SECOND;
      for (TcpConnection tcp : sample.open()) {
        TcpConnection then = before.find(tcp);
        if (then == null) {
          continue;
        }
        TcpConnection.Sending from = then.sending();
        TcpConnection.Sending to = tcp.sending();
        // A connection that gets nothing through is blocked, which is another fault than loss.
        if (from.timeouts() < STUCK
            && (to.timeouts() == 0 || acknowledged(to) > acknowledged(from))) {
          long sent = to.sentSegments() - from.sentSegments();
          long unsent = Math.max(0, to.droppedSegments() - from.droppedSegments());
          // If all were dropped, the link was down.
          long dropped = unsent < sent ? unsent : 0;
          droppedHere += dropped;
          outgoing.add(sent, to.lostSegments() - from.lostSegments() + dropped, age);
          acknowledgments.add(sent, to.duplicateSegments() - from.duplicateSegments(), age);
        }
        long received = tcp.receiving().segments() - then.receiving().segments();
        if (received <= BULK_SEGMENTS) {
          incoming.add(
              received,
              Long.signum(
                  tcp.receiving().outOfOrderSegments() - then.receiving().outOfOrderSegments()),
              age);
        }
      }
      // A client's connection is left out, because the server's work delays its acknowledgments.
      for (TcpConnection tcp : sample.member()) {
        long trip = tcp.open() ? roundTrip(before.find(tcp), tcp) : 0;

        if (trip >= tcp.path().leastRoundTripNanos() + Retransmissions.RETRANSMIT_NANOS) {
          spikes.merge(age, trip, Math::max);
        }
      }
    }
    return new PathTraffic(
        outgoing.loss(), incoming.loss(), acknowledgments.loss(), roundTrips, spikes, droppedHere);
  }

  /**
   * Returns a connection's round trip between two readings, or 0 if it measured none. For a new
   * connection, that is the time of its handshake.
   *
   * <p>The kernel's value never changes on an idle connection, and needs half a minute to follow a
   * change between two followers. So this removes the part that is left from the earlier value.
   */
  private static long roundTrip(@Nullable TcpConnection then, TcpConnection tcp) {
    if (then == null) {
      return tcp.path().leastRoundTripNanos();
    }
    long measured = acknowledged(tcp.sending()) - acknowledged(then.sending());
    // Without a route, segments count as sent although they are neither in flight nor acknowledged.
    if (measured <= 0 || tcp.sending().acknowledgedAgoNanos() > Thresholds.SETTLING_NANOS) {
      return 0;
    }
    double left = Math.pow(SMOOTHING, (double) measured);
    return Math.max(
        tcp.path().leastRoundTripNanos(),
        Math.round(
            (tcp.path().roundTripNanos() - left * then.path().roundTripNanos()) / (1 - left)));
  }

  static long acknowledged(TcpConnection.Sending sending) {
    return sending.sentSegments() - sending.resentSegments() - sending.unackedSegments();
  }

  /** Returns the median of the recent round trips in nanoseconds, or 0 if there was none. */
  public long roundTripNanos() {
    return median(roundTrips);
  }

  /** Returns the round trips that the member's connections measured between two monotonic times. */
  static List<Long> roundTripsBetween(List<PeerPath.Sample> samples, long fromNanos, long toNanos) {
    List<Long> trips = new ArrayList<>();
    for (int i = 1; i < samples.size(); i++) {
      PeerPath.Sample sample = samples.get(i);
      if (sample.atNanos() - fromNanos > 0 && sample.atNanos() - toNanos <= 0) {
        for (TcpConnection tcp : sample.member()) {
          long trip = tcp.open() ? roundTrip(samples.get(i - 1).find(tcp), tcp) : 0;
          if (trip > 0) {
            trips.add(trip);
          }
        }
      }
    }
    return trips;
  }

  static long median(List<Long> roundTrips) {
    return roundTrips.stream()
        .sorted()
        .skip(Math.max(0, roundTrips.size() - 1) / 2)
        .findFirst()
        .orElse(0L);
  }

  /** Returns the longest round trip of the spikes in nanoseconds, or 0 if they are over. */
  public long spikeNanos() {
    return spikes.keySet().stream().anyMatch(age -> age <= OVER_SECONDS)
        ? Collections.max(spikes.values())
        : 0;
  }
}
