package io.etcdprobe.fsync.host.noise;

import io.etcdprobe.core.disk.HostNoise.DeviceActivity;
import io.etcdprobe.core.disk.HostNoise.OtherWriter;
import io.etcdprobe.core.disk.HostNoise.Pressure;
import io.etcdprobe.fsync.host.facts.CpuTimes;
import io.etcdprobe.fsync.host.facts.DeviceStat;
import io.etcdprobe.fsync.host.facts.PressureTotals;
import io.etcdprobe.fsync.host.facts.ProcFs;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Reads the host's metrics at the start and end of the measured period. In between, it reads steal
 * time every 200ms. A metric that the kernel does not provide stays null. The thread that measures
 * the disk never reads these metrics. Only the sampler's own thread and the caller of {@link
 * #finish} read them.
 */
final class HostSampler implements AutoCloseable {

  private static final Duration INTERVAL = Duration.ofMillis(200);

  /**
   * Minimum interval for computing the fraction of stolen CPU time. /proc/stat counts in 10ms
   * ticks, so a shorter interval has too few ticks.
   */
  private static final Duration SHORTEST = Duration.ofMillis(50);

  /**
   * A sampling interval counts as a pause of the host if more than this fraction of one CPU's time
   * was stolen.
   */
  private static final double STOLEN = 0.5;

  /**
   * Minimum time between two scans of other processes. {@link #WRITERS_LONGEST_NANOS} is the
   * maximum.
   */
  private static final long WRITERS_NANOS = 1_000_000_000;

  private static final long WRITERS_LONGEST_NANOS = 5_000_000_000L;

  /**
   * Limits the scans for writing processes to about 1/50 of a CPU. The interval between two scans
   * is the CPU time of one scan multiplied by this factor. So scans are less frequent when there
   * are many processes. The interval always stays between 1s and 5s.
   */
  private static final int WRITERS_INTERVAL_FACTOR = 50;

  private final ProcFs proc;
  private final @Nullable Path deviceStat;
  private final PauseLog steal;
  private final ThrottleLog throttling;
  private final OtherWriters writers;
  private final Thread thread =
      Thread.ofPlatform().daemon().name("host-sampler").unstarted(this::run);
  private volatile boolean beginRequested;
  private volatile boolean stopped;
  private volatile @Nullable Reading first;
  private @Nullable CpuTimes sampled;
  private @Nullable CpuTimes taken;
  private long sampledAt;

  /** A snapshot of all host metrics at one moment. */
  private record Reading(
      long nanoTime,
      @Nullable CpuTimes cpu,
      @Nullable PressureTotals cpuPressure,
      @Nullable PressureTotals ioPressure,
      @Nullable PressureTotals memoryPressure,
      @Nullable DeviceStat device) {}

  /** The host metrics for the whole measured period. */
  record Account(
      @Nullable Double stealRatio,
      @Nullable Pressure pressure,
      @Nullable DeviceActivity device,
      List<OtherWriter> writers) {}

  /**
   * Creates the sampler and reads the starting values.
   *
   * @param deviceStat the device's stat file, or null if there is no device
   * @param writers tracks the writes of other processes. The sampler thread updates it
   */
  HostSampler(
      Path proc,
      @Nullable Path deviceStat,
      PauseLog steal,
      ThrottleLog throttling,
      OtherWriters writers) {
    this.proc = new ProcFs(proc);
    this.deviceStat = deviceStat;
    this.steal = steal;
    this.throttling = throttling;
    this.writers = writers;
    Reading now = read();
    this.first = now;
    this.sampled = now.cpu;
    this.taken = now.cpu;
    this.sampledAt = now.nanoTime;
  }

  void start() {
    thread.start();
  }

  /**
   * Restarts the measured period. Wakes the sampler thread so that it reads the new starting values
   * immediately.
   */
  void begin() {
    takeStealRatio();
    beginRequested = true;
    LockSupport.unpark(thread);
  }

