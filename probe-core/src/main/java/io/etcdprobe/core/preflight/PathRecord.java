package io.etcdprobe.core.preflight;

import java.util.List;

/**
 * The raw results of probing one link. The link leads from one member to one address of another
 * member.
 *
 * @param address the probed address, or the host name if no address was reached
 * @param startEpochMillis the start time, according to the probing host's wall clock
 * @param elapsedNanos the duration of the measurement
 * @param failure the reason why nothing could be measured; empty on success
 * @param lookup the DNS lookups
 * @param ports the ports that were tried, starting with the peer port
 * @param udp the trace of the UDP test; empty if the test did not run
 * @param heartbeats the trace of the small messages, one per heartbeat interval
 * @param appends the trace of the messages of 1 byte to 16 KiB
 * @param capacity the MTU, large requests and bandwidth in each direction
 * @param near the load of the probing host
 * @param far the load of the remote host
 * @param notesLost the reason why the remote host's measurements did not arrive; empty if they
 *     arrived. The UDP results cannot be computed without these measurements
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
   * The MTU, large requests and bandwidth in each direction.
   *
   * @param mtuUp the largest packet from the probing host
   * @param mtuDown the largest packet to the probing host
   * @param requestUp a request of etcd's maximum size from the probing host
   * @param requestDown a request of etcd's maximum size to the probing host
   * @param bulkUp a bulk transfer from the probing host
   * @param bulkDown a bulk transfer to the probing host
   */
  public record Capacity(
      PathMtu mtuUp,
      PathMtu mtuDown,
      Transfer requestUp,
      Transfer requestDown,
      Transfer bulkUp,
      Transfer bulkDown) {}

  /**
   * Completes this record of a capacity test with the record of the same link's latency test. If
   * the capacity test failed, this record is returned unchanged.
   */
  public PathRecord withLatency(PathRecord latency) {
    if (!failure.isEmpty()) {
      return this;
    }
    return new PathRecord(
        address,
        startEpochMillis,
        elapsedNanos + latency.elapsedNanos,
        latency.failure,
        lookup,
        ports,
        latency.udp,
        latency.heartbeats,
        latency.appends,
        capacity,
        latency.near,
        latency.far,
        latency.notesLost);
  }

  /** Returns the record of a failed measurement. */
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
