package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.sidecar.TcpConnection;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;

/**
 * The state of the network link from the local member to a peer, according to the kernel.
 *
 * <p>Linux retransmits a segment after at least 200ms and doubles that timeout for each further
 * attempt (tcp_input.c, TCP_RTO_MIN).
 */
public record PathState(PeerPath path, Fault fault) {

  /** The type of problem on a link. */
  public enum Fault {
    /** The peer's host acknowledges no packets. */
    CUT,
    /** Large packets are dropped, but small packets get through (an MTU black hole). */
    HOLE,
    /** The peer's host acknowledges all packets, but its etcd process sends nothing. */
    MUTE,
    /** New connections are not accepted, while existing ones still work. */
    REFUSES_NEW,
    /** The link has packet loss. */
    LOSES,
    /** The link carries less than the member sends. */
    NARROW,
    /** A round trip takes at least one heartbeat interval. */
    FAR,
    /** The link has no problem. */
    NONE
  }

  /**
   * A connection is stuck after this many consecutive retransmissions. Even at 10% packet loss,
   * this happens by chance only once in 10,000 segments.
   */
  private static final int STUCK = 3;

  /**
   * A link counts as dead after this many consecutive retransmissions if nothing at all is received
   * from the peer.
   */
  private static final int UNANSWERED = 2;

  /**
   * The minimum time until TCP has retransmitted a packet twice. TCP waits 200ms before the first
   * retransmission and 400ms more before the second.
   */
  private static final long UNANSWERED_NANOS = 600_000_000;

  /**
   * Each of the two streams between members carries a message at least every 5/3 seconds, even
   * between followers (rafthttp/stream.go, ConnReadTimeout / 3).
   */
  private static final long LINK_HEARTBEAT_NANOS = 5 * Lookback.SECOND / 3;

  /**
   * A peer counts as silent when its keepalive message is 500ms overdue. etcd sends these messages
   * on each peer stream.
   */
  private static final long SILENT_NANOS = LINK_HEARTBEAT_NANOS + Lookback.SECOND / 2;

  /**
   * The packet size that every host must accept (RFC 791). A smaller segment cannot be stuck
   * because of its size.
   */
  private static final int LARGE_BYTES = 576;

  /**
   * A peer is assumed to accept no new connections after this many polls have shown an unanswered
   * connection attempt. The attempts come from etcd's rafthttp prober. It tries to connect to such
   * a peer every 4s and waits for 2s. The SYN is retransmitted after the first second.
   */
  private static final int ENOUGH_DIALS = 3;

  /**
   * Returns the links from a member to its peers. The list is empty unless the member runs on this
   * machine.
   */
  static List<PathState> of(MemberWindow member, ClusterWindow cluster) {
    return PeerPath.of(member.local().connections(), cluster.nowNanos()).stream()
        .map(path -> new PathState(path, fault(path, member, cluster)))
        .toList();
  }

  /** Returns the packet loss on the connections that are not stuck. */
  public PeerPath.Loss loss() {
    return path.loss(STUCK);
  }

  /**
   * Returns the connections that are stuck on a large segment. They keep retransmitting the
   * segment, possibly because it is too large for the link.
   */
  public List<TcpConnection> stuckByLarge() {
    return stuckByLarge(path);
  }

  /**
   * Returns the number of polls in which a connection attempt had no response although the peer's
   * host was up.
   */
  public int unansweredDials() {
    return path.unansweredDialsWhileHostIsUp(SILENT_NANOS);
  }

  /**
   * Returns whether the link has been watched for a while and shows no significant loss or delay.
   */
  public boolean clear(long heartbeatNanos) {
    return path.watchedNanos() >= Thresholds.SHORT_WINDOW_NANOS
        && !path.open().isEmpty()
        && path.stuck(1).isEmpty()
        && path.backlog() == null
        && loss().lost() <= Thresholds.MANY_EVENTS
        && path.roundTripNanos() < heartbeatNanos / 2;
  }

  /**
   * Returns whether the peer's host has stopped acknowledging packets, but not yet for long enough
   * to count as a partition.
   */
  boolean cutPending() {
    return fault != Fault.CUT
        && !path.stuck(UNANSWERED).isEmpty()
        && path.unacknowledgedNanos() >= UNANSWERED_NANOS;
  }

  private static Fault fault(PeerPath path, MemberWindow member, ClusterWindow cluster) {
    boolean silent = path.silentNanos() >= SILENT_NANOS;
    if (silent && path.unacknowledgedNanos() >= LINK_HEARTBEAT_NANOS && unanswered(path)) {
      return Fault.CUT;
    }
    int refused = path.unansweredDialsWhileHostIsUp(SILENT_NANOS);
    if (silent && refused == 0 && processSilent(path)) {
      return Fault.MUTE;
    }
    boolean loses = loses(path.loss(STUCK));
    if (!silent && !loses && !stuckByLarge(path).isEmpty()) {
      return Fault.HOLE;
    }
    // Check this even if the peer is silent. A member receives data from a peer over connections
    // that the member opens itself. So a peer that accepts no connections may also appear silent.
    if (refused >= ENOUGH_DIALS) {
      return Fault.REFUSES_NEW;
    }
    if (loses) {
      return Fault.LOSES;
    }
    PeerPath.Backlog backlog = path.backlog();
    // Data stays in the queue until it is acknowledged, so a long link has a long queue too.
    if (backlog != null
        && backlog.nanos() >= cluster.timing(member).heartbeatNanos() + 2 * path.roundTripNanos()) {
      return Fault.NARROW;
    }
    return path.roundTripNanos() >= cluster.timing(member).heartbeatNanos()
        ? Fault.FAR
        : Fault.NONE;
  }

  private static boolean loses(PeerPath.Loss loss) {
    return loss.lost() > Thresholds.MANY_EVENTS
        && loss.moments() >= Thresholds.MANY_EVENTS
        && loss.share() >= Thresholds.RETRANSMITTED_SHARE;
  }

  /** Returns whether data or a connection attempt is being retransmitted without any response. */
  private static boolean unanswered(PeerPath path) {
    return !path.stuck(UNANSWERED).isEmpty() || path.hasUnansweredDial();
  }

  /**
   * Returns the connections that are stuck on a large segment. They keep retransmitting the
   * segment, possibly because it is too large for the link.
   */
  private static List<TcpConnection> stuckByLarge(PeerPath path) {
    return path.stuck(STUCK).stream()
        .filter(tcp -> {
          TcpConnection.Sending first = path.atFirst(tcp).sending();
          return first.queuedBytes() / Math.max(1, first.unackedSegments()) >= LARGE_BYTES;
        })
        .toList();
  }

  /**
   * Returns whether the peer's host still acknowledges all packets, which means that only its etcd
   * process is silent.
   */
  private static boolean processSilent(PeerPath path) {
    return path.unacknowledgedNanos() < LINK_HEARTBEAT_NANOS + Lookback.SECOND
        && path.open().stream().allMatch(tcp -> tcp.sending().timeouts() == 0);
  }
}
