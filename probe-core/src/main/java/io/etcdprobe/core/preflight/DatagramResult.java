package io.etcdprobe.core.preflight;

import io.etcdprobe.core.common.latency.LatencyProfile;

/**
 * The result of the UDP test, in which the remote host responds to each datagram.
 *
 * @param sent number of datagrams sent
 * @param received number of responses received
 * @param lostUp number of datagrams that did not arrive
 * @param lostDown number of responses that did not arrive
 * @param longestBurstNanos longest period in which all packets in one direction were lost, in
 *     nanoseconds
 * @param up statistics of the datagrams
 * @param down statistics of the responses
 * @param rtt round-trip times, excluding the remote host's processing time
 */
public record DatagramResult(
    long sent,
    long received,
    long lostUp,
    long lostDown,
    long longestBurstNanos,
    OneWay up,
    OneWay down,
    LatencyProfile rtt) {

  static DatagramResult of(PathMeasurement path) {
    OneWay up = path.udp().up();
    OneWay down = path.udp().down();
    return new DatagramResult(
        up.sent(),
        path.udp().roundTrip().count(),
        up.lost(),
        down.lost(),
        Math.max(up.longestBurstNanos(), down.longestBurstNanos()),
        up,
        down,
        path.udp().roundTrip());
  }
}
