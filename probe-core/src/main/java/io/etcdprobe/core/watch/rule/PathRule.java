package io.etcdprobe.core.watch.rule;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.sidecar.TcpConnection;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.FigureText;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.core.watch.window.PeerPath;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The paths from the local member to its peers, by the kernel's figures of its connections. etcd
 * itself reports little, and late: from 3.5.0 to 3.7.1 its peer connections have no timeouts, so a
 * peer that is cut off is noticed after minutes, and a path that drops large packets is not noticed
 * at all (see docs/decisions/0025-peer-connections.md).
 *
 * <p>Linux sends a segment again when its time has run out (at least 200 ms, twice as long each
 * time: tcp_input.c, TCP_RTO_MIN), so three times in a row are 1.4 s and more.
 */
final class PathRule implements Rule {

  /**
   * Retransmissions in a row that are no chance: with a tenth of all packets lost, one in 10,000.
   */
  static final int STUCK = 3;

  /** Retransmissions in a row if nothing at all comes back. */
  private static final int UNANSWERED = 2;

  /** The shortest time that these take: 200 ms and 400 ms. */
  private static final long UNANSWERED_NANOS = 600_000_000;

  /**
   * Each of the two streams between members carries a message at least each 5/3 s, also between
   * followers (rafthttp/stream.go, ConnReadTimeout / 3).
   */
  private static final long LINK_HEARTBEAT_NANOS = 5 * Lookback.SECOND / 3;

  private static final long SILENT_NANOS = LINK_HEARTBEAT_NANOS + Lookback.SECOND / 2;

  /**
   * The smallest MTU that hosts must accept (RFC 791). If less is outstanding, size is not the
   * reason.
   */
  private static final int LARGE_BYTES = 576;

  private static final int ENOUGH_RESENT = 5;
  private static final int ENOUGH_MOMENTS = 4;

  /** Below this share, TCP recovers the loss before a heartbeat is late. */
  private static final double MUCH_RESENT = 0.005;

  /**
   * To a peer that does not accept connections, the prober of rafthttp tries one every 4 s, for 2 s
   * each; in the second of them the request is retransmitted.
   */
  private static final int ENOUGH_DIALS = 3;

  /** Shortest observation before a path counts as healthy. */
  private static final long ENOUGH_WATCHED_NANOS = 8 * Lookback.SECOND;

  private static final String SOCKETS = "NETLINK_SOCK_DIAG";

  private enum Trouble {
    CUT,
    HOLE,
    MUTE,
    REFUSES_NEW,
    LOSES,
    FAR,
    NONE
  }

  /**
   * One faulty path, or all paths of a member with the same fault.
   *
   * @param named the member with the finding
   * @param from the local member
   * @param to its peer, or all of them
   * @param path the one to take the figures from
   */
  private record Faulty(String named, String from, String to, PeerPath path, Severity severity) {

    Suspicion suspicion(Cause cause) {
      return Suspicion.of(named, cause, severity).asMeasured();
    }
  }

  @Override
  public List<Suspicion> suspect(ClusterWindow cluster) {
    List<Suspicion> suspicions = new ArrayList<>();
    for (MemberWindow member : cluster.members()) {
      Map<Trouble, List<PeerPath>> troubles = new EnumMap<>(Trouble.class);
      for (PeerPath path : member.local().paths(cluster.nowNanos())) {
        troubles
            .computeIfAbsent(error(path, member, cluster), absent -> new ArrayList<>())
            .add(path);
      }
      troubles.remove(Trouble.NONE);
      troubles.forEach(
          (error, bad) ->
              faulty(bad, member, cluster)
                  .forEach(faulty -> suspicions.add(suspicion(error, faulty, member, cluster))));
    }
    return suspicions;
  }

  /** The member itself if all its paths have the fault; else each peer. */
  private static List<Faulty> faulty(
      List<PeerPath> bad, MemberWindow member, ClusterWindow cluster) {
    if (bad.size() == 1 || bad.size() < member.local().paths(cluster.nowNanos()).size()) {
      return bad.stream()
          .map(
              path -> {
                String peer = cluster.displayName(path.peer());
                return new Faulty(peer, member.name(), peer, path, Severity.WARNING);
              })
          .toList();
    }
    boolean noQuorum = cluster.leads(member) && cluster.voters() - bad.size() < cluster.quorum();
    return List.of(
        new Faulty(
            member.name(),
            member.name(),
            names(bad, cluster),
            bad.getFirst(),
            noQuorum ? Severity.CRITICAL : Severity.WARNING));
  }

