package io.etcdprobe.core.watch.rule.raft;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.Climb;
import io.etcdprobe.core.member.Climb.Rung;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.LaggingMembers;
import io.etcdprobe.core.watch.fact.PathState;
import io.etcdprobe.core.watch.fact.PeerReachability;
import io.etcdprobe.core.watch.fact.Reach;
import io.etcdprobe.core.watch.rule.Absence;
import io.etcdprobe.core.watch.rule.ClimbSteps;
import io.etcdprobe.core.watch.rule.ClusterSteps;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.LadderReading.Own;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.core.watch.window.NodeReading;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says why one member cannot be reached, from the first step that fails at each of its ports and
 * from what Raft says about it (decision 0098).
 */
final class ReachVerdict {

  /** By then, a restart or a bad link has shown itself, so only the client port is left. */
  private static final long CLOSED_NANOS = 30 * Lookback.SECOND;

  private static final String SOURCE = "TCP connect";

  private final MemberWindow member;
  private final Facts facts;
  private final ClusterWindow cluster;
  private final Reach reach;

  ReachVerdict(MemberWindow member, Facts facts) {
    this.member = member;
    this.facts = facts;
    this.cluster = facts.window();
    this.reach = Reach.of(member, cluster);
  }

  /**
   * Returns the most specific reason, or empty if the member can be reached.
   *
   * @param cutOff whether the member has no leader while the others have one
   * @param others the end of a sentence that says that it is down
   */
  Optional<Suspicion> find(boolean cutOff, String others) {
    return wrongAddress()
        .or(this::wrongScheme)
        .or(this::wrongCertificate)
        .or(this::backoff)
        .or(() -> clientPort(others))
        .or(this::waiting)
        .or(() -> cutOff ? Optional.of(cutOff()) : Optional.empty())
        .or(this::unresolvedPeers);
  }

  private boolean reached() {
    return PeerReachability.of(member, cluster) == PeerReachability.REACHED;
  }

  /** Returns whether the member responds with a leader, or its peers say that they reach it. */
  private boolean takesPart() {
    return reach.client() == null ? !facts.of(member).leaderless() : reached();
  }

  private Optional<MemberWindow> witness() {
    return PeerReachability.heardBy(member, cluster).filter(each -> !cluster.leads(each));
  }

  private boolean isLocal() {
    return cluster.localMember().filter(member::is).isPresent();
  }

  private Suspicion absent(Cause cause) {
    return Suspicion.of(
        member, cause, facts.cannotSpare(member) ? Severity.CRITICAL : Severity.WARNING);
  }

  /** Compares the sockets of this node's member with its URL in the member list. */
  private Optional<Suspicion> wrongAddress() {
    Own own = reach.own();
    Climb listed = reach.peer();
    if (own == null
        || listed == null
        || listed.connected()
        || listed.failedAt(Rung.NAME)
        // Many nodes map their own name to a loopback address, which the peers never see.
        || (!listed.numeric() && Climb.loopback(listed.address()))
        || own.peerListeners().isEmpty()
        || own.listensAt(listed)
        || takesPart()) {
      return Optional.empty();
    }
    boolean hasAddress = listed.address().equals(listed.from());
    boolean moved = !own.peerUrls().isEmpty() && !own.peerUrls().contains(listed.url());
    // Behind NAT, a member rightly advertises an address that its node does not have.
    if (!hasAddress && !moved) {
      return Optional.empty();
    }
    String host = Step.name(listed.host());
    boolean uncertified =
        !own.names().isEmpty()
            && own.names().size() < Climb.MAX_NAMES
            && own.names().stream().noneMatch(listed::isCoveredBy);
    Step back =
        Step.of(
            ("%s %s again in --listen-peer-urls and the advertised URLs of %s (node-ip in k3s and"
                    + " RKE2)%s, and restart it.")
                .formatted(
                    hasAddress ? "Use" : "Otherwise, give the node its old address. Use",
                    host,
                    Step.name(member.name()),
                    uncertified ? ", issue certificates that include it" : ""));
    Step update =
        ClusterSteps.etcdctl(
                hasAddress
                    ? "Only if all members move to the new network, tell the cluster instead"
                    : "If the new address is right, tell the cluster",
                cluster,
                "member update")
            .reported(member.id())
            .words("--peer-urls")
            .reported(String.join(",", own.peerUrls()));
    return Optional.of(
        absent(Cause.ADDRESS_MISMATCH)
            .text(
                "its peers connect to %s (%s), but it listens at %s%s"
                    .formatted(
                        listed.authority(),
                        hasAddress ? listed.result() : "not an address of this node",
                        WordList.of(own.peerListeners()),
                        uncertified
                            ? ". Its peer certificate lacks " + listed.host() + " too"
                            : ""))
            .evidence("peer_listeners", own.peerListeners().size(), "NETLINK_SOCK_DIAG")
            .advice(
                !moved ? List.of(back) : hasAddress ? List.of(back, update) : List.of(update, back))
            .asMeasured());
  }

