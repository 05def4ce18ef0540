package io.etcdprobe.core.watch.rule.process;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.rule.MemberRule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reports CPU steal, memory pressure and CPU pressure on the local member's machine. */
public final class HostRule implements MemberRule {

  /**
   * The kernel averages its pressure statistics over three windows. This is the shortest window
   * (Documentation/accounting/psi.rst).
   */
  private static final long WINDOW_NANOS = 10 * Lookback.SECOND;

  @Override
  public @Nullable Suspicion suspect(MemberWindow member, Facts facts) {
    return suspect(member, facts, WINDOW_NANOS / 2);
  }

  /**
   * Returns whether the readings so far would cause a warning if they went on. They may still be
   * too few for {@link #suspect}.
   */
  public boolean mayWarn(MemberWindow member, Facts facts) {
    Suspicion early = suspect(member, facts, 1);
    return early != null && early.severity() != Severity.INFO;
  }

  private static @Nullable Suspicion suspect(MemberWindow member, Facts facts, long leastNanos) {
    ClusterWindow cluster = facts.window();
    double stolen = ratio(member, cluster, leastNanos, HostReading::stealNanos, true);
    if (stolen >= Thresholds.STEAL_RATIO) {
      return suspicion(member, Severity.WARNING)
          .text(
              "CPU steal is %s, so the hypervisor gives that time to other guests"
                  .formatted(ValueText.percent(stolen)))
          .evidence("cpu_steal_ratio", stolen, "/proc/stat")
          .advice(
              Step.of(
                  "Move "
                      + member.name()
                      + " to a host that is not overcommitted, or give it dedicated CPUs."));
    }
    double memory =
        ratio(member, cluster, leastNanos, host -> host.pressure().memoryNanos(), false);
    if (memory >= Thresholds.MEMORY_PRESSURE_RATIO) {
      return suspicion(member, Severity.WARNING)
          .text(
              "tasks on its node wait for memory %s of the time, which can stall etcd"
                  .formatted(ValueText.percent(memory)))
          .evidence("memory_pressure_ratio", memory, "/proc/pressure/memory")
          .advice(
              Step.run("Free or add memory. To see what uses it", HostCommand.MEMORY_USERS)
                  .on(member.name()));
    }
    double cpu = ratio(member, cluster, leastNanos, host -> host.pressure().cpuNanos(), false);
    return cpu < Thresholds.CPU_PRESSURE_RATIO
        ? null
        : suspicion(member, Severity.INFO)
            .text(
                "tasks on its node wait for a CPU %s of the time".formatted(ValueText.percent(cpu)))
            .evidence("cpu_pressure_ratio", cpu, "/proc/pressure/cpu")
            .under(facts.of(member).ownLoad());
  }

  /**
   * Returns the increase of a time counter as a fraction of the elapsed time, or 0 if the readings
   * cover less than {@code leastNanos}.
   */
  private static double ratio(
      MemberWindow member,
      ClusterWindow cluster,
      long leastNanos,
      Function<HostReading, @Nullable Long> total,
      boolean ofAllCpus) {
    ReadResult<HostReading> first = null;
    ReadResult<HostReading> last = null;
    for (ReadResult<HostReading> outcome :
        Lookback.within(member.local().host(), cluster.nowNanos(), WINDOW_NANOS)) {
      if (outcome.ok()) {
        first = first == null ? outcome : first;
        last = outcome;
      }
    }
    if (first == null || last == null || last.endNanos() - first.endNanos() < leastNanos) {
      return 0;
    }
    HostReading before = first.answer();
    HostReading after = last.answer();
    Long then = before == null ? null : total.apply(before);
    Long now = after == null ? null : total.apply(after);
    if (after == null || then == null || now == null || now < then) {
      return 0;
    }
    double time = last.endNanos() - first.endNanos();
    return (now - then) / (ofAllCpus ? time * Math.max(1, after.cpus()) : time);
  }

  private static Suspicion suspicion(MemberWindow member, Severity severity) {
    return Suspicion.of(member, Cause.CPU_STARVED, severity)
        .after(Thresholds.LASTING_NANOS)
        .asMeasured()
        .asUnrelatedToDisk();
  }
}