  private void run() {
    long due = System.nanoTime();
    while (!stopped) {
      LockSupport.parkNanos(this, INTERVAL.toNanos());
      if (beginRequested) {
        beginRequested = false;
        first = read();
        writers.begin(System.nanoTime());
      }
      sample();
      long now = System.nanoTime();
      if (now - due >= 0) {
        long before = threadCpuNanos();
        writers.read(now);
        long took = threadCpuNanos() - before;
        due =
            now + Math.clamp(WRITERS_INTERVAL_FACTOR * took, WRITERS_NANOS, WRITERS_LONGEST_NANOS);
      }
    }
  }

  /** Returns this thread's CPU time. Wall-clock time would also include time spent waiting. */
  private static long threadCpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  /**
   * Samples steal time and throttling. If a CPU was stolen for more than half of the time since the
   * last sample, that whole interval counts as a pause. Otherwise no pause is recorded. It is all
   * or nothing because the kernel does not report exactly when the CPU was stolen.
   */
  private synchronized void sample() {
    CpuTimes now = proc.cpu();
    long time = System.nanoTime();
    if (time - sampledAt < SHORTEST.toNanos()) {
      return;
    }
    if (sampled != null && now != null && now.worstStealRatioSince(sampled) > STOLEN) {
      steal.add(sampledAt, time);
    }
    throttling.sample(sampledAt, time);
    sampled = now;
    sampledAt = time;
  }

  /**
   * Samples steal time and throttling immediately if the last sample is older than {@code
   * nanoTime}.
   */
  synchronized void catchUp(long nanoTime) {
    if (!stopped && nanoTime - sampledAt > 0) {
      sample();
    }
  }

  /**
   * Returns the fraction of CPU time that was stolen since the previous call, or null if unknown.
   * Each call uses the latest sample instead of reading the counters again.
   */
  synchronized @Nullable Double takeStealRatio() {
    CpuTimes before = taken;
    taken = sampled;
    return taken == null || before == null ? null : (Double) taken.stealRatioSince(before);
  }

  /**
   * Stops the sampler and returns the metrics for the measured period.
   *
   * @param stalls the stall times, which are compared with the times when other processes wrote
   */
  Account finish(String deviceName, long ownBytes, List<OtherWriters.Span> stalls) {
    close();
    Reading last = read();
    // If the sampler thread has not yet handled the call to begin(), treat the measured period as
    // starting now.
    Reading begun = first == null || beginRequested ? last : first;
    long nanos = last.nanoTime - begun.nanoTime;
    DeviceActivity device =
        last.device == null || begun.device == null
            ? null
            : last.device.since(begun.device, deviceName, nanos, ownBytes);
    if (beginRequested) {
      writers.begin(last.nanoTime);
    } else {
      writers.read(last.nanoTime);
    }
    return new Account(
        last.cpu == null || begun.cpu == null ? null : last.cpu.stealRatioSince(begun.cpu),
        pressure(begun, last, nanos),
        device,
        writers.since(device == null ? Long.MAX_VALUE : device.othersWrittenBytes(), stalls));
  }

  private static @Nullable Pressure pressure(Reading begun, Reading last, long nanos) {
    if (last.cpuPressure == null
        || begun.cpuPressure == null
        || last.ioPressure == null
        || begun.ioPressure == null
        || last.memoryPressure == null
        || begun.memoryPressure == null) {
      return null;
    }
    return new Pressure(
        last.cpuPressure.someSince(begun.cpuPressure, nanos),
        last.ioPressure.someSince(begun.ioPressure, nanos),
        last.ioPressure.fullSince(begun.ioPressure, nanos),
        last.memoryPressure.someSince(begun.memoryPressure, nanos),
        last.memoryPressure.fullSince(begun.memoryPressure, nanos));
  }

  private Reading read() {

    return new Reading(
        System.nanoTime(),
        proc.cpu(),
        proc.pressure("cpu"),
        proc.pressure("io"),
        proc.pressure("memory"),
        deviceStat == null ? null : DeviceStat.read(deviceStat));
  }

  @Override
  public void close() {
    stopped = true;
    LockSupport.unpark(thread);
    try {
      thread.join(Duration.ofSeconds(5));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
