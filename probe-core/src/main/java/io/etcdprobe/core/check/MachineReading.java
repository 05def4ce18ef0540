package io.etcdprobe.core.check;

import io.etcdprobe.core.member.ReadResult;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.sidecar.MemberVolumes;
import io.etcdprobe.core.watch.window.ClusterWindow;
import io.etcdprobe.core.watch.window.Lookback;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The values that a check measured on the local machine.
 *
 * @param cpus the number of CPUs
 * @param stealRatio the fraction of CPU time that the hypervisor took, 0 to 1; null if unknown
 * @param freeBytes the free space on etcd's volume, in bytes; null if unknown
 */
public record MachineReading(int cpus, @Nullable Double stealRatio, @Nullable Long freeBytes) {

  /** Returns the values of the member on this machine, or null if none was measured. */
  public static @Nullable MachineReading of(ClusterWindow window) {
    List<ReadResult<HostReading>> all =
        window.members().stream().flatMap(member -> member.local().host().stream()).toList();
    HostReading last = Lookback.fresh(all, window.nowNanos());
    if (last == null) {
      return null;
    }
    ReadResult<HostReading> first = all.stream().filter(ReadResult::ok).findFirst().orElseThrow();
    long nanos = all.getLast().endNanos() - first.endNanos();
    Long before = Objects.requireNonNull(first.answer()).stealNanos();
    Long after = last.stealNanos();
    MemberVolumes volumes = last.memberVolumes();
    return new MachineReading(
        last.cpus(),
        before == null || after == null || nanos <= 0
            ? null
            : (Double) ((double) (after - before) / nanos / last.cpus()),
        (volumes == null ? last.volume() : volumes.data().volume()).usableBytes());
  }
}
