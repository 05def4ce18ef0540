package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.sidecar.PeerConnection;
import io.etcdprobe.core.watch.sidecar.PeerReading;
import io.etcdprobe.core.watch.sidecar.TcpConnection;
import io.etcdprobe.core.watch.sidecar.TcpConnection.State;
import io.etcdprobe.core.watch.window.Lookback;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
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
 * @param samples the readings of the last 20s, oldest first. There is at least one
 * @param backlog the entries that wait for the link; null if it keeps up
 */
public record PeerPath(
    String peer, List<Sample> samples, PathTraffic traffic, @Nullable Backlog backlog) {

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

  /**
   * The connections to the peer at one time on the monotonic clock.
   *
   * @param member those of the local member
   * @param open all that are established, including those of clients
   */
  public record Sample(long atNanos, List<TcpConnection> member, List<TcpConnection> open) {
    private static Sample of(ReadResult<PeerReading> result, String peer) {
      PeerReading reading = Objects.requireNonNull(result.answer());
      List<TcpConnection> member = reading.to(peer);
      return new Sample(
          result.endNanos(),
          member,
          Stream.concat(
                  member.stream().filter(TcpConnection::open), reading.clientsOf(peer).stream())
              .toList());
    }

    @Nullable TcpConnection find(TcpConnection same) {
      for (TcpConnection tcp : open) {
        if (tcp.id() == same.id()) {
          return tcp;
        }
      }
      return null;
    }

    private int timeouts(TcpConnection same) {
      TcpConnection tcp = find(same);
      return tcp == null ? 0 : tcp.sending().timeouts();
    }

    private boolean deliveredSince(Sample before) {
      return open.stream()
          .anyMatch(tcp -> {
            TcpConnection then = before.find(tcp);
            return then != null
                && tcp.sending().timeouts() == 0
                && PathTraffic.acknowledged(tcp.sending())
                    > PathTraffic.acknowledged(then.sending());
          });
    }

    /** Returns for how long nothing has come back although TCP retransmits, or else 0. */
    long deadNanos() {
      return open.stream().anyMatch(tcp -> tcp.sending().timeouts() > 1)
          ? Math.min(silentNanos(open), unacknowledgedNanos(open))
          : 0;
    }
  }

  /** Returns the member's connections in the latest reading. */
  public List<TcpConnection> now() {
    return samples.getLast().member();
  }

  /** Returns the member's connections in the earlier readings, newest first. */
  private List<List<TcpConnection>> before() {
    return samples.reversed().stream().skip(1).map(Sample::member).toList();
  }

  /** Returns the time between the oldest and the latest reading. */
  long watchedNanos() {
    return samples.getLast().atNanos() - samples.getFirst().atNanos();
  }

  /** Returns the current round trip in nanoseconds, or 0 if nothing was acknowledged in 5s. */
  public long roundTripNanos() {
    return traffic.roundTripNanos();
  }

  /**
   * Returns whether packets wait somewhere, because the round trip is far above the shortest one.
   */
  public boolean queues() {
    return roundTripNanos() > 2 * leastRoundTripNanos();
  }

  /**
   * Returns whether nothing has come back on any connection for 5s, which even heavy loss rarely
   * causes.
   */
  public boolean dead() {
    return samples.getLast().deadNanos() >= Thresholds.SUSTAINED_NANOS;
  }

  /**
   * Returns whether other connections have delivered data all the while that one was stuck, and it
   * has retransmitted in vain meanwhile. They have not if the link is cut in one direction. It has
   * not if the link was cut until a moment ago, and TCP is still backing off.
   */
  boolean deliversBeside(TcpConnection stuck) {
    long last = samples.getFirst().atNanos();
    int timeouts = Integer.MAX_VALUE;
    for (int i = 1; i < samples.size(); i++) {
      Sample sample = samples.get(i);
      if (sample.deliveredSince(samples.get(i - 1))) {
        if (samples.get(i - 1).timeouts(stuck) > 0) {
          timeouts = Math.min(timeouts, sample.timeouts(stuck));
        }
        last = sample.atNanos();
      } else if (sample.atNanos() - last > Thresholds.SUSTAINED_NANOS) {
        return false;
      }
    }
    return stuck.sending().timeouts() > timeouts;
  }

  /** Returns whether any reading shows a retransmission timeout. */
  public boolean timedOut() {
    return samples.stream()
        .flatMap(each -> each.open.stream())
        .anyMatch(tcp -> tcp.sending().timeouts() > 0);
  }

  /** Returns the shortest round trip that a connection remembers, or 0 if it is unknown. */
  public long leastRoundTripNanos() {
    return open().stream()
        .mapToLong(tcp -> tcp.path().leastRoundTripNanos())
        .filter(nanos -> nanos > 0)
        .min()
        .orElse(0);
  }

  /**
   * Returns the least length of each period in which the link was dead for 2 to 10s, and that is
   * over. A longer one was reported as a partition while it lasted.
   */
  public List<Long> interruptions() {
    List<Long> all = new ArrayList<>();
    for (int i = 1; i < samples.size(); i++) {
      long dead = samples.get(i - 1).deadNanos();
      if (dead >= Thresholds.LASTING_NANOS
          && dead < 10 * Lookback.SECOND
          && samples.get(i).deadNanos() < dead) {
        all.add(dead);
      }
    }
    return all.isEmpty() || roundTripNanos() == 0 || ended() ? List.of() : all;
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
    List<ReadResult<PeerReading>> recent =
        Lookback.within(readings, now, Thresholds.EVENT_WINDOW_NANOS).stream()
            .filter(ReadResult::ok)
            .toList();
    Set<String> peers = new TreeSet<>();
    recent.forEach(each -> peers.addAll(peers(Objects.requireNonNull(each.answer()))));
    return peers.stream().map(peer -> of(peer, recent)).toList();
  }

  /** Returns the link to one peer, from at least one successful reading, oldest first. */
  public static PeerPath of(String peer, List<ReadResult<PeerReading>> readings) {
    List<Sample> samples = readings.stream().map(each -> Sample.of(each, peer)).toList();
    return new PeerPath(peer, samples, PathTraffic.of(samples), Backlog.of(readings, peer));
  }

  private static List<String> peers(PeerReading reading) {
    return reading.connections().stream().map(PeerConnection::peer).toList();
  }

  /**
   * Returns whether the peer's process exited recently. It has exited if all of its earlier
   * connections are gone. A paused process would keep its connections.
   */
  boolean ended() {
    List<List<TcpConnection>> before = before();
    Set<Long> left = ids(now());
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
    return now().stream().filter(TcpConnection::open).toList();
  }

  /**
   * Returns the time in nanoseconds since data last arrived from the peer on any open connection,
   * or {@link Long#MAX_VALUE} if none is open.
   */
  public long silentNanos() {
    return silentNanos(now());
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
    return unacknowledgedNanos(now());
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
    return now().stream()
        .filter(TcpConnection::open)
        .filter(tcp -> tcp.sending().unackedSegments() > 0 && tcp.sending().timeouts() >= timeouts)
        .toList();
  }

  /** Returns whether the member is opening a connection and had to retransmit the SYN. */
  public boolean hasUnansweredDial() {
    return hasUnansweredDial(now());
  }

  /**
   * Counts the polls in which a connection attempt had no response although the peer's host was up.
   * The host is up if it sent or acknowledged data on another connection.
   *
   * @param silentNanos the host counts as down if it has sent no data and no acknowledgment for
   *     this long
   */
  public int unansweredDialsWhileHostIsUp(long silentNanos) {
    int count = hasUnansweredDial(now()) && hostIsUp(now(), silentNanos) ? 1 : 0;
    for (List<TcpConnection> reading : before()) {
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
    for (List<TcpConnection> reading : before()) {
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
}
