package io.etcdprobe.fsync.host.noise;

import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.fsync.host.facts.SmallFile;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Reads the kernel's counters since boot. */
public final class HostTotals {

  private HostTotals() {}

  /**
   * Reads the state of the machine.
   *
   * @param proc the proc file system
   * @param sys the sys file system
   * @param volume the state of the volume
   * @param device the kernel name of the volume's device, or null if it has none
   */
  public static HostReading read(
      Path proc, Path sys, HostReading.Volume volume, @Nullable String device) {
    String stat = SmallFile.text(proc.resolve("stat"));
    CpuTimes times = stat == null ? null : CpuTimes.parse(stat);
    return new HostReading(
        volume,
        times == null || times.each().isEmpty()
            ? Runtime.getRuntime().availableProcessors()
            : times.each().size(),
        times == null ? null : times.all().busy() * CpuTimes.TICK_NANOS,
        times == null ? null : times.all().steal() * CpuTimes.TICK_NANOS,
        new HostReading.Pressure(
            pressure(proc, "cpu"), pressure(proc, "io"), pressure(proc, "memory")),
        device == null ? null : device(sys, device));
  }

  private static @Nullable Long pressure(Path proc, String resource) {
    String text = SmallFile.text(proc.resolve("pressure").resolve(resource));
    PressureTotals totals = text == null ? null : PressureTotals.parse(text);
    return totals == null ? null : totals.some() * 1_000;
  }

  /** Returns the counters of a block device, or null if it has none. */
  public static HostReading.@Nullable Device device(Path sys, String name) {
    String text;
    try {
      text = SmallFile.text(sys.resolve("class/block").resolve(name).resolve("stat"));
    } catch (InvalidPathException notAName) {
      return null;
    }
    DeviceStat stat = text == null ? null : DeviceStat.parse(text);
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
