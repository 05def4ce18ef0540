package io.etcdprobe.core.watch.rule.network;

import io.etcdprobe.core.common.latency.FigureText;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.MemberFacts;
import io.etcdprobe.core.watch.fact.PathState;
import io.etcdprobe.core.watch.fact.PeerPath;
import io.etcdprobe.core.watch.fact.TimingText;
import io.etcdprobe.core.watch.rule.Rule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.sidecar.TcpConnection;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.List;

/**
 * The paths from the local member to its peers, by the kernel's figures of its connections. etcd
 * itself reports little, and late: from 3.5.0 to 3.7.1 its peer connections have no timeouts, so a
 * peer that is cut off is noticed after minutes, and a path that drops large packets is not noticed
 * at all (see docs/decisions/0025-peer-connections.md).
 */
public final class PathRule implements Rule {

  private static final String SOCKETS = "NETLINK_SOCK_DIAG";

  /**
   * One faulty path, or all paths of a member with the same fault.
   *
   * @param named the member with the finding
   * @param from the local member
   * @param to its peer, or all of them
   * @param state the one to take the figures from
   */
  private record Faulty(String named, String from, String to, PathState state, Severity severity) {

    PeerPath path() {
      return state.path();
    }

    Suspicion suspicion(Cause cause) {
      return Suspicion.of(named, cause, severity).asMeasured();
    }
  }

  @Override
  public List<Suspicion> suspect(Facts facts) {
    List<Suspicion> suspicions = new ArrayList<>();
    for (MemberFacts local : facts.members()) {
      for (PathState.Fault fault : PathState.Fault.values()) {
        List<PathState> bad =
            local.paths().stream().filter(state -> state.fault() == fault).toList();
        if (fault != PathState.Fault.NONE && !bad.isEmpty()) {
          faulty(bad, local, facts.window())
              .forEach(faulty -> suspicions.add(suspicion(faulty, local.member(), facts.window())));
        }
      }
    }
    return suspicions;
  }

  /** Blames the member itself if all of its several paths have the fault, and else each peer. */
  private static List<Faulty> faulty(
      List<PathState> bad, MemberFacts local, ClusterWindow cluster) {
    MemberWindow member = local.member();
    if (bad.size() == 1 || bad.size() < local.paths().size()) {
      return bad.stream()
          .map(state -> {
            String peer = cluster.displayName(state.path().peer());
            return new Faulty(peer, member.name(), peer, state, Severity.WARNING);
          })
          .toList();
    }
    List<String> names =
        bad.stream().map(state -> cluster.displayName(state.path().peer())).sorted().toList();
    String peers =
        String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
    // TCP replaces lost segments, so a leader with lossy paths still reaches its quorum.
    boolean noQuorum =
        bad.getFirst().fault() != PathState.Fault.LOSES
            && cluster.leads(member)
            && cluster.voters() - bad.size() < cluster.quorum();
    return List.of(
        new Faulty(
            member.name(),
            member.name(),
            peers,
            bad.getFirst(),
            noQuorum ? Severity.CRITICAL : Severity.WARNING));
  }

  private static Suspicion suspicion(Faulty faulty, MemberWindow member, ClusterWindow cluster) {
    return switch (faulty.state.fault()) {
      case CUT -> cut(faulty);
      case HOLE -> hole(faulty);
      case MUTE -> mute(faulty);
      case REFUSES_NEW -> refusesNew(faulty);
      case LOSES -> lossy(faulty);
      case FAR -> {
        Suspicion far = far(faulty, TimingText.assumed(member, cluster));
        boolean surely =
            faulty.path().roundTripNanos() >= cluster.knownTiming(member).surelyHeartbeatNanos();
        yield surely ? far : far.withSeverity(Severity.WARNING);
      }
      case NONE -> throw new IllegalArgumentException("no trouble");
    };
  }

