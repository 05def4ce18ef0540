package io.etcdprobe.core.watch.rule.disk;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.stall.Periodicity;
import io.etcdprobe.core.common.stall.Stall;
import io.etcdprobe.core.common.stall.StallOrigin;
import io.etcdprobe.core.common.stall.WalStall;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Defragmentation;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.SharedStalls;
import io.etcdprobe.core.watch.fact.StallRole;
import io.etcdprobe.core.watch.fact.StallSeverity;
import io.etcdprobe.core.watch.fact.TimingText;
import io.etcdprobe.core.watch.rule.ClusterSteps;
import io.etcdprobe.core.watch.rule.Failover;
import io.etcdprobe.core.watch.rule.MemberRule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reports individual fdatasyncs that stalled. A single 1s stall among thousands of fast fdatasyncs
 * does not show in a quantile such as p99. But it increases the count of a high histogram bucket by
 * one. The increase of the histogram's sum tells how long the stall was.
 *
 * <p>{@link StallSeverity} rates the severity.
 */
public final class DiskStallRule implements MemberRule {

  /**
   * One stall of a member.
   *
   * @param fromNanos the earliest monotonic time at which the stall may have begun
   * @param led whether the member was the leader during the stall. A stall is recorded only when it
   *     ends. By then, the member may have lost its leadership
   */
  private record Length(double seconds, long fromNanos, boolean led) {}

  @Override
  public @Nullable Suspicion suspect(MemberWindow member, Facts facts) {
    // SharedStallRule reports the stalls that several members had at the same time.
    Suspicion stall = stall(member, facts, facts.sharedStalls());
    return stall == null ? null : SavedSnapshots.attribute(stall, member, facts.window());
  }

  private static double length(MemberWindow member, ClusterWindow cluster, Lookback.Step step) {
    return Lookback.slowest(member, EtcdMetric.WAL_FSYNC, cluster.nowNanos(), step);
  }

  /**
   * Returns a member's recent disk stalls. Stalls that other members had at the same time are
   * excluded, and so are stalls caused by CPU waits or defragmentation.
   */
  private static List<Length> lengths(
      MemberWindow member, Facts facts, SharedStalls shared, double atLeast) {
    ClusterWindow cluster = facts.window();
    List<Length> lengths = new ArrayList<>();
    List<Defragmentation> rewriting = facts.of(member).defragmentations();
    for (Lookback.Step step :
        Lookback.slowSteps(
            member,
            EtcdMetric.WAL_FSYNC,
            cluster.nowNanos(),
            Thresholds.EVENT_WINDOW_NANOS,
            atLeast)) {
      double length = length(member, cluster, step);
      if (length >= atLeast
          && !shared.has(member, step)
          && !Defragmentation.overlaps(rewriting, step, length)
          && !facts.waitedForCpu(member, step, length)) {
        long from = step.fromNanos() - Math.round(length * 1e9);
        lengths.add(new Length(length, from, member.ledBetween(from, step.toNanos())));
      }
    }
    return lengths;
  }

  /**
   * Returns the longest recent stall that the disk probe measured, in seconds. For a stall that is
   * still in progress, its length so far is used.
   */
  private static double ofProbe(MemberWindow member, Facts facts, SharedStalls shared) {
    ClusterWindow cluster = facts.window();
    DiskProbeReport probe = member.local().probe();
    if (probe == null) {
      return 0;
    }
    List<Defragmentation> rewriting = facts.of(member).defragmentations();
    boolean busy = !rewriting.isEmpty() && rewriting.getLast().underWay();
    boolean hangs = !busy || probe.underWayNanos() >= cluster.timing(member).leadershipLostNanos();
    long longest = hangs ? probe.underWayNanos() : 0;
    for (Stall stall : probe.lastStalls()) {
      boolean recent =
          stall
              .at()
              .plusNanos(stall.nanos() + Thresholds.EVENT_WINDOW_NANOS)
              .isAfter(cluster.now());
      if (recent
          && stall.origin() == StallOrigin.DISK
          && !shared.has(member, stall, cluster)
          && !Defragmentation.overlaps(rewriting, stall, cluster)) {
        longest = Math.max(longest, stall.nanos());
      }
    }
    return longest / 1e9;
  }

