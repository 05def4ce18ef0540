package io.etcdprobe.fsync.host.noise;

import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.fsync.host.facts.CpuTimes;
import io.etcdprobe.fsync.host.facts.DeviceStat;
import io.etcdprobe.fsync.host.facts.PressureTotals;
import io.etcdprobe.fsync.host.facts.ProcFs;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Reads the kernel's counters since boot. */
public final class HostTotals {

  private HostTotals() {}

  /**
   * Reads the state of the machine.
   *
   * @param device the kernel name of the volume's device, or null if it has none
   */
  public static HostReading read(
      Path proc, Path sys, HostReading.Volume volume, @Nullable String device) {
    CpuTimes times = new ProcFs(proc).cpu();
    return new HostReading(
        volume,
        cpuCount(times),
        times == null ? null : times.all().busy() * ProcFs.TICK_NANOS,
        times == null ? null : times.all().steal() * ProcFs.TICK_NANOS,
        new HostReading.Pressure(
            pressure(proc, "cpu"), pressure(proc, "io"), pressure(proc, "memory")),
        device == null ? null : device(sys, device));
  }

  /** Returns the machine's CPUs. The JVM counts fewer if this process has a CPU limit. */
  public static int cpuCount(@Nullable CpuTimes times) {
    return times == null || times.each().isEmpty()
        ? Runtime.getRuntime().availableProcessors()
        : times.each().size();
  }

  private static @Nullable Long pressure(Path proc, String resource) {
    PressureTotals totals = new ProcFs(proc).pressure(resource);
    return totals == null ? null : totals.some() * 1_000;
  }

  /** Returns the counters of a block device, or null if it has none. */
  public static HostReading.@Nullable Device device(Path sys, String name) {
    DeviceStat stat;
    try {
      stat = DeviceStat.read(sys.resolve("class/block").resolve(name).resolve("stat"));
    } catch (InvalidPathException notAName) {
      return null;
    }

    if (stat == null) {
      return null;
    }
    Long flushMillis = stat.flushMillis();
    return new HostReading.Device(
        name,
        stat.writes(),
        stat.writtenSectors() * 512,
        stat.writeMillis() * 1_000_000,
        stat.flushes(),
        flushMillis == null ? null : flushMillis * 1_000_000,
        stat.busyMillis() * 1_000_000);
  }
}
