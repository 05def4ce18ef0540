package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Whether the other members can reach a member that the probe cannot reach.
 *
 * <p>The leader knows this best, because it tracks the last entry that each follower wrote ({@code
 * match} in Raft's progress). A follower is alive if it has written new entries since it stopped
 * responding to the probe.
 *
 * <p>If the leader's data does not settle it, the {@code etcd_network_active_peers} gauge of the
 * watched members is used. From etcd 3.5.0 to 3.7.1, that gauge stays at 1 (connected) for minutes
 * when packets are dropped silently. So a value of 1 is ignored if the member lags.
 */
public enum PeerReachability {
  /** Other members can reach the member. */
  REACHED,
  /** No watched member can reach the member. */
  UNREACHED,
  /** No watched member reports whether it can reach the member. */
  UNKNOWN;

  /** A follower has stopped writing if it has not confirmed a committed entry for this long. */
  private static final long STOPPED_NANOS = 900_000_000L;

  /**
   * Returns whether the other members can reach a watched member. Only responses from the time
   * after that member stopped responding are used.
   */
  public static PeerReachability of(MemberWindow member, ClusterWindow cluster) {
    long silent = Lookback.failing(member.raft(), cluster.nowNanos());
    return of(
        member.id(),
        cluster.nowNanos() - Math.min(silent, 2 * Thresholds.WRITES_WITHIN_NANOS),
        cluster);
  }

  /**
   * Returns the reachability of an unwatched member, based on the other members' recent responses.
   */
  public static PeerReachability of(MemberInfo unwatched, ClusterWindow cluster) {
    return of(unwatched.id(), cluster);
  }

  static PeerReachability of(String id, ClusterWindow cluster) {
    return of(id, cluster.nowNanos() - 2 * Thresholds.WRITES_WITHIN_NANOS, cluster);
  }

  private static PeerReachability of(String member, long since, ClusterWindow cluster) {
    if (member.isEmpty()) {
      return UNKNOWN;
    }
    if (LaggingMembers.sender(member, cluster).isPresent()) {
      return REACHED;
    }
    MemberWindow leader = cluster.leader().orElse(null);
    if (leader == null) {
      return leads(member, cluster, since) ? REACHED : byConnections(member, cluster, since);
    }
    Progress progress = Progress.of(member, leader, since);
    if (progress.writes()) {
      return REACHED;
    }
    if (progress.behind()
        && cluster.nowNanos() - progress.stillSince() >= Thresholds.WRITES_WITHIN_NANOS) {
      return UNREACHED;
    }
    PeerReachability connected = byConnections(member, cluster, since);
    return connected == REACHED && progress.behind() ? UNKNOWN : connected;
  }

  /**
   * Returns whether the quorum has worked since this member stopped responding. Either another
   * member completed a request that needs a quorum, or the leader committed entries. The second
   * check also works if the probe has no permissions.
   */
  public static boolean quorumWorksWithout(MemberWindow member, ClusterWindow cluster) {
    return quorumWorks(cluster, since(member, cluster));
  }

  /**
   * Returns whether a member that the probe cannot reach is probably still reachable for the other
   * members.
   */
  public static boolean outOfReach(MemberWindow member, ClusterWindow cluster) {
    return switch (of(member, cluster)) {
      // Our own missing route says nothing about the member, even during an election.
      case REACHED -> noRoute(member) || quorumWorksWithout(member, cluster);
      case UNREACHED -> false;
      case UNKNOWN -> !member.everAnswered() && quorumWorksWithout(member, cluster);
    };
  }

  /**
   * Returns another member that has received Raft messages from this one since it stopped
   * responding to us. A member without a leader keeps asking for votes, so this shows that it runs.
   */
  public static Optional<MemberWindow> heardBy(MemberWindow member, ClusterWindow cluster) {
    // The last messages of a member that has stopped can still arrive for a moment.
    long nanos =
        Math.min(
            Lookback.failing(member.raft(), cluster.nowNanos()) - Thresholds.CONFIRM_NANOS,
            Thresholds.EVENT_WINDOW_NANOS);
    return cluster.members().stream()
        .filter(other -> {
          List<MetricsReading> pages =
              other.metrics().stream()
                  .filter(each -> cluster.nowNanos() - each.startNanos() <= nanos)
                  .flatMap(each -> Stream.ofNullable(each.answer()))
                  .toList();
          return pages.size() > 1
              && pages.getLast().sameProcess(pages.getFirst())
              && pages
                      .getLast()
                      .growthByLabel(EtcdMetric.PEER_RECEIVED_BYTES, pages.getFirst())
                      .getOrDefault(member.id(), 0.0)
                  > 0;
        })
        .findFirst();
  }

  /**
   * Returns whether a member has no connection to a peer that responds to us, or shows no leader
   * while that peer has one. Either end of a link may be the only one that misses it, because each
   * opens its own connections.
   */
  public static boolean missesPeer(MemberWindow member, List<MemberWindow> all, long now) {
    RaftReading own = Lookback.fresh(member.raft(), now);
    boolean left = !member.raft().isEmpty() && (own == null || !own.hasLeader());
    return all.stream()
        .filter(peer -> !peer.is(member))
        .anyMatch(peer -> {
          RaftReading raft = Lookback.fresh(peer.raft(), now);
          return raft != null
              && (left
                  ? raft.hasLeader()
                  : LinkHeartbeats.disconnected(member, peer.id())
                      || LinkHeartbeats.disconnected(peer, member.id()));
        });
  }

  /** Returns whether the last request failed because this machine has no route to the member. */
  public static boolean noRoute(MemberWindow member) {
    ReadError error = member.raft().isEmpty() ? null : member.raft().getLast().error();
    return error != null && error.kind() == ReadError.Kind.NO_ROUTE;
  }

  private static long since(MemberWindow member, ClusterWindow cluster) {
    return cluster.nowNanos() - Lookback.failing(member.raft(), cluster.nowNanos());
  }

  private static boolean quorumWorks(ClusterWindow cluster, long since) {
    for (MemberWindow member : cluster.members()) {
      if (answeredSince(member.canary().puts(), since, cluster.nowNanos())
          || answeredSince(member.canary().linearizable(), since, cluster.nowNanos())) {
        return true;
      }
    }
    return commits(cluster, since) || cluster.hiddenLeaderCommitsSince(since);
  }

  private static boolean answeredSince(List<ReadResult<Long>> outcomes, long since, long now) {
    return Lookback.reachedQuorum(outcomes, now) && outcomes.getLast().startNanos() - since > 0;
  }

  private static boolean commits(ClusterWindow cluster, long since) {
    long latest = -1;
    for (ReadResult<RaftReading> outcome :
        cluster.leader().map(MemberWindow::raft).orElse(List.of()).reversed()) {
      RaftReading raft = outcome.answer();
      if (raft == null || !raft.leads() || outcome.startNanos() - since <= 0) {
        return false;
      }
      if (raft.commit() < latest) {
        return true;
      }
      latest = Math.max(latest, raft.commit());
    }
    return false;
  }

  /**
   * Returns whether the given member is a working leader. This has two conditions. A watched member
   * must name it as the leader, and the cluster must be serving requests that need a quorum.
   */
  private static boolean leads(String member, ClusterWindow cluster, long since) {
    if (!quorumWorks(cluster, since)) {
      return false;
    }
    for (MemberWindow other : cluster.members()) {
      RaftReading raft = Lookback.fresh(other.raft(), cluster.nowNanos());
      if (raft != null && raft.leaderId().equals(member)) {
        return true;
      }
    }
    return false;
  }

  /**
   * A member's replication progress, according to the leader.
   *
   * @param writes whether the member has written a new entry since it stopped responding to the
   *     probe, and still does. A member that shuts down goes on writing for a moment after it has
   *     closed its client port
   * @param behind whether the member lacks committed entries
   * @param stillSince when the leader first reported the member's latest written entry, on the
   *     monotonic clock. The member has made no progress since then
   */
  private record Progress(boolean writes, boolean behind, long stillSince) {

    static Progress of(String member, MemberWindow leader, long since) {
      long written = -1;
      long committed = 0;
      long stillSince = 0;
      long committedThen = Long.MAX_VALUE;
      boolean stopped = false;
      for (ReadResult<RaftReading> outcome : leader.raft().reversed()) {
        RaftReading raft = outcome.answer();
        Long match = raft == null || !raft.leads() ? null : raft.match().get(member);
        if (raft == null || match == null) {
          break;
        }
        if (written < 0) {
          written = match;
          committed = raft.commit();
        }
        if (match == written) {
          stillSince = outcome.endNanos();
          stopped |=
              raft.commit() > written
                  && leader.raft().getLast().startNanos() - outcome.startNanos() >= STOPPED_NANOS;
        }
        if (outcome.startNanos() - since < 0) {
          break;
        }
        committedThen = raft.commit();
      }
      if (written < 0) {
        return new Progress(false, false, 0);
      }
      return new Progress(written > committedThen && !stopped, committed > written, stillSince);
    }
  }

  private static PeerReachability byConnections(String member, ClusterWindow cluster, long since) {
    boolean connected = false;
    boolean apart = false;
    for (MemberWindow other : cluster.members()) {
      Double connections = other.id().equals(member) ? null : connections(other, member, since);
      connected |= connections != null && connections > 0;
      apart |= connections != null && connections == 0;
    }
    return connected ? REACHED : apart ? UNREACHED : UNKNOWN;
  }

  /**
   * Returns the value of one member's {@code active_peers} metric for a peer. Returns null if the
   * member's latest metrics were requested before {@code since}.
   */
  private static @Nullable Double connections(MemberWindow from, String to, long since) {
    if (from.metrics().isEmpty()) {
      return null;
    }
    ReadResult<MetricsReading> latest = from.metrics().getLast();
    MetricsReading metrics = latest.answer();
    return metrics == null || latest.startNanos() - since < 0
        ? null
        : metrics.byLabel(EtcdMetric.ACTIVE_PEERS).get(to);
  }
}
