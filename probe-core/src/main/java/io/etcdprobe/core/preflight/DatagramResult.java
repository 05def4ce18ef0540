package io.etcdprobe.core.preflight;

import io.etcdprobe.core.common.latency.LatencyProfile;

/**
 * Datagrams and their answers.
 *
 * @param sent datagrams sent
 * @param received answers received
 * @param lostUp datagrams that did not arrive
 * @param lostDown answers that did not arrive
 * @param longestBurstNanos longest time in which all were lost, either way, nanoseconds
 * @param up the datagrams
 * @param down the answers
 * @param rtt round trips, without the time that the other side took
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

  /** The larger share of datagrams lost of the two directions, 0 to 1. */
  public double lossShare() {
    return Math.max(up.lossShare(), down.lossShare());
  }
}
