package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.sidecar.PeerConnection;
import io.etcdprobe.core.watch.sidecar.PeerReading;
import io.etcdprobe.core.watch.sidecar.TcpConnection;
import io.etcdprobe.core.watch.sidecar.TcpConnection.Sending;
import io.etcdprobe.core.watch.sidecar.TcpConnection.State;
import io.etcdprobe.core.watch.window.Lookback;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The path between the local member and one of its peers, by the kernel's figures of their
 * connections. The other host's kernel acknowledges data whatever its process does. So packet loss
 * can be distinguished from a peer that does not answer.
 *
 * @param peer the peer's id
 * @param now its connections at the latest reading
 * @param before its connections at the readings before that, latest first
 * @param watchedNanos the time from the first of these readings to the last
 */
public record PeerPath(
    String peer, List<TcpConnection> now, List<List<TcpConnection>> before, long watchedNanos) {

  /** The connections are read at least every two seconds, and evaluated every second. */
  private static final long FRESH_NANOS = 3 * Lookback.SECOND;

  /** Takes copies of the lists. */
  public PeerPath {
    now = List.copyOf(now);
    before = List.copyOf(before);
  }

  /**
   * The segments that were sent and lost in the window.
   *
   * @param sent the number of segments, including retransmissions
   * @param lost the retransmissions that did not arrive as duplicates
   * @param moments the number of intervals between two readings in which a segment was lost
   */
  public record Loss(long sent, long lost, int moments) {

    /** Returns the share of lost segments, 0 to 1. */
    public double share() {
      return sent == 0 ? 0 : Math.min(1, (double) lost / sent);
    }
  }

  /**
   * The paths from the local member to its peers; empty if the latest reading is old, has failed or
   * is of another network namespace. A peer without any connection in the window is left out.
   *
   * @param readings oldest first
   * @param now monotonic, nanoseconds
   */
  public static List<PeerPath> of(List<ReadResult<PeerReading>> readings, long now) {
    if (readings.isEmpty() || now - readings.getLast().endNanos() > FRESH_NANOS) {
      return List.of();
    }
    PeerReading latest = readings.getLast().answer();
    if (latest == null || !latest.here()) {
      return List.of();
    }
    List<PeerReading> earlier = new ArrayList<>();
    long first = readings.getLast().endNanos();
    for (ReadResult<PeerReading> outcome :
        Lookback.within(
            readings.subList(0, readings.size() - 1), now, Thresholds.EVENT_WINDOW_NANOS)) {
      PeerReading reading = outcome.answer();
      if (reading != null) {
        first = earlier.isEmpty() ? outcome.endNanos() : first;
        earlier.addFirst(reading);
      }
    }
    long watched = readings.getLast().endNanos() - first;
    Set<String> peers = new TreeSet<>(peers(latest));
    earlier.forEach(reading -> peers.addAll(peers(reading)));
    return peers.stream()
        .map(peer ->
            new PeerPath(
                peer,
                latest.to(peer),
                earlier.stream().map(reading -> reading.to(peer)).toList(),
                watched))
        .toList();
  }

  private static List<String> peers(PeerReading reading) {
    return reading.connections().stream().map(PeerConnection::peer).toList();
  }

  /**
   * Whether the peer's process ended in the window: there were connections, and none of them is
   * left. A paused process keeps its connections.
   */
  boolean ended() {
    Set<Long> left = ids(now);
    if (before.isEmpty() || ids(before.getLast()).stream().anyMatch(left::contains)) {
      return false; // one has been there all the time
    }
    return before.stream()
        .map(PeerPath::ids)
        .anyMatch(ids -> !ids.isEmpty() && ids.stream().noneMatch(left::contains));
  }

  /** The connections that are open. */
  private static Set<Long> ids(List<TcpConnection> connections) {
    Set<Long> ids = new HashSet<>();
    for (TcpConnection tcp : connections) {
      if (tcp.open()) {
        ids.add(tcp.id());
      }
    }
    return ids;
  }

  /** The connections that are open now. */
  public List<TcpConnection> open() {
    return now.stream().filter(TcpConnection::open).toList();
  }

  /**
   * How long nothing has come from the peer over any connection that is open, nanoseconds; {@link
   * Long#MAX_VALUE} if none is.
   */
  public long silentNanos() {
    return silentNanos(now);
  }

  private static long silentNanos(List<TcpConnection> connections) {
    return connections.stream()
        .filter(tcp -> tcp.open() && tcp.receiving().bytes() > 0)
        .mapToLong(tcp -> tcp.receiving().agoNanos())
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /**
   * How long the peer's host has acknowledged nothing; {@link Long#MAX_VALUE} if nothing is open.
   */
  public long unacknowledgedNanos() {
    return unacknowledgedNanos(now);
  }

  private static long unacknowledgedNanos(List<TcpConnection> connections) {
    return connections.stream()
        .filter(TcpConnection::open)
        .mapToLong(tcp -> tcp.sending().acknowledgedAgoNanos())
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** Open connections whose oldest segment was sent again this many times in a row or more. */
  public List<TcpConnection> stuck(int timeouts) {
    return now.stream()
        .filter(TcpConnection::open)
        .filter(tcp -> tcp.sending().unackedSegments() > 0 && tcp.sending().timeouts() >= timeouts)
        .toList();
  }

  /** Whether the member is opening a connection, and its request was retransmitted. */
  public boolean dialsInVain() {
    return dialsInVain(now);
  }

  /**
   * The number of readings in the window with an unanswered connection request, while the peer's
   * host sent or acknowledged data over another connection.
   *
   * @param silentNanos longest time without either from a reachable host
   */
  public int dialsInVainWhileThere(long silentNanos) {
    int count = dialsInVain(now) && there(now, silentNanos) ? 1 : 0;
    for (List<TcpConnection> reading : before) {
      count += dialsInVain(reading) && there(reading, silentNanos) ? 1 : 0;
    }
    return count;
  }

  private static boolean there(List<TcpConnection> connections, long silentNanos) {
    return Math.min(silentNanos(connections), unacknowledgedNanos(connections)) < silentNanos;
  }

  /**
   * A stuck connection as it was when its oldest segment had been sent again for the first time.
   * Later, more data waits behind that segment.
   */
  public TcpConnection atFirst(TcpConnection stuck) {
    TcpConnection first = stuck;
    for (List<TcpConnection> reading : before) {
      TcpConnection earlier =
          reading.stream()
              .filter(tcp -> tcp.id() == stuck.id() && tcp.sending().timeouts() > 0)
              .findFirst()
              .orElse(null);
      if (earlier == null) {
        return first;
      }
      first = earlier;
    }
    return first;
  }

  private static boolean dialsInVain(List<TcpConnection> connections) {
    return connections.stream()
        .anyMatch(tcp -> tcp.state() == State.DIALLING && tcp.sending().timeouts() > 0);
  }

  /**
   * The smallest smoothed round trip of the open connections, nanoseconds; 0 before the first
   * acknowledgement.
   */
  public long roundTripNanos() {
    return now.stream()
        .filter(TcpConnection::open)
        .mapToLong(tcp -> tcp.path().roundTripNanos())
        .filter(nanos -> nanos > 0)
        .min()
        .orElse(0);
  }

  /**
   * Returns the loss in the window. Connections that got stuck are left out, because they
   * retransmit one segment over and over.
   *
   * @param stuckAt how many times in a row make a connection stuck
   */
  public Loss loss(int stuckAt) {
    List<List<TcpConnection>> readings = new ArrayList<>(before.reversed());
    readings.add(now);
    Set<Long> stuck = new HashSet<>();
    for (List<TcpConnection> reading : readings) {
      for (TcpConnection tcp : reading) {
        if (!tcp.open() || tcp.sending().timeouts() >= stuckAt) {
          stuck.add(tcp.id());
        }
      }
    }
    Map<Long, Sending> earlier = new HashMap<>();
    long sent = 0;
    long lost = 0;
    int moments = 0;
    for (List<TcpConnection> reading : readings) {
      long lostNow = 0;
      for (TcpConnection tcp : reading) {
        Sending sending = tcp.sending();
        Sending then = earlier.put(tcp.id(), sending);
        if (then != null && !stuck.contains(tcp.id())) {
          sent += Math.max(0, sending.sentSegments() - then.sentSegments());
          lostNow += sending.lostSegments() - then.lostSegments();
        }
      }
      lost += lostNow;
      moments += lostNow > 0 ? 1 : 0;
    }
    return new Loss(sent, Math.max(0, lost), moments);
  }
}
