package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import java.util.Optional;

/**
 * Finds members that are missing committed entries, based on what the other members report. Such a
 * member acknowledges no writes. It looks like a voter, but it does not help to commit entries.
 */
public final class LaggingMembers {

  private LaggingMembers() {}

  /**
   * Returns the member that is sending a snapshot to the given member, according to its latest
   * metrics ({@code etcd_network_snapshot_send_inflights_total}).
   *
   * @param id the ID of the receiving member
   */
  public static Optional<MemberWindow> sender(String id, ClusterWindow cluster) {
    return cluster.members().stream()
        .filter(member -> latest(member, EtcdMetric.SNAPSHOT_SENDING, id, cluster) > 0)
        .findFirst();
  }

  /**
   * Returns whether any watched member is connected to the given member, which shows that its
   * process is running.
   */
  public static boolean connected(String id, ClusterWindow cluster) {
    return cluster.members().stream()
        .anyMatch(member -> latest(member, EtcdMetric.ACTIVE_PEERS, id, cluster) > 0);
  }

  /**
   * Returns how far a voter lags behind the leader, in nanoseconds. The method looks at the oldest
   * committed entry that the voter has not confirmed. That entry is at least as old as the result.
   * The lag is measured in time because a number of entries would depend on the write rate.
   *
   * <p>Returns 0 if the voter does not respond or has no leader. Other rules report those cases.
   */
  public static long lateNanos(MemberWindow leader, MemberWindow member, ClusterWindow cluster) {
    RaftReading own = Lookback.fresh(member.raft(), cluster.nowNanos());
    ReadResult<RaftReading> latest = leader.raft().getLast();
    RaftReading now = latest.answer();
    Long match = now == null ? null : now.match().get(member.id());
    if (own == null || !own.hasLeader() || member.learner() || match == null) {
      return 0;
    }
    long since = latest.startNanos();
    for (ReadResult<RaftReading> earlier : leader.raft().reversed()) {
      RaftReading raft = earlier.answer();
      if (raft == null || !raft.leads() || raft.commit() <= match) {
        break;
      }
      since = Math.min(since, earlier.endNanos());
    }
    return latest.startNanos() - since;
  }

  private static double latest(
      MemberWindow member, String family, String id, ClusterWindow cluster) {
    ReadResult<MetricsReading> last =
        member.metrics().isEmpty() ? null : member.metrics().getLast();
    MetricsReading metrics = last == null ? null : last.answer();
    return last == null
            || metrics == null
            || cluster.nowNanos() - last.endNanos() > Lookback.POLL_NANOS
            || member.id().equals(id)
        ? 0
        : metrics.byLabel(family).getOrDefault(id, 0.0);
  }

  /**
   * Returns whether the leader reports that a member still writes entries, although the probe
   * cannot reach that member. If so, the member's process is running.
   */
  public static boolean writes(MemberWindow member, ClusterWindow cluster) {
    long silent = Lookback.failing(member.raft(), cluster.nowNanos());
    Long last = null;
    for (ReadResult<RaftReading> outcome :
        cluster.leader().map(MemberWindow::raft).orElse(List.of()).reversed()) {
      // Ignore the first second after the member became unreachable, because earlier messages may
      // still have been in flight.
      if (cluster.nowNanos() - outcome.startNanos() > silent - Lookback.SECOND) {
        return false;
      }
      RaftReading raft = outcome.answer();
      Long match = raft == null || !raft.leads() ? null : raft.match().get(member.id());
      if (match != null && last != null && match < last) {
        return true;
      }
      last = match == null ? last : match;
    }
    return false;
  }

  /**
   * Returns whether a member is stuck, according to the leader. A stuck member lacks committed
   * entries and has written nothing for several seconds. Returns false if there is no response from
   * a leader.
   */
  public static boolean isStuck(String id, ClusterWindow cluster) {
    MemberWindow leader = cluster.leader().orElse(null);
    if (leader == null || leader.id().equals(id)) {
      return false;
    }
    Long written = null;
    for (ReadResult<RaftReading> outcome : leader.raft().reversed()) {
      RaftReading raft = outcome.answer();
      if (raft == null) {
        continue;
      }
      Long match = raft.leads() ? raft.match().get(id) : null;
      if (match == null || (written != null && !match.equals(written))) {
        return false;
      }
      written = match;
      if (cluster.nowNanos() - outcome.endNanos() >= Thresholds.WRITES_WITHIN_NANOS) {
        return raft.commit() > match;
      }
    }
    return false;
  }
}
