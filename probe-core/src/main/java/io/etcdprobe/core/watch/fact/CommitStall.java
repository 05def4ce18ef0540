package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Measures how long the whole cluster has committed nothing while requests are waiting.
 *
 * <p>A stall has two signs: the commit index does not change, and requests wait. The first sign
 * alone may mean an idle cluster. The second alone may mean one unhealthy follower. So both signs
 * must appear on the leader, or on so many voters that the rest cannot form a quorum.
 *
 * <p>A voter also counts as affected if its process has exited or is paused. It does not count if
 * the only problem is that the probe cannot reach it.
 */
final class CommitStall {

  private CommitStall() {}

  /**
   * Returns how long requests have been waiting without any commit in the cluster, in nanoseconds.
   * Returns 0 if commits are not stalled.
   */
  static long nanos(List<MemberFacts> members, ClusterWindow cluster) {
    long longest = members.stream().mapToLong(MemberFacts::waitNanos).max().orElse(0);
    if (longest == 0) {
      return 0;
    }
    long stalled = 0;
    List<Long> waits = new ArrayList<>();
    for (MemberFacts facts : members) {
      if (facts.member().learner()) {
        continue;
      }
      if (stopped(facts)) {
        waits.add(longest);
      } else if (readDuringWait(facts, cluster)) {
        waits.add(facts.waitNanos());
        stalled = cluster.leads(facts.member()) ? facts.waitNanos() : stalled;
      }
    }
    int tolerated = cluster.voters() - cluster.quorum();
    if (cluster.membership().known() && tolerated >= 0 && waits.size() > tolerated) {
      waits.sort(Comparator.reverseOrder());
      stalled = Math.max(stalled, waits.get(tolerated));
    }
    return Math.min(stalled, sinceCommit(cluster));
  }

  private static boolean stopped(MemberFacts facts) {
    ReadError error = facts.unreachable();
    return facts.member().everAnswered()
        && (facts.unresponsive() || (error != null && error.kind() == ReadError.Kind.REFUSED));
  }

  /** Returns whether the member's commit index was read after its requests started waiting. */
  private static boolean readDuringWait(MemberFacts facts, ClusterWindow cluster) {
    List<ReadResult<RaftReading>> raft = facts.member().raft();
    return Lookback.fresh(raft, cluster.nowNanos()) != null
        && cluster.nowNanos() - raft.getLast().endNanos() < facts.waitNanos();
  }

  /**
   * Returns the time since the last sign of a commit. There are two such signs: the cluster's
   * highest commit index grows, or a test write succeeds.
   */
  private static long sinceCommit(ClusterWindow cluster) {
    long now = cluster.nowNanos();
    long highest = -1;
    long age = Long.MAX_VALUE;
    for (MemberWindow member : cluster.members()) {
      RaftReading latest = Lookback.fresh(member.raft(), now);
      if (latest != null && index(latest, cluster) >= highest) {
        long seen = unchangedFor(member, index(latest, cluster), cluster);
        age = index(latest, cluster) > highest ? seen : Math.max(age, seen);
        highest = index(latest, cluster);
      }
    }
    for (MemberWindow member : cluster.members()) {
      for (ReadResult<Long> put : member.canary().puts()) {
        age = put.ok() ? Math.min(age, now - put.endNanos()) : age;
      }
    }
    return Math.max(0, age);
  }

  /**
   * Returns the Raft index that shows whether writes make progress. This is normally the commit
   * index. With a single voter, it is the applied index. Before etcd 3.6, a single voter advances
   * its commit index without waiting for the disk.
   */
  private static long index(RaftReading raft, ClusterWindow cluster) {
    return cluster.voters() == 1 ? raft.applied() : raft.commit();
  }

  /**
   * Counts up to the present only while readings arrive, because the probe may be the one that
   * hangs.
   */
  private static long unchangedFor(MemberWindow member, long index, ClusterWindow cluster) {
    long read = member.raft().getLast().endNanos();
    long now = cluster.nowNanos() - read > Thresholds.LASTING_NANOS ? read : cluster.nowNanos();
    long age = 0;
    for (ReadResult<RaftReading> result : member.raft().reversed()) {
      RaftReading reading = result.answer();
      if (reading != null && index(reading, cluster) != index) {
        break;
      }
      age = reading == null ? age : now - result.endNanos();
    }
    return age;
  }
}
