package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.watch.member.MemberInfo;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.member.StatusReading;
import io.etcdprobe.core.watch.window.Membership.Moved;
import java.util.List;
import java.util.Optional;

/**
 * Detects a member that comes back in another cluster, usually because it started without its data.
 *
 * <p>A new cluster ID shows this. But etcd derives the ID from the initial members, so a cluster's
 * founder, such as the first kubeadm node, gets the same ID again. It is recognized because it
 * lists only itself while the other members keep serving reads.
 */
final class ClusterChanges {
  private ClusterChanges() {}

  /**
   * Returns the members that contradict a member list with a single entry. They are in the known
   * list, and their latest linearizable read succeeded. A removed member cannot serve such a read.
   */
  static List<WatchedMember> contradicting(
      List<MemberInfo> list, List<MemberInfo> known, List<WatchedMember> watched) {
    if (list.size() != 1) {
      return List.of();
    }
    return watched.stream()
        .filter(other -> !other.id.equals(list.getFirst().id()) && other.linearizable.answers())
        .filter(other -> known.stream().anyMatch(info -> info.id().equals(other.id)))
        .toList();
  }

  /** Returns whether a member runs as a cluster of its own, but with the watched cluster's ID. */
  static boolean isAlone(
      WatchedMember member, String cluster, List<MemberInfo> known, List<WatchedMember> watched) {
    List<MemberInfo> own = member.members.last();
    StatusReading status = member.status.last();
    if (status == null
        || !status.clusterId().equals(cluster)
        || own == null
        || own.size() != 1
        || !own.getFirst().id().equals(member.latestId())) {
      return false;
    }
    ReadResult<List<MemberInfo>> list = member.members.latest();
    return member.alone
        || (list != null
            && list.ok()
            && contradicting(own, known, watched).stream()
                .anyMatch(other -> servedAround(other, list)));
  }

  /**
   * Returns whether a member served reads before and after a request, so it neither joined nor
   * left.
   */
  private static boolean servedAround(WatchedMember member, ReadResult<?> request) {
    List<ReadResult<Long>> reads =
        member.linearizable.all().stream().filter(ReadResult::ok).toList();
    return reads.stream().anyMatch(read -> request.startNanos() - read.endNanos() > 0)
        && reads.stream().anyMatch(read -> read.startNanos() - request.endNanos() > 0);
  }

  /**
   * Updates a member's home cluster, and returns its move if it is in another cluster now.
   *
   * @param pinned whether it counts as a move even if all members have changed to the new cluster
   * @param othersServe whether members of the watched cluster still serve reads
   */
  static Optional<Moved> update(WatchedMember member, boolean pinned, boolean othersServe) {
    StatusReading status = member.status.last();
    if (status == null || member.proxied()) {
      return Optional.empty();
    }
    String cluster = status.clusterId();
    if (member.homeCluster.isEmpty() || (!pinned && !member.foreign())) {
      member.homeCluster = cluster;
    }
    if (!member.foreign() || member.homeName.isEmpty()) {
      member.homeName = member.displayName();
    }
    return member.alone || !cluster.equals(member.homeCluster)
        ? Optional.of(
            new Moved(
                member.homeName, member.homeCluster, cluster, member.foreign() && othersServe))
        : Optional.empty();
  }
}
