package io.etcdprobe.core.watch.rule.process;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.RaftReading;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.Lateness;
import io.etcdprobe.core.watch.fact.MemberFacts;
import io.etcdprobe.core.watch.rule.Failover;
import io.etcdprobe.core.watch.rule.MemberRule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reports an etcd process that gets no CPU time because it is stopped, throttled or competing with
 * other processes. The rule detects this from late responses ({@link Lateness}). The disk latencies
 * of such a process are unreliable, because they include the wait for a CPU.
 */
public final class CpuRule implements MemberRule {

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
    if (lateness.always()) {
      return starved(member, lateness.medianNanos()).under(state.ownLoad());
    }
    return lateness.veryLate() > 1
        ? doubted(member, lateness.veryLate()).under(state.ownLoad())
        : null;
  }

  private static Suspicion hangs(MemberWindow member, Facts facts) {
    ClusterWindow cluster = facts.window();
    long now = cluster.nowNanos();
    long since = Lookback.failing(member.raft(), now);
    RaftReading last = Lookback.last(member.raft());
    boolean led = last != null && last.leads() && cluster.leader().isEmpty();
    return Suspicion.of(
            member,
            Cause.CPU_STARVED,
            led || facts.cannotSpare(member) ? Severity.CRITICAL : Severity.WARNING)
        .text(
            (Lookback.failures(member.raft()) > 1
                    ? "no response for %s although it accepts connections, so etcd is paused or"
                        + " gets no CPU"
                    : "no response for %s on open connections, so etcd is paused, gets no CPU, or"
                        + " its host just went down")
                .formatted(ValueText.nanos(since)))
        .evidence("silent_seconds", since / 1e9, "/debug/vars")
        .advice(
            Failover.advice(member, facts, now - since, now)
                .map(steps ->
                    Step.concat(
                        steps,
                        List.of(
                            Step.run(
                                "Then see whether etcd is stopped (T) or waits for the disk (D)",
                                "ps -L -o stat,wchan -C etcd,k3s-server | sort | uniq -c"))))
                .orElse(Cause.CPU_STARVED.advice(member.name())));
  }

  private static Suspicion starved(MemberWindow member, long late) {
    return Suspicion.of(member, Cause.CPU_STARVED, Severity.WARNING)
        .text(
            "responses that need no disk are "
                + ValueText.nanos(late)
                + " late on this member only, so it is short of CPU")
        .evidence("median_lateness_seconds", late / 1e9, "/debug/vars")
        .after(Thresholds.CONFIRM_NANOS);
  }

  private static Suspicion doubted(MemberWindow member, long late) {
    boolean often = late >= Thresholds.MANY_EVENTS;
    return Suspicion.of(member, Cause.CPU_STARVED, often ? Severity.WARNING : Severity.INFO)
        .text(
            "responses that need no disk were late %s times in a few seconds%s"
                .formatted(
                    late,
                    often
                        ? " on this member only, so it is short of CPU"
                        : ", so it may be short of CPU"))
        .evidence("late_responses", late, "/debug/vars");
  }
}
