package io.etcdprobe.core.watch.rule.network;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.PathState;
import io.etcdprobe.core.watch.fact.PeerPath;
import io.etcdprobe.core.watch.fact.Retransmissions;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The link from the leader to a follower, according to the test requests and the follower's
 * progress. This needs no access to either node.
 *
 * @param leader the name of the follower's leader
 * @param through the member whose reads were judged; null if the leader does not respond
 */
record RequestLink(
    String leader,
    MemberWindow follower,
    @Nullable MemberWindow through,
    ReadDelay.Links reads,
    Facts facts)
    implements Link {

  static List<RequestLink> all(Facts facts) {
    ClusterWindow cluster = facts.window();
    String id = cluster.leaderId();
    MemberWindow leader = cluster.leader().orElse(null);
    if (leader == null && id.isEmpty()) {
      return List.of();
    }
    String name = leader == null ? cluster.displayName(id) : leader.name();
    ReadDelay.Links ofLeader =
        leader == null || quorumLinksHealthy(leader, facts)
            ? ReadDelay.Links.GOOD
            : reads(leader, leader, facts);
    List<RequestLink> links = new ArrayList<>();
    for (MemberWindow follower : cluster.members()) {
      if (follower.name().equals(name)) {
        continue;
      }
      // The leader's own reads wait for a quorum, so they are slow only if most of its links are.
      links.add(
          ofLeader != ReadDelay.Links.GOOD || leader == null
              ? new RequestLink(name, follower, leader, ofLeader, facts)
              : new RequestLink(name, follower, follower, reads(follower, leader, facts), facts));
    }
    return links;
  }

  private static ReadDelay.Links reads(MemberWindow member, MemberWindow leader, Facts facts) {
    return facts.behindBadLink(member, 0)
        ? ReadDelay.Links.GOOD
        : ReadDelay.links(member, leader, facts);
  }

  private static boolean quorumLinksHealthy(MemberWindow leader, Facts facts) {
    return KernelLink.all(facts).stream()
            .filter(each -> each.ends().contains(leader.name()) && each.healthy())
            .count()
        >= Math.max(1, facts.window().quorum() - 1) + facts.window().membership().learners();
  }

  @Override
  public List<String> ends() {
    return List.of(leader, follower.name());
  }

  @Override
  public boolean faulty() {
    return reads != ReadDelay.Links.GOOD;
  }

  @Override
  public boolean healthy() {
    return QuorumReads.fast(follower, facts.window());
  }

  @Override
  public boolean locates(String member) {
    return member.equals(leader) && through != null && !through.is(follower);
  }

  @Override
  public Match compare(Link faulty) {
    ClusterWindow cluster = facts.window();
    if (faulty()) {
      return Match.SAME;
    }
    return switch (faulty) {
      case KernelLink measured -> compare(measured.state());
      case ReportedLink _ -> healthy() ? Match.CLEAR : Match.UNKNOWN;
      case RequestLink _ when follower.raft().isEmpty() -> Match.UNKNOWN;
      case RequestLink _ ->
          ReadDelay.lastReadSlow(follower, cluster.leader().orElseThrow(), cluster)
              ? Match.SAME
              : Match.CLEAR;
    };
  }

  private Match compare(PathState fault) {
    return switch (fault.fault()) {
      case CUT -> workedWithin(surelyCutNanos(fault.path())) ? Match.CLEAR : Match.UNKNOWN;
      case FAR -> compareDelay(fault.path());
      // With less loss, all reads can be fast by chance.
      case LOSES ->
          fault.loss().share() >= PathState.HEAVY_LOSS && neverLate() ? Match.CLEAR : Match.UNKNOWN;
      default -> Match.UNKNOWN;
    };
  }

  /** The link may have worked until one keepalive interval after its last message. */
  private static long surelyCutNanos(PeerPath path) {
    return path.silentNanos() == Long.MAX_VALUE
        ? Thresholds.SETTLING_NANOS
        : Math.min(path.silentNanos(), Thresholds.WINDOW_NANOS) - PathState.SILENT_NANOS;
  }

  /** Returns whether the follower served a read, or got an entry that was new in that time. */
  private boolean workedWithin(long nanos) {
    ClusterWindow cluster = facts.window();
    List<RaftReading> led =
        cluster
            .leader()
            .map(each -> Lookback.responses(each.raft(), cluster.nowNanos(), nanos))
            .orElse(List.of());
    return (!led.isEmpty()
            && led.getLast().match().getOrDefault(follower.id(), 0L) > led.getFirst().commit())
        || (!cluster.leaderChangedWithin(Thresholds.SETTLING_NANOS)
            && (recentReads(nanos).stream().anyMatch(Lookback::reachedQuorum)
                || follower.commitsSince(cluster.nowNanos() - nanos)));
  }

  /**
   * Compares the fastest requests with and without the quorum, because a busy CPU only adds time.
   */
  private Match compareDelay(PeerPath slow) {
    long roundTripNanos = slow.roundTripNanos();
    OptionalLong read = Lookback.fastest(recentReads(Thresholds.SETTLING_NANOS));
    OptionalLong alone =
        Lookback.fastest(
            Lookback.within(follower.raft(), facts.window().nowNanos(), Thresholds.SETTLING_NANOS));
    if (read.isEmpty() || alone.isEmpty()) {
      return Match.UNKNOWN;
    }
    long extra = read.getAsLong() - alone.getAsLong();
    // A request on a new connection takes several round trips, so only a fast read clears the link.
    long ours = facts.behindBadLink(follower, 0) ? roundTripNanos : 0;
    long fast = ours + roundTripNanos / 3;
    if (3 * extra >= 2 * roundTripNanos) {
      return Match.SAME;
    }
    // The kernel's round trip is a median over 5s, so it outlasts a fault of both links.
    boolean bothRecovered = wasSlowerThan(fast) && respondsFast(slow);
    return read.getAsLong() < fast && !bothRecovered ? Match.CLEAR : Match.UNKNOWN;
  }

  /** Returns whether a path's peer has just responded to us in less than its round trip. */
  private boolean respondsFast(PeerPath path) {
    long now = facts.window().nowNanos();
    return facts.window().members().stream()
        .filter(each -> each.id().equals(path.peer()))
        .<ReadResult<?>>flatMap(
            peer -> Stream.concat(peer.raft().stream(), peer.canary().linearizable().stream()))
        .filter(each -> each.ok() && now - each.endNanos() <= Thresholds.SETTLING_NANOS)
        .anyMatch(each -> each.nanos() < path.roundTripNanos() / 2);
  }

  /** Returns whether no read was that fast 5 to 10s ago. */
  private boolean wasSlowerThan(long fastNanos) {
    List<ReadResult<Long>> before =
        recentReads(2 * Thresholds.FRESH_NANOS).stream()
            .filter(each -> facts.window().nowNanos() - each.startNanos() > Thresholds.FRESH_NANOS)
            .toList();
    return !before.isEmpty() && Lookback.fastest(before).orElse(Long.MAX_VALUE) >= fastNanos;
  }

  private boolean neverLate() {
    List<ReadResult<Long>> all = recentReads(Thresholds.EVENT_WINDOW_NANOS);
    return all.size() >= 2 * Thresholds.ENOUGH_RESPONSES
        && all.stream()
            .skip(Thresholds.WARM_UP_RESPONSES)
            .allMatch(each -> each.ok() && each.nanos() < Retransmissions.RETRANSMIT_NANOS / 2);
  }

  private List<ReadResult<Long>> recentReads(long nanos) {
    return Lookback.within(follower.canary().linearizable(), facts.window().nowNanos(), nanos);
  }

  @Override
  public Suspicion describe(Blame blame) {
    MemberWindow led = facts.window().leader().orElseThrow();
    return ReadDelay.suspicion(
        blame.member().equals(follower.name()) ? follower : led,
        Objects.requireNonNull(through),
        led,
        reads == ReadDelay.Links.SLOW ? Cause.NETWORK_SLOW : Cause.NETWORK_LOSS,
        facts);
  }
}
