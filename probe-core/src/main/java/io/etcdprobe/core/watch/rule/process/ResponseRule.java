package io.etcdprobe.core.watch.rule.process;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.LaggingMembers;
import io.etcdprobe.core.watch.fact.Lateness;
import io.etcdprobe.core.watch.fact.MemberFacts;
import io.etcdprobe.core.watch.fact.PathState;
import io.etcdprobe.core.watch.rule.Absence;
import io.etcdprobe.core.watch.rule.Failover;
import io.etcdprobe.core.watch.rule.MemberRule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reports a member that responds late ({@link Lateness}) or not at all. Response times do not show
 * whether etcd is stopped, throttled or blocked, so the finding names no cause. The disk latencies
 * of such a member are unreliable, because they include the same delay.
 */
public final class ResponseRule implements MemberRule {

  @Override
  public @Nullable Suspicion suspect(MemberWindow member, Facts facts) {
    MemberFacts state = facts.of(member);
    if (state.starting() || state.cutPending() || !member.live()) {
      return null;
    }
    if (state.unresponsive()) {
      return hangs(member, facts);
    }
    Lateness lateness = state.lateness();
    return lateness.always() && !behindFullLink(member, facts)
        ? late(member, lateness.medianNanos()).under(state.ownLoad())
        : null;
  }

  /** Returns whether our requests share a link with entries that wait, in either direction. */
  private static boolean behindFullLink(MemberWindow member, Facts facts) {
    ClusterWindow cluster = facts.window();
    for (MemberFacts local : facts.members()) {
      for (PathState state : local.paths()) {
        if (state.path().peer().equals(member.id())) {
          return state.path().backlog() != null
              || (cluster.leads(member)
                  && LaggingMembers.lateNanos(member, local.member(), cluster) >= Lookback.SECOND);
        }
      }
    }
    return false;
  }

  private static Suspicion hangs(MemberWindow member, Facts facts) {
    ClusterWindow cluster = facts.window();
    long now = cluster.nowNanos();
    long since = Lookback.failing(member.raft(), now);
    RaftReading last = Lookback.last(member.raft());
    boolean led = last != null && last.leads() && cluster.leader().isEmpty();
    List<Step> diagnosis = Cause.UNRESPONSIVE.advice(member.name());
    return Suspicion.of(
            member,
            Cause.UNRESPONSIVE,
            led || facts.cannotSpare(member) ? Severity.CRITICAL : Severity.WARNING)
        .text(
            (Lookback.failures(member.raft()) > 1
                    ? "no response for %s although it accepts connections"
                    : "no response for %s on open connections")
                .formatted(Absence.length(since)))
        .evidence(Measure.SILENT_SECONDS, since / 1e9, "/debug/vars")
        .advice(
            Failover.advice(member, facts, now - since, now)
                .map(steps -> Step.concat(diagnosis, steps))
                .orElse(diagnosis));
  }

  private static Suspicion late(MemberWindow member, long nanos) {
    return Suspicion.of(member, Cause.UNRESPONSIVE, Severity.WARNING)
        .text(
            "even requests that need no disk take " + ValueText.nanos(nanos) + " longer than usual")
        .evidence(Measure.MEDIAN_LATENESS_SECONDS, nanos / 1e9, "/debug/vars")
        .after(Thresholds.CONFIRM_NANOS);
  }
}
