package io.etcdprobe.core.defrag;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.defrag.DefragMember.Action;
import io.etcdprobe.core.defrag.DefragMember.PauseSource;
import io.etcdprobe.core.defrag.DefragReport.Compaction;
import io.etcdprobe.core.defrag.DefragReport.Nospace;
import io.etcdprobe.core.defrag.DefragReport.Outcome;
import io.etcdprobe.core.member.Alarm;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides which members to defragment, and in which order (docs/reference/defrag.md). */
public final class DefragPlanner {

  private static final double DEFAULT_QUOTA = 2147483648.0;

  /** The copy rate that is assumed without a measurement, in bytes per second. */
  public static final double ASSUMED_RATE = 50e6;

  /**
   * The highest rate that an earlier defragmentation may imply, in bytes per second. The database
   * may have been much smaller then.
   */
  private static final double HIGHEST_RATE = 500e6;

  /** A smaller gain is not worth a pause, unless the quota is small or close. */
  private static final double LEAST_GAIN_BYTES = 100e6;

  private static final double LEAST_GAIN_RATIO = 0.25;

  /** From this fraction of the quota on, a gain of {@link #TIGHT_GAIN_RATIO} is worth a pause. */
  private static final double TIGHT = 0.8;

  private static final double TIGHT_GAIN_RATIO = 0.05;

  private DefragPlanner() {}

  /**
   * Returns the plan. Its outcome is {@link Outcome#PLANNED} if there is work that can start.
   *
   * @param compact whether the history may be discarded
   * @param liveBytes the estimated space of the current keys, or null if it is unknown
   */
  public static DefragReport plan(Databases cluster, boolean compact, @Nullable Long liveBytes) {
    Compaction compaction =
        !compact ? Compaction.OFF : cluster.history() ? Compaction.PLANNED : Compaction.UNNEEDED;
    DefragReport start =
        new DefragReport(
            Status.OK,
            Outcome.PLANNED,
            null,
            null,
            compaction,
            compaction == Compaction.PLANNED ? cluster.revision() : null,
            !compact && worthCompacting(cluster, liveBytes == null ? 0 : liveBytes),
            liveBytes,
            Nospace.NONE,
            cluster.kubernetes(),
            null,
            List.of());
    return update(start, cluster);
  }

  /** Returns a plan without the members whose free disk space is unknown. */
  public static DefragReport withoutUnchecked(DefragReport plan, Databases cluster) {
    DefragReport rest = plan;
    for (DefragMember member : plan.with(Action.PLANNED)) {
      rest = member.freeDiskBytes() == null ? rest.replaced(member.unchecked()) : rest;
    }
    return update(rest, cluster);
  }

  /** Returns whether the plan depends on the size of the current keys. */
  public static boolean needsLiveBytes(Databases cluster, boolean compact) {
    return compact ? cluster.history() : worthCompacting(cluster, 0);
  }

  private static boolean worthCompacting(Databases cluster, long liveBytes) {
    return cluster.history()
        && cluster.members().stream()
            .anyMatch(each -> worthAPause(inUse(each, cluster), liveBytes, quota(each, cluster)));
  }

  /** Returns the smallest size in use. All members hold the same data, so the others are stale. */
  private static long inUse(Databases.Member member, Databases cluster) {
    return cluster.members().stream()
        .filter(each -> !each.learner() && each.inUseBytes() > 0)
        .mapToLong(Databases.Member::inUseBytes)
        .reduce(member.bytes(), Math::min);
  }

  /**
   * Plans the rest of a run from new readings. A member gets at most one turn, and none if the
   * previous plan skipped it, because the user has confirmed that plan.
   */
  public static DefragReport update(DefragReport previous, Databases cluster) {
    Databases.Failure failure = cluster.failure();
    if (failure != null) {
      return previous
          .alarm(cluster.raised(Alarm.NOSPACE) ? Nospace.RAISED : previous.nospace())
          .ended(
              failure.defragmenting() ? Outcome.BUSY : Outcome.UNREACHABLE,
              failure.member(),
              failure.error());
    }
    List<DefragMember> members =
        cluster.members().stream()
            .map(member -> member(member, cluster, previous))
            .sorted(
                Comparator.comparing((DefragMember member) -> member.action() != Action.DONE)
                    .thenComparing(DefragMember::leader)
                    .thenComparing(DefragMember::name))
            .toList();
    DefragReport plan =
        previous.with(
            previous.compaction(),
            cluster.raised(Alarm.NOSPACE) ? Nospace.RAISED : Nospace.NONE,
            previous.movedTo(),
            members);
    if (cluster.raised(Alarm.CORRUPT)) {
      return plan.ended(Outcome.CORRUPT, null, null);
    }
    if (plan.compaction() == Compaction.PLANNED) {
      return plan;
    }
    List<DefragMember> planned = plan.with(Action.PLANNED);
    for (DefragMember member : planned) {
      if (member.freeDiskBytes() != null && member.freeDiskBytes() < member.afterBytes()) {
        return plan.ended(Outcome.DISK_FULL, member.name(), null);
      }
    }
    return planned.isEmpty() && !plan.disarms() ? plan.ended(Outcome.FINISHED, null, null) : plan;
  }

