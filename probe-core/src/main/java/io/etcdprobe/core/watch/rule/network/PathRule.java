package io.etcdprobe.core.watch.rule.network;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Measure;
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
import java.util.Objects;

/**
 * Checks the network paths from the local member to its peers, using the kernel's TCP statistics.
 * etcd itself reports few network problems, and reports them late. The reason is that its peer
 * connections have no timeouts in versions 3.5.0 to 3.7.1. etcd notices a partitioned peer only
 * after minutes. It never notices a path that drops large packets (see
 * docs/decisions/0025-kernel-statistics-for-peer-connections.md).
 */
public final class PathRule implements Rule {

  private static final String SOCKETS = "NETLINK_SOCK_DIAG";

  /**
   * One faulty network path, or all paths of a member if they have the same fault.
   *
   * @param named the member that is blamed
   * @param from the local member's name
   * @param to the name of the peer, or of all peers
   * @param state the path whose statistics are reported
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

  /**
   * Decides which member to blame for the faulty network paths. The local member is blamed if it
   * has several paths and all of them have the fault. Otherwise each affected peer is blamed.
   */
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
    String peers = WordList.of(names);
    // TCP retransmits lost segments, so a leader still reaches its quorum despite packet loss.
    boolean noQuorum =
        bad.getFirst().fault() != PathState.Fault.LOSES
            && bad.getFirst().fault() != PathState.Fault.NARROW
            && cluster.leads(member)
            && Majority.lost(bad.size(), cluster.voters());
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
      case HOLE -> mtuBlackHole(faulty);
      case MUTE -> mute(faulty);
      case REFUSES_NEW -> refusesNew(faulty);
      case LOSES -> lossy(faulty);
      case NARROW -> narrow(faulty);
      case FAR -> {
        Suspicion far = far(faulty, TimingText.assumed(member, cluster));
        boolean surely =
            faulty.path().roundTripNanos() >= cluster.knownTiming(member).surelyHeartbeatNanos();
        yield surely ? far : far.withSeverity(Severity.WARNING);
      }
      case NONE -> throw new IllegalArgumentException("the link has no fault");
    };
  }

  private static Suspicion cut(Faulty faulty) {
    Suspicion suspicion = faulty.suspicion(Cause.NETWORK_PARTITION);
    List<String> since = new ArrayList<>();
    long silent = faulty.path().silentNanos();
    if (silent != Long.MAX_VALUE) {
      since.add("no data for " + ValueText.nanos(silent));
      suspicion = suspicion.evidence(Measure.PEER_SILENT_SECONDS, silent / 1e9, SOCKETS);
    }
    long unacknowledged = faulty.path().unacknowledgedNanos();
    if (unacknowledged != Long.MAX_VALUE) {
      since.add("no ACK for " + ValueText.nanos(unacknowledged));
      suspicion = suspicion.evidence("peer_unacknowledged_seconds", unacknowledged / 1e9, SOCKETS);
    }
    if (since.isEmpty()) {
      since.add("new connections time out");
    }
    return suspicion
        .text(
            "%s gets nothing back from %s (%s), so the link or the host is down"
                .formatted(faulty.from, faulty.to, String.join(", ", since)))
        .evidence("peer_timeouts_in_a_row", timeouts(faulty.path().stuck(1)), SOCKETS);
  }

  private static Suspicion mtuBlackHole(Faulty faulty) {
    List<TcpConnection> stuck = faulty.state.stuckByLarge();
    int segment = stuck.stream().mapToInt(tcp -> tcp.path().segmentBytes()).max().orElse(0);
    int mtu = stuck.stream().mapToInt(tcp -> tcp.path().mtuBytes()).max().orElse(0);
    long queued = stuck.stream().mapToLong(tcp -> tcp.sending().queuedBytes()).sum();
    return faulty
        .suspicion(Cause.NETWORK_MTU)
        .text(
            ("%s-byte packets from %s to %s are lost (%s retransmissions, %s queued), while small"
                    + " ones pass")
                .formatted(mtu, faulty.from, faulty.to, timeouts(stuck), ValueText.bytes(queued)))
        .evidence("peer_timeouts_in_a_row", timeouts(stuck), SOCKETS)
        .evidence("peer_queued_bytes", queued, SOCKETS)
        .evidence("peer_segment_bytes", segment, SOCKETS)
        .evidence("peer_path_mtu_bytes", mtu, SOCKETS)
        .evidence("peer_round_trip_seconds", faulty.path().roundTripNanos() / 1e9, SOCKETS)
        .advice(
            Step.run("As a workaround, let TCP find the MTU", HostCommand.MTU_PROBING)
                .on(faulty.from),
            Step.of("Then lower the MTU of the interfaces to that of the network path."))
        .after(Thresholds.LASTING_NANOS);
  }

  private static Suspicion mute(Faulty faulty) {
    return faulty
        .suspicion(Cause.UNRESPONSIVE)
        .text(
            "etcd on %s has sent nothing to %s for %s while its host still responds"
                .formatted(faulty.to, faulty.from, ValueText.nanos(faulty.path().silentNanos())))
        .evidence(Measure.PEER_SILENT_SECONDS, faulty.path().silentNanos() / 1e9, SOCKETS)
        .evidence("peer_unacknowledged_seconds", faulty.path().unacknowledgedNanos() / 1e9, SOCKETS)
        .after(Thresholds.CONFIRM_NANOS);
  }

  private static Suspicion refusesNew(Faulty faulty) {
    return faulty
        .suspicion(Cause.NETWORK_LOSS)
        .text(
            ("new connections from %s to %s time out while open ones work, which points to"
                    + " conntrack or a firewall")
                .formatted(faulty.from, faulty.to))
        .evidence("peer_unanswered_dials", faulty.state.unansweredDials(), SOCKETS)
        .evidence(Measure.PEER_SILENT_SECONDS, faulty.path().silentNanos() / 1e9, SOCKETS)
        .advice(
            Step.run(
                "Check the firewall rules for the peer port, and whether the conntrack table is"
                    + " full on either host",
                HostCommand.CONNTRACK))
        .after(Thresholds.CONFIRM_NANOS);
  }

  private static Suspicion lossy(Faulty faulty) {
    PeerPath.Loss loss = faulty.state.loss();
    return faulty
        .suspicion(Cause.NETWORK_LOSS)
        .text(
            "%s of %s TCP segments from %s to %s were lost and retransmitted"
                .formatted(loss.lost(), loss.sent(), faulty.from, faulty.to))
        .evidence("peer_retransmitted_segments", loss.lost(), SOCKETS)
        .evidence("peer_sent_segments", loss.sent(), SOCKETS)
        .evidence("peer_round_trip_seconds", faulty.path().roundTripNanos() / 1e9, SOCKETS)
        .after(Thresholds.CONFIRM_NANOS);
  }

  private static Suspicion narrow(Faulty faulty) {
    PeerPath.Backlog backlog = Objects.requireNonNull(faulty.path().backlog());
    return faulty
        .suspicion(Cause.NETWORK_SLOW)
        .text(
            "replication falls behind, because the link from %s to %s carries only %s/s (%s in the send queue)"
                .formatted(
                    faulty.from,
                    faulty.to,
                    ValueText.bytes(backlog.bytesPerSecond()),
                    ValueText.bytes(backlog.bytes())))
        .evidence("peer_queued_bytes", backlog.bytes(), SOCKETS)
        .evidence("peer_bytes_per_second", backlog.bytesPerSecond(), SOCKETS)
        .advice(
            Step.run(
                "Give the link more bandwidth, or write less. To see what is written",
                "sudo etcd-probe top"));
  }

  private static Suspicion far(Faulty faulty, String assumed) {
    return faulty
        .suspicion(Cause.NETWORK_SLOW)
        .text(
            "the round trip from %s to %s takes %s, at least one heartbeat interval%s"
                .formatted(
                    faulty.from,
                    faulty.to,
                    ValueText.nanos(faulty.path().roundTripNanos()),
                    assumed))
        .evidence("peer_round_trip_seconds", faulty.path().roundTripNanos() / 1e9, SOCKETS)
        .advice(
            Step.of(
                "Look for traffic that fills the link, such as a snapshot or a backup. If the link"
                    + " cannot be faster, raise --heartbeat-interval and --election-timeout on all"
                    + " members."))
        .after(Thresholds.LASTING_NANOS);
  }

  private static int timeouts(List<TcpConnection> connections) {
    return connections.stream().mapToInt(tcp -> tcp.sending().timeouts()).max().orElse(0);
  }
}
