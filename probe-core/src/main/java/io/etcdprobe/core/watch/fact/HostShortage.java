package io.etcdprobe.core.watch.fact;

import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.window.Lookback;
import io.etcdprobe.core.watch.window.MemberWindow;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The fractions of recent time in which a member's machine lacked CPU or memory. Each is 0 if it is
 * unknown.
 *
 * @param steal the time that the hypervisor gave to other guests, of all CPUs
 * @param memory the time in which a task waited for memory
 * @param cpu the time in which a task waited for a CPU
 * @param nanos the time that the readings cover, at most {@link #WINDOW_NANOS}
 */
public record HostShortage(double steal, double memory, double cpu, long nanos) {

  /**
   * How far back the readings are used. This is the shortest window of the kernel's own averages
   * (Documentation/accounting/psi.rst).
   */
  public static final long WINDOW_NANOS = 10 * Lookback.SECOND;

  /** Compares the oldest and the latest reading of the window. */
  public static HostShortage of(MemberWindow member, long nowNanos) {
    List<ReadResult<HostReading>> readings =
        Lookback.within(member.local().host(), nowNanos, WINDOW_NANOS).stream()
            .filter(ReadResult::ok)
            .toList();
    long nanos =
        readings.isEmpty() ? 0 : readings.getLast().endNanos() - readings.getFirst().endNanos();
    if (nanos <= 0) {
      return new HostShortage(0, 0, 0, 0);
    }
    HostReading first = Objects.requireNonNull(readings.getFirst().answer());
    HostReading last = Objects.requireNonNull(readings.getLast().answer());
    return new HostShortage(
        share(first.stealNanos(), last.stealNanos(), nanos * Math.max(1, last.cpus())),
        share(first.pressure().memoryNanos(), last.pressure().memoryNanos(), nanos),
        share(first.pressure().cpuNanos(), last.pressure().cpuNanos(), nanos),
        nanos);
  }

  /**
   * A reader that waits for a CPU takes its time late, so a counter can seem to outrun the clock.
   */
  private static double share(@Nullable Long before, @Nullable Long after, long nanos) {
    return before == null || after == null
        ? 0
        : Math.clamp((double) (after - before) / nanos, 0, 1);
  }

  /** Returns whether steal or memory pressure is high enough for a warning, if it goes on. */
  public boolean serious() {
    return steal >= Thresholds.STEAL_RATIO || memory >= Thresholds.MEMORY_PRESSURE_RATIO;
  }
}
