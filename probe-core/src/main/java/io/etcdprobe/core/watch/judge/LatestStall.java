package io.etcdprobe.core.watch.judge;

import io.etcdprobe.core.common.stall.Stall;
import io.etcdprobe.core.common.stall.StallOrigin;
import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.Wait;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.StallPeriod;
import io.etcdprobe.core.member.Buckets;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Blockage;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.MemberFacts;
import io.etcdprobe.core.watch.fact.StallSeverity;
import io.etcdprobe.core.watch.fact.WalHang;
import io.etcdprobe.core.watch.fact.WalSyncs;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the start and end of the latest stall that caused a finding. Only processes that were
 * active during this stall are blamed for it. The duration of the finding would be too long for
 * this purpose, because a finding stays open after its stalls have ended.
 */
final class LatestStall {
  /** How long a stall is still reported after it has ended. */
  private static final long REPORTED_NANOS =
      Thresholds.EVENT_WINDOW_NANOS + Thresholds.LINGER_NANOS;

  /**
   * A period on the monotonic clock.
   *
   * @param waitedNanos how long the member was blocked during the period
   * @param seenNanos the time by which the stall has certainly begun
   */
  private record Period(long fromNanos, long toNanos, double waitedNanos, long seenNanos) {
    Period(long fromNanos, long toNanos, double waitedNanos) {
      this(fromNanos, toNanos, waitedNanos, fromNanos);
    }

    /** Returns the fraction of the period that the member waited. If unknown, it is one half. */
    double lost() {
      return waitedNanos == 0 ? 0.5 : Math.min(1, waitedNanos / (toNanos - fromNanos));
    }
  }

  private LatestStall() {}

  /**
   * Returns a copy of the finding with the times and the reason of its latest stall. Only findings
   * about a member's disk, CPU or responses have stalls. Other findings are returned unchanged.
   *
   * @param suspectedNanos the monotonic time at which a rule last reported the problem
   */
  static Finding add(Finding finding, Facts facts, long suspectedNanos) {
    ClusterWindow cluster = facts.window();
    for (MemberWindow member : cluster.members()) {
      if (member.name().equals(finding.member())) {
        Period latest = latest(periods(finding, facts.of(member), facts, suspectedNanos));
        if (latest == null) {
          return finding;
        }
        Finding dated =
            finding.withLatestStall(
                new StallPeriod(
                    cluster.instantAt(latest.fromNanos),
                    cluster.instantAt(latest.toNanos),
                    latest.seenNanos == latest.fromNanos
                        ? null
                        : cluster.instantAt(latest.seenNanos)));
        return StallReasons.explain(
            dated,
            reason(
                finding,
                member.local().waits(),
                member.local().host(),
                latest.fromNanos,
                latest.toNanos,
                latest.lost()),
            member);
      }
    }
    return finding;
  }

  /**
   * Returns the reason that the threads, or else the storage layers, show for a period.
   *
   * @param lost the fraction of the period in which etcd is known to have waited, 0 to 1
   */
  static @Nullable StallReason reason(
      Finding finding,
      List<Wait> waits,
      List<ReadResult<HostReading>> host,
      long fromNanos,
      long toNanos,
      double lost) {
    StallReason reason = StallReason.of(waits, fromNanos, toNanos, lost);
    boolean ofDisk =
        reason == null
            ? finding.cause() == Cause.DISK_SLOW || finding.cause() == Cause.DISK_STALL
            : reason.kind() == WaitReason.DISK;
    return ofDisk ? StackActivity.reason(host, fromNanos, toNanos).orElse(reason) : reason;
  }

