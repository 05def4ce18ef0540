package io.etcdprobe.core.watch.rule.disk;

import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.QuantileInterval;
import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.stat.Binomial;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.Buckets;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Defragmentation;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.TimingText;
import io.etcdprobe.core.watch.fact.WalByteCounting;
import io.etcdprobe.core.watch.fact.WalSyncs;
import io.etcdprobe.core.watch.rule.ClusterSteps;
import io.etcdprobe.core.watch.rule.MemberRule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reports a slow disk, on which many fdatasyncs or backend commits take too long.
 *
 * <p>etcd's documentation recommends a WAL fsync p99 under 10ms and a backend commit p99 under 25ms
 * (faq.md). No bucket of etcd's histograms ends at these values. So the limit for fdatasyncs is
 * 16ms, where the next bucket ends. The limit for commits is 64ms.
 *
 * <p>The severity is INFO if the p99 of one minute is above the limit with 97.5% confidence. A
 * WARNING requires many slow operations. A slow disk reaches that number within seconds, but a
 * single stall does not. The severity is CRITICAL if the leader's fdatasyncs take a heartbeat
 * interval or longer on average.
 */
public final class DiskSlowRule implements MemberRule {

  /**
   * How sure the rule must be (97.5%) before it reports that the fsync p99 is above its limit. The
   * disk probe gives its p99 as a 95% confidence interval, which leaves a 2.5% chance of error on
   * each side. This rule checks only one side, so 97.5% is equally strict.
   */
  private static final double SURE = (1 + QuantileInterval.DEFAULT_CONFIDENCE) / 2;

  /**
   * The fsync p99 limit that etcd recommends. It is in faq.md, under the question about the warning
   * "apply entries took too long".
   */
  private static final long PROBE_LIMIT_NANOS = 10_000_000;

  /**
   * A block device counts as slow if its writes or its flushes take this long on average. The value
   * is half the 10ms fsync limit, because an fdatasync needs both a write and a flush.
   */
  private static final double SLOW_DEVICE_NANOS = PROBE_LIMIT_NANOS / 2.0;

  @Override
  public @Nullable Suspicion suspect(MemberWindow member, Facts facts) {
    Suspicion slow = slowDisk(member, facts);
    return slow == null ? null : SavedSnapshots.attribute(slow, member, facts.window());
  }

  private static @Nullable Suspicion slowDisk(MemberWindow member, Facts facts) {
    ClusterWindow cluster = facts.window();
    boolean fast = fast(member, cluster);
    Buckets shortly = fast ? null : fsyncs(member, facts, Thresholds.SHORT_WINDOW_NANOS);
    Buckets longer = fast ? null : fsyncs(member, facts, Thresholds.WINDOW_NANOS);
    double mean = Thresholds.SLOW_FSYNC_MEAN_SECONDS + transfer(member, cluster, longer);
    if (shortly != null && isSlow(shortly, WalSyncs.SLOW_SECONDS, mean)) {
      return slow(member, facts, shortly);
    }
    if (longer != null
        && (isSlow(longer, WalSyncs.SLOW_SECONDS, mean)
            || isRepeatedlySlow(member, facts, longer, mean))) {
      return slow(member, facts, longer);
    }
    Buckets commits =
        Lookback.sum(
            undisturbed(member, facts, EtcdMetric.BACKEND_COMMIT, Thresholds.WINDOW_NANOS));
    if (commits != null
        && isSlow(commits, WalSyncs.SLOW_COMMIT_SECONDS, Thresholds.SLOW_COMMIT_MEAN_SECONDS)) {
      return slowCommits(member, facts, commits);
    }
    Buckets minute = fast ? null : fsyncs(member, facts, Thresholds.LONG_WINDOW_NANOS);
    if (minute != null && failsDiskTest(member, facts, minute)) {
      return slowTail(member, minute)
          .withSeverity(Severity.WARNING)
          .after(0)
          .advice(ClusterSteps.disk(member, facts, false));
    }
    if (minute != null && surelyTooMany(minute, WalSyncs.SLOW_SECONDS)) {
      return slowTail(member, minute);
    }
    DiskProbeReport probe = member.local().probe();
    return probe != null && probe.latency().fsync().p99Interval().lowNanos() > PROBE_LIMIT_NANOS
        ? slowProbe(member, probe.latency().fsync())
        : null;
  }

