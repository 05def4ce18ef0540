package io.etcdprobe.core.cluster;

import io.etcdprobe.core.availability.ServingState;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.window.ClusterWindow;
import io.etcdprobe.core.window.Defragmentation;
import io.etcdprobe.core.window.LaggingMembers;
import io.etcdprobe.core.window.Lookback;
import io.etcdprobe.core.window.MemberWindow;
import org.jspecify.annotations.Nullable;

/**
 * Determines whether a member takes part in the cluster's work.
 *
 * <p>The proof is a linearizable read through the member. It answers only after the leader has
 * confirmed its leadership with a quorum, and after the member has applied all that was committed
 * when the read began (etcd's v3_server.go, linearizableReadLoop). So the member's raft loop runs,
 * its disk keeps up, and it is not behind. The leader's account of the member's log ({@code match})
 * can refute that. It also stands in for the read if the probe does not reach the member.
 *
 * <p>The rules count more members as serving ({@code Quorum}): they must raise no false alarm, and
 * this must not give a false yes.
 */
final class ServingCheck {

  /** A follower that keeps up has written an entry within this time after its commit. */
  private static final long IN_STEP_NANOS = 2 * Lookback.SECOND;

  /** Within this time some entry is written, if only the probe's own. */
  private static final long WRITTEN_NANOS = 10 * Lookback.SECOND;

  private ServingCheck() {}

  /**
   * Determines it.
   *
   * @param info as the cluster lists the member
   * @param member its answers; null if it is not watched
   */
  static ServingState of(MemberInfo info, @Nullable MemberWindow member, ClusterWindow cluster) {
    if (LaggingMembers.sender(info.id(), cluster).isPresent()) {
      return ServingState.RECEIVING_SNAPSHOT;
    }
    if (info.neverStarted()) {
      return LaggingMembers.connected(info.id(), cluster)
          ? ServingState.BEHIND
          : ServingState.NEVER_STARTED;
    }
    Boolean inStep = inStep(info.id(), cluster);
    if (member == null) {
      return inStep == null
          ? ServingState.UNKNOWN
          : inStep ? ServingState.SERVING : ServingState.DOWN;
    }
    RaftReading raft = Lookback.fresh(member.raft(), cluster.nowNanos());
    if (raft != null && !raft.hasLeader()) {
      return ServingState.NO_LEADER;
    }
    if (Defragmentation.of(member).stream().anyMatch(Defragmentation::underWay)) {
      return ServingState.DEFRAGMENTING;
    }
    if (info.learner() && raft != null) {
      // A learner serves no reads that need the quorum.
      return inStep == null
          ? ServingState.UNKNOWN
          : inStep ? ServingState.SERVING : ServingState.BEHIND;
    }
    if (Boolean.FALSE.equals(inStep)) {
      return raft == null ? ServingState.DOWN : ServingState.BEHIND;
    }
    if (Lookback.decided(member.canary().linearizable(), cluster.nowNanos())) {
      return ServingState.SERVING;
    }
    if (member.canary().linearizable().isEmpty()) {
      return ServingState.UNKNOWN;
    }
    return raft != null ? ServingState.BEHIND : silent(member, inStep, cluster);
  }

  /** A member that gives no answer, though it may only be the probe that does not reach it. */
  private static ServingState silent(
      MemberWindow member, @Nullable Boolean inStep, ClusterWindow cluster) {
    if (Boolean.TRUE.equals(inStep) && !member.everAnswered()) {
      return ServingState.SERVING;
    }
    ReadError error = member.raft().isEmpty() ? null : member.raft().getLast().error();
    if (!member.everAnswered() && (error == null || error.kind() != ReadError.Kind.REFUSED)) {
      return ServingState.UNKNOWN;
    }
    return LaggingMembers.writes(member, cluster) ? ServingState.SERVING : ServingState.DOWN;
  }

  /**
   * Whether a member writes the entries that the leader commits, by the leader's latest answers;
   * null if the leader does not show it, or if nothing was written lately.
   */
  private static @Nullable Boolean inStep(String id, ClusterWindow cluster) {
    MemberWindow leader = cluster.leader().orElse(null);
    ReadResult<RaftReading> latest = leader == null ? null : leader.raft().getLast();
    RaftReading now = latest == null ? null : latest.answer();
    Long match = now == null ? null : now.match().get(id);
    if (leader == null || latest == null || match == null) {
      return null;
    }
    long committed = -1;
    for (ReadResult<RaftReading> outcome : leader.raft().reversed()) {
      RaftReading then = outcome.answer();
      long age = latest.startNanos() - outcome.endNanos();
      if (then == null || !then.leads() || age > WRITTEN_NANOS) {
        break;
      }
      if (committed < 0 && age >= IN_STEP_NANOS) {
        committed = then.commit();
        if (match < committed) {
          return false;
        }
      }
      if (committed >= 0 && then.match().getOrDefault(id, match) < match) {
        return true;
      }
    }
    return null;
  }
}