  /** Compares the scheme in the flags of this node's member with that in the member list. */
  private Optional<Suspicion> wrongScheme() {
    Own own = reach.own();
    Climb listed = reach.peer();
    if (own == null || listed == null || own.peerUrls().contains(listed.url()) || takesPart()) {
      return Optional.empty();
    }
    String name = Step.name(member.name());
    return own.peerUrls().stream()
        .filter(url -> url.endsWith("//" + listed.authority()))
        .findFirst()
        .map(url ->
            absent(Cause.ADDRESS_MISMATCH)
                .text("the member list has %s, but its flags have %s".formatted(listed.url(), url))
                .evidence("peer_listeners", own.peerListeners().size(), "NETLINK_SOCK_DIAG")
                .advice(
                    Step.of(
                        "Give %s the scheme of the member list again in its peer URLs, and restart it. Do the same on each member that you have changed."
                            .formatted(name)),
                    ClusterSteps.etcdctl(
                            "To change the scheme, tell the cluster while it has a leader, and only"
                                + " then restart "
                                + name,
                            cluster,
                            "member update")
                        .reported(member.id())
                        .words("--peer-urls")
                        .reported(url))
                .asMeasured());
  }

  private Optional<Suspicion> wrongCertificate() {
    return Optional.ofNullable(reach.peer())
        .filter(peer -> peer.failedAt(Rung.CERTIFICATE) && !takesPart())
        .map(peer ->
            absent(Cause.CERTIFICATE)
                .text("its peers cannot connect to " + describe(peer))
                .evidence("certificate_names", peer.names().size(), SOURCE)
                .advice(fix(peer))
                .asMeasured());
  }

  /** Reports a member that misses entries only because TCP has not retransmitted them yet. */
  private Optional<Suspicion> backoff() {
    MemberWindow leader = cluster.leader().orElse(null);
    boolean leaderless = facts.of(member).leaderless();
    List<PathState> needed =
        leader == null
            ? leaderless ? facts.of(member).paths() : List.of()
            : !leader.is(member) && (leaderless || lags(leader))
                ? facts.pathsBetween(member, leader)
                : List.of();
    return needed.stream()
        .filter(state -> state.fault() == PathState.Fault.BACKOFF)
        .findFirst()
        .map(state ->
            absent(Cause.NETWORK_PARTITION)
                .text(
                    ("new connections between %s and %s work, but the old ones are stuck after an"
                            + " interruption. TCP now retransmits only every %s")
                        .formatted(
                            member.name(),
                            leader == null
                                ? cluster.displayName(state.path().peer())
                                : "the leader " + leader.name(),
                            ValueText.nanos(state.backoffNanos())))
                .evidence(Measure.BACKOFF_SECONDS, state.backoffNanos() / 1e9, "NETLINK_SOCK_DIAG")
                .advice(
                    ClimbSteps.reconnect(
                        "This ends by itself within two minutes. To end it now",
                        member.name(),
                        Reach.peer(state.path().peer(), cluster).orElseThrow()))
                .asMeasured());
  }

  private boolean lags(MemberWindow leader) {
    return LaggingMembers.lateNanos(leader, member, cluster) >= Thresholds.LASTING_NANOS;
  }