  /**
   * Returns whether all fdatasyncs in the last minute were fast. This rule never looks back further
   * than one minute.
   */
  private static boolean fast(MemberWindow member, ClusterWindow cluster) {
    return Lookback.slowSteps(
            member,
            EtcdMetric.WAL_FSYNC,
            cluster.nowNanos(),
            Thresholds.LONG_WINDOW_NANOS,
            WalSyncs.SLOW_SECONDS)
        .isEmpty();
  }

  private static @Nullable Buckets fsyncs(MemberWindow member, Facts facts, long nanos) {
    return Lookback.sum(syncs(member, facts, nanos));
  }

  private static List<Lookback.Step> syncs(MemberWindow member, Facts facts, long nanos) {
    return undisturbed(member, facts, EtcdMetric.WAL_FSYNC, nanos);
  }

  /**
   * Returns what a histogram recorded in each polling interval, except the intervals during a
   * defragmentation or with late responses.
   */
  private static List<Lookback.Step> undisturbed(
      MemberWindow member, Facts facts, String family, long nanos) {
    List<Lookback.Step> steps =
        new ArrayList<>(Lookback.steps(member, family, facts.window().nowNanos(), nanos));
    List<Defragmentation> rewriting = facts.of(member).defragmentations();
    steps.removeIf(step -> Defragmentation.overlaps(rewriting, step, 0));
    // When a thread waits for a CPU, its fsyncs and commits look slow although the disk is fast.
    steps.removeIf(step -> facts.waitedForCpu(member, step, 0));
    return steps;
  }

  /**
   * Returns the typical fdatasync latency of the other members in seconds, or 0 if unknown. The
   * method takes the mean latency of each member, and returns the median of those means.
   */
  private static double others(MemberWindow member, Facts facts) {
    double[] means =
        facts.window().members().stream()
            .filter(other -> !other.is(member))
            .map(other -> fsyncs(other, facts, Thresholds.WINDOW_NANOS))
            .filter(syncs -> syncs != null && syncs.count() > 0)
            .mapToDouble(Buckets::mean)
            .sorted()
            .toArray();
    return means.length == 0 ? 0 : means[means.length / 2];
  }

  /**
   * Returns how many seconds an average fdatasync needs just to write its bytes. The calculation
   * assumes 10 MB/s, the speed that etcd's hardware guide recommends. This time does not count as
   * slowness, because writing large values takes time on any disk.
   */
  private static double transfer(
      MemberWindow member, ClusterWindow cluster, @Nullable Buckets syncs) {
    if (syncs == null || syncs.count() == 0) {
      return 0;
    }
    double grown =
        Lookback.growthOf(
            member, EtcdMetric.WAL_BYTES, cluster.nowNanos(), Thresholds.WINDOW_NANOS);
    return WalByteCounting.of(member).transferSeconds(grown) / syncs.count();
  }

  private static boolean isSlow(Buckets events, double limit, double mean) {
    long slow = events.surelyOver(limit);
    return slow >= Thresholds.MANY_EVENTS
        && slow >= Thresholds.SLOW_SHARE * events.count()
        && events.mean() >= mean;
  }

  /**
   * Returns whether slow fdatasyncs happen again and again. At least 10% of the fdatasyncs must be
   * slow, and nearly every polling interval must have a slow one. One or two stalls are not enough.
   * Even if most fdatasyncs are fast, the Raft loop then spends most of its time waiting for the
   * slow ones.
   */
  private static boolean isRepeatedlySlow(
      MemberWindow member, Facts facts, Buckets events, double mean) {
    long slow = events.surelyOver(WalSyncs.SLOW_SECONDS);
    if (slow < Thresholds.MANY_EVENTS
        || slow < Thresholds.RECURRING_SLOW_SHARE * events.count()
        || events.mean() < mean) {
      return false;
    }
    int steps = 0;
    int slowSteps = 0;
    for (Lookback.Step step : syncs(member, facts, Thresholds.WINDOW_NANOS)) {
      steps += step.events().count() > 0 ? 1 : 0;
      slowSteps += step.events().surelyOver(WalSyncs.SLOW_SECONDS) > 0 ? 1 : 0;
    }
    return slowSteps > 1 && slowSteps >= Thresholds.MOST * steps;
  }

