package io.etcdprobe.core.watch.rule.network;

import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.LinkHeartbeats;
import io.etcdprobe.core.watch.fact.PathState;
import io.etcdprobe.core.watch.rule.ClusterSteps;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import java.util.Optional;

/**
 * Finds a broken link between two followers that can both still reach the leader. Clients notice
 * nothing, but the cluster may not survive the loss of the leader. {@link LinkHeartbeats} explains
 * how the broken link is detected.
 */
final class FollowerLinks {

  /** After an outage, connections to a host that has booted can stay stale for this long. */
  private static final long RECONNECT_NANOS = 20 * Lookback.SECOND;

  private FollowerLinks() {}

  /** Returns the followers that count too few keepalive messages, unless the kernel shows why. */
  static Optional<Suspicion> missing(Facts facts) {
    ClusterWindow cluster = facts.window();
    MemberWindow leader = cluster.leader().orElse(null);
    if (leader == null
        || reconnecting(cluster)
        || kernelSeesIt(facts)
        || KernelLink.all(facts).stream().anyMatch(each -> each.is(PathState.Fault.LOSES))) {
      return Optional.empty();
    }
    List<String> names =
        cluster.members().stream()
            .filter(member -> !member.is(leader) && lacksLink(member, cluster))
            .map(MemberWindow::name)
            .sorted()
            .toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            down(names, leader)
                .evidence("members_lacking_a_link", names.size(), EtcdMetric.PEER_RECEIVED_BYTES));
  }

  /** Returns whether, a moment ago, too many members for a quorum did not respond. */
  private static boolean reconnecting(ClusterWindow cluster) {
    long away =
        cluster.members().stream()
            .filter(member -> !member.learner())
            .filter(member ->
                Lookback.within(member.raft(), cluster.nowNanos(), RECONNECT_NANOS).stream()
                    .anyMatch(reading -> !reading.ok()))
            .count();
    return away > 0 && Majority.lost(away, cluster.voters());
  }

  /** Describes that the named followers lack a link. */
  static Suspicion down(List<String> names, MemberWindow leader) {
    String who =
        names.size() == 2
            ? WordList.of(names) + " cannot reach each other"
            : WordList.of(names) + " cannot reach all other followers";
    return Suspicion.of(Finding.CLUSTER, Cause.PEER_LINK_DOWN, Severity.WARNING)
        .text("%s, so an election may fail if the leader %s stops".formatted(who, leader.name()))
        .advice(
            Step.of("Do not stop " + Step.name(leader.name()) + " until the link is back."),
            ClusterSteps.etcdctl(
                "Check the firewalls and routes between the followers' peer URLs",
                leader,
                "member list"))
        .after(Thresholds.CONFIRM_NANOS);
  }

  /**
   * Returns whether the kernel's TCP statistics also show the broken link. Those statistics
   * identify the peer, so they give a more precise finding than a count.
   */
  private static boolean kernelSeesIt(Facts facts) {
    return facts.members().stream()
        .anyMatch(member ->
            member.paths().stream()
                .map(PathState::path)
                .anyMatch(
                    path -> !path.open().isEmpty() && LinkHeartbeats.silent(member, path.peer())));
  }

  private static boolean lacksLink(MemberWindow member, ClusterWindow cluster) {
    List<ReadResult<MetricsReading>> pages =
        Lookback.within(member.metrics(), cluster.nowNanos(), Lookback.POLL_NANOS);
    if (pages.isEmpty() || !pages.getLast().ok()) {
      return false;
    }
    List<MemberWindow> peers =
        peers(member, cluster, pages.getLast().startNanos() - Thresholds.SETTLING_NANOS);
    if (peers.stream().anyMatch(peer -> LinkHeartbeats.disconnected(member, peer.id()))) {
      return true;
    }
    LinkHeartbeats heard = LinkHeartbeats.of(member, peers.size());
    return heard != null && heard.atMost() < peers(member, cluster, heard.sinceNanos()).size();
  }

  /**
   * Returns the peers that have been running with a leader ever since the given time. {@code
   * member} must meet the same condition, or the list is empty.
   */
  private static List<MemberWindow> peers(MemberWindow member, ClusterWindow cluster, long since) {
    return followedSince(member, cluster, since)
        ? cluster.members().stream()
            .filter(peer -> !peer.is(member) && followedSince(peer, cluster, since))
            .toList()
        : List.of();
  }

  private static boolean followedSince(MemberWindow member, ClusterWindow cluster, long since) {
    if (Lookback.fresh(member.raft(), cluster.nowNanos()) == null) {
      return false;
    }
    for (ReadResult<RaftReading> reading : member.raft().reversed()) {
      RaftReading raft = reading.answer();
      if (raft == null || !raft.hasLeader()) {
        return false;
      }
      if (reading.startNanos() - since <= 0) {
        return true;
      }
    }
    return false;
  }
}
