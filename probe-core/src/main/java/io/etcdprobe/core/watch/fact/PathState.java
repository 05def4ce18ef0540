package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.finding.InterfaceReading;
import io.etcdprobe.core.member.Climb;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.sidecar.PeerReading;
import io.etcdprobe.core.watch.sidecar.TcpConnection;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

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
    /** New connections work again after a cut, but TCP has not retried the old ones yet. */
    BACKOFF,
    /** Large packets are dropped, but small packets get through (an MTU black hole). */
    HOLE,
    /** The peer's host acknowledges all packets, but its etcd process sends nothing. */
    MUTE,
    /** New connections are not accepted, while existing ones still work. */
    REFUSES_NEW,
    /** The link has packet loss. */
    LOSES,
    /** The link keeps losing packets, but not provably more than 1%. */
    LOSES_FEW,
    /** The link was dead for some seconds, and works again. */
    INTERRUPTED,
    /** The link carries less than the member sends. */
    NARROW,
    /** A round trip takes at least half a heartbeat interval. */
    FAR,
    /** Round trips are long for a moment, again and again. */
    SPIKES,
    /** The link has no problem. */
    NONE
  }

  /** From this fraction of lost packets, the p99 of requests includes a retransmission. */
  public static final double HARMFUL_LOSS = 0.01;

  /** From this fraction, loss delays many requests, and can silence a connection for seconds. */
  public static final double HEAVY_LOSS = 0.15;

  /** A busy peer also gets some segments twice, because it acknowledges late (RFC 8985). */
  private static final double USUAL_DUPLICATES = 0.08;

  /** The host of a paused or busy process delays its acknowledgments by 40ms and one clock tick. */
  private static final long DELAYED_ACK_NANOS = 52_000_000;

  /**
   * A request on a new TLS connection takes up to this many round trips if its response is large.
   */
  private static final int TRIPS_PER_REQUEST = 8;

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
  public static final long SILENT_NANOS = LINK_HEARTBEAT_NANOS + Lookback.SECOND / 2;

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

  /** After this many retransmissions, TCP waits over 6s for the next one. */
  private static final int BACKED_OFF = 5;

  /**
   * Returns the links from a member to its peers. The list is empty unless the member runs on this
   * machine.
   */
  static List<PathState> of(MemberWindow member, ClusterWindow cluster) {
    return PeerPath.of(member.local().connections(), cluster.nowNanos()).stream()
        .map(path -> new PathState(path, fault(path, member, cluster)))
        .toList();
  }

  /** Returns the longest time between two retransmissions of a stuck connection, or 0. */
  public long backoffNanos() {
    return path.stuck(1).stream().mapToLong(tcp -> tcp.path().resendNanos()).max().orElse(0);
  }

  /** Returns whether any peer has just acknowledged data from this member's peer port. */
  private static boolean ownPortWorks(PeerReading reading) {
    return reading.connections().stream()
        .filter(each -> !each.dialled() && each.tcp().open())
        .map(each -> each.tcp().sending())
        .anyMatch(sent -> sent.timeouts() == 0 && sent.acknowledgedAgoNanos() < SILENT_NANOS);
  }

  /** Returns whether the segments in flight are too small for any MTU to block them. */
  private static boolean small(TcpConnection tcp) {
    return tcp.sending().queuedBytes()
        < LARGE_BYTES * Math.max(1L, tcp.sending().unackedSegments());
  }

  /** Returns the loss in the direction that has more of it. */
  public PathTraffic.Loss loss() {
    return losses(path)
        .max(Comparator.comparing(PathState::harmful).thenComparingDouble(PathTraffic.Loss::share))
        .orElseThrow();
  }

  /** Returns the counts that suggest loss. Duplicates alone may only mean a busy peer. */
  private static Stream<PathTraffic.Loss> losses(PeerPath path) {
    PathTraffic traffic = path.traffic();
    List<PathTraffic.Loss> all = new ArrayList<>(List.of(traffic.outgoing(), traffic.incoming()));
    if ((path.timedOut() || traffic.incoming().lost() > 0)
        && traffic.acknowledgments().share() > USUAL_DUPLICATES) {
      all.add(traffic.acknowledgments());
    }
    return all.stream();
  }

  /** Returns whether the link loses packets, and most of them never left this node. */
  public boolean losesHere() {
    PathTraffic traffic = path.traffic();
    return (fault == Fault.LOSES || fault == Fault.LOSES_FEW)
        && loss().equals(traffic.outgoing())
        && 2 * traffic.droppedHere() > traffic.outgoing().lost();
  }

  /** Returns whether lost acknowledgments hide in which direction the packets are lost. */
  public boolean losesAcknowledgments() {
    return path.traffic().acknowledgments().share() > USUAL_DUPLICATES;
  }

  /** Returns whether the link has a sign of trouble that is no proven fault yet. */
  public boolean doubtful() {
    return (fault == Fault.NONE || fault == Fault.LOSES_FEW)
        && ((loss().lost() > Thresholds.MANY_EVENTS && loss().share() > 2 * HARMFUL_LOSS)
            || path.hasUnansweredDial()
            || path.traffic().spikeNanos() > 0
            || path.samples().reversed().stream()
                .limit(Thresholds.ENOUGH_SAMPLES)
                .flatMap(each -> each.open().stream())
                .anyMatch(tcp -> tcp.sending().timeouts() > 0)
            || (path.traffic().roundTrips().size() < 2
                && path.open().stream()
                    .anyMatch(
                        tcp -> tcp.path().roundTripNanos() > Retransmissions.RETRANSMIT_NANOS)));
  }

  /**
   * Returns whether the link's fault can make one of our own requests to the peer wait that long.
   */
  public boolean explains(long waitNanos) {
    return switch (fault) {
      case CUT, HOLE, LOSES, INTERRUPTED, REFUSES_NEW -> true;
      // After its timeout, a request starts again on a new connection.
      case FAR, NARROW ->
          harmful(loss())
              || TRIPS_PER_REQUEST * path.roundTripNanos()
                  >= Math.min(waitNanos, 2 * Lookback.SECOND);
      case SPIKES -> TRIPS_PER_REQUEST * path.traffic().spikeNanos() >= waitNanos;
      case BACKOFF, LOSES_FEW, MUTE, NONE -> false;
    };
  }

  /**
   * Returns whether the link was slow enough to explain one of our requests at the time of that
   * request, whatever its state is now. It must also have been slow before or afterward, because a
   * frozen host acknowledges late too. The times are on the monotonic clock.
   */
  boolean delayed(long startNanos, long endNanos, long heartbeatNanos) {
    long from = startNanos - Thresholds.FRESH_NANOS;
    long to = endNanos + Thresholds.FRESH_NANOS;
    // The first reading after a request still has the round trips from during it.
    long lasting =
        Math.max(median(from, startNanos), median(endNanos + Thresholds.LASTING_NANOS, to));
    return lasting >= path.leastRoundTripNanos() + farNanos(heartbeatNanos)
        && PathTraffic.roundTripsBetween(path.samples(), from, to).stream()
            .anyMatch(trip -> TRIPS_PER_REQUEST * trip >= endNanos - startNanos);
  }

  private long median(long fromNanos, long toNanos) {
    return PathTraffic.median(PathTraffic.roundTripsBetween(path.samples(), fromNanos, toNanos));
  }

  private static long farNanos(long heartbeatNanos) {
    return Math.max(heartbeatNanos / 2, DELAYED_ACK_NANOS);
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
        && path.roundTripNanos() > 0
        && path.stuck(1).isEmpty()
        && path.backlog() == null
        && (loss().lost() <= Thresholds.MANY_EVENTS
            || loss().share() < Thresholds.RETRANSMITTED_SHARE)
        && path.roundTripNanos() < heartbeatNanos / 2;
  }

  /**
   * Returns whether the peer's host has stopped acknowledging packets, but not yet for long enough
   * to count as a partition.
   */
  public boolean cutPending() {
    return fault != Fault.CUT
        && fault != Fault.BACKOFF
        && !path.stuck(UNANSWERED).isEmpty()
        && path.unacknowledgedNanos() >= UNANSWERED_NANOS;
  }

  private static Fault fault(PeerPath path, MemberWindow member, ClusterWindow cluster) {
    if (leadsToExitedProcess(path, cluster)) {
      return Fault.NONE;
    }
    PeerReading latest = Lookback.last(member.local().connections());
    InterfaceReading device = latest == null ? null : latest.device();
    if (device != null && !device.carrier() && path.unacknowledgedNanos() >= LINK_HEARTBEAT_NANOS) {
      return Fault.CUT;
    }
    long heartbeat = cluster.timing(member).heartbeatNanos();
    boolean silent = path.silentNanos() >= SILENT_NANOS;
    boolean noRoute = failsWith(ReadError.Kind.NO_ROUTE, path, cluster);
    // The peer's retransmissions still arrive, and look like acknowledgments. But if the member has
    // a leader, only the client URL may lack a route.
    if (silent && noRoute && Liveness.leaderless(member, cluster)) {
      return Fault.CUT;
    }
    boolean loses = loses(path, cluster);
    // Only a small segment rules out an MTU black hole. If a firewall blocks only our own peer
    // port, new connections to the peer work too, but then its data keeps arriving on ours.
    if (!loses
        && path.stuck(BACKED_OFF).stream().anyMatch(PathState::small)
        && Reach.peer(path.peer(), cluster).filter(Climb::connected).isPresent()
        && (silent || (latest != null && ownPortWorks(latest)))) {
      return Fault.BACKOFF;
    }
    // Heavy loss silences a connection for seconds, but the others still get packets through.
    if (((silent && path.unacknowledgedNanos() >= LINK_HEARTBEAT_NANOS) || oneWay(path))
        && (unanswered(path) || noRoute || failsWith(ReadError.Kind.NO_CONNECTION, path, cluster))
        && (!loses || path.dead())) {
      return Fault.CUT;
    }
    if (!silent
        && stuckByLarge(path).stream().anyMatch(path::deliversBeside)
        && !smallTimedOut(path)
        && smallPacketsPass(path.traffic())) {
      return Fault.HOLE;
    }
    int refused = path.unansweredDialsWhileHostIsUp(SILENT_NANOS);
    boolean interrupted = !path.interruptions().isEmpty();
    boolean explained =
        interrupted
            || losses(path).anyMatch(each -> each.lost() > 1 && each.share() >= HEAVY_LOSS)
            || (loses && path.silentNanos() < Thresholds.SUSTAINED_NANOS);
    if (silent && refused == 0 && !explained && processSilent(path)) {
      return Fault.MUTE;
    }
    PeerPath.Backlog backlog = path.backlog();
    // Data stays in the queue until it is acknowledged, so a long link has a long queue too.
    if (!loses && backlog != null && backlog.nanos() >= heartbeat + 2 * path.roundTripNanos()) {
      return Fault.NARROW;
    }
    if (far(path, farNanos(heartbeat), loses || interrupted)) {
      return Fault.FAR;
    }
    if (!interrupted && spikes(path.traffic())) {
      return Fault.SPIKES;
    }
    if (loses || interrupted) {
      return loses ? Fault.LOSES : Fault.INTERRUPTED;
    }
    // Check this even if the peer is silent. A member receives data from a peer over connections
    // that the member opens itself. So a peer that accepts no connections may also appear silent.
    if (refused >= ENOUGH_DIALS
        && path.samples().stream().allMatch(each -> each.deadNanos() < SILENT_NANOS)
        && smallPacketsPass(path.traffic())) {
      return Fault.REFUSES_NEW;
    }
    PathTraffic.Loss sent = path.traffic().outgoing();
    return sent.recurs() && sent.share() >= Thresholds.RETRANSMITTED_SHARE
        ? Fault.LOSES_FEW
        : Fault.NONE;
  }

  /**
   * Returns whether the peer's etcd has exited, so that silence says nothing about the link. Its
   * host goes silent if it reboots. After a power loss, the connections to the old process stay
   * open until their next retransmission, which can be two minutes away.
   */
  private static boolean leadsToExitedProcess(PeerPath path, ClusterWindow cluster) {
    return cluster.members().stream()
        .filter(each -> each.id().equals(path.peer()))
        .anyMatch(each ->
            path.open().isEmpty()
                ? Liveness.stopped(each)
                : Liveness.refusedWithin(each, cluster, path.unacknowledgedNanos()));
  }

  /**
   * Returns whether our own request to the peer failed in this way. That can be the only sign of a
   * cut, because TCP does not retransmit what it cannot send, as when the interface is set down.
   */
  private static boolean failsWith(ReadError.Kind kind, PeerPath path, ClusterWindow cluster) {
    return cluster.members().stream()
        .filter(each -> each.id().equals(path.peer()) && !each.raft().isEmpty())
        .map(each -> each.raft().getLast().error())
        .anyMatch(error -> error != null && error.kind() == kind);
  }

  /** A peer that gets nothing from us is not silent, because it retransmits. */
  private static boolean oneWay(PeerPath path) {
    return path.roundTripNanos() == 0
        && path.watchedNanos() >= Thresholds.FRESH_NANOS
        && path.stuck(PathTraffic.STUCK).size() > 1
        && path.stuck(1).stream().noneMatch(path::deliversBeside);
  }

  /**
   * Lost acknowledgments make many round trips look long, but not all. A full queue explains loss,
   * while distance does not.
   */
  private static boolean far(PeerPath path, long limitNanos, boolean loses) {
    List<Long> trips = path.traffic().roundTrips();
    return trips.size() > 1
        && (loses
            ? path.queues() && Collections.min(trips) >= limitNanos
            : path.roundTripNanos() >= limitNanos);
  }

  /** TCP retransmits after a sudden delay too, but then the peer gets everything, and in order. */
  private static boolean spikes(PathTraffic traffic) {
    return traffic.spikeNanos() > 0
        && traffic.spikes().size() >= Thresholds.LOSS_MOMENTS
        && traffic.incoming().lost() == 0
        && !harmful(traffic.outgoing());
  }

  /**
   * Returns whether a handshake or a small segment timed out, which no MTU explains. Clients are
   * left out, because their requests are acknowledged by responses that can be large.
   */
  private static boolean smallTimedOut(PeerPath path) {
    return path.samples().stream()
        .flatMap(each -> each.member().stream())
        .anyMatch(tcp -> tcp.sending().timeouts() > 0 && tcp.sending().queuedBytes() < LARGE_BYTES);
  }

  private static boolean smallPacketsPass(PathTraffic traffic) {
    return traffic.outgoing().sent() >= Thresholds.ENOUGH_SAMPLES
        && !harmful(traffic.outgoing())
        && traffic.outgoing().share() + traffic.acknowledgments().share() < USUAL_DUPLICATES;
  }

  private static boolean harmful(PathTraffic.Loss loss) {
    return loss.recurs() && loss.surelyOver(HARMFUL_LOSS);
  }

  /** Reordering leaves gaps too, but only loss makes a request wait for a retransmission. */
  private static boolean loses(PeerPath path, ClusterWindow cluster) {
    return harmful(path.traffic().outgoing())
        || (losses(path).anyMatch(PathState::harmful)
            && cluster.members().stream()
                .filter(each -> each.id().equals(path.peer()))
                .flatMap(peer -> Stream.of(peer.raft(), peer.metrics()))
                .flatMap(List::stream)
                .filter(
                    each -> cluster.nowNanos() - each.endNanos() <= Thresholds.EVENT_WINDOW_NANOS)
                .anyMatch(each -> each.nanos() >= Retransmissions.RETRANSMIT_NANOS));
  }

  /**
   * Returns whether data or a connection attempt is being retransmitted without any response. A
   * connection that got stuck long before the link last answered is left over from an earlier cut,
   * because TCP backs off for up to two minutes (TCP_RTO_MAX).
   */
  private static boolean unanswered(PeerPath path) {
    return path.hasUnansweredDial()
        || path.stuck(UNANSWERED).stream()
            .map(tcp -> tcp.sending().acknowledgedAgoNanos() - path.unacknowledgedNanos())
            .anyMatch(earlier -> earlier < Thresholds.WINDOW_NANOS);
  }

  /**
   * Returns the connections that are stuck on a large segment. They keep retransmitting the
   * segment, possibly because it is too large for the link.
   */
  private static List<TcpConnection> stuckByLarge(PeerPath path) {
    return path.stuck(PathTraffic.STUCK).stream()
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
