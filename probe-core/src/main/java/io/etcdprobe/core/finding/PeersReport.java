package io.etcdprobe.core.finding;

import io.etcdprobe.core.common.json.MaybeUnknown;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The kernel's figures for the connections of the local member to its peers.
 *
 * @param unknown why nothing is known; null if something is
 * @param paths one for each peer, in the order of their names
 */
public record PeersReport(@MaybeUnknown String unknown, List<Peer> paths) {

  /** Takes a copy of the list. */
  public PeersReport {
    paths = List.copyOf(paths);
  }

  /** Nothing is known. */
  public static PeersReport notKnown(String why) {
    return new PeersReport(why, List.of());
  }

  /**
   * The connections to one peer. Totals are those of all connections since we began to look.
   *
   * @param name the peer's etcd name, or its id
   * @param connections how many are open now
   * @param roundTripNanos the kernel's smoothed round trip, the smallest of the connections; null
   *     if there is none
   * @param queuedBytes written by the member and not acknowledged by the peer's host
   * @param sentSegments how many segments with data were sent
   * @param resentSegments how many segments were lost and retransmitted. Retransmissions that
   *     arrived as duplicates do not count
   * @param retransmissionTimeoutNanos how long the kernel waits for an acknowledgement before it
   *     sends a segment again (RTO), the longest of the connections; null if there is none
   * @param silentNanos how long nothing has come from the peer; null if nothing ever came
   * @param silencesOverTwoHeartbeats how many times nothing came for longer than two heartbeat
   *     intervals, as far as a look each second or two can show; counted while one of the two
   *     leads, as else messages are rare
   * @param silencesOverElection the same for the election timeout
   * @param mtuBytes the largest packet that the path takes, as the kernel believes; null if unknown
   * @param segmentBytes the most data that one segment carries (MSS); null if unknown
   */
  public record Peer(
      String name,
      int connections,
      @Nullable Long roundTripNanos,
      long queuedBytes,
      long sentSegments,
      long resentSegments,
      @Nullable Long retransmissionTimeoutNanos,
      @Nullable Long silentNanos,
      long silencesOverTwoHeartbeats,
      long silencesOverElection,
      @Nullable Integer mtuBytes,
      @Nullable Integer segmentBytes) {}
}
