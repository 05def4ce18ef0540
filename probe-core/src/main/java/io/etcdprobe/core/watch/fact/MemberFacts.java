package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.watch.member.EtcdMetric;
import io.etcdprobe.core.watch.member.MetricsReading;
import io.etcdprobe.core.watch.member.ReadError;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the readings show about one member.
 *
 * @param member its readings
 * @param unreachable why the probe cannot connect to it; null if it can
 * @param misconfigured whether the probe gets no usable response because of its own settings
 * @param unresponsive whether it accepts connections but responds to nothing
 * @param leaderless whether it has responded without a leader for a while
 * @param cutOff whether it is leaderless while a quorum follows a leader
 * @param cutPending whether its host has just stopped acknowledging packets. The probe's requests
 *     time out before that counts as a cut, and look like those to a paused process
 * @param exited whether its peer connections show that its process recently exited
 * @param starting whether it recently exited, started or joined, so that it may respond late
 * @param loadingSnapshot whether it is replacing its database with a snapshot
 * @param defragmentations the defragmentations in its readings, oldest first
 * @param pauses the pauses of its process in its readings, oldest first
 * @param lateness how late it responds to requests that need no disk
 * @param ownLoad the work that keeps its etcd process busy; null if it is not busy
 * @param unsafe whether it never waits for its disk, as with {@code --unsafe-no-fsync}
 * @param longestFsyncSeconds its longest recent WAL fdatasync
 * @param blockedOnDisk whether the sidecar's own write shows that it waits for its disk
 * @param waitNanos how long it has kept the test requests waiting; see {@link RequestWait}
 * @param paths the paths to its peers; empty unless it runs on this machine
 */
public record MemberFacts(
    MemberWindow member,
    @Nullable ReadError unreachable,
    boolean misconfigured,
    boolean unresponsive,
    boolean leaderless,
    boolean cutOff,
    boolean cutPending,
    boolean exited,
    boolean starting,
    boolean loadingSnapshot,
    List<Defragmentation> defragmentations,
    List<Pause> pauses,
    Lateness lateness,
    @Nullable OwnLoad ownLoad,
    boolean unsafe,
    double longestFsyncSeconds,
    boolean blockedOnDisk,
    long waitNanos,
    List<PathState> paths) {

  /**
   * Computes the facts of a member.
   *
   * @param paths those from this member to its peers
   * @param inbound those from other members to this one
   */
  static MemberFacts of(
      MemberWindow member, ClusterWindow cluster, List<PathState> paths, List<PathState> inbound) {
    MetricsReading metrics = Lookback.fresh(member.metrics(), cluster.nowNanos());
    boolean exited = inbound.stream().anyMatch(state -> state.path().ended());
    List<Pause> pauses = Pauses.of(member, cluster);
    return new MemberFacts(
        member,
        Liveness.unreachable(member, cluster),
        Liveness.misconfigured(member, cluster),
        Liveness.unresponsive(member, cluster),
        Liveness.leaderless(member, cluster),
        Liveness.cutOff(member, cluster),
        inbound.stream().anyMatch(PathState::cutPending),
        exited,
        exited || Liveness.starting(member, cluster),
        metrics != null && metrics.value(EtcdMetric.SNAPSHOT_APPLYING) >= 1,
        Defragmentation.of(member),
        pauses,
        new Lateness(member, cluster),
        OwnLoad.of(member, cluster),
        WalSyncs.disabledByFlag(member) || WalSyncs.neverSyncs(member, cluster),
        WalSyncs.longestSeconds(member, cluster),
        WalSyncs.blockedOnDisk(member, cluster, pauses),
        RequestWait.nanos(member, cluster),
        paths);
  }

  /** Returns the pauses that still count. */
  public List<Pause> recentPauses(long nowNanos) {
    return pauses.stream().filter(pause -> pause.recent(nowNanos)).toList();
  }
}
