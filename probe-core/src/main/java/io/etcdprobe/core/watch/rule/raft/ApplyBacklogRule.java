package io.etcdprobe.core.watch.rule.raft;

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
 * Reports a member that applies entries more slowly than the cluster commits them.
 *
 * <p>When more than 5000 committed entries are waiting to be applied, the member rejects every
 * write with "etcdserver: too many requests". No flag changes this limit
 * (server/etcdserver/v3_server.go, maxGapBetweenApplyAndCommitIndex). This rule warns at 2500
 * entries, which is half the limit.
 */
public final class ApplyBacklogRule implements MemberRule {

  private static final long LIMIT = 5000;

  @Override
  public @Nullable Suspicion suspect(MemberWindow member, Facts facts) {
    long now = facts.window().nowNanos();
    MetricsReading last = Lookback.fresh(member.metrics(), now);
    // A starting member applies its whole log again.
    if (last == null || facts.of(member).starting() || facts.of(member).loadingSnapshot()) {
      return null;
    }
    double backlog = backlog(last);
    // The committed and applied counts jump in batches, so use the smallest recent backlog.
    double least =
        Lookback.responses(member.metrics(), now, Thresholds.LASTING_NANOS).stream()
            .mapToDouble(ApplyBacklogRule::backlog)
            .reduce(backlog, Math::min);
    if (!(least >= LIMIT / 2.0)) {
      return null;
    }
    return Suspicion.of(
            member, Cause.APPLY_BACKLOG, least > LIMIT ? Severity.CRITICAL : Severity.WARNING)
        .text(
            ("%s committed entries are waiting to be applied, and above %s it rejects writes with"
                    + " \"too many requests\"")
                .formatted(Math.round(backlog), LIMIT))
        .evidence("unapplied_entries", backlog, EtcdMetric.PROPOSALS_APPLIED)
        .asMeasured()
        .after(Thresholds.CONFIRM_NANOS);
  }

  private static double backlog(MetricsReading metrics) {
    return metrics.value(EtcdMetric.PROPOSALS_COMMITTED)
        - metrics.value(EtcdMetric.PROPOSALS_APPLIED);
  }
}