  private static Suspicion cut(Faulty faulty) {
    Suspicion suspicion = faulty.suspicion(Cause.NETWORK_PARTITION);
    List<String> since = new ArrayList<>();
    long silent = faulty.path().silentNanos();
    if (silent != Long.MAX_VALUE) {
      since.add("no data for " + FigureText.nanos(silent));
      suspicion = suspicion.evidence("peer_silent_seconds", silent / 1e9, SOCKETS);
    }
    long unacknowledged = faulty.path().unacknowledgedNanos();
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
        .evidence("peer_timeouts_in_a_row", timeouts(faulty.path().stuck(1)), SOCKETS);
  }

  private static Suspicion hole(Faulty faulty) {
    List<TcpConnection> stuck = faulty.state.stuckByLarge();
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
                    FigureText.nanos(faulty.path().roundTripNanos())))
        .evidence("peer_timeouts_in_a_row", timeouts(stuck), SOCKETS)
        .evidence("peer_queued_bytes", queued, SOCKETS)
        .evidence("peer_segment_bytes", segment, SOCKETS)
        .evidence("peer_path_mtu_bytes", mtu, SOCKETS)
        .evidence("peer_round_trip_seconds", faulty.path().roundTripNanos() / 1e9, SOCKETS)
        .advice(
            ("on the host of %s, 'sysctl -w net.ipv4.tcp_mtu_probing=1' lets the kernel find a size"
                 + " that passes, also for what hangs now; then give the interfaces the path's MTU"
                 + " (etcd-probe preflight finds it)")
                .formatted(faulty.from))
        .after(Thresholds.LASTING_NANOS);
  }

  private static Suspicion mute(Faulty faulty) {
    return faulty
        .suspicion(Cause.CPU_STARVED)
        .text(
            ("the host of %s acknowledges all that %s sends, but its etcd has sent nothing for %s,"
                 + " not even the periodic messages of its streams: the process is paused, the path"
                 + " is healthy")
                .formatted(faulty.to, faulty.from, FigureText.nanos(faulty.path().silentNanos())))
        .evidence("peer_silent_seconds", faulty.path().silentNanos() / 1e9, SOCKETS)
        .evidence("peer_unacknowledged_seconds", faulty.path().unacknowledgedNanos() / 1e9, SOCKETS)
        .after(Thresholds.CONFIRM_NANOS);
  }

  private static Suspicion refusesNew(Faulty faulty) {
    return faulty
        .suspicion(Cause.NETWORK_LOSS)
        .text(
            ("requests of %s for new connections to %s get no answer, while the connections that"
                    + " exist go on: a full table of connections (conntrack) or a firewall on the"
                    + " path")
                .formatted(faulty.from, faulty.to))
        .evidence("peer_unanswered_dials", faulty.state.unansweredDials(), SOCKETS)
        .evidence("peer_silent_seconds", faulty.path().silentNanos() / 1e9, SOCKETS)
        .advice(
            "compare nf_conntrack_count with nf_conntrack_max on both hosts and on what is between"
                + " them; check the firewall's rules for the peer port")
        .after(Thresholds.CONFIRM_NANOS);
  }

  private static Suspicion lossy(Faulty faulty) {
    PeerPath.Loss loss = faulty.state.loss();
    return faulty
        .suspicion(Cause.NETWORK_LOSS)
        .text(
            "%s of %s TCP segments from %s to %s were lost and retransmitted"
                .formatted(loss.lost(), loss.sent(), faulty.from, faulty.to))
        .evidence("peer_resent_segments", loss.lost(), SOCKETS)
        .evidence("peer_sent_segments", loss.sent(), SOCKETS)
        .evidence("peer_round_trip_seconds", faulty.path().roundTripNanos() / 1e9, SOCKETS)
        .after(Thresholds.CONFIRM_NANOS);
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
                    FigureText.nanos(faulty.path().roundTripNanos()),
                    assumed))
        .evidence("peer_round_trip_seconds", faulty.path().roundTripNanos() / 1e9, SOCKETS)
        .advice(
            "find what fills the path (a snapshot, a backup, a slow link); if it cannot be shorter,"
                + " give the cluster a longer heartbeat interval and election timeout")
        .after(Thresholds.LASTING_NANOS);
  }

  private static int timeouts(List<TcpConnection> connections) {
    return connections.stream().mapToInt(tcp -> tcp.sending().timeouts()).max().orElse(0);
  }
}
