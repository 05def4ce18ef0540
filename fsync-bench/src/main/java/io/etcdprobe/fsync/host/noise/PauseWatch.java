package io.etcdprobe.fsync.host.noise;

import io.etcdprobe.core.common.stall.StallOrigin;
import io.etcdprobe.core.common.timing.NanoClock;
import io.etcdprobe.core.watch.window.ProbeDelay;
import io.etcdprobe.fsync.host.facts.CpuTimes;
import io.etcdprobe.fsync.host.facts.ProcFs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records pauses of this process and its machine. It is cheap enough to run all the time. It finds
 * pauses in three ways. A background thread sleeps and checks how late it wakes up. The JVM reports
 * garbage collections. Each call to {@link #mark} reads three counters: steal time, the time that
 * our cgroup was throttled, and the time that the calling thread waited for a CPU.
 *
 * {@snippet :
 * pauses.expect(due);
 * // wait until shortly before the due time
 * pauses.mark();
 * long start = System.nanoTime();
 * // run the measured operation
 * long end = System.nanoTime();
 * StallOrigin origin = end - start > 100_000_000 ? pauses.originOf(start, end) : DISK;
 * pauses.expect(nextDue);
 * }
 *
 * <p>The background thread can miss as much of a pause as one sleep lasts. It normally sleeps 100ms
 * at a time, but only 25ms during an expected measurement. So if a pause of 100ms (the default
 * heartbeat interval) delays a measurement, at least 75ms of it are recorded.
 *
 * <p>One thread calls {@link #expect}, {@link #mark} and {@link #originOf}. Any thread may read the
 * other values.
 */
public final class PauseWatch implements StallOrigins, AutoCloseable {

  private static final Duration RECENT = Duration.ofSeconds(15);

  private static final long IDLE_NANOS = Duration.ofMillis(100).toNanos();
  private static final long MEASURING_NANOS = Duration.ofMillis(25).toNanos();
  private static final long SETTLED_WITHIN_NANOS = Duration.ofMillis(100).toNanos();
  private static final long RETRY_NANOS = Duration.ofMillis(5).toNanos();

  /**
   * Minimum interval for computing the fraction of stolen CPU time. /proc/stat counts in 10ms
   * ticks, so a shorter interval has too few ticks.
   */
  private static final long SHORTEST_NANOS = Duration.ofMillis(50).toNanos();

  private final PauseLog ownPauses = new PauseLog(512);
  private final PauseLog hiccups = new PauseLog(4096);
  private final PauseLog steal = new PauseLog(64);
  private final StallAttribution attribution = new StallAttribution(ownPauses, hiccups, steal);
  private final GcLog collections = new GcLog(ownPauses);
  private final long collectionsBefore = collections.totalCount();
  private final PauseMeter meter = new PauseMeter(this::sleep, hiccups::woke);
  private final CpuThrottling throttle;
  private final ProcFs proc;

  /** The clock of the measured operations. */
  private final NanoClock clock;

  private Supplier<@Nullable CpuTimes> marked = () -> null;

  private long markedThrottle = -1;
  private long markedRunDelay = -1;
  private long markedAt;
  private volatile boolean expecting;
  private volatile long expected;

  PauseWatch(Path proc, Path groups, NanoClock clock) {
    this.clock = clock;
    this.proc = new ProcFs(proc);
    throttle = new CpuThrottling(proc, groups);
  }

  public static PauseWatch start() {
    PauseWatch watch =
        new PauseWatch(Path.of("/proc"), Path.of("/sys/fs/cgroup"), System::nanoTime);
    watch.meter.start(Thread.Builder::start);
    return watch;
  }

  @Override
  public void expect(long tick) {
    expected = tick;
    expecting = true;
  }

  @Override
  public void expectNothing() {
    expecting = false;
  }

  private long sleep(long now) {
    return expecting ? sleepNanos(expected - now) : IDLE_NANOS;
  }

  /**
   * Returns how long the background thread sleeps next, in nanoseconds. The thread wakes up at most
   * 25ms after a measurement starts. A normal measurement has finished by then. So one wake-up is
   * enough to detect any pause that started during the measurement.
   *
   * @param nanosUntilStart nanoseconds until the measurement starts, or negative if it has started
   */
  static long sleepNanos(long nanosUntilStart) {
    return Math.min(IDLE_NANOS, Math.max(nanosUntilStart, 0) + MEASURING_NANOS);
  }

  @Override
  public void mark() {
    marked = proc.cpuSnapshot();
    markedThrottle = throttle.nanos();
    markedAt = clock.nanoTime();
    markedRunDelay = RunDelay.ofThisThread(proc.root());
  }

  @Override
  public StallOrigin originOf(long startNanos, long endNanos) {
    long waited = runDelayWithin(endNanos - startNanos);
    settle(endNanos);
    long now = clock.nanoTime();
    CpuTimes before = marked.get();
    CpuTimes after = proc.cpu();
    if (before != null
        && after != null
        && now - markedAt >= SHORTEST_NANOS
        && after.worstStealRatioSince(before) > StallAttribution.EXPLAINED) {
      steal.add(markedAt, now);
    }
    long throttled = throttle.nanos();
    if (throttled >= 0
        && markedThrottle >= 0
        && throttled - markedThrottle > StallAttribution.EXPLAINED * (endNanos - startNanos)) {
      ownPauses.add(markedAt, now);
    }
    StallOrigin origin = attribution.originOf(startNanos, endNanos);
    return origin == StallOrigin.DISK
            && waited > StallAttribution.EXPLAINED * (endNanos - startNanos)
        ? StallOrigin.HOST
        : origin;
  }

  /**
   * Returns the minimum time that the calling thread waited for a CPU during a measurement, in
   * nanoseconds. The background thread can miss such a wait, because it may have been running
   * normally at that time.
   *
   * <p>The kernel's counter gives the total wait since the last call to {@link #mark}. Some of that
   * wait may lie before or after the measurement. So all time outside the measurement is
   * subtracted.
   */
  private long runDelayWithin(long measuredNanos) {
    long total = RunDelay.ofThisThread(proc.root());
    long outside = clock.nanoTime() - markedAt - measuredNanos;
    return total < 0 || markedRunDelay < 0 ? 0 : total - markedRunDelay - outside;
  }

  private void settle(long end) {
    long deadline = System.nanoTime() + SETTLED_WITHIN_NANOS;
    while (deadline - System.nanoTime() > 0
        && (meter.awakeAt() - end < 0
            || collections.totalCount() - collectionsBefore > collections.noted())) {
      LockSupport.parkNanos(this, RETRY_NANOS);
    }
  }

  /**
   * Returns the longest delay with which a sleeping thread woke up, in nanoseconds. Covers the last
   * 15s, which is also the period that the diagnosis rules examine. Returns 0 if all delays were
   * below 1ms. A pause that is still in progress is not included.
   */
  public long longestDelayNanos() {
    return hiccups.longestSince(System.nanoTime() - RECENT.toNanos());
  }

  /**
   * Returns the recent periods in which this process wanted to run but was delayed, oldest first.
   */
  public List<ProbeDelay> delays() {
    long now = System.nanoTime();
    return meter.withOverdue(
        hiccups.since(now - ProbeDelay.KEPT_NANOS, ProbeDelay.SHORTEST_NANOS), now);
  }

  /** Returns the number of garbage collections that paused the process since it started. */
  public long collections() {
    return collections.totalCount();
  }

  /** Returns the total garbage collection pause time since the process started, in nanoseconds. */
  public long collectionNanos() {
    return collections.totalNanos();
  }

  @Override
  public void close() {
    meter.closeAndWait();
    collections.close();
  }
}
