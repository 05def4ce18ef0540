package io.etcdprobe.core.watch.rule.database;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.FlagsReading;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.rule.ClusterSteps;
import io.etcdprobe.core.watch.rule.Rule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reports a cluster whose history has never been compacted and keeps growing. etcd does not compact
 * by default, so such a database reaches its quota sooner or later. In Kubernetes, the API server
 * requests a compaction every five minutes.
 */
public final class CompactionRule implements Rule {

  private static final Step LOWER_RETENTION =
      Step.of("Auto-compaction is on, but has not run yet. Lower --auto-compaction-retention.");

  @Override
  public List<Suspicion> suspect(Facts facts) {
    ClusterWindow cluster = facts.window();
    // All members have the same history, so use the most recent metrics of any member.
    return cluster.members().stream()
        .filter(member -> !member.metrics().isEmpty() && member.metrics().getLast().ok())
        .min(
            Comparator.comparingLong(
                member -> cluster.nowNanos() - member.metrics().getLast().endNanos()))
        .map(member ->
            suspect(Lookback.responses(member.metrics(), cluster.nowNanos(), Long.MAX_VALUE)))
        .map(found ->
            facts.servesKubernetes() ? tooLate(found, ClusterSteps.apiServerCompacts()) : found)
        .map(found -> scheduled(cluster) ? tooLate(found, LOWER_RETENTION) : found)
        .orElse(List.of());
  }

  private static boolean scheduled(ClusterWindow cluster) {
    return cluster.members().stream()
        .flatMap(member -> Stream.ofNullable(member.local().start()))
        .anyMatch(FlagsReading::autoCompacts);
  }

  /** A scheduled compaction first runs after one period. That matters only near the quota. */
  private static List<Suspicion> tooLate(List<Suspicion> found, Step step) {
    return found.stream()
        .filter(each -> each.severity() != Severity.INFO)
        .map(each -> each.advice(step))
        .toList();
  }

  private static List<Suspicion> suspect(List<MetricsReading> pages) {
    MetricsReading last = pages.getLast();
    double revision = last.value(EtcdMetric.REVISION);
    double old = revision - last.value(EtcdMetric.KEYS);
    boolean grows = revision > pages.getFirst().value(EtcdMetric.REVISION);
    double inUse = last.value(EtcdMetric.DB_IN_USE);
    if (!(last.value(EtcdMetric.COMPACT_REVISION) <= 0
        && inUse >= 0
        && old >= Thresholds.UNCOMPACTED_REVISIONS
        && grows)) {
      return List.of();
    }
    Severity severity =
        inUse >= Thresholds.UNCOMPACTED_QUOTA_RATIO * last.quotaBytes()
            ? Severity.WARNING
            : Severity.INFO;
    return List.of(
        Suspicion.of(Finding.CLUSTER, Cause.NOT_COMPACTED, severity)
            .text(
                ("no compaction has run yet, so the database keeps all %d revisions (%s). Unless"
                        + " one is scheduled, it will reach its quota")
                    .formatted((long) revision, ValueText.bytes(inUse)))
            .evidence("revision", revision, EtcdMetric.REVISION)
            .evidence(Measure.DB_IN_USE_BYTES, inUse, EtcdMetric.DB_IN_USE));
  }
}
