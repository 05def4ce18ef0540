package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.availability.MemberAvailability.Service;
import io.etcdprobe.core.availability.ServingState;
import io.etcdprobe.core.member.MemberInfo;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.fact.Defragmentation;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.LaggingMembers;
import io.etcdprobe.core.watch.fact.RequestWait;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Determines whether a member is serving, which means that it takes part in the cluster's work.
 *
 * <p>The proof is a linearizable read through the member. Before the member responds, the leader
 * must confirm its leadership with a quorum. The member must also apply all entries that were
 * committed when the read started (etcd's v3_server.go, linearizableReadLoop). So a response proves
 * that the member's Raft loop is running and that the member is not lagging.
 *
 * <p>A recent write proves that the member's disk works. The leader also knows the last entry that
 * was replicated to the member (the {@code match} index). If this index falls behind, the member is
 * not serving. If the probe cannot reach the member, it uses this index instead of a read.
 *
 * <p>This check is strict, because it must not report a failed member as serving. The diagnosis
 * rules ({@code Quorum}) are less strict, because they must avoid false alarms.
 */
final class ServingCheck {

  /** A healthy follower writes an entry within this time after the entry is committed. */
  private static final long IN_STEP_NANOS = 2 * Lookback.SECOND;

  /**
   * The cluster commits at least one entry within this time, because the probe itself sends test
   * writes.
   */
  private static final long WRITTEN_NANOS = 10 * Lookback.SECOND;

  /**
   * The maximum age of the read and the write that prove that a member is serving. This age is high
   * because a sidecar rarely polls other members while the cluster is healthy.
   */
  private static final long PROVEN_NANOS = 60 * Lookback.SECOND;

  private ServingCheck() {}

  /**
   * Returns whether the member is serving, and when that was last proven.
   *
   * @param info the member's entry in the member list
   * @param member the data that the probe has read from the member; null if the member is not
   *     watched
   */
  static Service of(MemberInfo info, @Nullable MemberWindow member, Facts facts) {
    ClusterWindow cluster = facts.window();
    if (LaggingMembers.sender(info.id(), cluster).isPresent()) {
      return not(ServingState.RECEIVING_SNAPSHOT);
    }
    if (info.neverStarted()) {
      return not(
          LaggingMembers.connected(info.id(), cluster)
              ? ServingState.BEHIND
              : ServingState.NEVER_STARTED);
    }
    Boolean keepsUp = keepsUp(info.id(), cluster);
    RaftReading raft = member == null ? null : Lookback.fresh(member.raft(), cluster.nowNanos());
    if (raft != null && !raft.hasLeader()) {
      return not(ServingState.NO_LEADER);
    }
    if (member != null
        && facts.of(member).defragmentations().stream().anyMatch(Defragmentation::underWay)) {
      return not(ServingState.DEFRAGMENTING);
    }
    if (Boolean.FALSE.equals(keepsUp)) {
      return not(raft == null ? ServingState.DOWN : ServingState.BEHIND);
    }
    // A learner serves no linearizable reads.
    if (member == null
        || member.canary().linearizable().isEmpty()
        || (info.learner() && raft != null)) {
      return byLeader(info.id(), keepsUp, cluster, "etcd-probe does not watch it");
    }
    ReadResult<Long> read = member.canary().linearizable().getLast();
    ReadError error = read.error();
    // A denied read also proves that the member is serving. etcd checks permissions only after the
    // quorum has confirmed the read (v3_server.go, Range).
    if (error == null || error.kind() == ReadError.Kind.FORBIDDEN) {
      return responding(member, read, cluster);
    }
    if (!error.ofMember()) {
      return byLeader(info.id(), keepsUp, cluster, error.text());
    }
    if (raft != null) {
      long now = cluster.nowNanos();
      boolean applies =
          RequestWait.waited(read) && sinceWrite(member, now) <= now - read.startNanos();
      return not(applies ? ServingState.SLOW : ServingState.BEHIND);
    }
    // The member may be healthy and unreachable only from the probe.
    if (member.everAnswered() ? LaggingMembers.writes(member, cluster) : keepsUp != null) {
      return byLeader(info.id(), keepsUp, cluster, error.text());
    }
    return member.everAnswered() || error.kind() == ReadError.Kind.REFUSED
        ? not(ServingState.DOWN)
        : unknown(error.text());
  }

  private static Service not(ServingState state) {
    return new Service(state, null, null);
  }

  private static Service unknown(String why) {
    return new Service(ServingState.UNKNOWN, null, why);
  }

  private static Service serving(long sinceNanos, ClusterWindow cluster) {
    return new Service(ServingState.SERVING, cluster.instantAt(sinceNanos), null);
  }

  /**
   * Returns the state of a member that responded to a read. To count as serving, the member also
   * needs a recent write, because a read on an idle cluster does not use the disk.
   */
  private static Service responding(
      MemberWindow member, ReadResult<Long> read, ClusterWindow cluster) {
    long now = cluster.nowNanos();
    long age = Math.max(now - read.startNanos(), sinceWrite(member, now));
    if (age > PROVEN_NANOS) {
      return unknown("no recent write shows that its disk works");
    }
    // Only the member's metrics can show that its disk is not slow. So the proof that the member is
    // serving is at least as old as its latest metrics.
    if (!member.metrics().isEmpty() && member.metrics().getLast().ok()) {
      age = Math.max(age, now - member.metrics().getLast().startNanos());
    }
    return serving(now - age, cluster);
  }

  /**
   * Returns the age of the member's latest applied write, in nanoseconds. The age counts from the
   * start of the write. Returns {@code Long.MAX_VALUE} if there is no such write.
   */
  private static long sinceWrite(MemberWindow member, long now) {
    long age = Long.MAX_VALUE;
    List<ReadResult<Long>> puts = member.canary().puts();
    if (!puts.isEmpty() && puts.getLast().ok()) {
      age = now - puts.getLast().startNanos();
    }
    ReadResult<RaftReading> before = beforeGrowth(member.raft(), RaftReading::applied);
    return before == null ? age : Math.min(age, now - before.startNanos());
  }

  /**
   * Returns whether a member is serving, using only the leader's data. The leader knows which log
   * entries the member has received.
   */
  private static Service byLeader(
      String id, @Nullable Boolean keepsUp, ClusterWindow cluster, String otherwise) {
    ReadResult<RaftReading> before =
        beforeGrowth(
            cluster.leader().map(MemberWindow::raft).orElse(List.of()),
            raft -> raft.match().getOrDefault(id, Long.MAX_VALUE));
    return keepsUp == null || before == null
        ? unknown(otherwise)
        : serving(before.startNanos(), cluster);
  }

  /**
   * Returns the Raft state that was read just before the index grew to its current value. Returns
   * null if the index has not grown. The function {@code index} selects which index to compare.
   */
  private static @Nullable ReadResult<RaftReading> beforeGrowth(
      List<ReadResult<RaftReading>> readings, ToLongFunction<RaftReading> index) {
    RaftReading last = Lookback.last(readings);
    for (ReadResult<RaftReading> reading : readings.reversed()) {
      RaftReading then = reading.answer();
      if (last != null && then != null && index.applyAsLong(then) < index.applyAsLong(last)) {
        return reading;
      }
    }
    return null;
  }

  /**
   * Returns whether a member receives newly committed entries in time. The answer comes from the
   * leader's latest responses. Returns null if the leader does not report the member's progress, or
   * if nothing was written recently.
   */
  private static @Nullable Boolean keepsUp(String id, ClusterWindow cluster) {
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