  /** Judges a member that does not respond to us. It is down only if nothing shows that it runs. */
  private Optional<Suspicion> clientPort(String others) {
    Climb client = reach.client();
    if (client == null) {
      return Optional.empty();
    }
    if (facts.of(member).unreachable() == null) {
      return facts.of(member).misconfigured() ? Optional.of(unreadable()) : Optional.empty();
    }
    boolean missed = PeerReachability.of(member, cluster) == PeerReachability.UNREACHED;
    if (PeerReachability.outOfReach(member, cluster) || reach.listens()) {
      return Optional.of(notReachable(client));
    }
    if (reach.servesPeers() || (missed && reach.hostSilent() && witness().isPresent())) {
      // A member that shuts down closes its client port first.
      return Optional.of(
          (missed ? cutOff() : notReachable(client)).after(Thresholds.SUSTAINED_NANOS));
    }
    // A name that worked can vanish with its member, as with a Kubernetes headless service.
    if (!missed && client.failedAt(Rung.NAME) && (client.lookupHangs() || !member.everAnswered())) {
      return Optional.of(client.lookupHangs() ? notReachable(client) : unreadable());
    }
    Suspicion down = down(client, others);
    // This node is not silent, so wait for its sockets to show whether etcd still listens.
    return Optional.of(
        isLocal() && client.failedWith(ReadError.Kind.NO_CONNECTION)
            ? down.after(Thresholds.STARTING_NANOS)
            : down);
  }

  private Suspicion down(Climb client, String others) {
    Suspicion down =
        absent(Cause.MEMBER_DOWN)
            .text(silence(client) + others)
            .evidence(Measure.SILENT_SECONDS, failing() / 1e9, "/debug/vars")
            .evidence(Measure.MEMBERS_RESPONDING, facts.quorum().serving(), "/debug/vars");
    Suspicion explained =
        Absence.explain(
            reach.hostSilent() ? down.evidence(Measure.HOST_SILENT, 1, "/debug/vars") : down,
            member.id(),
            facts);
    // A refused or dropped connection has too many reasons, which only the member's node can tell.
    return Stream.concat(Stream.ofNullable(reach.peer()), Stream.of(client))
        .filter(each ->
            each.failedAt(Rung.NEIGHBOR)
                || each.failedAt(Rung.MEMBER)
                || each.failedAt(Rung.TLS)
                || each.lookupHangs()
                || each.detour() != null
                || each.failedWith(ReadError.Kind.FORBIDDEN))
        .findFirst()
        .map(failed -> explained.advice(Step.concat(fix(failed), explained.advice())))
        .orElse(explained);
  }

  private Suspicion notReachable(Climb client) {
    boolean reached = reached();
    Own own = reach.listens() ? reach.own() : null;
    // A member that shuts down closes its client port first, and replicates a little longer.
    boolean mayBeStopping =
        reached && member.everAnswered() && client.failedWith(ReadError.Kind.REFUSED);
    // A port that we never reached may be closed on purpose, but one that worked had clients.
    boolean lost = member.everAnswered() && failing() >= CLOSED_NANOS;
    // From a member's node, the peer port has to work, or that member cannot rejoin after a
    // restart.
    Optional<Climb> peer =
        Optional.ofNullable(reach.peer())
            .filter(each -> !each.connected() && cluster.localMember().isPresent());
    boolean harmless = reached && !lost && own == null && peer.isEmpty() && !aloneRejects(client);
    String but =
        own != null
            ? "but etcd listens there"
                + (own.sendsTo() > 0 ? ", and its open peer connections work" : "")
            : reached
                ? member.name().equals(cluster.leaderName())
                    ? "but it leads the cluster"
                    : "but the other members reach it"
                : reach.servesPeers()
                    ? "so etcd runs"
                    : "so it may be down, although the cluster works";
    Suspicion found =
        Suspicion.of(member, Cause.NOT_REACHABLE, harmless ? Severity.INFO : Severity.WARNING)
            .text(silence(client) + ", " + but)
            .evidence(Measure.UNREACHED_SECONDS, failing() / 1e9, "/debug/vars")
            .evidence(Measure.REACHED_BY_PEERS, reached ? 1 : 0, "/debug/vars")
            .after(mayBeStopping ? Thresholds.SUSTAINED_NANOS : Thresholds.LASTING_NANOS);
    if (own != null) {
      return found.advice(
          Step.of(
              "This node's kernel turns away new connections to port %s. Allow them in its firewall%s."
                  .formatted(
                      Step.name(client.port()),
                      client.failedWith(ReadError.Kind.NO_CONNECTION)
                          ? ", or raise net.netfilter.nf_conntrack_max if that table is full"
                          : "")));
    }
    List<Step> fixes =
        Stream.concat(Stream.of(client), peer.stream())
            .flatMap(each -> fix(each).stream())
            .distinct()
            .toList();
    // A check on its node would say OK if only the way to a port that worked is blocked.
    return found.advice(
        lost || client.failedAt(Rung.ROUTE) || client.failedWith(ReadError.Kind.FORBIDDEN)
            ? fixes
            : Step.concat(
                fixes, List.of(Step.check("Or check it from its own node", member.name()))));
  }

