package io.etcdprobe.core.watch.rule.process;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.Buckets;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.OwnLoad;
import io.etcdprobe.core.watch.fact.Pause;
import io.etcdprobe.core.watch.fact.StallRole;
import io.etcdprobe.core.watch.fact.StallSeverity;
import io.etcdprobe.core.watch.fact.TimingText;
import io.etcdprobe.core.watch.rule.MemberRule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reports delays of the Raft loop that no fdatasync explains. There are two kinds. The process may
 * have stopped responding for a moment ({@link Pause}). Or the leader sent heartbeats late,
 * although no fdatasync was slow. Both kinds get the same severity as a disk stall of the same
 * length ({@link StallSeverity}).
 *
 * <p>A heartbeat is late if it is sent more than two heartbeat intervals after the previous
 * heartbeat. The leader counts each late heartbeat once per peer (server/etcdserver/raft.go,
 * TimeoutDetector). So the count divided by the number of peers is the number of stalls.
 *
 * <p>If every fdatasync in that time took less than a heartbeat interval, the loop may have waited
 * for a CPU, a write(2) or a blocking log call. The finding therefore names no cause.
 */
public final class PauseRule implements MemberRule {

  @Override
  public @Nullable Suspicion suspect(MemberWindow member, Facts facts) {
    ClusterWindow cluster = facts.window();
    if (facts.of(member).unresponsive() || facts.of(member).cutPending()) {
      return null;
    }
    StallSeverity scale = StallSeverity.of(member, cluster);
    // When a process exits, its last requests get no response, which looks like a pause.
    List<Pause> pauses =
        facts.of(member).exited() ? List.of() : facts.of(member).recentPauses(cluster.nowNanos());
    int late = lateHeartbeats(member, facts);
    if (pauses.isEmpty() && late == 0) {
      return null;
    }
    boolean led = cluster.leads(member);
    Pause longest = null;
    for (Pause pause : pauses) {
      led |= pause.led() && scale.risky(pause.aboutNanos() / 1e9);
      longest = longest == null || pause.aboutNanos() > longest.aboutNanos() ? pause : longest;
    }
    double seconds = longest == null ? scale.lateSeconds() : longest.aboutNanos() / 1e9;
    StallSeverity.Stalls stalls =
        new StallSeverity.Stalls(seconds, Math.max(pauses.size(), late), led);
    if (!scale.reportable(stalls)) {
      return null;
    }
    Severity severity = scale.severity(stalls);
    if (severity != Severity.CRITICAL && facts.of(member).lateness().always()) {
      // The member is constantly late, and ResponseRule reports that more precisely.
      return null;
    }
    long from = longest == null ? cluster.nowNanos() : longest.toNanos() - longest.atMostNanos();
    StallRole role = StallRole.of(member, cluster, from);
    Suspicion suspicion = Suspicion.of(member, Cause.UNRESPONSIVE, severity).asUnrelatedToDisk();
    // A link that fills up delays one response first, and the kernel shows its queue a moment
    // later.
    if (late == 0 && pauses.stream().allMatch(Pause::single)) {
      suspicion = suspicion.after(Thresholds.LASTING_NANOS);
    }
    if (longest != null) {
      suspicion =
          suspicion
              .evidence(Measure.PAUSE_SECONDS, seconds, "/debug/vars")
              .evidence("pause_at_least_seconds", longest.atLeastNanos() / 1e9, "/debug/vars")
              .evidence("pause_at_most_seconds", longest.atMostNanos() / 1e9, "/debug/vars");
    }
    // This evidence counts as the length of a stall, which an ordinary fsync is not.
    double fsync = facts.of(member).longestFsyncSeconds();
    if (fsync >= scale.lateSeconds()) {
      suspicion = suspicion.evidence(Measure.LONGEST_FSYNC_SECONDS, fsync, EtcdMetric.WAL_FSYNC);
    }
    // Blame client load for a pause only if the load also makes the member slow between the pauses.
    OwnLoad load = facts.of(member).ownLoad();
    return suspicion
        .evidence(Measure.PAUSES, pauses.size(), "/debug/vars")
        .evidence(Measure.LATE_HEARTBEATS, late, EtcdMetric.HEARTBEAT_SEND_FAILURES)
        .evidence(
            "leadership_at_risk_seconds",
            scale.riskSeconds(),
            "election timeout minus one heartbeat interval")
        .text(
            (longest == null
                    ? heartbeats(late, member, facts)
                    : paused(longest)
                        + role.phrase()
                        + ", "
                        + scale.meaning(stalls, role)
                        + (stalls.count() > 1 ? ", with " + stalls.count() + " delays in 20s" : ""))
                + TimingText.assumed(member, cluster))
        .under(load != null && load.slow() ? load : null);
  }

  private static String paused(Pause longest) {
    long atLeast = longest.atLeastNanos();
    String least = ValueText.nanos(atLeast);
    String most = ValueText.nanos(longest.atMostNanos());
    String length =
        longest.atMostNanos() >= 2 * atLeast
            ? "at least " + least
            : least.equals(most) ? least : least + " to " + most;
    return "etcd did not respond for " + length;
  }

  private static String heartbeats(int late, MemberWindow member, Facts facts) {
    double longest = facts.of(member).longestFsyncSeconds();
    return "the leader sent heartbeats late %s in 20s with no fsync over %s"
        .formatted(late == 1 ? "once" : late + " times", ValueText.seconds(longest));
  }

  /**
   * Returns how often the leader stalled for two heartbeat intervals or more. Stalls that the disk
   * caused are not counted.
   */
  private static int lateHeartbeats(MemberWindow member, Facts facts) {
    ClusterWindow cluster = facts.window();
    if (cluster.voters() < 2
        || !cluster.leads(member)
        || cluster.leaderChangedWithin(Thresholds.EVENT_WINDOW_NANOS + Thresholds.FRESH_NANOS)) {
      return 0;
    }
    double failures =
        Lookback.growthOf(
            member,
            EtcdMetric.HEARTBEAT_SEND_FAILURES,
            cluster.nowNanos(),
            Thresholds.EVENT_WINDOW_NANOS);
    int peers = Math.max(cluster.voters(), cluster.members().size()) - 1;
    int late = (int) (failures / peers);
    return late < 1 || ofDisk(member, facts) ? 0 : late;
  }

  private static boolean ofDisk(MemberWindow member, Facts facts) {
    ClusterWindow cluster = facts.window();
    double heartbeat = cluster.timing(member).heartbeatNanos() / 1e9;
    double longest = facts.of(member).longestFsyncSeconds();
    Buckets syncs =
        Lookback.growth(
            member, EtcdMetric.WAL_FSYNC, cluster.nowNanos(), Thresholds.EVENT_WINDOW_NANOS);
    boolean unknown = longest <= 0 && !facts.of(member).unsafe();
    return unknown
        || longest >= StallSeverity.NEARLY * heartbeat
        || (syncs != null && syncs.mean() >= Thresholds.SLOW_FSYNC_MEAN_SECONDS);
  }
}
