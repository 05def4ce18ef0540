package io.etcdprobe.watch.preflight.wire;

import io.etcdprobe.core.preflight.HostLoad;
import io.etcdprobe.core.preflight.PathRecord;
import io.etcdprobe.core.preflight.Ticks;
import java.util.List;

/** The messages between two authenticated sides. */
public sealed interface Message {

  /** Requests {@link Identity}. */
  record Identify() implements Message {}

  /**
   * Identifies a listener.
   *
   * @param version version of the program
   * @param hostName the host's own name
   */
  record Identity(String version, String hostName) implements Message {}

  /**
   * Makes a listener probe another one.
   *
   * @param hosts names or addresses of the other one, all of them probed in one schedule
   * @param ports the ports to try; the first one is the peer port
   * @param durationNanos how long datagrams and messages are sent
   * @param datagramNanos time between two datagrams
   * @param heartbeatNanos time between two small messages
   * @param bulkNanos how long bulk data is sent each way; 0 for none
   */
  record Probe(
      List<String> hosts,
      List<Integer> ports,
      long durationNanos,
      long datagramNanos,
      long heartbeatNanos,
      long bulkNanos)
      implements Message {}

  /** The prober's current step, sent once a second. */
  record Step(String text) implements Message {}

  /** A prober's records, one for each address. */
  record Records(List<PathRecord> paths) implements Message {}

  /** A request was refused. */
  record Refused(String reason) implements Message {}

  /**
   * Requests a session that answers datagrams until {@link EndSession}.
   *
   * @param datagrams how many
   * @param nanos how long they are sent, at most
   */
  record OpenSession(int datagrams, long nanos) implements Message {}

  /**
   * Datagrams are expected now.
   *
   * @param session they must carry this number
   * @param mtu of the interface with the address that was called
   */
  record SessionOpened(long session, int mtu) implements Message {}

  /** Requests {@link SessionRecord} and ends the session. */
  record EndSession() implements Message {}

  /**
   * The received datagrams. Ticks are nanoseconds since the session began, 0 for never.
   *
   * @param startEpochNanos when the session began, by this side's time of day
   * @param taken when each datagram arrived
   * @param answered when each answer was sent
   * @param duplicates arrivals beyond the first
   * @param reordered arrivals after one with a higher number
   * @param corrupted arrivals with another content than was sent
   * @param host this host's load during the session
   */
  record SessionRecord(
      long startEpochNanos,
      Ticks taken,
      Ticks answered,
      long duplicates,
      long reordered,
      long corrupted,
      HostLoad host)
      implements Message {}

  /** Requests answers to raw messages on this connection until it is closed. */
  record Echo() implements Message {}

  /** Announces raw bulk data on this connection. */
  record ReceiveBulk() implements Message {}

  /**
   * The received bulk data.
   *
   * @param bytes how many bytes
   * @param nanos from the first to the last
   * @param intact whether the checksum is right
   */
  record BulkReceived(long bytes, long nanos, boolean intact) implements Message {}

  /**
   * Requests raw bulk data on this connection.
   *
   * @param bytes most bytes
   * @param nanos longest time
   */
  record SendBulk(long bytes, long nanos) implements Message {}

  /** The other side can go on. */
  record Ready() implements Message {}
}
