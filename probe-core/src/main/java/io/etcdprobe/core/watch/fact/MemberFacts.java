package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.member.ReadError;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The facts derived from the recent data about one member.
 *
 * @param member the data that the probe recently read from the member
 * @param unreachable the reason why the probe cannot connect to the member; null if it can
 * @param misconfigured whether the probe's own settings are wrong, so that it gets no usable
 *     response
 * @param unresponsive whether the member accepts connections but does not respond
 * @param leaderless whether the member has reported no leader for a while
 * @param cutOff whether this member has no leader, although a quorum of other members has a leader
 * @param cutPending whether the member's host has just stopped acknowledging packets. It is too
 *     early to call this a partition. But the probe's requests already time out, so the member
 *     looks paused
 * @param exited whether the member's process recently exited, judging by its connections to its
 *     peers
 * @param starting whether the member recently exited, started or joined, so it may respond late
 * @param loadingSnapshot whether the member is replacing its database with a snapshot
 * @param defragmentations the recent defragmentations, oldest first
 * @param pauses the recent process pauses, oldest first
 * @param lateness how late the member responds to requests that need no disk
 * @param ownLoad the work that keeps the etcd process busy; null if it is not busy
 * @param unsafe whether the member never waits for its disk, as with {@code --unsafe-no-fsync}
 * @param longestFsyncSeconds the member's longest recent WAL fdatasync
 * @param blockedOnDisk whether the sidecar's own test write shows that the member is waiting for
 *     its disk
 * @param waitNanos how long the member has kept the test requests waiting; see {@link RequestWait}
 * @param paths the links to the member's peers. The list is empty if the member runs on another
 *     machine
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
   * Derives facts from the recent data about one member. All rules share these facts.
   *
   * @param paths the links from this member to its peers
   * @param inbound the links from other members to this member
   */
  static MemberFacts of(
      MemberWindow member, ClusterWindow cluster, List<PathState> paths, List<PathState> inbound) {
    MetricsReading metrics = Lookback.fresh(member.metrics(), cluster.nowNanos());
    boolean exited = inbound.stream().anyMatch(state -> state.path().ended());
    List<Pause> pauses = Pauses.of(member, cluster, inbound);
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
        new Lateness(member, cluster, inbound),
        OwnLoad.of(member, cluster),
        WalSyncs.disabledByFlag(member) || WalSyncs.neverSyncs(member, cluster),
        WalSyncs.longestSeconds(member, cluster),
        WalSyncs.blockedOnDisk(member, cluster, pauses),
        RequestWait.nanos(member, cluster),
        paths);
  }

  /** Returns the pauses that are recent enough to be reported. */
  public List<Pause> recentPauses(long nowNanos) {
    return pauses.stream().filter(pause -> pause.recent(nowNanos)).toList();
  }
}
