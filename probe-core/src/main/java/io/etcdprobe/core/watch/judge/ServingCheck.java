package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.canstop.MemberAvailability.Service;
import io.etcdprobe.core.canstop.ServingState;
import io.etcdprobe.core.watch.fact.Defragmentation;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.LaggingMembers;
import io.etcdprobe.core.watch.member.MemberInfo;
import io.etcdprobe.core.watch.member.RaftReading;
import io.etcdprobe.core.watch.member.ReadError;
import io.etcdprobe.core.watch.member.ReadResult;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Determines whether a member takes part in the cluster's work.
 *
 * <p>The proof is a linearizable read through the member. It answers only after the leader has
 * confirmed its leadership with a quorum, and after the member has applied all that was committed
 * when the read began (etcd's v3_server.go, linearizableReadLoop). So the member's raft loop runs,
 * and it is not behind. A recent write proves that its disk works. The leader's account of the
 * member's log ({@code match}) can refute that. It also stands in for the read if the probe does
 * not reach the member.
 *
 * <p>The rules count more members as serving ({@code Quorum}): they must raise no false alarm, and
 * this must not give a false yes.
 */
final class ServingCheck {

  /** A follower that keeps up has written an entry within this time after its commit. */
  private static final long IN_STEP_NANOS = 2 * Lookback.SECOND;

  /** Within this time some entry is written, if only the probe's own. */
  private static final long WRITTEN_NANOS = 10 * Lookback.SECOND;

  /** The longest age of a proof. A sidecar polls other members rarely while all is quiet. */
  private static final long PROVEN_NANOS = 60 * Lookback.SECOND;

  private ServingCheck() {}

  /**
   * Returns the member's state, with the time of its proof.
   *
   * @param info as the cluster lists the member
   * @param member its readings; null if it is not watched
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
    Boolean inStep = inStep(info.id(), cluster);
    RaftReading raft = member == null ? null : Lookback.fresh(member.raft(), cluster.nowNanos());
    if (raft != null && !raft.hasLeader()) {
      return not(ServingState.NO_LEADER);
    }
    if (member != null
        && facts.of(member).defragmentations().stream().anyMatch(Defragmentation::underWay)) {
      return not(ServingState.DEFRAGMENTING);
    }
    if (Boolean.FALSE.equals(inStep)) {
      return not(raft == null ? ServingState.DOWN : ServingState.BEHIND);
    }
    // A learner serves no linearizable reads.
    if (member == null
        || member.canary().linearizable().isEmpty()
        || (info.learner() && raft != null)) {
      return byLeader(info.id(), inStep, cluster, "etcd-probe does not watch it");
    }
    ReadResult<Long> read = member.canary().linearizable().getLast();
    ReadError error = read.error();
    // etcd checks permissions only after the quorum has confirmed a read (v3_server.go, Range).
    if (error == null || error.kind() == ReadError.Kind.FORBIDDEN) {
      return responding(member, read, cluster);
    }
    if (!error.ofMember()) {
      return byLeader(info.id(), inStep, cluster, error.text());
    }
    if (raft != null) {
      return not(ServingState.BEHIND);
    }
    // Perhaps only the probe does not reach it.
    if (member.everAnswered() ? LaggingMembers.writes(member, cluster) : inStep != null) {
      return byLeader(info.id(), inStep, cluster, error.text());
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

  /** Returns the state of a member that served a read. On an idle cluster a read needs no disk. */
  private static Service responding(
      MemberWindow member, ReadResult<Long> read, ClusterWindow cluster) {
    long now = cluster.nowNanos();
    long age = Math.max(now - read.startNanos(), sinceWrite(member, now));
    if (age > PROVEN_NANOS) {
      return unknown("no recent write shows that its disk works");
    }
    // Its metrics would show a slow disk, so they are part of the proof.
    if (!member.metrics().isEmpty() && member.metrics().getLast().ok()) {
      age = Math.max(age, now - member.metrics().getLast().startNanos());
    }
    return serving(now - age, cluster);
  }

  /** Returns how long ago a write began that the member has applied; the maximum if none did. */
  private static long sinceWrite(MemberWindow member, long now) {
    long age = Long.MAX_VALUE;
    List<ReadResult<Long>> puts = member.canary().puts();
    if (!puts.isEmpty() && puts.getLast().ok()) {
      age = now - puts.getLast().startNanos();
    }
    ReadResult<RaftReading> before = beforeGrowth(member.raft(), RaftReading::applied);
    return before == null ? age : Math.min(age, now - before.startNanos());
  }

  /** Returns the state of a member by the leader's view of its log. */
  private static Service byLeader(
      String id, @Nullable Boolean inStep, ClusterWindow cluster, String otherwise) {
    ReadResult<RaftReading> before =
        beforeGrowth(
            cluster.leader().map(MemberWindow::raft).orElse(List.of()),
            raft -> raft.match().getOrDefault(id, Long.MAX_VALUE));
    return inStep == null || before == null
        ? unknown(otherwise)
        : serving(before.startNanos(), cluster);
  }

  /** Returns the latest reading with a smaller index than the last one has; null if none has. */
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