  private static List<Period> periods(
      Finding finding, MemberFacts member, Facts facts, long suspectedNanos) {
    ClusterWindow cluster = facts.window();
    List<Period> periods = new ArrayList<>();
    if (Measure.BLOCKED_SECONDS.of(finding.evidence()) > 0) {
      Wait blocked = Blockage.latest(member.member(), cluster, REPORTED_NANOS);
      if (blocked != null) {
        long nanos = blocked.toNanos() - blocked.fromNanos();
        periods.add(new Period(blocked.fromNanos(), blocked.toNanos(), nanos));
      }
    } else if (finding.cause() == Cause.DISK_SLOW || finding.cause() == Cause.DISK_STALL) {
      // A hang that has ended need not show as a slow fsync, because it can be in a write(2).
      long hung = Math.round(Measure.HANGING_SECONDS.of(finding.evidence()) * 1e9);
      if (hung > 0 && suspectedNanos != cluster.nowNanos()) {
        periods.add(new Period(suspectedNanos - hung, suspectedNanos, hung));
      }
      addSlowSyncs(finding, member.member(), cluster, periods);
      addHangs(member, facts, periods);
    } else if (finding.cause().stalls()) {
      if (Measure.PAUSE_SECONDS.of(finding.evidence()) > 0) {
        member
            .pauses()
            .forEach(pause ->
                periods.add(new Period(pause.fromNanos(), pause.toNanos(), pause.aboutNanos())));
      } else {
        // This finding has no measured pause. It is based on the last few seconds, so use the
        // whole period in which the problem was seen.
        periods.add(
            new Period(cluster.nanosAt(finding.since()) - Lookback.SECOND, suspectedNanos, 0));
      }
    }
    periods.removeIf(period -> cluster.nowNanos() - period.toNanos > REPORTED_NANOS);
    return periods;
  }

  private static void addSlowSyncs(
      Finding finding, MemberWindow member, ClusterWindow cluster, List<Period> periods) {
    boolean commits = Measure.MEAN_COMMIT_SECONDS.isIn(finding.evidence());
    String family = commits ? EtcdMetric.BACKEND_COMMIT : EtcdMetric.WAL_FSYNC;
    double slow = commits ? WalSyncs.SLOW_COMMIT_SECONDS : WalSyncs.SLOW_SECONDS;
    double stall = StallSeverity.of(member, cluster).counts();
    for (Lookback.Step step :
        Lookback.slowSteps(member, family, cluster.nowNanos(), REPORTED_NANOS, slow)) {
      Buckets events = step.events();
      double longest = events.slowestAbout();
      if (events.mean() >= slow || longest >= stall / 2) {
        // etcd counts an fsync only when it ends. So the fsync may have started before this step,
        // and the period must start earlier by its duration.
        long from = step.fromNanos() - Math.round(longest * 1e9);
        // The calls run one after the other, so the slow ones began at least this long ago.
        double fast = (events.count() - events.surelyOver(slow)) * slow;
        long took = Math.round(Math.max(longest, events.sum() - fast) * 1e9);
        periods.add(
            new Period(
                from, step.toNanos(), events.sum() * 1e9, Math.max(from, step.toNanos() - took)));
      }
    }
  }

  /**
   * Adds two kinds of periods to {@code periods}: past stalls of etcd-probe's own test writes to
   * the disk, and writes that are still blocked now.
   */
  private static void addHangs(MemberFacts member, Facts facts, List<Period> periods) {
    ClusterWindow cluster = facts.window();
    long hanging = WalHang.longest(member, facts.members(), cluster);
    DiskProbeReport probe = member.member().local().probe();
    if (probe != null) {
      hanging = Math.max(hanging, probe.underWayNanos());
      for (Stall stall : probe.lastStalls()) {
        if (stall.origin() == StallOrigin.DISK) {
          long from = cluster.nanosAt(stall.at());
          periods.add(new Period(from, from + stall.nanos(), stall.nanos()));
        }
      }
    }
    if (hanging >= cluster.timing(member.member()).heartbeatNanos()) {
      periods.add(new Period(cluster.nowNanos() - hanging, cluster.nowNanos(), hanging));
    }
  }

  /**
   * Returns the latest stall period, or null if there is none. Periods that are close together are
   * merged first. A brief stall is skipped if a much longer stall came before it.
   */
  private static @Nullable Period latest(List<Period> periods) {
    List<Period> runs = new ArrayList<>();
    periods.sort(Comparator.comparingLong(Period::fromNanos));
    for (Period next : periods) {
      if (runs.isEmpty() || next.fromNanos - runs.getLast().toNanos > Thresholds.LASTING_NANOS) {
        runs.add(next);
      } else {
        Period run = runs.removeLast();
        runs.add(
            new Period(
                run.fromNanos,
                Math.max(run.toNanos, next.toNanos),
                run.waitedNanos + next.waitedNanos,
                Math.min(run.seenNanos, next.seenNanos)));
      }
    }
    double longest = runs.stream().mapToDouble(Period::waitedNanos).max().orElse(0);
    double enough = Math.min(Lookback.SECOND, longest / Thresholds.OUTLIER_FACTOR);
    return runs.reversed().stream()
        .filter(run -> run.waitedNanos >= enough)
        .findFirst()
        .orElse(null);
  }
}
