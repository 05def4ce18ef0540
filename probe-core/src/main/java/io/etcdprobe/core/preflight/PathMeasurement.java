package io.etcdprobe.core.preflight;

import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.LatencyRecorder;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.timing.ElectionTiming;
import java.time.Instant;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * The measured path from one member to one address of another.
 *
 * @param from name of the member that probed
 * @param to name of the member that was probed
 * @param address the address that was probed, or the name if nothing was reached by it
 * @param start when it began, by the prober's time of day
 * @param elapsedNanos how long it took
 * @param reachability whether the name was resolved and the ports were reached
 * @param udp datagrams and their answers
 * @param tcp the two streams of messages
 * @param capacity the largest packets, large requests and bandwidth, each way
 * @param clock the other side's clock, null if it is unknown
 * @param near the prober's host
 * @param far the other host
 * @param notesLost why the other side's records are missing, empty if they are not. Without them,
 *     nothing is known of datagrams
 */
public record PathMeasurement(
    String from,
    String to,
    String address,
    Instant start,
    long elapsedNanos,
    Reachability reachability,
    UdpFigures udp,
    TcpFigures tcp,
    PathRecord.Capacity capacity,
    @Nullable ClockOffset clock,
    HostLoad near,
    HostLoad far,
    String notesLost) {

  /**
   * Datagrams and their answers.
   *
   * @param up datagrams from the prober
   * @param down answers to the prober
   * @param roundTrip round trips of the datagrams, without the time that the other side took
   */
  public record UdpFigures(OneWay up, OneWay down, LatencyProfile roundTrip) {}

  /**
   * The two streams of messages.
   *
   * @param heartbeats small messages over TCP, one each heartbeat interval
   * @param appends messages of 1 byte to 16 KiB over TCP
   * @param roundTrip from when one of the small messages was due to its answer; only of those that
   *     were answered
   */
  public record TcpFigures(
      StreamResult heartbeats, StreamResult appends, LatencyProfile roundTrip) {}

  /**
   * Whether the name was resolved and the ports were reached.
   *
   * @param failure why nothing could be measured, empty if it was measured
   * @param lookup name resolution
   * @param ports the ports that were tried; the first one is the peer port
   */
  public record Reachability(String failure, Lookup lookup, List<PortCheck> ports) {}

  /**
   * Evaluates a record.
   *
   * @param from name of the member that probed
   * @param to name of the member that was probed
   */
  public static PathMeasurement of(PathRecord path, String from, String to, ElectionTiming timing) {
    UdpTrace udp = path.udp();
    Histogram roundTrip = LatencyRecorder.emptyHistogram();
    for (int k = 0; k < udp.size(); k++) {
      long nanos = udp.roundTripNanos(k);
      if (nanos >= 0) {
        roundTrip.recordValue(Math.clamp(nanos, 1, LatencyRecorder.MAX_NANOS));
      }
    }
    return new PathMeasurement(
        from,
        to,
        path.address(),
        Instant.ofEpochMilli(path.startEpochMillis()),
        path.elapsedNanos(),
        new Reachability(path.failure(), path.lookup(), List.copyOf(path.ports())),
        new UdpFigures(OneWay.up(udp), OneWay.down(udp), LatencyProfile.of(roundTrip, 0)),
        new TcpFigures(
            StreamResult.of(path.heartbeats(), timing),
            StreamResult.of(path.appends(), timing),
            StreamResult.roundTrip(path.heartbeats())),
        path.capacity(),
        ClockOffset.of(udp),
        path.near(),
        path.far(),
        path.notesLost());
  }

  /** Whether the path was measured at all. */
  public boolean measured() {
    return reachability.failure().isEmpty();
  }

  /** Whether any datagram was answered. */
  public boolean datagramsPass() {
    return udp.roundTrip().count() > 0;
  }

  /**
   * Round trips of datagrams, or those of small messages over TCP if nothing is known of datagrams.
   */
  public LatencyProfile roundTrips() {
    return datagramsPass() ? udp.roundTrip() : tcp.roundTrip();
  }

  /** The longest wake-up delay of the prober on either side, nanoseconds. */
  public long standstillNanos() {
    return Math.max(near.standstillNanos(), far.standstillNanos());
  }

  /** Whether a host had high CPU pressure or steal time. */
  boolean hostsWereBusy() {
    return near.highPressure() || far.highPressure() || near.highSteal() || far.highSteal();
  }

  /** Whether all datagrams were answered and large requests got through. */
  boolean nothingWasLost() {
    return datagramsPass()
        && udp.up().lost() == 0
        && udp.down().lost() == 0
        && capacity.requestUp().complete()
        && capacity.requestDown().complete();
  }

  /**
   * Whether the tail of the round trips may be the prober's own: a host was busy, or the p99 of its
   * own wake-up delays is at least half of theirs. On a busy host, the threads that send and answer
   * wait longer for a processor than the one that measures these delays.
   */
  public boolean roundTripIsOurs() {
    return hostsWereBusy()
        || 2 * Math.max(near.lateP99Nanos(), far.lateP99Nanos())
            >= roundTrips().quantileNanos(0.99);
  }

  /** The prober's own delay, as text. */
  String ownDelay() {
    return "etcd-probe itself woke up to "
        + LatencyText.of(standstillNanos())
        + " late on one of the hosts"
        + (hostsWereBusy() ? ", which is short of CPU" : "");
  }
}