  /**
   * Returns whether the p99 is over the limit at which {@code disk} says CRITICAL, and the slow
   * calls go on. Calls that delay heartbeats need no statistical proof if there are several.
   */
  private static boolean failsDiskTest(MemberWindow member, Facts facts, Buckets minute) {
    Buckets recent = fsyncs(member, facts, Thresholds.WINDOW_NANOS);
    double limit = WalSyncs.HARD_LIMIT_SECONDS + transfer(member, facts.window(), recent);
    long late =
        minute.surelyOver(
            Math.max(limit, facts.window().timing(member).lateHeartbeatNanos() / 1e9));
    return recent != null
        && recent.surelyOver(limit) > 0
        && minute.surelyOver(limit) >= Thresholds.MANY_EVENTS
        && (surelyTooMany(minute, limit) || (late > 1 && late * 100 > minute.count()));
  }

  private static boolean surelyTooMany(Buckets events, double limit) {
    long slow = events.surelyOver(limit);
    return slow > 1 && Binomial.cumulative(slow - 1, events.count(), 0.01) > SURE;
  }

  private static Suspicion slow(MemberWindow member, Facts facts, Buckets events) {
    ClusterWindow cluster = facts.window();
    boolean leads = cluster.leads(member);
    double heartbeat = cluster.timing(member).heartbeatNanos() / 1e9;
    double others = others(member, facts);
    boolean alone = others > 0 && events.mean() >= Thresholds.OUTLIER_FACTOR * others;
    boolean beyond = leads && events.mean() >= heartbeat;
    boolean critical =
        beyond
            && events.mean() >= cluster.knownTiming(member).surelyHeartbeatNanos() / 1e9
            && cluster.otherVoters(member) == ClusterWindow.OtherVoters.SOME;
    return Suspicion.of(member, Cause.DISK_SLOW, critical ? Severity.CRITICAL : Severity.WARNING)
        .text(
            "fsync takes "
                + ValueText.seconds(events.mean())
                + " on average (limit 10ms"
                + (alone ? ", other members " + ValueText.seconds(others) : "")
                + ")"
                + (critical
                    ? ", longer than the leader's heartbeat interval"
                    : beyond ? ", and every write waits that long" : "")
                + (beyond ? TimingText.assumed(member, cluster) : "")
                + assumption(member, cluster, events))
        .evidence(List.of(p99(events)))
        .evidence("mean_fsync_seconds", events.mean(), EtcdMetric.WAL_FSYNC)
        .evidence(
            "fsyncs_over_16ms", events.surelyOver(WalSyncs.SLOW_SECONDS), EtcdMetric.WAL_FSYNC)
        .evidence("fsyncs", events.count(), EtcdMetric.WAL_FSYNC)
        .evidence("mean_fsync_of_others_seconds", others, EtcdMetric.WAL_FSYNC)
        .advice(
            Step.concat(
                device(member, cluster),
                ClusterSteps.disk(member, facts, events.mean() >= heartbeat)))

        // With this short delay, the slow disk is reported the next time that the rules run.
        .after(Lookback.SECOND / 2);
  }

  /**
   * Returns the p99 of the given fsyncs as evidence for a finding. The same value also appears in
   * the member's report.
   */
  private static Evidence p99(Buckets events) {
    double seconds = Math.min(events.quantileAtMost(0.99), events.slowestAtMost());
    return new Evidence(
        Measure.P99_FSYNC_SECONDS, Math.max(seconds, events.mean()), EtcdMetric.WAL_FSYNC);
  }

  /**
   * Returns the note "(assuming etcd before 3.6)", or an empty string if the note is not needed.
   * Different etcd versions count the written WAL bytes differently. So the note is needed if the
   * version is unknown and writing those bytes takes a noticeable part of the fdatasync time.
   */
  private static String assumption(MemberWindow member, ClusterWindow cluster, Buckets events) {
    boolean counts =
        transfer(member, cluster, events)
            >= Thresholds.SLOW_FSYNC_MEAN_SECONDS / Thresholds.NEGLIGIBLE_FACTOR;
    return counts && WalByteCounting.of(member) == WalByteCounting.UNKNOWN
        ? " (assuming etcd before 3.6)"
        : "";
  }

