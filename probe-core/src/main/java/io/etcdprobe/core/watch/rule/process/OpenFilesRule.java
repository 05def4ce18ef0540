package io.etcdprobe.core.watch.rule.process;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.EtcdMetric;
import io.etcdprobe.core.member.MetricsReading;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.rule.MemberRule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import org.jspecify.annotations.Nullable;

/**
 * Reports a member that will soon be unable to accept more client connections.
 *
 * <p>etcd reserves 150 file descriptors for itself. So each client listener accepts at most the
 * open file limit minus 150 connections (server/embed/etcd.go, reservedInternalFDNum). Further
 * clients wait in the kernel's queue and get no error. The metrics count all descriptors, not just
 * connections. So this rule fires a few dozen descriptors too early.
 */
public final class OpenFilesRule implements MemberRule {

  private static final int RESERVED = 150;

  /**
   * etcd logs a warning when it uses this fraction of its open file limit
   * (server/etcdserver/metrics.go).
   */
  private static final double NEARLY_FULL = 0.8;

  @Override
  public @Nullable Suspicion suspect(MemberWindow member, Facts facts) {
    MetricsReading metrics = Lookback.fresh(member.metrics(), facts.window().nowNanos());
    if (metrics == null) {
      return null;
    }
    double open = metrics.value(EtcdMetric.DESCRIPTORS);
    double limit = metrics.value(EtcdMetric.DESCRIPTOR_LIMIT);
    double connections = limit - RESERVED;
    if (!(connections > 0 && open >= NEARLY_FULL * connections)) {
      return null;
    }
    return Suspicion.of(
            member, Cause.OPEN_FILES, open >= connections ? Severity.CRITICAL : Severity.WARNING)
        .text(
            "it has %s files and connections open, and stops accepting clients at %s (limit %s)"
                .formatted(Math.round(open), Math.round(connections), Math.round(limit)))
        .evidence("open_descriptors", open, EtcdMetric.DESCRIPTORS)
        .evidence("descriptor_limit", limit, EtcdMetric.DESCRIPTOR_LIMIT)
        .asMeasured()
        .after(Thresholds.LASTING_NANOS);
  }
}
