package io.etcdprobe.core.watch.rule.network;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.Climb;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.PathTraffic;
import io.etcdprobe.core.watch.fact.PeerPath;
import io.etcdprobe.core.watch.fact.PeerReachability;
import io.etcdprobe.core.watch.fact.Reach;
import io.etcdprobe.core.watch.fact.TimingText;
import io.etcdprobe.core.watch.rule.ClimbSteps;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.sidecar.TcpConnection;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Describes a fault that the kernel shows on a link, with its evidence and steps.
 *
 * @param from the local member's name
 * @param to the peers that have the fault. The numbers are those of one of them
 */
record PathText(KernelLink link, Blame blame, String from, String to) {
  private static final String SOCKETS = "NETLINK_SOCK_DIAG";

  Suspicion describe() {
    return switch (link.state().fault()) {
      case CUT -> cut();
      case HOLE -> mtuBlackHole();
      case REFUSES_NEW -> refusesNew();
      case LOSES -> lossy();
      case LOSES_FEW -> lossy().withSeverity(Severity.INFO);
      case INTERRUPTED -> interrupted();
      case NARROW -> narrow();
      case FAR -> far();
      case SPIKES -> spikes();
      case BACKOFF, MUTE, NONE -> throw new IllegalStateException("the link has no fault");
    };
  }

  private PeerPath path() {
    return link.state().path();
  }

  private Suspicion suspicion(Cause cause) {
    return Suspicion.of(blame.member(), cause, Severity.WARNING).advice(steps()).asMeasured();
  }

  /**
   * Sends the user to another node only for what this one cannot see: its interface and its other
   * links.
   */
  private List<Step> steps() {
    String peer = Step.name(link.ends().getLast());
    if (link.state().losesHere()) {
      return List.of(
          Step.of(
              "Look for a firewall rule or a traffic shaper on %s that drops outgoing packets."
                  .formatted(Step.name(from))));
    }
    if (blame.member().equals(Finding.CLUSTER)) {
      return List.of(Step.of("Check the switches and routers that all members share."));
    }
    if (blame.cleared()) {
      return List.of(
          Step.of(
              "Check the switches, routes and firewalls between %s and %s. Their other links work."
                  .formatted(Step.name(from), peer)));
    }
    if (blame.member().equals(from)) {
      return List.of(
          Step.of("Check the firewall for the peer port, the cable and the switch port.")
              .then(Step.run("To see the interface's errors", HostCommand.INTERFACE_ERRORS))
              .on(from));
    }
    return List.of(
        Step.check("See its interface and its other links", blame.member()),
        Step.of(
            "If only its link to %s is bad, check the switches, routes and firewalls between the two."
                .formatted(Step.name(from))));
  }

  /** Names the other peers with the fault, for a text whose numbers are about one link. */
  private String others() {
    List<String> others =
        blame.same().stream().filter(each -> !link.ends().contains(each)).toList();
    return others.isEmpty() || blame.member().equals(Finding.CLUSTER)
        ? ""
        : " (similar between %s and %s)".formatted(blame.member(), WordList.of(others));
  }

  private Suspicion lossy() {
    PathTraffic.Loss loss = link.state().loss();
    String text = "%1$s of %2$s packets from %3$s to %4$s were lost";
    if (link.state().losesHere()) {
      text += ", most of them before they left %3$s";
    } else if (link.state().losesAcknowledgments()) {
      text = "at least %1$s of %2$s packets between %3$s and %4$s were lost";
    } else if (!loss.equals(path().traffic().outgoing())) {
      text = "at least %1$s of %2$s packets from %4$s to %3$s were lost";
    }
    return suspicion(Cause.NETWORK_LOSS)
        .text(text.formatted(loss.lost(), loss.sent(), from, link.ends().getLast()) + others())
        .evidence("peer_lost_segments", loss.lost(), SOCKETS)
        .evidence("peer_segments", loss.sent(), SOCKETS)
        .after(Thresholds.CONFIRM_NANOS);
  }

  private Suspicion interrupted() {
    long longest = Collections.max(path().interruptions());
    return suspicion(Cause.NETWORK_LOSS)
        .text(
            "%s got no packet back from %s for at least %s, so the link was down or a whole host was paused"
                .formatted(from, to, ValueText.nanos(longest)))
        .evidence("peer_unacknowledged_seconds", longest / 1e9, SOCKETS)
        .evidence("peer_interruptions", path().interruptions().size(), SOCKETS);
  }