  /**
   * Describes the latency of the local member's block device. The text covers both writes and
   * flushes, because a hypervisor that throttles a volume may delay only the writes. If both are
   * fast, the device is not the cause. The delay may then come from the file system, from other
   * processes that write to it, or from cgroup limits.
   */
  private static List<Step> device(MemberWindow member, ClusterWindow cluster) {
    HostReading.Device before = null;
    HostReading.Device after = null;
    for (HostReading host :
        Lookback.responses(member.local().host(), cluster.nowNanos(), Thresholds.WINDOW_NANOS)) {
      before = before == null ? host.walDevice() : before;
      after = host.walDevice();
    }
    if (before == null || after == null || !before.name().equals(after.name())) {
      return List.of();
    }
    Double write = mean(before.writes(), after.writes(), before.writeNanos(), after.writeNanos());
    Double flush = mean(before.flushes(), after.flushes(), before.flushNanos(), after.flushNanos());
    if (write == null && flush == null) {
      return List.of();
    }
    boolean writesSlow = write != null && write >= SLOW_DEVICE_NANOS;
    boolean flushesSlow = flush != null && flush >= SLOW_DEVICE_NANOS;
    return List.of(
        Step.of(
            "Device %s%s%s%s on average%s."
                .formatted(
                    after.name(),
                    write == null ? "" : " writes in " + ValueText.nanos(write),
                    write == null || flush == null ? "" : " and",
                    flush == null ? "" : " flushes in " + ValueText.nanos(flush),
                    where(write != null, writesSlow, flush != null, flushesSlow))));
  }

  private static String where(
      boolean writes, boolean writesSlow, boolean flushes, boolean flushesSlow) {
    if (writesSlow) {
      return flushes && !flushesSlow
          ? ", so a hypervisor or a volume limit may throttle its writes"
          : ", so the device is slow";
    }
    if (flushesSlow) {
      return writes ? ", so its flushes are slow" : ", so the device is slow";
    }
    // Rule out the device only if both its write latency and its flush latency are known. An
    // unknown latency could be high.
    return writes && flushes ? ", so the delay is above it, such as in the file system" : "";
  }

  /**
   * Returns the mean latency between two readings in nanoseconds, or null if it is unavailable or
   * there were no operations.
   */
  private static @Nullable Double mean(
      @Nullable Long countBefore,
      @Nullable Long countAfter,
      @Nullable Long nanosBefore,
      @Nullable Long nanosAfter) {
    return countBefore == null
            || countAfter == null
            || nanosBefore == null
            || nanosAfter == null
            || countAfter <= countBefore
        ? null
        : (double) (nanosAfter - nanosBefore) / (countAfter - countBefore);
  }

  private static Suspicion slowProbe(MemberWindow member, LatencyProfile syncs) {
    return Suspicion.of(member, Cause.DISK_SLOW, Severity.INFO)
        .text(
            "fsync p99 of etcd-probe's test writes is "
                + ValueText.nanos(syncs.quantileNanos(0.99))
                + " over the last 5m (limit 10ms)")
        .evidence(Measure.PROBE_FSYNC_P99_SECONDS, syncs.quantileNanos(0.99) / 1e9, "etcd-probe")
        .evidence("probe_samples", syncs.count(), "etcd-probe")
        .advice(Step.of("No action is needed yet. Watch whether it gets worse."))
        .after(Thresholds.SUSTAINED_NANOS);
  }

  private static Suspicion slowCommits(MemberWindow member, Facts facts, Buckets commits) {
    return Suspicion.of(member, Cause.DISK_SLOW, Severity.WARNING)
        .text(
            "database commits take "
                + ValueText.seconds(commits.mean())
                + " on average (limit 25ms), which delays reads and writes")
        .evidence(Measure.MEAN_COMMIT_SECONDS, commits.mean(), EtcdMetric.BACKEND_COMMIT)
        .evidence("commits", commits.count(), EtcdMetric.BACKEND_COMMIT)
        .advice(ClusterSteps.disk(member, facts, false))
        .after(Thresholds.CONFIRM_NANOS);
  }

  private static Suspicion slowTail(MemberWindow member, Buckets minute) {
    return Suspicion.of(member, Cause.DISK_SLOW, Severity.INFO)
        .text(
            "fsync p99 is "
                + ValueText.seconds(p99(minute).value())
                + " over the last minute (limit 10ms)")
        .evidence(List.of(p99(minute)))
        .evidence(
            "fsyncs_over_16ms", minute.surelyOver(WalSyncs.SLOW_SECONDS), EtcdMetric.WAL_FSYNC)
        .evidence("fsyncs", minute.count(), EtcdMetric.WAL_FSYNC)
        .advice(Step.of("No action is needed yet. Watch whether it gets worse."))
        .after(Thresholds.SUSTAINED_NANOS);
  }
}