  /** A firewall that is closed on purpose would turn us away at the other remote members too. */
  private boolean aloneRejects(Climb client) {
    return client.failedAt(Rung.TCP)
        && client.failedWith(ReadError.Kind.FORBIDDEN)
        && cluster.members().stream()
            .filter(each -> cluster.localMember().filter(each::is).isEmpty())
            .anyMatch(each -> Lookback.fresh(each.raft(), cluster.nowNanos()) != null);
  }

  /** Reports a member whose responses etcd-probe cannot use, because of its own settings. */
  private Suspicion unreadable() {
    ReadError error = member.status().isEmpty() ? null : member.status().getLast().error();
    return Suspicion.of(member, Cause.NOT_REACHABLE, Severity.INFO)
        .text(
            "etcd-probe cannot read its status" + (error == null ? "" : " (" + reason(error) + ")"))
        .evidence(Measure.UNREACHED_SECONDS, failing() / 1e9, "Maintenance.Status")
        .advice(
            Step.of(
                    "Check --endpoints, --cacert, --cert, --key and --user, or run check with sudo"
                        + " on a member's node.")
                .as(Step.Action.RERUN_ON_NODE))
        .after(Thresholds.LASTING_NANOS);
  }

  /** Reports this node's member if it has started, and reaches too few peers for a quorum. */
  private Optional<Suspicion> waiting() {
    NodeReading.Waiting waiting = cluster.membership().node().waiting();
    if (waiting == null
        || !waiting.self().id().equals(member.id())
        || !facts.of(member).unresponsive()) {
      return Optional.empty();
    }
    List<Lost> lost = lostPeers();
    int voters = waiting.peers().size() + (waiting.self().learner() ? 0 : 1);
    if (lost.isEmpty() || !Majority.lost(lost.size(), voters)) {
      return Optional.empty();
    }
    // A refused connection proves that the network works, so this member is not at fault.
    long refused = lost.stream().filter(Lost::refuses).count();
    String text = " waits for a quorum, and cannot reach " + describe(lost);
    Suspicion found =
        Majority.lost(refused, voters) && cluster.leader().isEmpty()
            ? Suspicion.of(Finding.CLUSTER, Cause.NO_LEADER, Severity.CRITICAL)
                .text(member.name() + text)
                .evidence(Measure.MEMBERS_RESPONDING, voters - lost.size(), "/members")
                .evidence(Measure.QUORUM, facts.quorum().needed(), "/members")
            : absent(unresolved(lost) ? Cause.NAME_LOOKUP : Cause.NETWORK_PARTITION)
                .text("it" + text);
    // A request that times out does not show whether the name resolved, so wait for the ladder.
    boolean early = lost.stream().anyMatch(each -> each.climb.mayBeLookup());
    return Optional.of(
        found
            .evidence("peers_unreachable", lost.size(), "/members")
            .advice(fix(lost))
            .after(early ? Thresholds.STARTING_NANOS : 0)
            .asMeasured());
  }

  private Suspicion cutOff() {
    String leader = cluster.leader().map(MemberWindow::name).orElse("a leader");
    Climb client = reach.client();
    Suspicion found =
        absent(Cause.NETWORK_PARTITION)
            .evidence("has_leader", 0, "/debug/vars")
            .after(freshlyStarted() ? Thresholds.SUSTAINED_NANOS : 0);
    if (client != null) {
      return found.text(
          silence(client)
              + witness()
                  .map(each -> ". " + each.name() + " still hears from it, but the leader does not")
                  .orElse(", so etcd runs, but its peers get nothing from it"));
    }
    String text = "it responds but has no leader, while the others follow " + leader;
    // Only a member's node has to reach the peer ports.
    MemberWindow local = cluster.localMember().orElse(null);
    List<Lost> lost =
        local == null
            ? List.of()
            : lostPeers().stream()
                .filter(each -> local.is(member) || each.name.equals(member.name()))
                .toList();
    return local == null || lost.isEmpty()
        ? found.text(text)
        : found
            .text("%s. %s cannot reach %s".formatted(text, local.name(), describe(lost)))
            .advice(fix(lost));
  }

