package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.Wait;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the waits of etcd's threads that a healthy member does not have, however busy it is. */
public final class Blockage {
  private static final Set<WaitReason> ABNORMAL =
      Set.of(
          WaitReason.FROZEN_FILESYSTEM,
          WaitReason.BLOCKED_LAYER,
          WaitReason.FROZEN_CGROUP,
          WaitReason.STOPPED,
          WaitReason.LOG_OUTPUT);

  /** A healthy member has these waits too, but not for most of the time. */
  private static final Set<WaitReason> SHORTAGES =
      Set.of(
          WaitReason.CPU_LIMIT,
          WaitReason.CPU_WAIT,
          WaitReason.MEMORY_LIMIT,
          WaitReason.PAGE_FAULT,
          WaitReason.SWAP,
          WaitReason.DATABASE_READ,
          WaitReason.IO_LIMIT);

  private Blockage() {}

  /** Returns whether etcd was blocked or starved for at least half of the last few seconds. */
  static boolean ongoing(MemberWindow member, ClusterWindow cluster) {
    long now = cluster.nowNanos();
    StallReason reason =
        StallReason.of(member.local().waits(), now - Thresholds.FRESH_NANOS, now, 1);
    return reason != null
        && (ABNORMAL.contains(reason.kind()) || SHORTAGES.contains(reason.kind()));
  }

  /**
   * Returns the latest such wait that was long enough to trigger an election, or null if there was
   * none recently. It can have begun before its first sample.
   */
  public static @Nullable Wait latest(MemberWindow member, ClusterWindow cluster) {
    return latest(member, cluster, Thresholds.EVENT_WINDOW_NANOS);
  }

  /** Returns the latest such wait if it ended within the given time, or else null. */
  public static @Nullable Wait latest(
      MemberWindow member, ClusterWindow cluster, long withinNanos) {
    long least = cluster.timing(member).leadershipAtRiskNanos();
    Wait latest = null;
    Wait run = null;
    for (Wait wait : member.local().waits()) {
      WaitReason reason = wait.reason();
      run =
          run != null && run.reason() == reason && run.toNanos() == wait.fromNanos()
              ? new Wait(run.fromNanos(), wait.toNanos(), reason, wait.detail())
              : wait;
      if (reason != null && ABNORMAL.contains(reason) && run.toNanos() - run.fromNanos() >= least) {
        latest = run;
      }
    }
    return latest != null && cluster.nowNanos() - latest.toNanos() <= withinNanos ? latest : null;
  }
}
