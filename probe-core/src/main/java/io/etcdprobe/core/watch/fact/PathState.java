package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.sidecar.TcpConnection;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;

/**
 * The state of the network path from the local member to a peer, according to the kernel.
 *
 * <p>Linux retransmits a segment after at least 200ms and doubles that time for each further
 * attempt (tcp_input.c, TCP_RTO_MIN).
 */
public record PathState(PeerPath path, Fault fault) {

  /** What is wrong with a path. */
  public enum Fault {
    /** The peer's host acknowledges nothing. */
    CUT,
    /** Large packets are dropped and small ones pass. */
    HOLE,
    /** The peer's host acknowledges everything, but its etcd sends nothing. */
    MUTE,
    /** New connections are not accepted, while old ones work. */
    REFUSES_NEW,
    /** Packets are lost. */
    LOSES,
    /** A round trip takes a heartbeat interval or more. */
    FAR,
    /** Nothing. */
    NONE
  }

  /**
   * Retransmissions in a row that are no chance: with a tenth of all packets lost, one in 10,000.
   */
  private static final int STUCK = 3;

  /** Retransmissions in a row if nothing at all comes back. */
  private static final int UNANSWERED = 2;

  /** The shortest time that these take: 200 ms and 400 ms. */
  private static final long UNANSWERED_NANOS = 600_000_000;

  /**
   * Each of the two streams between members carries a message at least each 5/3 s, also between
   * followers (rafthttp/stream.go, ConnReadTimeout / 3).
   */
  private static final long LINK_HEARTBEAT_NANOS = 5 * Lookback.SECOND / 3;

  /** A peer is silent once a link heartbeat is half a second overdue. */
  private static final long SILENT_NANOS = LINK_HEARTBEAT_NANOS + Lookback.SECOND / 2;

  /**
   * The smallest MTU that hosts must accept (RFC 791). If less is outstanding, size is not the
   * reason.
   */
  private static final int LARGE_BYTES = 576;

  /**
   * To a peer that does not accept connections, the prober of rafthttp tries one every 4 s, for 2 s
   * each; in the second of them the request is retransmitted.
   */
  private static final int ENOUGH_DIALS = 3;

  /** Returns the paths of a member; empty unless it runs on this machine. */
  static List<PathState> of(MemberWindow member, ClusterWindow cluster) {
    return PeerPath.of(member.local().connections(), cluster.nowNanos()).stream()
        .map(path -> new PathState(path, fault(path, member, cluster)))
        .toList();
  }

  /** Returns the loss on the connections that are not stuck. */
  public PeerPath.Loss loss() {
    return path.loss(STUCK);
  }

  /** Returns the connections that are stuck on a segment that may be large. */
  public List<TcpConnection> stuckByLarge() {
    return stuckByLarge(path);
  }

  /** Returns how many readings had an unanswered connection attempt while the host was up. */
  public int unansweredDials() {
    return path.dialsInVainWhileThere(SILENT_NANOS);
  }

  /** Returns whether the path has been watched for a while, and nothing is lost or waits on it. */
  public boolean clear(long heartbeatNanos) {
    return path.watchedNanos() >= Thresholds.SHORT_WINDOW_NANOS
        && !path.open().isEmpty()
        && path.stuck(1).isEmpty()
        && loss().lost() <= Thresholds.MANY_EVENTS
        && path.roundTripNanos() < heartbeatNanos / 2;
  }

  /**
   * Returns whether the peer's host has stopped acknowledging, but not yet long enough for a cut.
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
    int refused = path.dialsInVainWhileThere(SILENT_NANOS);
    if (silent && refused == 0 && processSilent(path)) {
      return Fault.MUTE;
    }
    boolean loses = loses(path.loss(STUCK));
    if (!silent && !loses && !stuckByLarge(path).isEmpty()) {
      return Fault.HOLE;
    }
    // A member receives from its peer over connections that it opened itself. So the peer may seem
    // silent.
    if (refused >= ENOUGH_DIALS) {
      return Fault.REFUSES_NEW;
    }
    if (loses) {
      return Fault.LOSES;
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

  /** Whether data is outstanding and nothing comes back. */
  private static boolean unanswered(PeerPath path) {
    return !path.stuck(UNANSWERED).isEmpty() || path.dialsInVain();
  }

  /** The connections that are stuck with a segment that may be large. */
  private static List<TcpConnection> stuckByLarge(PeerPath path) {
    return path.stuck(STUCK).stream()
        .filter(tcp -> {
          TcpConnection.Sending first = path.atFirst(tcp).sending();
          return first.queuedBytes() / Math.max(1, first.unackedSegments()) >= LARGE_BYTES;
        })
        .toList();
  }

  /** Whether the peer's host acknowledges everything but its etcd sends nothing. */
  private static boolean processSilent(PeerPath path) {
    return path.unacknowledgedNanos() < LINK_HEARTBEAT_NANOS + Lookback.SECOND
        && path.open().stream().allMatch(tcp -> tcp.sending().timeouts() == 0);
  }
}
