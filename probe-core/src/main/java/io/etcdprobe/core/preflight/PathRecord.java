package io.etcdprobe.core.preflight;

import java.util.List;

/**
 * The raw record of probing one address of a member from another member.
 *
 * @param address the address that was probed, or the name if nothing was reached by it
 * @param startEpochMillis when it began, by the prober's time of day
 * @param elapsedNanos how long it took
 * @param failure why nothing could be measured, empty if it was measured
 * @param lookup name resolution
 * @param ports the ports that were tried; the first one is the peer port
 * @param udp the stream of datagrams, without datagrams if there was none
 * @param heartbeats small messages, one each heartbeat interval
 * @param appends messages of 1 byte to 16 KiB
 * @param capacity the largest packets, large requests and bandwidth, each way
 * @param near the prober's host
 * @param far the other host
 * @param notesLost why the other side's records are missing, empty if they are not. Without them,
 *     nothing is known of datagrams
 */
public record PathRecord(
    String address,
    long startEpochMillis,
    long elapsedNanos,
    String failure,
    Lookup lookup,
    List<PortCheck> ports,
    UdpTrace udp,
    StreamTrace heartbeats,
    StreamTrace appends,
    Capacity capacity,
    HostLoad near,
    HostLoad far,
    String notesLost) {

  /**
   * The largest packets, large requests and bandwidth, each way.
   *
   * @param mtuUp largest packet from the prober
   * @param mtuDown largest packet to the prober
   * @param requestUp a request of etcd's largest size from the prober
   * @param requestDown the same to the prober
   * @param bulkUp as many bytes as passed in some seconds from the prober
   * @param bulkDown the same to the prober
   */
  public record Capacity(
      PathMtu mtuUp,
      PathMtu mtuDown,
      Transfer requestUp,
      Transfer requestDown,
      Transfer bulkUp,
      Transfer bulkDown) {}

  /** The record of a failed measurement. */
  public static PathRecord failed(
      String address, long startEpochMillis, String failure, Lookup lookup, List<PortCheck> ports) {
    return new PathRecord(
        address,
        startEpochMillis,
        0,
        failure,
        lookup,
        ports,
        UdpTrace.NONE,
        StreamTrace.NONE,
        StreamTrace.NONE,
        new Capacity(
            PathMtu.unknown(0),
            PathMtu.unknown(0),
            Transfer.NONE,
            Transfer.NONE,
            Transfer.NONE,
            Transfer.NONE),
        HostLoad.UNKNOWN,
        HostLoad.UNKNOWN,
        "");
  }
}
