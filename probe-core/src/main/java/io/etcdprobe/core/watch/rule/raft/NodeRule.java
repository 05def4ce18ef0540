package io.etcdprobe.core.watch.rule.raft;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.rule.Absence;
import io.etcdprobe.core.watch.rule.ClusterSteps;
import io.etcdprobe.core.watch.rule.Rule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.core.watch.window.NodeReading;
import io.etcdprobe.core.watch.window.NodeReading.Alone;
import io.etcdprobe.core.watch.window.NodeReading.Peer;
import io.etcdprobe.core.watch.window.NodeReading.Stopped;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reports that this node's member is not in the cluster that it is meant for. It may run as a
 * cluster of its own, or have been removed.
 *
 * <p>etcd reads {@code --initial-cluster} only at its first start, so the flag is often outdated in
 * a healthy cluster. A difference from the member list is therefore never enough for a finding.
 */
public final class NodeRule implements Rule {

  private static final String SOURCE = "/members";
  private static final Pattern LOOPBACK =
      Pattern.compile("https?://(localhost|127\\.[0-9.]+|\\[::1]):.*");

  @Override
  public List<Suspicion> suspect(Facts facts) {
    ClusterWindow cluster = facts.window();
    NodeReading node = cluster.membership().node();
    List<Suspicion> suspicions = new ArrayList<>();
    Alone alone = node.alone();
    if (alone != null) {
      left(alone).or(() -> neverJoined(alone, cluster)).ifPresent(suspicions::add);
    }
    Absence.removed(cluster).map(NodeRule::removed).ifPresent(suspicions::add);
    return suspicions;
  }

  /** Suspects a cluster of one that another running cluster still counts as its member. */
  private static Optional<Suspicion> left(Alone alone) {
    List<Peer> waiting =
        Stream.concat(alone.configured().stream(), alone.callers().stream())
            .filter(peer -> peer.members().size() > 1)
            .filter(peer -> peer.members().stream().anyMatch(member -> isSelf(member, alone)))
            .toList();
    if (waiting.isEmpty()) {
      return Optional.empty();
    }
    List<MemberInfo> theirs = waiting.getFirst().members();
    List<String> others =
        theirs.stream()
            .filter(member -> !isSelf(member, alone))
            .map(MemberInfo::displayName)
            .sorted()
            .toList();
    String name = alone.self().displayName();
    return Optional.of(
        Suspicion.of(name, Cause.OTHER_CLUSTER, Severity.CRITICAL)
            .text(
                "it runs as a cluster of its own, but the cluster of %s still lists it as a member"
                    .formatted(WordList.of(others)))
            .evidence("members_in_other_cluster", theirs.size(), SOURCE)
            .advice(
                Step.of(
                    "Keep clients away from %s, and keep its data directory. Then follow \"other-cluster\" in docs/runbook.md."
                        .formatted(Step.name(name))))
            .asMeasured()
            // A peer that was just removed has the old list until it exits.
            .after(Thresholds.SUSTAINED_NANOS));
  }

  /** The default peer URL identifies no node, so a loopback URL counts only if it is configured. */
  private static boolean isSelf(MemberInfo member, Alone alone) {
    return member.hasPeerUrl(alone.peerUrls())
        || member.hasPeerUrl(routable(alone.self().peerUrls()));
  }

  private static List<String> routable(List<String> urls) {
    return urls.stream().filter(LOOPBACK.asMatchPredicate().negate()).toList();
  }

  /**
   * Suspects a member that founded a cluster of one although its flags name peers. That also
   * happens in a recovery from a snapshot, so one of two more signs is needed. Either etcd runs on
   * one of those peers, or the member's stored peer URL is one that no peer could ever reach.
   */
  private static Optional<Suspicion> neverJoined(Alone alone, ClusterWindow cluster) {
    MemberInfo self = alone.self();
    MemberWindow member = watched(self, cluster).orElse(null);
    if (member == null || !alone.founder()) {
      return Optional.empty();
    }
    List<Peer> running = alone.configured().stream().filter(Peer::responds).toList();
    boolean isolated =
        routable(self.peerUrls()).isEmpty()
            && !routable(alone.configured().stream().map(Peer::url).toList()).isEmpty();
    if (running.isEmpty() && !isolated) {
      return Optional.empty();
    }
    return Optional.of(
        Suspicion.of(
                member,
                Cause.OTHER_CLUSTER,
                running.isEmpty() ? Severity.WARNING : Severity.CRITICAL)
            .text(
                ("it is a cluster of its own, although --initial-cluster also names %s%s. etcd"
                        + " ignores that flag once it has data")
                    .formatted(
                        names(alone.configured()),
                        running.size() == alone.configured().size() ? ", where etcd runs too" : ""))
            .evidence("peers_running", running.size(), SOURCE)
            .advice(
                ClusterSteps.etcdctl(
                    "Save the data of each node, starting with this one",
                    member,
                    "snapshot save separate.db"),
                Step.of("Then follow \"other-cluster\" in docs/runbook.md to join the nodes."))
            .asMeasured()
            .after(Thresholds.LASTING_NANOS));
  }

  private static Suspicion removed(Stopped local) {
    return Suspicion.of(local.name(), Cause.MEMBER_DOWN, Severity.WARNING)
        .text(
            "it was removed from the cluster, which no longer lists its ID %s, so it cannot start with its old data"
                .formatted(local.id()))
        .evidence(Measure.LISTED, 0, "Cluster.MemberList")
        .advice(
            Step.of(
                "To bring it back, follow \"Add a member\" in docs/runbook.md. Otherwise, disable"
                    + " etcd on this node and move its data directory away."));
  }

  private static Optional<MemberWindow> watched(MemberInfo self, ClusterWindow cluster) {
    return cluster.members().stream().filter(member -> member.id().equals(self.id())).findFirst();
  }

  private static String names(List<Peer> peers) {
    return WordList.of(peers.stream().map(Peer::name).distinct().toList());
  }
}
