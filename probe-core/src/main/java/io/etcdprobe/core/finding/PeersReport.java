package io.etcdprobe.core.finding;

import io.etcdprobe.core.common.json.MaybeUnknown;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The kernel's TCP statistics for the connections from the local member to its peers.
 *
 * @param unknown why no statistics are available; null if they are
 * @param paths one entry per peer, sorted by name
 * @param device the interface that has the member's peer address; null if unknown
 */
public record PeersReport(
    @MaybeUnknown String unknown, List<Peer> paths, @Nullable InterfaceReading device) {

  /** Copies the list. */
  public PeersReport {
    paths = List.copyOf(paths);
  }

  /** Creates a report without statistics, with the reason why they are unavailable. */
  public static PeersReport notKnown(String why) {
    return new PeersReport(why, List.of(), null);
  }

  /**
   * The connections to one peer. Totals cover all connections since monitoring started.
   *
   * @param name the peer's etcd name, or its ID
   * @param connections the number of open connections
   * @param roundTripNanos the median round-trip time of the last 5s, in nanoseconds; null if there
   *     is none
   * @param queuedBytes the bytes that the member has written but the peer's host has not
   *     acknowledged
   * @param sentSegments the number of data segments sent
   * @param retransmittedSegments the number of segments that were lost and retransmitted.
   *     Retransmissions that arrived as duplicates are not counted
   * @param recentSentSegments the number of segments sent to the peer's etcd in the last 20s
   * @param recentLostSegments how many of those were lost
   * @param recentGaps how often segments from the peer were missing or out of order in that time
   * @param retransmissionTimeoutNanos the highest retransmission timeout (RTO) of the connections,
   *     in nanoseconds; null if there is none
   * @param silentNanos the time since anything was received from the peer, in nanoseconds; null if
   *     nothing was ever received
   * @param silencesOverTwoHeartbeats how often nothing was received for more than two heartbeat
   *     intervals. This is checked every second or two. It is counted only while one of the two
   *     members is the leader, because followers rarely exchange messages
   * @param silencesOverElection how often nothing was received for more than the election timeout.
   *     It is counted in the same way as {@code silencesOverTwoHeartbeats}
   * @param mtuBytes the path MTU according to the kernel, in bytes; null if unknown
   * @param segmentBytes the maximum segment size (MSS), in bytes; null if unknown
   */
  public record Peer(
      String name,
      int connections,
      @Nullable Long roundTripNanos,
      long queuedBytes,
      long sentSegments,
      long retransmittedSegments,
      long recentSentSegments,
      long recentLostSegments,
      long recentGaps,
      @Nullable Long retransmissionTimeoutNanos,
      @Nullable Long silentNanos,
      long silencesOverTwoHeartbeats,
      long silencesOverElection,
      @Nullable Integer mtuBytes,
      @Nullable Integer segmentBytes) {}
}
