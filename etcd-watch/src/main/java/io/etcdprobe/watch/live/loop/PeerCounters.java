package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.finding.PeersReport;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.fact.PeerPath;
import io.etcdprobe.core.watch.sidecar.PeerReading;
import io.etcdprobe.core.watch.sidecar.TcpConnection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Accumulates TCP counters for each peer over all its connections, including closed ones. This
 * class is not thread-safe.
 */
final class PeerCounters {

  /**
   * The tolerance for recognizing the same silence in two samples. A silence is a period without
   * data from a peer. Its computed start time varies between samples, because the time is accurate
   * only to a millisecond.
   */
  private static final long SAME_NANOS = 50_000_000;

  private static final class Totals {
    private long sent;
    private long lost;

    /**
     * The highest value that {@link #lost} has had. {@code lost} itself can decrease, because a
     * retransmission may later turn out to be an unnecessary duplicate.
     */
    private long maxLost;

    private long silences;
    private long longSilences;
    private long silenceBegan;
    private boolean counted;
    private boolean countedLong;
  }

  private record Seen(String peer, long sent, long lost) {}

  private final Map<String, Totals> totals = new HashMap<>();
  private Map<Long, Seen> before = new HashMap<>();

  /**
   * Adds one sample to the totals. The sample holds the TCP statistics of the peer connections.
   *
   * @param now the monotonic time of the sample, in nanoseconds
   * @param talkative the IDs of the peers that are expected to send a message every heartbeat
   *     interval. If the local member is the leader, these are all peers. Otherwise, it is only the
   *     leader.
   */
  void see(
      PeerReading reading,
      long now,
      Set<String> talkative,
      long heartbeatNanos,
      long electionNanos) {
    Map<Long, Seen> seen = new HashMap<>();
    Set<String> peers = new HashSet<>();
    reading
        .connections()
        .forEach(connection -> {
          TcpConnection tcp = connection.tcp();
          Seen latest =
              new Seen(
                  connection.peer(), tcp.sending().sentSegments(), tcp.sending().lostSegments());
          seen.put(tcp.id(), latest);
          peers.add(connection.peer());
          add(latest, before.get(tcp.id()));
        });
    before = seen;
    for (String peer : peers) {
      silence(
          of(peer),
          silentNanos(path(peer, reading)),
          now,
          talkative.contains(peer),
          heartbeatNanos,
          electionNanos);
    }
  }

  /**
   * Adds to the peer's totals how much a connection's counters have grown since the previous
   * sample. The first sample of a connection adds nothing, because its counters may include traffic
   * from before this process started.
   */
  private void add(Seen latest, @Nullable Seen earlier) {
    if (earlier != null) {
      Totals sum = of(latest.peer);
      sum.sent += latest.sent - earlier.sent;
      sum.lost += latest.lost - earlier.lost;
      sum.maxLost = Math.max(sum.maxLost, sum.lost);
    }
  }

  private static void silence(
      Totals sum,
      @Nullable Long silent,
      long now,
      boolean talkative,
      long heartbeatNanos,
      long electionNanos) {
    // A gap of one heartbeat interval between messages is normal, so a peer counts as silent only
    // after two intervals.
    if (silent == null || !talkative || silent <= 2 * heartbeatNanos) {
      return;
    }
    long began = now - silent;
    if (Math.abs(began - sum.silenceBegan) > SAME_NANOS) {
      sum.silenceBegan = began;
      sum.counted = false;
      sum.countedLong = false;
    }
    sum.silences += sum.counted ? 0 : 1;
    sum.counted = true;
    if (silent > electionNanos) {
      sum.longSilences += sum.countedLong ? 0 : 1;
      sum.countedLong = true;
    }
  }

  /**
   * Returns the time since data last arrived from the peer on any connection. Returns null if no
   * data has ever arrived.
   */
  private static @Nullable Long silentNanos(PeerPath path) {
    long silent = path.silentNanos();
    return silent == Long.MAX_VALUE ? null : (Long) silent;
  }

  private static PeerPath path(String peer, PeerReading reading) {
    return PeerPath.of(peer, List.of(ReadResult.answered(0, 0, reading)));
  }

  private Totals of(String peer) {
    return totals.computeIfAbsent(peer, absent -> new Totals());
  }

  /** Returns the state of the connections to one peer, from the successful recent readings. */
  PeersReport.Peer report(String id, String name, List<ReadResult<PeerReading>> recent) {
    Totals sum = of(id);
    PeerPath path = PeerPath.of(id, recent);
    List<TcpConnection> open = path.open();
    long roundTrip = path.roundTripNanos();
    long resend = open.stream().mapToLong(tcp -> tcp.path().resendNanos()).max().orElse(0);
    long queued = path.now().stream().mapToLong(tcp -> tcp.sending().queuedBytes()).sum();
    return new PeersReport.Peer(
        name,
        open.size(),
        roundTrip == 0 ? null : (Long) roundTrip,
        queued,
        sum.sent,
        sum.maxLost,
        path.traffic().outgoing().sent(),
        path.traffic().outgoing().lost(),
        path.traffic().incoming().lost(),
        resend == 0 ? null : (Long) resend,
        silentNanos(path),
        sum.silences,
        sum.longSilences,
        minimum(open, tcp -> tcp.path().mtuBytes()),
        minimum(open, tcp -> tcp.path().segmentBytes()));
  }

  private static @Nullable Integer minimum(
      List<TcpConnection> open, ToIntFunction<TcpConnection> size) {
    int minimum = open.stream().mapToInt(size).filter(bytes -> bytes > 0).min().orElse(0);
    return minimum == 0 ? null : (Integer) minimum;
  }

  /** Removes the peers that are no longer members. */
  void keep(Set<String> peers) {
    totals.keySet().retainAll(peers);
  }
}
