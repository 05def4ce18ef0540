package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.EtcdVersion;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The number of peers that a member receives messages from, derived only from its metrics.
 *
 * <p>Followers exchange no Raft messages, so a broken link between two followers has no effect
 * until the leader fails. When a link silently drops packets, {@code etcd_network_active_peers}
 * stays at 1 for minutes.
 *
 * <p>But each peer sends a keepalive message (a "link heartbeat") on each of its two streams every
 * 5/3 seconds (rafthttp/stream.go). etcd counts these bytes in {@code
 * etcd_network_peer_received_bytes_total{From="0"}}. This class compares that counter at two points
 * in time. The increase gives a minimum and a maximum for the number of working links. It does not
 * show which links work.
 *
 * @param atLeast at least this many peers sent a heartbeat that arrived in the measured period
 * @param atMost at most this many peers sent heartbeats that kept arriving for the whole period
 * @param sinceNanos the start of the period, when the metrics were requested, on the monotonic
 *     clock
 */
public record LinkHeartbeats(int atLeast, int atMost, long sinceNanos) {

  private static final double PERIOD_NANOS = 5e9 / 3;
  private static final int STREAMS = 2;

  /**
   * How long before the latest metrics a period may end. Only the survey for a first verdict has
   * such periods.
   */
  private static final long OVERLAP_NANOS = 800_000_000;

  /**
   * The value of the metric's {@code From} label for keepalive messages. These messages carry no
   * sender ID.
   */
  private static final String NOBODY = "0";

  /**
   * The size in bytes of the keepalive message on a peer stream, by etcd minor version. The message
   * is an empty raftpb.Message.
   */
  private static final Map<String, Integer> BYTES =
      Map.of("3.4", 30, "3.5", 30, "3.6", 20, "3.7", 2);

  /**
   * The longest period over which keepalive messages from peers are counted. It is long enough to
   * distinguish six working links from five.
   */
  private static final long LONGEST_NANOS = 25 * Lookback.SECOND;

  /**
   * Counts the member's working peer links from the keepalive messages that the member received.
   * The messages are counted over the shortest recent period that gives a clear result. A longer
   * period could hide a recent failure.
   *
   * @param expected the number of peers that should be connected
   * @return null if the metrics of the current etcd process have not yet been read twice, or if the
   *     etcd version is unknown
   */
  public static @Nullable LinkHeartbeats of(MemberWindow member, int expected) {
    List<ReadResult<MetricsReading>> pages = member.metrics();
    Integer bytes = BYTES.get(EtcdVersion.seriesOf(member.version()));
    LinkHeartbeats latest = bytes == null || pages.isEmpty() ? null : count(pages, bytes, expected);
    if (bytes == null || latest == null || latest.atMost < expected) {
      return latest;
    }
    // The peers send at different moments, so only some short periods have messages from all.
    for (int end = pages.size() - 1; latest.atLeast < expected && end > 1; end--) {
      if (pages.getLast().startNanos() - pages.get(end - 1).endNanos() > OVERLAP_NANOS) {
        break;
      }
      LinkHeartbeats earlier = count(pages.subList(0, end), bytes, expected);
      if (earlier != null && earlier.atLeast >= expected) {
        return new LinkHeartbeats(expected, latest.atMost, earlier.sinceNanos);
      }
    }
    return latest;
  }

  /** Counts the links over the shortest period that ends with the last page and is clear. */
  private static @Nullable LinkHeartbeats count(
      List<ReadResult<MetricsReading>> pages, int bytes, int expected) {
    ReadResult<MetricsReading> latest = pages.getLast();
    MetricsReading last = latest.answer();
    if (last == null) {
      return null;
    }
    LinkHeartbeats counted = null;
    for (int i = pages.size() - 2; i >= 0; i--) {
      ReadResult<MetricsReading> earlier = pages.get(i);
      MetricsReading first = earlier.answer();
      long longest = latest.endNanos() - earlier.startNanos();
      if (first == null
          || !last.sameProcess(first)
          || (counted != null && longest > LONGEST_NANOS)) {
        break;
      }
      Double received = last.growthByLabel(EtcdMetric.PEER_RECEIVED_BYTES, first).get(NOBODY);
      if (received == null) {
        break;
      }
      double ticks = received / bytes / STREAMS;
      double mostPerLink = Math.floor((longest + Thresholds.LINK_JITTER_NANOS) / PERIOD_NANOS) + 1;
      long shortest = latest.startNanos() - earlier.endNanos();
      // Subtract one, because the last keepalive message of the period may arrive late.
      double leastPerLink =
          Math.floor(Math.min(shortest / PERIOD_NANOS, leastSent(last, first) / bytes / STREAMS))
              - 1;
      int atLeast = (int) Math.ceil(ticks / mostPerLink);
      int atMost = leastPerLink < 1 ? Integer.MAX_VALUE : (int) (ticks / leastPerLink);
      if (counted == null || atLeast > counted.atLeast || atMost < counted.atMost) {
        counted = new LinkHeartbeats(Math.min(atLeast, atMost), atMost, earlier.startNanos());
      }
      if (atLeast >= Math.min(expected, atMost)) {
        break;
      }
    }
    return counted;
  }

  /**
   * Compares two sets of metrics and returns the number of bytes sent to the peer that got the
   * least data. Peers that got no data are skipped. The result shows whether {@code
   * --raft-read-timeout} has made keepalive messages less frequent.
   */
  private static double leastSent(MetricsReading last, MetricsReading first) {
    return last.growthByLabel(EtcdMetric.PEER_SENT_BYTES, first).values().stream()
        .filter(sent -> sent > 0)
        .min(Comparator.naturalOrder())
        .orElse(0.0);
  }

  /**
   * Returns whether a member's latest metrics show that it has no connection to a peer. A peer that
   * is missing from the metric also counts as disconnected. After a start, etcd lists a peer only
   * when it has reached that peer.
   *
   * @param peerId the peer's ID. If it is empty because it is unknown, the result is false
   */
  public static boolean disconnected(MemberWindow member, String peerId) {
    MetricsReading last = Lookback.last(member.metrics());
    Map<String, Double> active = last == null ? Map.of() : last.byLabel(EtcdMetric.ACTIVE_PEERS);
    return !peerId.isEmpty() && !active.isEmpty() && active.getOrDefault(peerId, 0.0) == 0;
  }

  /**
   * Returns whether a peer's keepalive messages are clearly overdue, and no other data has arrived
   * from the peer either. This uses the local kernel's TCP statistics, so it is always false for a
   * member on another machine.
   */
  public static boolean silent(MemberFacts member, String peerId) {
    return member.paths().stream()
        .map(PathState::path)
        .anyMatch(path -> path.peer().equals(peerId) && path.silentNanos() > 1.5 * PERIOD_NANOS);
  }
}
