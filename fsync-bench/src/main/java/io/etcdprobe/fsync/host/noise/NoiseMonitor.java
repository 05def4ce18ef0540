package io.etcdprobe.fsync.host.noise;

import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.stall.StallOrigin;
import io.etcdprobe.core.common.storage.TargetFacts;
import io.etcdprobe.core.disk.HostNoise;
import io.etcdprobe.fsync.host.facts.Disks;
import io.etcdprobe.fsync.host.facts.SmallFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Records disturbances during a disk measurement that could be mistaken for a slow disk. Call
 * {@link #start}, then {@link #beginMeasuring} at the end of the warm-up, then {@link #originOf}
 * and {@link #finish} after the last operation.
 */
public final class NoiseMonitor implements AutoCloseable {

  private final PauseLog ownPauses = new PauseLog(4096);
  private final PauseLog hiccups = new PauseLog(1 << 16);
  private final PauseLog steal = new PauseLog(1 << 16);
  private final StallAttribution attribution = new StallAttribution(ownPauses, hiccups, steal);
  private final PauseHistogram meter = new PauseHistogram(hiccups);
  private final GcLog gc = new GcLog(ownPauses);
  private final ThrottleLog throttling;
  private final HostSampler host;
  private final String deviceName;
  private final long stallNanos;
  private final Path proc;

  private NoiseMonitor(
      TargetFacts.@Nullable BlockDevice device, long stallNanos, Path proc, Path sys) {
    this.proc = proc;
    this.stallNanos = stallNanos;
    deviceName = device == null ? "" : device.name();
    throttling = new ThrottleLog(proc, sys.resolve("fs/cgroup"), ownPauses);
    host =
        new HostSampler(
            proc,
            device == null ? null : sys.resolve("class/block").resolve(deviceName).resolve("stat"),
            steal,
            throttling,
            writers(device, proc, sys));
  }

  private static OtherWriters writers(
      TargetFacts.@Nullable BlockDevice device, Path proc, Path sys) {
    Disks disks = new Disks(proc, sys);
    Set<String> measured = device == null ? Set.of() : disks.under(device.name());
    return new OtherWriters(
        proc,
        ProcessHandle.current().pid(),
        measured.isEmpty() ? null : new OpenFiles(proc, disks, measured));
  }

  /**
   * Starts monitoring a disk.
   *
   * @param stallNanos an operation that takes at least this long counts as a stall. The monitor
   *     checks which other processes wrote during each stall
   */
  public static NoiseMonitor start(TargetFacts target, long stallNanos) {
    return start(target, stallNanos, Path.of("/proc"), Path.of("/sys"));
  }

  /**
   * Starts monitoring only this process and the CPUs. No disk is monitored, so this works for any
   * kind of measurement.
   */
  public static NoiseMonitor startWithoutDevice() {
    return started(new NoiseMonitor(null, Long.MAX_VALUE, Path.of("/proc"), Path.of("/sys")));
  }

  static NoiseMonitor start(TargetFacts target, long stallNanos, Path proc, Path sys) {
    return started(new NoiseMonitor(target.device(), stallNanos, proc, sys));
  }

  private static NoiseMonitor started(NoiseMonitor monitor) {
    monitor.meter.start();
    monitor.host.start();
    monitor.gc.begin();
    return monitor;
  }

  /**
   * Discards the metrics collected so far. Returns quickly because the measurement starts right
   * afterward.
   */
  public void beginMeasuring() {
    meter.reset();
    host.begin();
    gc.begin();
    throttling.begin();
  }

  /**
   * Returns the fraction of the measurement time that this process was throttled by its cgroup's
   * CPU limit, 0 to 1. The value is an estimate and may be too high.
   */
  public double throttledRatio() {
    return throttling.ratio();
  }

  /**
   * Stops monitoring and returns the host metrics for the measurement.
   *
   * @param ownWrittenBytes the bytes that this process wrote during the measurement
   * @param runDelayNanos how long the measuring thread waited for a CPU, or -1 if unknown
   * @param slowest the slowest operations
   * @param outlierNanos an operation that takes at least this long counts as an outlier
   */
  public HostNoise finish(
      long ownWrittenBytes, long runDelayNanos, SlowestOperations slowest, long outlierNanos) {
    List<OtherWriters.Span> stalls = new ArrayList<>();
    slowest.visit((start, nanos) -> {
      if (nanos >= stallNanos) {
        stalls.add(new OtherWriters.Span(start, start + nanos));
      }
    });
    HostSampler.Account account = host.finish(deviceName, ownWrittenBytes, stalls);
    LatencyProfile late = meter.finish();
    return new HostNoise(
        SmallFile.text(proc.resolve("sys/kernel/hostname")),
        kernel(),
        Runtime.getRuntime().availableProcessors(),
        late,
        gc.count(),
        gc.nanos(),
        runDelayNanos < 0 ? null : runDelayNanos,
        account.stealRatio(),
        account.pressure(),
        account.device(),
        account.writers(),
        outliers(slowest, outlierNanos));
  }

  private HostNoise.Outliers outliers(SlowestOperations slowest, long outlierNanos) {
    long[] counts = new long[3];
    slowest.visit((start, nanos) -> {
      if (nanos >= outlierNanos) {
        counts[0]++;
        switch (originOf(start, start + nanos)) {
          case PROBE -> counts[1]++;
          case HOST -> counts[2]++;
          case DISK -> {}
        }
      }
    });
    return new HostNoise.Outliers(outlierNanos, counts[0], counts[1], counts[2]);
  }

  /**
   * Returns the longest delay with which a sleeping thread woke up, in nanoseconds. Considers only
   * delays since the given System.nanoTime() value. Returns 0 if all delays were below 1ms.
   */
  public long longestHiccupSince(long nanoTime) {
    return hiccups.longestSince(nanoTime);
  }

  /**
   * Returns the fraction of the last nanoseconds in which a sleeping thread was overdue, 0 to 1.
   * The calmest third counts, so that a single pause does not.
   */
  public double lateRatio(long nanos) {
    long now = System.nanoTime();
    double least = 1;
    for (int third = 0; third < 3; third++) {
      long end = now - third * nanos / 3;
      least = Math.min(least, hiccups.covered(end - nanos / 3, end));
    }
    return least;
  }

  /**
   * Returns the fraction of CPU time that the hypervisor stole, 0 to 1. It covers the time since
   * the last call or, on the first call, since the start. The value is at most 200ms old. Returns
   * null if it is unavailable.
   */
  public @Nullable Double takeStealRatio() {
    return host.takeStealRatio();
  }

  /**
   * Returns who caused a stall: the disk, the host or etcd-probe itself. The start and end of the
   * stall are System.nanoTime() values.
   */
  public StallOrigin originOf(long startNanos, long endNanos) {
    host.catchUp(endNanos);
    return attribution.originOf(startNanos, endNanos);
  }

  private String kernel() {
    String release = SmallFile.text(proc.resolve("sys/kernel/osrelease"));
    return release == null ? System.getProperty("os.version", "unknown") : release.strip();
  }

  @Override
  public void close() {
    meter.close();
    host.close();
    gc.close();
  }
}
