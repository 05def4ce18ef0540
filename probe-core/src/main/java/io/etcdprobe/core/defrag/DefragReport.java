package io.etcdprobe.core.defrag;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.defrag.DefragMember.Action;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The plan of a defragmentation, or its result.
 *
 * @param status ok, warning (a database stays close to its quota, or is unchecked), critical (the
 *     alarm stays, or it is not safe to go on) or unknown (the run was not confirmed, was
 *     interrupted or failed)
 * @param outcome planned, finished, or why the run stopped: unconfirmed, declined, unreachable,
 *     busy, corrupt, disk-full, unsafe, interrupted, timed-out or failed
 * @param member the member at which the run stopped; null if there is none
 * @param reason the error or can-stop's reason for which the run stopped; null if there is none
 * @param compaction off (without --compact), unneeded (there are no old revisions), planned,
 *     unfinished or done
 * @param revision the oldest revision that the compaction keeps; null without a compaction
 * @param history whether --compact would discard enough old revisions to be worth a pause
 * @param liveBytes the estimated space of the current keys; null if they were not counted
 * @param nospace the state of the NOSPACE alarm: none, raised or disarmed
 * @param kubernetes whether Kubernetes is known to use the cluster
 * @param movedTo the member that the leadership was moved to; null if it was not moved
 * @param members the members that responded, in the order of their turns
 */
public record DefragReport(
    Status status,
    Outcome outcome,
    @Nullable String member,
    @Nullable String reason,
    Compaction compaction,
    @Nullable Long revision,
    boolean history,
    @Nullable Long liveBytes,
    Nospace nospace,
    boolean kubernetes,
    @Nullable String movedTo,
    List<DefragMember> members) {

  /** How a run ends. */
  public enum Outcome implements Keyed {
    /** There is work to do, and nothing has stopped it yet. */
    PLANNED(Status.OK),
    /** There is nothing more to do. */
    FINISHED(Status.OK),
    /** There is no terminal to ask for confirmation. */
    UNCONFIRMED(Status.UNKNOWN),
    DECLINED(Status.UNKNOWN),
    /** A member does not respond. */
    UNREACHABLE(Status.CRITICAL),
    /** A member is already defragmenting. */
    BUSY(Status.CRITICAL),
    /** The CORRUPT alarm is raised. */
    CORRUPT(Status.CRITICAL),
    /** A member's volume has no room for the copy of its database. */
    DISK_FULL(Status.CRITICAL),
    /** can-stop did not say yes. */
    UNSAFE(Status.CRITICAL),
    INTERRUPTED(Status.UNKNOWN),
    /** etcd did not finish a request in time, and may still be working on it. */
    TIMED_OUT(Status.UNKNOWN),
    /** A request failed. */
    FAILED(Status.UNKNOWN);

    private final Status status;

    Outcome(Status status) {
      this.status = status;
    }
  }

  /** The state of the compaction. */
  public enum Compaction implements Keyed {
    OFF,
    UNNEEDED,
    PLANNED,
    UNFINISHED,
    DONE
  }

  /** The state of the NOSPACE alarm. */
  public enum Nospace implements Keyed {
    NONE,
    RAISED,
    DISARMED
  }

  /** Derives the status from the other values. */
  public DefragReport {
    members = List.copyOf(members);
    status = outcome.status;
    // The sizes after a compaction are unknown until it is done.
    if (status == Status.OK && compaction != Compaction.PLANNED) {
      if (nospace == Nospace.RAISED && !members.stream().allMatch(DefragMember::fits)) {
        status = Status.CRITICAL;
      } else if (members.stream()
          .anyMatch(each -> each.nearlyFull() || each.action() == Action.UNCHECKED)) {
        status = Status.WARNING;
      }
    }
  }

  /** Returns the members with the given action, in the order of their turns. */
  public List<DefragMember> with(Action action) {
    return members.stream().filter(each -> each.action() == action).toList();
  }

  /** Returns whether the alarm is raised, and all members end under their quotas. */
  public boolean disarms() {
    return nospace == Nospace.RAISED && members.stream().allMatch(DefragMember::fits);
  }

  /** Returns a copy that ends with the given outcome. */
  public DefragReport ended(Outcome end, @Nullable String at, @Nullable String why) {
    return new DefragReport(
        status,
        end,
        at,
        why,
        compaction,
        revision,
        history,
        liveBytes,
        nospace,
        kubernetes,
        movedTo,
        members);
  }

  /** Returns a copy with the given state of the compaction. */
  public DefragReport compacted(Compaction state) {
    return with(state, nospace, movedTo, members);
  }

  /** Returns a copy with the given state of the alarm. */
  public DefragReport alarm(Nospace state) {
    return with(compaction, state, movedTo, members);
  }

  /** Returns a copy with the member that took over the leadership. */
  public DefragReport moved(String to) {
    return with(compaction, nospace, to, members);
  }

  /** Returns a copy in which the given member replaces the one with the same ID. */
  public DefragReport replaced(DefragMember changed) {
    return with(
        compaction,
        nospace,
        movedTo,
        members.stream().map(each -> each.id().equals(changed.id()) ? changed : each).toList());
  }

  DefragReport with(
      Compaction state, Nospace alarm, @Nullable String leader, List<DefragMember> all) {
    return new DefragReport(
        status,
        outcome,
        member,
        reason,
        state,
        revision,
        history,
        liveBytes,
        alarm,
        kubernetes,
        leader,
        all);
  }
}
