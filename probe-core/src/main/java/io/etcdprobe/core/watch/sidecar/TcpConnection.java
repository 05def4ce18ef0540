package io.etcdprobe.core.watch.sidecar;

/**
 * A TCP socket with the kernel's figures (inet_diag and tcp_info of Linux).
 *
 * @param id the kernel's number for the socket, which no other socket gets (its cookie)
 * @param localAddress an address without a zone; an IPv4 address that is mapped into IPv6 is
 *     written as IPv4
 * @param localPort 1 to 65535
 * @param remoteAddress as the local address; meaningless without a connection
 * @param remotePort 0 without a connection
 * @param sending figures of sent data
 * @param path figures of the path
 * @param receiving figures of received data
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

  /** The states that matter here. */
  public enum State {
    /** Takes connections. */
    LISTENING,
    /** Waits for the answer to its connection request. */
    DIALLING,
    /** Connected. */
    OPEN
  }

  /**
   * Sent data.
   *
   * @param queuedBytes bytes written by the process and not acknowledged by the other host
   * @param unackedSegments how many of them are on their way or lost
   * @param timeouts how many times in a row the same segment was sent again because its time ran
   *     out; 0 if the last one was acknowledged
   * @param sentSegments how many segments with data were sent, those sent again included
   * @param resentSegments how many segments were retransmitted
   * @param duplicateSegments how many segments the other host reported as received twice (DSACK,
   *     RFC 2883); 0 before Linux 4.19
   * @param acknowledgedAgoNanos how long ago anything was acknowledged
   */
  public record Sending(
      long queuedBytes,
      int unackedSegments,
      int timeouts,
      long sentSegments,
      long resentSegments,
      long duplicateSegments,
      long acknowledgedAgoNanos) {

    /**
     * Returns how many retransmissions replaced a lost segment. The others were unnecessary: Linux
     * sends a tail loss probe (RFC 8985) when an acknowledgment is only a few milliseconds late.
     * The value can fall, because a duplicate is reported a round trip after its retransmission.
     */
    public long lostSegments() {
      return resentSegments - duplicateSegments;
    }
  }

  /**
   * The kernel's figures of the path.
   *
   * @param roundTripNanos smoothed round trip, 0 if there was none
   * @param leastRoundTripNanos shortest round trip of the last minutes, 0 if there was none
   * @param resendNanos how long the kernel waits for an acknowledgement before it sends a segment
   *     again (RTO)
   * @param segmentBytes the most data that one segment carries
   * @param mtuBytes the path's MTU as known to the kernel
   */
  public record Path(
      long roundTripNanos,
      long leastRoundTripNanos,
      long resendNanos,
      int segmentBytes,
      int mtuBytes) {}

  /**
   * Received data.
   *
   * @param bytes data received so far
   * @param agoNanos how long ago data came
   */
  public record Receiving(long bytes, long agoNanos) {}

  /** Whether it is connected. */
  public boolean open() {
    return state == State.OPEN;
  }
}
