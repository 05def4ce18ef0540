package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The link between the local member and one peer, based on the kernel's statistics for their TCP
 * connections. The peer's kernel acknowledges data even if the peer's etcd does not respond. So
 * these statistics can tell packet loss from an unresponsive peer.
 *
 * @param peer the peer's ID
 * @param now the latest statistics of the connections to the peer
 * @param before earlier statistics of the connections, one list for each time they were read,
 *     newest first
 * @param watchedNanos the time between the oldest and the latest statistics
 * @param backlog the entries that wait for the link; null if it keeps up
 */
public record PeerPath(
    String peer,
    List<TcpConnection> now,
    List<List<TcpConnection>> before,
    long watchedNanos,
    @Nullable Backlog backlog) {

  /**
   * The connection statistics count as out of date after this time. They are read at least every
   * two seconds and evaluated every second.
   */
  private static final long FRESH_NANOS = 3 * Lookback.SECOND;

  /**
   * A send queue that stays long while data flows.
   *
   * @param bytes the length of the queue
   * @param bytesPerSecond the rate at which the link drains it
   */
  public record Backlog(long bytes, double bytesPerSecond) {

    private static final int READINGS = 3;
    private static final long LEAST_BYTES = 128_000;

    private static @Nullable Backlog of(List<ReadResult<PeerReading>> all, String peer) {
      List<ReadResult<PeerReading>> last =
          all.subList(Math.max(0, all.size() - READINGS), all.size());
      // A snapshot fills any link, and has a dialed connection. If the peer's process does not
      // read, the queue is long too, but nothing is in flight.
      List<TcpConnection> full =
          last.stream()
              .flatMap(each -> Stream.ofNullable(each.answer()))
              .flatMap(reading ->
                  reading.connections().stream()
                      .filter(each -> each.peer().equals(peer) && !each.dialled())
                      .map(PeerConnection::tcp)
                      .filter(tcp -> tcp.sending().queuedBytes() >= LEAST_BYTES)
                      .filter(tcp ->
                          tcp.sending().unackedSegments() > 0 && tcp.sending().timeouts() == 0)
                      .limit(1))
              .toList();
      if (full.size() < READINGS || full.getFirst().id() != full.getLast().id()) {
        return null;
      }
      TcpConnection now = full.getLast();
      long segments = now.sending().sentSegments() - full.getFirst().sending().sentSegments();
      double rate =
          1e9
              * segments
              * now.path().segmentBytes()
              / (last.getLast().endNanos() - last.getFirst().endNanos());
      return rate > 0 ? new Backlog(now.sending().queuedBytes(), rate) : null;
    }

    /** Returns how long an entry waits in the queue, in nanoseconds. */
    public double nanos() {
      return 1e9 * bytes / bytesPerSecond;
    }
  }

  /** Copies the lists. */
  public PeerPath {
    now = List.copyOf(now);
    before = List.copyOf(before);
  }

  /**
   * The TCP segments that were recently sent and lost.
   *
   * @param sent the number of segments sent, including retransmissions
   * @param lost the number of retransmissions. A retransmission does not count if the original
   *     segment also arrived
   * @param moments the number of polling intervals in which at least one segment was lost
   */
  public record Loss(long sent, long lost, int moments) {

    /** Returns the fraction of segments that were lost, 0 to 1. */
    public double share() {
      return sent == 0 ? 0 : Math.min(1, (double) lost / sent);
    }
  }

  /**
   * Returns the links from the local member to its peers. Peers that had no connection recently are
   * omitted. The list is empty if the latest TCP statistics are too old, could not be read, or come
   * from another network namespace.
   *
   * @param readings the results of reading the kernel's TCP statistics, oldest first
   * @param now the current time in nanoseconds, on the monotonic clock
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
                watched,
                Backlog.of(readings, peer)))
        .toList();
  }

  private static List<String> peers(PeerReading reading) {
    return reading.connections().stream().map(PeerConnection::peer).toList();
  }

  /**
   * Returns whether the peer's process exited recently. It has exited if all of its earlier
   * connections are gone. A paused process would keep its connections.
   */
  boolean ended() {
    Set<Long> left = ids(now);
    if (before.isEmpty() || ids(before.getLast()).stream().anyMatch(left::contains)) {
      return false; // At least one connection stayed open during the whole observed period.
    }
    return before.stream()
        .map(PeerPath::ids)
        .anyMatch(ids -> !ids.isEmpty() && ids.stream().noneMatch(left::contains));
  }

  /** Returns the IDs of the open connections. */
  private static Set<Long> ids(List<TcpConnection> connections) {
    Set<Long> ids = new HashSet<>();
    for (TcpConnection tcp : connections) {
      if (tcp.open()) {
        ids.add(tcp.id());
      }
    }
    return ids;
  }

  /** Returns the connections that are currently open. */
  public List<TcpConnection> open() {
    return now.stream().filter(TcpConnection::open).toList();
  }

  /**
   * Returns the time in nanoseconds since data last arrived from the peer on any open connection,
   * or {@link Long#MAX_VALUE} if none is open.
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
   * Returns the time since the peer's host last acknowledged data, or {@link Long#MAX_VALUE} if no
   * connection is open.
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

  /**
   * Returns the open connections whose oldest segment was retransmitted at least {@code timeouts}
   * times in a row.
   */
  public List<TcpConnection> stuck(int timeouts) {
    return now.stream()
        .filter(TcpConnection::open)
        .filter(tcp -> tcp.sending().unackedSegments() > 0 && tcp.sending().timeouts() >= timeouts)
        .toList();
  }

  /** Returns whether the member is opening a connection and had to retransmit the SYN. */
  public boolean hasUnansweredDial() {
    return hasUnansweredDial(now);
  }

  /**
   * Counts the polls in which a connection attempt had no response although the peer's host was up.
   * The host is up if it sent or acknowledged data on another connection.
   *
   * @param silentNanos the host counts as down if it has sent no data and no acknowledgment for
   *     this long
   */
  public int unansweredDialsWhileHostIsUp(long silentNanos) {
    int count = hasUnansweredDial(now) && hostIsUp(now, silentNanos) ? 1 : 0;
    for (List<TcpConnection> reading : before) {
      count += hasUnansweredDial(reading) && hostIsUp(reading, silentNanos) ? 1 : 0;
    }
    return count;
  }

  private static boolean hostIsUp(List<TcpConnection> connections, long silentNanos) {
    return Math.min(silentNanos(connections), unacknowledgedNanos(connections)) < silentNanos;
  }

  /**
   * Returns the statistics of a stuck connection from the time when its retransmissions were first
   * seen. These statistics describe the stuck segment best. Later statistics also include data that
   * was queued behind the segment.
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

  private static boolean hasUnansweredDial(List<TcpConnection> connections) {
    return connections.stream()
        .anyMatch(tcp -> tcp.state() == State.DIALLING && tcp.sending().timeouts() > 0);
  }

  /**
   * Returns the round-trip time of the fastest open connection, in nanoseconds. The value is the
   * kernel's moving average. Returns 0 if nothing has been acknowledged yet.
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
   * Returns the recent packet loss on this link. Stuck connections are excluded, because they
   * retransmit the same segment repeatedly.
   *
   * @param stuckAt a connection counts as stuck after this many retransmissions in a row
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
