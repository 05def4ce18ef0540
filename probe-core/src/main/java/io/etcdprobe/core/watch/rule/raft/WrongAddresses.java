package io.etcdprobe.core.watch.rule.raft;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.Climb;
import io.etcdprobe.core.member.Climb.Rung;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.PeerReachability;
import io.etcdprobe.core.watch.fact.Reach;
import io.etcdprobe.core.watch.rule.ClusterSteps;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.sidecar.PeerReading;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.LadderReading.Own;
import io.etcdprobe.core.watch.window.LadderReading.Unserved;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds a member that takes part in the cluster, although its listed URLs lead elsewhere. */
record WrongAddresses(MemberInfo member, ClusterWindow cluster) {

  /** Returns at most one suspicion for each member in the member list. */
  static List<Suspicion> find(ClusterWindow cluster) {
    return cluster.membership().listed().stream()
        .map(each -> new WrongAddresses(each, cluster))
        .flatMap(each ->
            each
                .moved()
                .or(each::movedHere)
                .or(each::advertisesAnother)
                .or(each::advertisesNobody)
                .or(each::listensElsewhere)
                .stream())
        .toList();
  }

  private Optional<MemberWindow> watched() {
    return cluster.members().stream().filter(each -> each.id().equals(member.id())).findFirst();
  }

  /** A member that is down may have passed its address on, as pods do. */
  private boolean takesPart() {
    return watched()
        .map(each ->
            Lookback.fresh(each.raft(), cluster.nowNanos()) != null
                || PeerReachability.of(each, cluster) == PeerReachability.REACHED)
        .orElseGet(() -> PeerReachability.of(member, cluster) == PeerReachability.REACHED);
  }

  private Stream<MemberInfo> others() {
    return cluster.membership().listed().stream().filter(each -> !each.id().equals(member.id()));
  }

  private Suspicion found() {
    return Suspicion.of(member.displayName(), Cause.WRONG_ADDRESS, Severity.WARNING)
        .evidence(Measure.REACHED_BY_PEERS, 1, "/debug/vars");
  }

  /** Returns the failed connection to the peer URL of a member that takes part in the cluster. */
  private Optional<Climb> deadPeerUrl() {
    return Reach.peer(member.id(), cluster)
        .filter(each -> !each.connected() && !each.address().isEmpty() && !each.failedAt(Rung.NAME))
        // Only one URL is tried, and the peers may use another.
        .filter(_ -> member.peerUrls().size() == 1 && takesPart());
  }

  private boolean isLocal(Own own) {
    return watched().filter(each -> each.endpoint().equals(own.endpoint())).isPresent();
  }

  /**
   * A member that has moved keeps up, because it receives over the connections that it opens. It is
   * the one caller with an unlisted address, if all other members call this node too.
   */
  private Optional<Suspicion> moved() {
    Own own = cluster.membership().node().ladder().own();
    if (own == null
        || isLocal(own)
        || own.strangers().size() != 1
        || own.sendsTo() != others().count()) {
      return Optional.empty();
    }
    String caller = own.strangers().getFirst();
    return deadPeerUrl()
        // A firewall in front of a host with two addresses would look the same.
        .filter(listed -> !listed.numeric() || listed.failedAt(Rung.NEIGHBOR))
        .map(listed -> moved(listed, own, caller, "but it keeps up, and connects from " + caller));
  }

  /**
   * Finds the same on the member's own node. Behind NAT, that node lacks the listed address too,
   * but the peers connect to it.
   */
  private Optional<Suspicion> movedHere() {
    Own own = cluster.membership().node().ladder().own();
    if (own == null
        || !isLocal(own)
        || watched()
            .map(each -> Lookback.last(each.local().connections()))
            .filter(PeerReading::uncalled)
            .isEmpty()) {
      return Optional.empty();
    }
    String problem = "but this node does not have that address, and no peer connects to it";
    return deadPeerUrl()
        .filter(listed -> !listed.from().isEmpty() && !listed.address().equals(listed.from()))
        // A refusal can come from a NAT gateway that has the right address.
        .filter(listed -> !listed.hostResponds() && !Climb.loopback(listed.address()))
        .map(listed -> moved(listed, own, own.peerAddress(listed.from()), problem));
  }

  private Suspicion moved(Climb listed, Own own, String actual, String problem) {
    boolean pinned = own.inHostsFile().contains(listed.host());
    String leads =
        listed.numeric()
            ? "its peer URL has the address " + listed.address()
            : "%s resolves to %s %s"
                .formatted(
                    listed.host(), listed.address(), pinned ? "in /etc/hosts" : "through DNS");
    String host = Step.name(listed.host());
    String address = Step.name(actual);
    Step fix =
        listed.numeric()
            ? ClusterSteps.etcdctl(
                    "If the new address is right, put it into its advertised URLs and"
                        + " certificates, and tell the cluster",
                    cluster,
                    "member update")
                .reported(member.id())
                .words("--peer-urls")
                .reported(
                    listed
                        .url()
                        .replace(listed.host(), actual.contains(":") ? "[" + actual + "]" : actual))
            : Step.of(
                pinned
                    ? "Change %s to %s in /etc/hosts, on each member's node and on the clients."
                        .formatted(host, address)
                    : "Change the DNS record of %s to %s.".formatted(host, address));
    return found()
        .text("%s (%s), %s".formatted(leads, listed.result(), problem))
        .advice(fix)
        .asMeasured();
  }