  private static DefragMember member(
      Databases.Member member, Databases cluster, DefragReport previous) {
    DefragMember before =
        previous.members().stream()
            .filter(each -> each.id().equals(member.id()))
            .findFirst()
            .orElse(null);
    if (before != null && before.action() == Action.DONE) {
      return before.resized(member.bytes());
    }
    long after = inUse(member, cluster);
    if (previous.compaction() == Compaction.PLANNED && previous.liveBytes() != null) {
      after = Math.min(after, previous.liveBytes());
    }
    double quota = quota(member, cluster);
    boolean allowed =
        previous.members().isEmpty() || (before != null && before.action() == Action.PLANNED);
    // The user has confirmed the pause, so only a defragmentation by someone else cancels it.
    boolean wanted =
        (before != null && member.bytes() >= before.beforeBytes())
            || (previous.compaction() == Compaction.PLANNED
                && (previous.liveBytes() == null || cluster.raised(Alarm.NOSPACE)))
            || worthAPause(member.bytes(), after, quota)
            || (cluster.raised(Alarm.NOSPACE)
                && mayClearAlarm(member.bytes(), after, quota, previous.history()));
    Pause pause = pause(after, member.earlierPauseNanos(), previous.with(Action.DONE));
    return new DefragMember(
        member.name(),
        member.id(),
        member.leader(),
        member.learner() ? Action.LEARNER : allowed && wanted ? Action.PLANNED : skipped(before),
        member.bytes(),
        after,
        Double.isInfinite(quota) ? null : (long) quota,
        Double.isNaN(member.quotaBytes()),
        member.freeDiskBytes(),
        pause.nanos(),
        pause.source());
  }

  private static Action skipped(@Nullable DefragMember before) {
    return before != null && before.action() == Action.UNCHECKED
        ? Action.UNCHECKED
        : Action.SKIPPED;
  }

  private static double quota(Databases.Member member, Databases cluster) {
    return !Double.isNaN(member.quotaBytes())
        ? member.quotaBytes()
        : cluster.members().stream()
            .mapToDouble(Databases.Member::quotaBytes)
            .filter(quota -> !Double.isNaN(quota))
            .min()
            .orElse(DEFAULT_QUOTA);
  }

  private static boolean worthAPause(long bytes, long after, double quota) {
    long gain = bytes - after;
    return bytes >= TIGHT * quota
        ? gain >= TIGHT_GAIN_RATIO * bytes
        : gain >= LEAST_GAIN_RATIO * bytes && gain >= Math.min(LEAST_GAIN_BYTES, quota / 10);
  }

  /**
   * Returns whether to defragment during the alarm, even for a small gain. Without writes, the size
   * in use can be stale on all members, so only a defragmentation shows the real size. But if there
   * is history, the user should first decide whether to discard it.
   */
  private static boolean mayClearAlarm(long bytes, long after, double quota, boolean history) {
    return bytes - after >= LEAST_GAIN_RATIO * bytes
        || (!DefragMember.fits(bytes, quota) && (!history || DefragMember.fits(after, quota)));
  }

  private record Pause(long nanos, PauseSource source) {}

  private static Pause pause(long copied, @Nullable Long earlierNanos, List<DefragMember> done) {
    if (!done.isEmpty()) {
      return new Pause(
          done.stream()
              .mapToLong(each ->
                  Math.round((double) each.pauseNanos() * copied / Math.max(1, each.afterBytes())))
              .max()
              .orElseThrow(),
          PauseSource.MEASURED);
    }
    return earlierNanos != null && earlierNanos >= copied / HIGHEST_RATE * 1e9
        ? new Pause(earlierNanos, PauseSource.EARLIER)
        : new Pause(Math.round(copied / ASSUMED_RATE * 1e9), PauseSource.ASSUMED);
  }
}
