package io.etcdprobe.core.watch.sidecar;

/**
 * A TCP socket with its kernel statistics (Linux inet_diag and tcp_info).
 *
 * @param id the kernel's unique number for the socket (its cookie)
 * @param localAddress the local address without a zone. An IPv4-mapped IPv6 address is written as
 *     IPv4
 * @param localPort 1 to 65535
 * @param remoteAddress the remote address in the same format; meaningless without a connection
 * @param remotePort 0 without a connection
 * @param sending statistics of sent data
 * @param path statistics of the network path
 * @param receiving statistics of received data
 */
public record TcpConnection(
    long id,
    String localAddress,
    int localPort,
    String remoteAddress,
    int remotePort,
    State state,
    Sending sending,
    Path path,
    Receiving receiving) {

  /** The TCP states that etcd-probe distinguishes. */
  public enum State {
    /** The socket accepts connections. */
    LISTENING,
    /** The socket waits for the response to its connection request. */
    DIALLING,
    /** The connection is established. */
    OPEN
  }

  /**
   * Statistics of sent data.
   *
   * @param queuedBytes the bytes that the process wrote and the other host has not acknowledged
   * @param unackedSegments the number of segments that are in flight or lost
   * @param timeouts the number of consecutive retransmission timeouts of the same segment; 0 if the
   *     last segment was acknowledged
   * @param sentSegments the number of data segments sent, including retransmissions
   * @param resentSegments the number of retransmitted segments
   * @param duplicateSegments the number of segments that the other host reported as received twice
   *     (DSACK, RFC 2883); 0 before Linux 4.19
   * @param acknowledgedAgoNanos the time since the last acknowledgment, in nanoseconds
   * @param droppedSegments a count that grows when this node drops a segment, as its firewall can.
   *     Only its growth has a meaning; 0 before Linux 4.18
   */
  public record Sending(
      long queuedBytes,
      int unackedSegments,
      int timeouts,
      long sentSegments,
      long resentSegments,
      long duplicateSegments,
      long acknowledgedAgoNanos,
      long droppedSegments) {

    /**
     * Returns how many retransmissions were needed because a segment was lost. Other
     * retransmissions are unnecessary. For example, Linux resends a segment when its acknowledgment
     * is only a few milliseconds late (tail loss probe, RFC 8985).
     *
     * <p>The value can decrease, because the other host reports a duplicate segment one round trip
     * after the retransmission.
     */
    public long lostSegments() {
      return resentSegments - duplicateSegments;
    }
  }

  /**
   * The kernel's statistics of the network path.
   *
   * @param roundTripNanos the smoothed round-trip time; 0 if none was measured
   * @param leastRoundTripNanos the shortest round-trip time of the last few minutes; 0 if none was
   *     measured
   * @param resendNanos the retransmission timeout (RTO)
   * @param segmentBytes the maximum data size of one segment
   * @param mtuBytes the path MTU as known to the kernel
   */
  public record Path(
      long roundTripNanos,
      long leastRoundTripNanos,
      long resendNanos,
      int segmentBytes,
      int mtuBytes) {}

  /**
   * Statistics of received data.
   *
   * @param bytes the bytes received so far
   * @param agoNanos the time since data was last received, in nanoseconds
   * @param segments the number of data segments received
   * @param outOfOrderSegments how many of them arrived after a gap; 0 before Linux 5.4
   */
  public record Receiving(long bytes, long agoNanos, long segments, long outOfOrderSegments) {}

  /** Returns whether the connection is established. */
  public boolean open() {
    return state == State.OPEN;
  }
}