  private static Trouble error(PeerPath path, MemberWindow member, ClusterWindow cluster) {
    boolean silent = path.silentNanos() >= SILENT_NANOS;
    if (silent && path.unacknowledgedNanos() >= LINK_HEARTBEAT_NANOS && unanswered(path)) {
      return Trouble.CUT;
    }
    int refused = path.dialsInVainWhileThere(SILENT_NANOS);
    if (silent && refused == 0 && processSilent(path)) {
      return Trouble.MUTE;
    }
    boolean loses = loses(path.loss(STUCK));
    if (!silent && !loses && !stuckByLarge(path).isEmpty()) {
      return Trouble.HOLE;
    }
    // A member receives from its peer over connections that it opened itself. So the peer may seem
    // silent.
    if (refused >= ENOUGH_DIALS) {
      return Trouble.REFUSES_NEW;
    }
    if (loses) {
      return Trouble.LOSES;
    }
    return path.roundTripNanos() >= cluster.timing(member).heartbeatNanos()
        ? Trouble.FAR
        : Trouble.NONE;
  }

  /**
   * Whether a member's host has stopped acknowledging data, but not for long enough to report a
   * cut. The probe's own requests time out sooner, and look like a paused process. The host of a
   * paused process goes on acknowledging.
   */
  static boolean cutPending(MemberWindow member, ClusterWindow cluster) {
    for (MemberWindow local : cluster.members()) {
      for (PeerPath path : local.local().paths(cluster.nowNanos())) {
        if (path.peer().equals(member.id())
            && !path.stuck(UNANSWERED).isEmpty()
            && path.unacknowledgedNanos() >= UNANSWERED_NANOS
            && error(path, local, cluster) != Trouble.CUT) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean loses(PeerPath.Loss loss) {
    return loss.resent() >= ENOUGH_RESENT
        && loss.moments() >= ENOUGH_MOMENTS
        && loss.share() >= MUCH_RESENT;
  }

  /** Whether data is outstanding and nothing comes back. */
  private static boolean unanswered(PeerPath path) {
    return !path.stuck(UNANSWERED).isEmpty() || path.dialsInVain();
  }

  /** The connections that are stuck with a segment that may be large. */
  private static List<TcpConnection> stuckByLarge(PeerPath path) {
    return path.stuck(STUCK).stream()
        .filter(
            tcp -> {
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

  /**
   * Whether the path between two members is healthy according to the kernel: nothing is lost,
   * nothing waits.
   */
  static boolean clear(MemberWindow one, MemberWindow other, ClusterWindow cluster) {
    List<PeerPath> paths = PeerPath.between(one, other, cluster);
    return !paths.isEmpty()
        && paths.stream()
            .allMatch(
                path ->
                    path.watchedNanos() >= ENOUGH_WATCHED_NANOS
                        && !path.open().isEmpty()
                        && path.stuck(1).isEmpty()
                        && path.loss(STUCK).resent() < ENOUGH_RESENT
                        && path.roundTripNanos() < cluster.timing(one).heartbeatNanos() / 2);
  }

  /** The kernel's round trip between two members, nanoseconds; 0 if unknown. */
  static long roundTripNanos(MemberWindow one, MemberWindow other, ClusterWindow cluster) {
    return PeerPath.between(one, other, cluster).stream()
        .mapToLong(PeerPath::roundTripNanos)
        .max()
        .orElse(0);
  }

  private static Suspicion suspicion(
      Trouble error, Faulty faulty, MemberWindow member, ClusterWindow cluster) {
    return switch (error) {
      case CUT -> cut(faulty);
      case HOLE -> hole(faulty);
      case MUTE -> processSilent(faulty);
      case REFUSES_NEW -> refusesNew(faulty);
      case LOSES -> loses(faulty);
      case FAR -> {
        Suspicion far = far(faulty, FigureText.assumed(member, cluster));
        boolean surely =
            faulty.path.roundTripNanos() >= cluster.knownTiming(member).surelyHeartbeatNanos();
        yield surely ? far : far.withSeverity(Severity.WARNING);
      }
      case NONE -> throw new IllegalArgumentException("no trouble");
    };
  }

  private static Suspicion cut(Faulty faulty) {
    Suspicion suspicion = faulty.suspicion(Cause.NETWORK_PARTITION);
    List<String> since = new ArrayList<>();
    long silent = faulty.path.silentNanos();
    if (silent != Long.MAX_VALUE) {
      since.add("no data for " + FigureText.nanos(silent));
      suspicion = suspicion.evidence("peer_silent_seconds", silent / 1e9, SOCKETS);
    }
    long unacknowledged = faulty.path.unacknowledgedNanos();
    if (unacknowledged != Long.MAX_VALUE) {
      since.add("no acknowledgement for " + FigureText.nanos(unacknowledged));
      suspicion = suspicion.evidence("peer_unacknowledged_seconds", unacknowledged / 1e9, SOCKETS);
    }
    if (since.isEmpty()) {
      since.add("no connection is left, and requests for new ones are not answered");
    }
    return suspicion
        .text(
            ("the kernel of %s gets nothing back from %s: %s; the path is cut or the other host is"
                    + " down")
                .formatted(faulty.from, faulty.to, String.join(", ", since)))
        .evidence("peer_timeouts_in_a_row", timeouts(faulty.path.stuck(1)), SOCKETS);
  }

  private static Suspicion hole(Faulty faulty) {
    List<TcpConnection> stuck = stuckByLarge(faulty.path);
    int segment = stuck.stream().mapToInt(tcp -> tcp.path().segmentBytes()).max().orElse(0);
    int mtu = stuck.stream().mapToInt(tcp -> tcp.path().mtuBytes()).max().orElse(0);
    long queued = stuck.stream().mapToLong(tcp -> tcp.sending().queuedBytes()).sum();
    return faulty
        .suspicion(Cause.NETWORK_MTU)
        .text(
            ("large packets from %s to %s vanish: a segment of up to %s bytes (a packet of %s) was"
                    + " sent again %s times without an acknowledgement and holds up %s, while small"
                    + " ones pass with a round trip of %s")
                .formatted(
                    faulty.from,
                    faulty.to,
                    segment,
                    mtu,
                    timeouts(stuck),
                    FigureText.bytes(queued),
                    FigureText.nanos(faulty.path.roundTripNanos())))
        .evidence("peer_timeouts_in_a_row", timeouts(stuck), SOCKETS)
        .evidence("peer_queued_bytes", queued, SOCKETS)
        .evidence("peer_segment_bytes", segment, SOCKETS)
        .evidence("peer_path_mtu_bytes", mtu, SOCKETS)
        .evidence("peer_round_trip_seconds", faulty.path.roundTripNanos() / 1e9, SOCKETS)
        .advice(
            ("on the host of %s, 'sysctl -w net.ipv4.tcp_mtu_probing=1' lets the kernel find a size"
                 + " that passes, also for what hangs now; then give the interfaces the path's MTU"
                 + " (etcd-probe preflight finds it)")
                .formatted(faulty.from))
        .after(2 * Lookback.SECOND);
  }

  private static Suspicion processSilent(Faulty faulty) {
    return faulty
        .suspicion(Cause.CPU_STARVED)
        .text(
            ("the host of %s acknowledges all that %s sends, but its etcd has sent nothing for %s,"
                 + " not even the periodic messages of its streams: the process is paused, the path"
                 + " is healthy")
                .formatted(faulty.to, faulty.from, FigureText.nanos(faulty.path.silentNanos())))
        .evidence("peer_silent_seconds", faulty.path.silentNanos() / 1e9, SOCKETS)
        .evidence("peer_unacknowledged_seconds", faulty.path.unacknowledgedNanos() / 1e9, SOCKETS)
        .after(Lookback.SECOND);
  }

  private static Suspicion refusesNew(Faulty faulty) {
    return faulty
        .suspicion(Cause.NETWORK_LOSS)
        .text(
            ("requests of %s for new connections to %s get no answer, while the connections that"
                    + " exist go on: a full table of connections (conntrack) or a firewall on the"
                    + " path")
                .formatted(faulty.from, faulty.to))
        .evidence("peer_unanswered_dials", faulty.path.dialsInVainWhileThere(SILENT_NANOS), SOCKETS)
        .evidence("peer_silent_seconds", faulty.path.silentNanos() / 1e9, SOCKETS)
        .advice(
            "compare nf_conntrack_count with nf_conntrack_max on both hosts and on what is between"
                + " them; check the firewall's rules for the peer port")
        .after(Lookback.SECOND);
  }

  private static Suspicion loses(Faulty faulty) {
    PeerPath.Loss loss = faulty.path.loss(STUCK);
    return faulty
        .suspicion(Cause.NETWORK_LOSS)
        .text(
            ("the kernel of %s sent %s of %s segments to %s again: they or their acknowledgements"
                    + " were lost")
                .formatted(faulty.from, loss.resent(), loss.sent(), faulty.to))
        .evidence("peer_resent_segments", loss.resent(), SOCKETS)
        .evidence("peer_sent_segments", loss.sent(), SOCKETS)
        .evidence("peer_round_trip_seconds", faulty.path.roundTripNanos() / 1e9, SOCKETS)
        .after(Lookback.SECOND);
  }

  private static Suspicion far(Faulty faulty, String assumed) {
    return faulty
        .suspicion(Cause.NETWORK_SLOW)
        .text(
            ("a round trip from %s to %s takes %s by the kernel's account, as long as a heartbeat"
                    + " interval%s")
                .formatted(
                    faulty.from,
                    faulty.to,
                    FigureText.nanos(faulty.path.roundTripNanos()),
                    assumed))
        .evidence("peer_round_trip_seconds", faulty.path.roundTripNanos() / 1e9, SOCKETS)
        .advice(
            "find what fills the path (a snapshot, a backup, a slow link); if it cannot be shorter,"
                + " give the cluster a longer heartbeat interval and election timeout")
        .after(3 * Lookback.SECOND);
  }

  private static int timeouts(List<TcpConnection> connections) {
    return connections.stream().mapToInt(tcp -> tcp.sending().timeouts()).max().orElse(0);
  }

  private static String names(List<PeerPath> paths, ClusterWindow cluster) {
    List<String> names =
        paths.stream().map(path -> cluster.displayName(path.peer())).sorted().toList();
    return names.size() == 1
        ? names.getFirst()
        : String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
  }
}