  /**
   * Warns that this node cannot look up its peers, although the open connections work. etcd may
   * have other names than this process, so a name that has never existed here proves nothing.
   */
  private Optional<Suspicion> unresolvedPeers() {
    List<Lost> lost =
        lostPeers().stream()
            .filter(each -> each.climb.lookupHangs() || !each.climb.address().isEmpty())
            .filter(each -> each.climb.failedAt(Rung.NAME) && each.runs)
            .toList();
    return reach.own() == null || lost.isEmpty() || !takesPart()
        ? Optional.empty()
        : Optional.of(
            Suspicion.of(member, Cause.NAME_LOOKUP, Severity.WARNING)
                .text("it cannot open new connections to " + describe(lost))
                .evidence("peers_unresolved", lost.size(), "getaddrinfo")
                .advice(fix(lost))
                // A resolver asks again after 5s, so one lost packet is no warning.
                .after(Thresholds.SUSTAINED_NANOS)
                .asMeasured());
  }

  /**
   * Another voter whose peer port this node cannot use.
   *
   * @param runs whether Raft says that it takes part in the cluster
   */
  private record Lost(String name, Climb climb, boolean runs) {
    boolean refuses() {
      return climb.failedWith(ReadError.Kind.REFUSED);
    }
  }

  private List<Lost> lostPeers() {
    String local = cluster.localMember().orElse(member).id();
    return cluster.membership().listed().stream()
        .filter(each -> !each.learner() && !each.id().equals(local))
        .flatMap(each ->
            Reach.peer(each.id(), cluster)
                // The peers may have a CA of their own, which does not trust etcd-probe.
                .filter(climb -> climb.error() != null && !climb.failedAt(Rung.TLS))
                .map(climb -> new Lost(each.displayName(), climb, runs(each)))
                .stream())
        .sorted((one, other) -> one.name.compareTo(other.name))
        .toList();
  }

  private boolean runs(MemberInfo peer) {
    return peer.displayName().equals(cluster.leaderName())
        || PeerReachability.of(peer, cluster) == PeerReachability.REACHED;
  }

  private static boolean unresolved(List<Lost> lost) {
    return lost.stream().allMatch(each -> each.climb.failedAt(Rung.NAME));
  }

  private List<Step> fix(Climb climb) {
    return ClimbSteps.fix(climb, member.name(), cluster);
  }

  private List<Step> fix(List<Lost> lost) {
    if (unresolved(lost)) {
      return ClimbSteps.lookUp(lost.stream().map(Lost::climb).toList(), cluster);
    }
    List<String> unseen = lost.stream().filter(each -> !each.runs).map(Lost::name).toList();
    return Stream.concat(
            unseen.isEmpty()
                ? Stream.empty()
                : Stream.of(Step.check("Check that etcd runs", WordList.of(unseen))),
            lost.stream().flatMap(each -> ClimbSteps.fix(each.climb, each.name, cluster).stream()))
        .distinct()
        .toList();
  }

  private static String describe(List<Lost> lost) {
    return "%s (%s)"
        .formatted(
            WordList.of(
                lost.stream().map(each -> each.name + " at " + each.climb.authority()).toList()),
            lost.stream()
                .map(each -> each.climb.result())
                .distinct()
                .collect(Collectors.joining(", ")));
  }

  private static String describe(Climb climb) {
    return climb.authority() + " (" + climb.result() + ")";
  }

  /** Says for how long the member has not responded, with the result at each port. */
  private String silence(Climb client) {
    Climb peer = reach.peer();
    ReadError error = client.error();
    String ports =
        peer == null
            ? error == null ? client.result() : reason(error)
            : client.result().equals(peer.result())
                ? "ports %s and %s: %s".formatted(client.port(), peer.port(), peer.result())
                : "client port %s: %s; peer port %s: %s"
                    .formatted(client.port(), client.result(), peer.port(), peer.result());
    return "no response for %s (%s)".formatted(Absence.length(failing()), ports);
  }

  private double failing() {
    return Lookback.failing(member.raft(), cluster.nowNanos());
  }

  /** Returns an error without the endpoint. */
  private String reason(ReadError error) {
    return error.kind() == ReadError.Kind.REFUSED
        ? "connection refused"
        : error.textWithout(member.endpoint());
  }

  /**
   * Returns whether any member has just started. Such a member has no leader for a short time. If
   * it had to wait for a quorum, it learns who the leader is slightly later than the other members.
   */
  private boolean freshlyStarted() {
    return cluster.members().stream()
        .flatMap(each ->
            Lookback.within(each.metrics(), cluster.nowNanos(), Thresholds.STARTING_NANOS).stream())
        .anyMatch(outcome -> !outcome.ok());
  }
}