  private Optional<Suspicion> advertisesAnother() {
    List<String> urls = member.clientUrls();
    if (urls.isEmpty() || !urls.stream().allMatch(url -> owner(url).isPresent()) || !takesPart()) {
      return Optional.empty();
    }
    return owner(urls.getFirst())
        .map(owner -> advertises(urls.getFirst(), "which belongs to " + owner.displayName()));
  }

  /**
   * Returns the other member that a client URL leads to. A URL that all members advertise can be a
   * load balancer's, and a loopback address is meant for each member's own node.
   */
  private Optional<MemberInfo> owner(String url) {
    String host = host(url);
    if (host.matches("localhost|127\\..*|0\\.0\\.0\\.0|\\[::1?]")) {
      return Optional.empty();
    }
    // A member that has not started yet has no client URL.
    boolean common =
        others().map(MemberInfo::clientUrls).allMatch(urls -> urls.isEmpty() || urls.contains(url));
    return others()
        .filter(each -> each.clientUrls().contains(url))
        .filter(
            each -> (isAt(each, host) && !isAt(member, host)) || (!common && respondsAt(each, url)))
        .findFirst();
  }

  private boolean respondsAt(MemberInfo other, String url) {
    return cluster.members().stream()
        .filter(each -> each.id().equals(other.id()) && each.endpoint().equals(url))
        .anyMatch(each -> Lookback.fresh(each.raft(), cluster.nowNanos()) != null);
  }

  private Optional<Suspicion> advertisesNobody() {
    return watched()
        .filter(each -> member.clientUrls().equals(List.of(each.endpoint())))
        .map(each -> Reach.of(each, cluster))
        .filter(reach -> reach.peer() != null && reach.peer().connected())
        .map(Reach::client)
        .filter(client -> client.failedAt(Rung.NEIGHBOR) && !isAt(member, client.host()))
        .filter(_ -> takesPart())
        .map(client -> advertises(client.url(), "where no host responds (" + client.result() + ")"))
        .map(Suspicion::asMeasured);
  }

  private Optional<Suspicion> listensElsewhere() {
    Unserved found = cluster.membership().node().ladder().unserved();
    if (found == null || !found.id().equals(member.id())) {
      return Optional.empty();
    }
    String name = member.displayName();
    List<String> urls =
        Stream.concat(found.listening().stream(), Stream.of(found.missing()))
            .map(Step::name)
            .toList();
    String add = "add " + urls.getLast() + " to --listen-client-urls";
    // Another scheme would need certificates, or would open a port without TLS.
    boolean sameScheme = urls.stream().map(url -> url.startsWith("https:")).distinct().count() == 1;
    return Optional.of(
        Suspicion.of(name, Cause.WRONG_ADDRESS, Severity.WARNING)
            .text(
                "it advertises the client URL %s (connection refused), but listens only at %s"
                    .formatted(found.url(), WordList.of(found.listening())))
            .evidence(Measure.NO_CLIENT_LISTENER, 1, "NETLINK_SOCK_DIAG")
            .advice(
                sameScheme
                    ? Step.changeFlags(
                        "If clients should connect there, " + add,
                        name,
                        List.of("--listen-client-urls=" + String.join(",", urls)))
                    : Step.of(
                            "Check whether clients of %s should use TLS. Then %s, and restart it."
                                .formatted(Step.name(name), add))
                        .as(Step.Action.RESTART)
                        .on(name)));
  }

  private Suspicion advertises(String url, String problem) {
    // Clients may have a network of their own, so the peers' address is only an example.
    String example =
        member.peerUrls().stream()
            .findFirst()
            .map(peer -> ", such as " + Step.name(host(peer)))
            .orElse("");
    return found()
        .text("it advertises the client URL " + url + ", " + problem)
        .advice(
            Step.of(
                    ("In --advertise-client-urls (ETCD_ADVERTISE_CLIENT_URLS) of %s, replace %s"
                            + " with its own address%s. Then restart it.")
                        .formatted(Step.name(member.displayName()), Step.name(host(url)), example))
                .as(Step.Action.RESTART)
                .on(member.displayName()))
        .after(Thresholds.LASTING_NANOS);
  }

  private static boolean isAt(MemberInfo member, String host) {
    return member.peerUrls().stream().map(WrongAddresses::host).anyMatch(host::equals);
  }

  private static String host(String url) {
    return Climb.of(url, null).host();
  }
}
