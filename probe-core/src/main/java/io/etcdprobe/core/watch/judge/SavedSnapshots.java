package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.common.stall.Stall;
import io.etcdprobe.core.common.stall.StallOrigin;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.member.Buckets;
import io.etcdprobe.core.watch.member.EtcdMetric;
import io.etcdprobe.core.watch.member.MetricsReading;
import io.etcdprobe.core.watch.rule.Rules;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.FigureText;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import io.etcdprobe.core.watch.window.SavedSnapshot;
import io.etcdprobe.core.watch.window.StallSeverity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Snapshots saved by clients ({@code etcdctl snapshot save}) that slow a disk down. Most are
 * written to etcd's own disk, without a limit. A snapshot without an effect is not reported, nor is
 * one if the disk was as slow before or long after it.
 */
final class SavedSnapshots {

  /** The same window as that of the disk's rules. */
  private static final long WINDOW_NANOS = 60 * Lookback.SECOND;

  private SavedSnapshots() {}

  /**
   * Suspicions of a snapshot as the cause of a slow disk, with the same severity.
   *
   * @param suspicions those of the rules for this window
   */
  static List<Suspicion> behind(List<Suspicion> suspicions, ClusterWindow cluster) {
    List<Suspicion> behind = new ArrayList<>();
    for (MemberWindow member : cluster.members()) {
      suspicions.stream()
          .filter(effect -> effect.member().equals(member.name()))
          .filter(SavedSnapshots::isWarning)
          .max(Comparator.comparing(Suspicion::severity))
          .filter(effect -> slowSince(member, cluster))
          .ifPresent(effect -> behind.add(suspicion(member, effect)));
    }
    return behind;
  }

  /** Whether a disk's suspicion is more than a notice. */
  private static boolean isWarning(Suspicion effect) {
    return effect.cause() == Cause.DISK_STALL
        || (effect.cause() == Cause.DISK_SLOW && effect.severity() != Severity.INFO);
  }

  /** Whether the disk has been slow since a snapshot, and only then. */
  private static boolean slowSince(MemberWindow member, ClusterWindow cluster) {
    SavedSnapshot snapshot = SavedSnapshot.latest(member).orElse(null);
    if (snapshot == null) {
      return false;
    }
    long now = cluster.nowNanos();
    boolean explained = snapshot.explains(now);
    double stall = StallSeverity.of(member, cluster).counts();
    Buckets others = null;
    for (Lookback.Step step : Lookback.steps(member, EtcdMetric.WAL_FSYNC, now, WINDOW_NANOS)) {
      long began = step.toNanos() - Math.round(step.events().slowestOver() * 1e9);
      if (snapshot.explains(began)) {
        explained |= step.events().surelyOver(Rules.SLOW_FSYNC_SECONDS) > 0;
      } else {
        others = others == null ? step.events() : others.plus(step.events());
      }
    }
    DiskProbeReport probe = member.local().probe();
    if (probe != null) {
      explained |= probe.underWayNanos() > 0 && snapshot.explains(now - probe.underWayNanos());
      for (Stall each : probe.lastStalls()) {
        long began = cluster.nanosAt(each.at());
        boolean counts = each.origin() == StallOrigin.DISK && each.nanos() >= stall * 1e9;
        if (counts && now - began <= WINDOW_NANOS && !snapshot.explains(began)) {
          return false;
        }
        explained |= counts && snapshot.explains(began);
      }
    }
    return explained
        && (others == null
            || (others.surelyOver(stall) == 0 && others.mean() < Rules.SLOW_FSYNC_SECONDS));
  }

  private static Suspicion suspicion(MemberWindow member, Suspicion effect) {
    MetricsReading metrics = Lookback.last(member.metrics());
    double bytes = metrics == null ? 0 : metrics.value(EtcdMetric.DB_SIZE);
    return Suspicion.of(member.name(), Cause.MAINTENANCE, effect.severity())
        .text(
            "its disk is slow since a client took a snapshot of the database"
                + (bytes > 0 ? " (" + FigureText.bytes(bytes) + ")" : "")
                + ", as etcdctl snapshot save does: "
                + effect.text())
        .evidence(effect.evidence())
        .evidence(List.of(new Evidence("db_bytes", bytes, EtcdMetric.DB_SIZE)))
        .after(effect.afterNanos());
  }
}