  private Suspicion spikes() {
    long longest = path().traffic().spikeNanos();
    return suspicion(Cause.NETWORK_SLOW)
        .text(
            "round trips from %s to %s took up to %s at times in the last 20s%s"
                .formatted(from, link.ends().getLast(), ValueText.nanos(longest), others()))
        .evidence("peer_round_trip_seconds", longest / 1e9, SOCKETS)
        .after(Thresholds.CONFIRM_NANOS);
  }

  /**
   * A constant round trip is distance, and etcd's tuning guide allows up to a heartbeat interval of
   * it.
   */
  private Suspicion far() {
    long trip = path().roundTripNanos();
    long least = path().leastRoundTripNanos();
    ClusterWindow cluster = link.facts().window();
    String text =
        "the round trip from %s to %s takes %s"
            .formatted(from, link.ends().getLast(), ValueText.nanos(trip));
    Suspicion found =
        suspicion(Cause.NETWORK_SLOW)
            .evidence("peer_round_trip_seconds", trip / 1e9, SOCKETS)
            .evidence("peer_least_round_trip_seconds", least / 1e9, SOCKETS)
            .after(Thresholds.LASTING_NANOS);
    if (path().queues()) {
      return found.text(text + ", up from " + ValueText.nanos(least) + others());
    }
    if (trip < cluster.timing(link.local()).heartbeatNanos()) {
      return found
          .withSeverity(Severity.INFO)
          .text(text + " steadily, so the members may be far apart" + others());
    }
    return found
        .text(
            text
                + ", at least one heartbeat interval"
                + TimingText.assumed(link.local(), cluster)
                + others())
        .advice(
            Step.concat(
                steps(),
                List.of(
                    Step.of(
                        "If the members are that far apart, raise --heartbeat-interval and"
                            + " --election-timeout on all of them."))));
  }

  private Suspicion cut() {
    Suspicion suspicion = suspicion(Cause.NETWORK_PARTITION);
    List<String> since = new ArrayList<>();
    long silent = path().silentNanos();
    if (silent != Long.MAX_VALUE) {
      since.add("no data for " + ValueText.nanos(silent));
      suspicion = suspicion.evidence(Measure.PEER_SILENT_SECONDS, silent / 1e9, SOCKETS);
    }
    long unacknowledged = path().unacknowledgedNanos();
    if (unacknowledged != Long.MAX_VALUE) {
      since.add("no ACK for " + ValueText.nanos(unacknowledged));
      suspicion = suspicion.evidence("peer_unacknowledged_seconds", unacknowledged / 1e9, SOCKETS);
    }
    ClusterWindow cluster = link.facts().window();
    Climb port = Reach.peer(path().peer(), cluster).orElse(null);
    if (port != null) {
      since.add("new connections to it" + (port.connected() ? " work" : ": " + port.result()));
      List<Step> fix = fix(port, cluster);
      suspicion = fix.isEmpty() ? suspicion : suspicion.advice(fix);
    }
    if (since.isEmpty()) {
      since.add("new connections time out");
    }
    return suspicion
        .text(
            port != null && port.detour() != null
                ? "%s gets nothing back from %s. On %s, %s".formatted(from, to, from, port.result())
                : ("%s gets nothing back from %s (%s), so the link is down or blocked, or the host"
                        + " is down")
                    .formatted(from, to, String.join(", ", since)))
        .evidence("peer_timeouts_in_a_row", timeouts(path().stuck(1)), SOCKETS);
  }

  private Suspicion mtuBlackHole() {
    List<TcpConnection> stuck = link.state().stuckByLarge();
    int segment = stuck.stream().mapToInt(tcp -> tcp.path().segmentBytes()).max().orElse(0);
    int mtu = stuck.stream().mapToInt(tcp -> tcp.path().mtuBytes()).max().orElse(0);
    long queued = stuck.stream().mapToLong(tcp -> tcp.sending().queuedBytes()).sum();
    return suspicion(Cause.NETWORK_MTU)
        .text(
            ("%s-byte packets from %s to %s are lost (%s retransmissions, %s queued), while small"
                    + " ones pass")
                .formatted(mtu, from, to, timeouts(stuck), ValueText.bytes(queued)))
        .evidence("peer_timeouts_in_a_row", timeouts(stuck), SOCKETS)
        .evidence("peer_queued_bytes", queued, SOCKETS)
        .evidence("peer_segment_bytes", segment, SOCKETS)
        .evidence("peer_path_mtu_bytes", mtu, SOCKETS)
        .evidence("peer_round_trip_seconds", path().roundTripNanos() / 1e9, SOCKETS)
        .advice(
            Step.run("As a workaround, let TCP find the MTU", HostCommand.MTU_PROBING).on(from),
            Step.of("Then lower the MTU of the interfaces to that of the network path."))
        .after(Thresholds.LASTING_NANOS);
  }

