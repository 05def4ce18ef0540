package io.etcdprobe.core.watch.rule.process;

import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Measure;
import io.etcdprobe.core.finding.Remedies;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.fact.Facts;
import io.etcdprobe.core.watch.fact.HarmedRequests;
import io.etcdprobe.core.watch.fact.HostShortage;
import io.etcdprobe.core.watch.rule.MemberRule;
import io.etcdprobe.core.watch.rule.Suspicion;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.sidecar.MemberMemory;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports CPU steal, memory pressure and CPU pressure on the local member's machine. They can last
 * for weeks without harm, so they are notes unless the member suffers.
 */
public final class HostRule implements MemberRule {

  /** Less than this is not worth a note. */
  private static final long SWAPPED_BYTES = 1 << 20;

  @Override
  public @Nullable Suspicion suspect(MemberWindow member, Facts facts) {
    HostShortage shortage = HostShortage.of(member, facts.window().nowNanos());
    if (shortage.nanos() < HostShortage.WINDOW_NANOS / 2) {
      return swapped(member);
    }
    Severity severity = suffers(member, facts) ? Severity.WARNING : Severity.INFO;
    double stolen = shortage.steal();
    if (stolen >= Thresholds.STEAL_RATIO) {
      return suspicion(member, severity)
          .text(
              "CPU steal is %s, so the hypervisor gives that time to other guests"
                  .formatted(ValueText.percent(stolen)))
          .evidence(Measure.CPU_STEAL_RATIO, stolen, "/proc/stat")
          .advice(
              Step.of(
                  "Move "
                      + member.name()
                      + " to a host that is not overcommitted, or give it dedicated CPUs."));
    }
    double memory = shortage.memory();
    Suspicion swapped = swapped(member);
    if (swapped != null && memory >= Thresholds.MEMORY_PRESSURE_RATIO && swapsIn(member, facts)) {
      return swapped
          .withSeverity(severity)
          .evidence(Measure.MEMORY_PRESSURE_RATIO, memory, "/proc/pressure/memory");
    }
    if (memory >= Thresholds.MEMORY_PRESSURE_RATIO) {
      return suspicion(member, severity)
          .text(
              "tasks on its node wait for memory %s of the time, which can stall etcd"
                  .formatted(ValueText.percent(memory)))
          .evidence(Measure.MEMORY_PRESSURE_RATIO, memory, "/proc/pressure/memory")
          .advice(Remedies.freeMemory(member.name()));
    }
    double cpu = shortage.cpu();
    return cpu < Thresholds.CPU_PRESSURE_RATIO
        ? swapped
        : suspicion(member, Severity.INFO)
            .text(
                "tasks on its node wait for a CPU %s of the time".formatted(ValueText.percent(cpu)))
            .evidence("cpu_pressure_ratio", cpu, "/proc/pressure/cpu")
            .under(facts.of(member).ownLoad());
  }

  private static boolean suffers(MemberWindow member, Facts facts) {
    long now = facts.window().nowNanos();
    return HarmedRequests.justNow(member, facts)
        || HarmedRequests.often(member, facts)
        || facts.window().electionsNanos().stream()
            .filter(election -> now - election <= Thresholds.EVENT_WINDOW_NANOS)
            .anyMatch(
                election -> member.ledBetween(election - Thresholds.FRESH_NANOS, election - 1));
  }

  private static boolean swapsIn(MemberWindow member, Facts facts) {
    List<Long> swapped =
        Lookback.responses(
                member.local().host(), facts.window().nowNanos(), HostShortage.WINDOW_NANOS)
            .stream()
            .flatMap(each -> Stream.ofNullable(each.memory()))
            .map(MemberMemory::swappedBytes)
            .toList();
    return !swapped.isEmpty() && swapped.getLast() < Collections.max(swapped);
  }

  /**
   * Returns a note if etcd is in swap although the node has room, so that more memory would not
   * help.
   */
  private static @Nullable Suspicion swapped(MemberWindow member) {
    HostReading host = Lookback.last(member.local().host());
    MemberMemory memory = host == null ? null : host.memory();
    return memory == null || memory.swap() == null || memory.swappedBytes() < SWAPPED_BYTES
        ? null
        : suspicion(member, Severity.INFO)
            .text(ValueText.bytes(memory.swappedBytes()) + " of its memory is in swap")
            .evidence(Measure.SWAPPED_BYTES, memory.swappedBytes(), "/proc/PID/status")
            .advice(Remedies.on(member.name(), Remedies.leaveSwap(memory.swap())));
  }

  private static Suspicion suspicion(MemberWindow member, Severity severity) {
    return Suspicion.of(member, Cause.CPU_STARVED, severity)
        .after(Thresholds.LASTING_NANOS)
        .asMeasured()
        .asUnrelatedToDisk();
  }
}