  private static @Nullable Suspicion stall(MemberWindow member, Facts facts, SharedStalls shared) {
    ClusterWindow cluster = facts.window();
    StallSeverity scale = StallSeverity.of(member, cluster);
    double longest = 0;
    int lateStalls = 0;
    boolean led = false;
    long agoNanos = 0;
    for (Length length : lengths(member, facts, shared, scale.counts())) {
      longest = Math.max(longest, length.seconds());
      led |= length.led() && scale.risky(length.seconds());
      agoNanos = Math.max(agoNanos, cluster.nowNanos() - length.fromNanos());
      lateStalls++;
    }
    // A member that skips fsync does not wait for its disk.
    double probed = facts.of(member).unsafe() ? 0 : ofProbe(member, facts, shared);
    boolean byProbe = probed > longest;
    longest = Math.max(longest, probed);
    String rhythm = rhythm(member, cluster);
    boolean leads = cluster.leads(member);
    StallSeverity.Stalls stalls = new StallSeverity.Stalls(longest, lateStalls, leads || led);
    if (!scale.reportable(stalls)) {
      return rhythm.isEmpty() || !shared.recent().isEmpty() ? null : periodic(member, rhythm);
    }
    double failures =
        Lookback.growthOf(
            member,
            EtcdMetric.HEARTBEAT_SEND_FAILURES,
            cluster.nowNanos(),
            Thresholds.EVENT_WINDOW_NANOS);
    DiskProbeReport probe = member.local().probe();
    boolean hangs = byProbe && probe != null && probe.underWayNanos() >= longest * 1e9;
    long now = cluster.nowNanos();
    StallRole role =
        StallRole.of(member, cluster, now - Math.max(agoNanos, Math.round(longest * 1e9)));
    boolean hopeless = lateStalls >= Thresholds.MANY_EVENTS && scale.risky(longest);
    Suspicion stall =
        Suspicion.of(member, Cause.DISK_STALL, scale.severity(stalls))
            .text(
                what(byProbe, hangs)
                    + ValueText.seconds(longest)
                    + role.phrase()
                    + ", "
                    + scale.meaning(stalls, role)
                    + (!rhythm.isEmpty()
                        ? ", and " + rhythm
                        : lateStalls > 1 ? ", with " + lateStalls + " stalls in 20s" : "")
                    + TimingText.assumed(member, cluster))
            .evidence(
                Measure.LONGEST_FSYNC_SECONDS,
                longest,
                byProbe ? "etcd-probe" : EtcdMetric.WAL_FSYNC)
            .evidence(
                byProbe
                    ? List.of(
                        new Evidence(Measure.PROBE_LONGEST_FSYNC_SECONDS, longest, "etcd-probe"))
                    : List.of())
            .evidence("stalls", lateStalls, EtcdMetric.WAL_FSYNC)
            .evidence(
                "leadership_at_risk_seconds",
                scale.riskSeconds(),
                "election timeout minus one heartbeat interval")
            .evidence(Measure.LATE_HEARTBEATS, failures, EtcdMetric.HEARTBEAT_SEND_FAILURES)
            .advice(
                hangs
                    ? hangSteps(
                        member, facts, now - Math.round(longest * 1e9), scale.risky(longest))
                    : ClusterSteps.disk(member, facts, hopeless));
    // Mark the stall as measured only if the member really waited for its disk. etcd's histogram
    // alone does not prove that, because it also includes waits for a CPU.
    return facts.waitedForDisk(facts.of(member)) ? stall.asMeasured() : stall;
  }

  private static List<Step> hangSteps(
      MemberWindow member, Facts facts, long fromNanos, boolean risky) {
    List<Step> look = ClusterSteps.hangingDisk(member);
    return Failover.advice(member, facts, fromNanos, facts.window().nowNanos())
        .filter(_ -> risky)
        .map(failover -> Step.concat(look, failover))
        .orElseGet(() -> Step.concat(ClusterSteps.moveLeader(member, facts), look));
  }

  private static String what(boolean byProbe, boolean hangs) {
    if (hangs) {
      return "a test write to its disk has hung for ";
    }
    return byProbe ? "a test write to its disk took " : "fsync took ";
  }

  /**
   * Describes how regularly a member's stalls repeat and when the next one is expected. Returns an
   * empty string if they are not periodic.
   */
  private static String rhythm(MemberWindow member, ClusterWindow cluster) {
    List<Long> times = member.stalls().stream().map(WalStall::atNanos).toList();
    Periodicity found = Periodicity.of(times, Lookback.POLL_NANOS).orElse(null);
    if (found == null || found.nextNanos() - cluster.nowNanos() < -found.periodNanos()) {
      return "";
    }
    long longest = member.stalls().stream().mapToLong(WalStall::nanos).max().orElse(0);
    Instant next = cluster.now().plusNanos(found.nextNanos() - cluster.nowNanos());
    return "stalls of up to %s repeat every %s (%s so far, next at about %s)"
        .formatted(
            ValueText.nanos(longest),
            ValueText.nanos(found.periodNanos()),
            found.count(),
            ValueText.time(next));
  }

  private static Suspicion periodic(MemberWindow member, String rhythm) {
    long longest = member.stalls().stream().mapToLong(WalStall::nanos).max().orElse(0);
    return Suspicion.of(member, Cause.DISK_STALL, Severity.INFO)
        .text(rhythm)
        .evidence(Measure.LONGEST_FSYNC_SECONDS, longest / 1e9, EtcdMetric.WAL_FSYNC)
        .evidence("stalls", member.stalls().size(), EtcdMetric.WAL_FSYNC)
        .advice(
            Step.of(
                    "Look for a scheduled job on the node or its storage, such as a backup or log"
                        + " rotation.")
                .then(Step.run("To list the timers", HostCommand.TIMERS))
                .on(member.name()));
  }
}
