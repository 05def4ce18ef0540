package io.etcdprobe.core.preflight;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.etcdprobe.core.common.limit.Status;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The path from one member to one address of another. "Up" is the way from the member that probes,
 * "down" the way back.
 *
 * @param ends the two ends of the path
 * @param status the worst status of its checks that counts
 * @param attempt when the path was probed, and whether the member was reached
 * @param udp datagrams and their answers
 * @param tcp two streams and two large requests
 * @param mtu the largest packets that pass
 * @param bandwidthBytesPerSecond how fast a snapshot would be sent
 * @param clock the other side's clock; null if it is unknown
 * @param overFirstAddress its round trips less those of the member's first address; null for the
 *     first one, or if that is unknown
 * @param hosts the load of the two hosts
 * @param checks what was judged
 */
public record PathResult(
    @JsonUnwrapped Ends ends,
    Status status,
    @JsonUnwrapped ProbeAttempt attempt,
    DatagramResult udp,
    Connections tcp,
    Mtus mtu,
    Bandwidth bandwidthBytesPerSecond,
    @Nullable ClockOffset clock,
    @Nullable PairedDifference overFirstAddress,
    Hosts hosts,
    List<PathCheck> checks) {

  /**
   * The two ends of the path.
   *
   * @param from the member that probed
   * @param to the member that was probed
   * @param address the address that was probed, or the name if nothing was reached by it
   * @param index which of the member's addresses it is, from 0
   */
  public record Ends(String from, String to, String address, int index) {}

  /**
   * When the path was probed, and whether the member was reached.
   *
   * @param start when it began, UTC
   * @param elapsedNanos how long it took, nanoseconds
   * @param failure why nothing could be measured; null if it was measured
   * @param names name resolution
   * @param ports the ports that were tried; the first one is the peer port
   */
  public record ProbeAttempt(
      Instant start,
      long elapsedNanos,
      @Nullable String failure,
      Names names,
      List<PortCheck> ports) {

    /** Copies the list. */
    public ProbeAttempt {
      ports = List.copyOf(ports);
    }
  }

  /**
   * Name resolution of the probed member.
   *
   * @param name what was looked up; null if the member was given by its address
   * @param forwardNanos from name to address, nanoseconds; null if not looked up
   * @param reverseNanos from address to names, nanoseconds; null if not looked up or not ended in
   *     time
   */
  public record Names(
      @Nullable String name, @Nullable Long forwardNanos, @Nullable Long reverseNanos) {}

  /**
   * TCP connections with the traffic of etcd's members.
   *
   * @param heartbeats small messages, one each heartbeat interval
   * @param appends messages of 1 byte to 16 KiB
   * @param requestUp a request of etcd's largest size
   * @param requestDown the same on the way back
   */
  public record Connections(
      StreamResult heartbeats, StreamResult appends, Request requestUp, Request requestDown) {}

  /**
   * A large request.
   *
   * @param bytes how many arrived
   * @param elapsedNanos how long it took, nanoseconds; null if it was not complete
   * @param complete whether all arrived in time
   * @param intact whether what arrived is what was sent; null if it was not complete
   */
  public record Request(
      long bytes, @Nullable Long elapsedNanos, boolean complete, @Nullable Boolean intact) {

    private static Request of(Transfer transfer) {
      boolean complete = transfer.complete();
      return new Request(
          transfer.bytes(),
          complete ? (Long) transfer.nanos() : null,
          complete,
          complete ? (Boolean) transfer.intact() : null);
    }
  }

  /**
   * The largest packets each way.
   *
   * @param up from the member that probes
   * @param down to it
   */
  public record Mtus(PathMtu up, PathMtu down) {}

  /**
   * Bytes a second over one connection.
   *
   * @param up from the member that probes; null if it was not measured
   * @param down to it; null if it was not measured
   */
  public record Bandwidth(@Nullable Double up, @Nullable Double down) {

    private static @Nullable Double of(Transfer bulk) {
      return bulk.nanos() == 0 ? null : (Double) bulk.bytesPerSecond();
    }
  }

  /**
   * The load of the two hosts.
   *
   * @param from the host that probed
   * @param to the other one
   */
  public record Hosts(HostLoad from, HostLoad to) {}

  /** Copies the list. */
  public PathResult {
    checks = List.copyOf(checks);
  }

  static PathResult of(PairReport pair) {
    PathMeasurement path = pair.path();
    return new PathResult(
        new Ends(path.from(), path.to(), path.address(), pair.index()),
        pair.status(),
        new ProbeAttempt(
            path.start(),
            path.elapsedNanos(),
            known(path.reachability().failure()),
            new Names(
                known(path.reachability().lookup().name()),
                known(path.reachability().lookup().forwardNanos()),
                known(path.reachability().lookup().reverseNanos())),
            path.reachability().ports()),
        DatagramResult.of(path),
        new Connections(
            path.tcp().heartbeats(),
            path.tcp().appends(),
            Request.of(path.capacity().requestUp()),
            Request.of(path.capacity().requestDown())),
        new Mtus(path.capacity().mtuUp(), path.capacity().mtuDown()),
        new Bandwidth(
            Bandwidth.of(path.capacity().bulkUp()), Bandwidth.of(path.capacity().bulkDown())),
        path.clock(),
        pair.overFirst(),
        new Hosts(path.near(), path.far()),
        pair.checks());
  }

  private static @Nullable String known(String text) {
    return text.isEmpty() ? null : text;
  }

  private static @Nullable Long known(long figure) {
    return figure < 0 ? null : (Long) figure;
  }

  /** Whether the path was measured at all. */
  public boolean measured() {
    return attempt.failure() == null;
  }

  /** The member, and the address too if it is not its first one. */
  public String target() {
    return ends.index() > 0 ? ends.to() + " (" + ends.address() + ")" : ends.to();
  }

  /** The 99th percentile of the round trip, nanoseconds; null if no datagram came back. */
  public @Nullable Long p99Nanos() {
    return udp.rtt().isEmpty() ? null : (Long) udp.rtt().quantileNanos(0.99);
  }

  /** The checks that did not pass. */
  public List<PathCheck> open() {
    return checks.stream().filter(check -> check.status() != Status.OK).toList();
  }
}