  private Suspicion refusesNew() {
    ClusterWindow cluster = link.facts().window();
    Optional<MemberWindow> peer =
        cluster.members().stream()
            .filter(each -> each.id().equals(path().peer()) && each.name().equals(blame.member()))
            .findFirst();
    List<String> ports =
        peer.map(each -> Reach.of(each, cluster)).stream()
            .flatMap(each ->
                Stream.concat(Stream.ofNullable(each.client()), Stream.ofNullable(each.peer())))
            .filter(each -> each.failedAt(Climb.Rung.TCP))
            .map(each -> Step.name(each.port()))
            .toList();
    Suspicion found =
        suspicion(Cause.NOT_REACHABLE)
            .text(
                ("new connections from %s to %s time out while open ones work, which points to"
                        + " conntrack or a firewall")
                    .formatted(from, to))
            .evidence(Measure.PEER_UNANSWERED_DIALS, link.state().unansweredDials(), SOCKETS)
            .evidence(Measure.PEER_SILENT_SECONDS, path().silentNanos() / 1e9, SOCKETS)
            .advice(
                ports.isEmpty()
                    ? Step.of("Check the firewall rules for the peer port.")
                    : ClimbSteps.allow(
                        String.join(" and port ", ports), Step.name(to), "the other members"),
                Step.check("See whether its conntrack table is full", to))
            .after(Thresholds.CONFIRM_NANOS);
    return peer.filter(each -> PeerReachability.of(each, cluster) == PeerReachability.REACHED)
        .map(_ -> found.evidence(Measure.REACHED_BY_PEERS, 1, "/debug/vars"))
        .orElse(found);
  }

  private Suspicion narrow() {
    PeerPath.Backlog backlog = Objects.requireNonNull(path().backlog());
    return suspicion(Cause.NETWORK_SLOW)
        .text(
            "replication falls behind, because the link from %s to %s carries only %s/s (%s in the send queue)"
                .formatted(
                    from,
                    to,
                    ValueText.bytes(backlog.bytesPerSecond()),
                    ValueText.bytes(backlog.bytes())))
        .evidence("peer_queued_bytes", backlog.bytes(), SOCKETS)
        .evidence("peer_bytes_per_second", backlog.bytesPerSecond(), SOCKETS)
        .advice(
            Step.run(
                "Give the link more bandwidth, or write less. To see what is written",
                "sudo etcd-probe top"));
  }

  private static int timeouts(List<TcpConnection> connections) {
    return connections.stream().mapToInt(tcp -> tcp.sending().timeouts()).max().orElse(0);
  }

  /** Returns the fix for a cut that affects only a peer port, and otherwise no step. */
  private List<Step> fix(Climb port, ClusterWindow cluster) {
    String name = Step.name(from);
    if (port.connected()) {
      return path().stuck(1).stream()
          .filter(tcp -> !port.port().equals(String.valueOf(tcp.remotePort())))
          .findFirst()
          .map(inbound ->
              List.of(
                  ClimbSteps.allow(String.valueOf(inbound.localPort()), name, "its peers"),
                  ClimbSteps.reconnect("If the network was down until just now", from, port)))
          .orElse(List.of());
    }
    // If the peer responds to us, its host and the route are fine.
    if (cluster.members().stream()
        .noneMatch(each -> each.id().equals(path().peer()) && link.respondedDuringCut(each))) {
      return List.of();
    }
    return blame.member().equals(from) && blame.same().size() > 1
        ? List.of(
            Step.of(
                ("Allow TCP port %s between %s and its peers, in both directions, in the firewalls"
                        + " and security groups.")
                    .formatted(Step.name(port.port()), name)))
        : ClimbSteps.fix(port, link.ends().getLast(), cluster);
  }
}
