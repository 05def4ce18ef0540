package io.etcdprobe.fsync.host.noise;

import io.etcdprobe.core.common.stall.StallOrigin;
import io.etcdprobe.core.watch.window.ProbeDelay;
import io.etcdprobe.fsync.host.facts.SmallFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Records pauses of this process and its machine, at little cost, for as long as the process runs.
 * A thread sleeps 100 ms at a time. From the moment at which a measurement is expected, it sleeps
 * 25 ms at a time. The virtual machine reports garbage collections. Each {@link #mark} reads steal
 * time, the throttling of our control group and the calling thread's wait for a processor.
 *
 * {@snippet :
 * pauses.expect(due);
 * // until it is nearly time
 * pauses.mark();
 * long start = System.nanoTime();
 * // what is measured
 * long end = System.nanoTime();
 * StallOrigin origin = end - start > 100_000_000 ? pauses.originOf(start, end) : DISK;
 * pauses.expect(nextDue);
 * }
 *
 * <p>If a pause of 100 ms, the default heartbeat interval, delays a measurement, at least three
 * quarters of it are recorded. At other times, only the part beyond 100 ms is. One thread calls
 * {@link #expect}, {@link #mark} and {@link #originOf}; any thread may read the other figures.
 */
public final class PauseWatch implements StallOrigins, AutoCloseable {

  private static final Duration RECENT = Duration.ofSeconds(15);

  private static final long IDLE_NANOS = Duration.ofMillis(100).toNanos();
  private static final long MEASURING_NANOS = Duration.ofMillis(25).toNanos();
  private static final long SETTLED_WITHIN_NANOS = Duration.ofMillis(100).toNanos();
  private static final long RETRY_NANOS = Duration.ofMillis(5).toNanos();

  /** Shortest interval with enough ticks for a steal ratio. */
  private static final long SHORTEST_NANOS = Duration.ofMillis(50).toNanos();

  private final PauseLog ownPauses = new PauseLog(512);
  private final PauseLog hiccups = new PauseLog(4096);
  private final PauseLog steal = new PauseLog(64);
  private final StallAttribution attribution = new StallAttribution(ownPauses, hiccups, steal);
  private final GcLog collections = new GcLog(ownPauses);
  private final long collectionsBefore = collections.totalCount();
  private final Sleeper sleeper = new Sleeper(this::sleep, hiccups, () -> {}, late -> {});
  private final CpuThrottling throttle;
  private final Path proc;
  private final Path stat;

  /** The text of /proc/stat. It is kept unparsed, as it is hardly ever needed. */
  private @Nullable String marked;

  private long markedThrottle = -1;
  private long markedRunDelay = -1;
  private long markedAt;
  private volatile boolean expecting;
  private volatile long expected;

  PauseWatch(Path proc, Path groups) {
    this.proc = proc;
    stat = proc.resolve("stat");
    throttle = new CpuThrottling(proc, groups);
  }

  /** Starts watching. */
  public static PauseWatch start() {
    PauseWatch watch = new PauseWatch(Path.of("/proc"), Path.of("/sys/fs/cgroup"));
    watch.sleeper.start();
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
   * The length of the next sleep. Without a pause, the measurement ends before the thread wakes. So
   * one wake-up detects any pause that began earlier.
   *
   * @param away nanoseconds until the measurement begins; negative if it has begun
   */
  static long sleepNanos(long away) {
    return Math.min(IDLE_NANOS, Math.max(away, 0) + MEASURING_NANOS);
  }

  @Override
  public void mark() {
    marked = SmallFile.text(stat);
    markedThrottle = throttle.nanos();
    markedAt = System.nanoTime();
    markedRunDelay = RunDelay.ofThisThread(proc);
  }

  @Override
  public StallOrigin originOf(long startNanos, long endNanos) {
    long waited = runDelayWithin(endNanos - startNanos);
    settle(endNanos);
    long now = System.nanoTime();
    CpuTimes before = cpu(marked);
    CpuTimes after = cpu(SmallFile.text(stat));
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
   * How long the calling thread waited for a processor during a measurement, at least; nanoseconds.
   * The sleeping thread may have got one in that time. All time since the mark that lies outside
   * the measurement is subtracted, as the thread may have waited then.
   */
  private long runDelayWithin(long measuredNanos) {
    long total = RunDelay.ofThisThread(proc);
    long outside = System.nanoTime() - markedAt - measuredNanos;
    return total < 0 || markedRunDelay < 0 ? 0 : total - markedRunDelay - outside;
  }

  private void settle(long end) {
    long deadline = System.nanoTime() + SETTLED_WITHIN_NANOS;
    while (deadline - System.nanoTime() > 0
        && (sleeper.awakeAt() - end < 0
            || collections.totalCount() - collectionsBefore > collections.noted())) {
      LockSupport.parkNanos(this, RETRY_NANOS);
    }
  }

  private static @Nullable CpuTimes cpu(@Nullable String text) {
    return text == null ? null : CpuTimes.parse(text);
  }

  /**
   * The longest wake-up delay within the last 15 s, nanoseconds, which is the window of the rules;
   * 0 if always below a millisecond. A pause that still lasts is not included.
   */
  public long longestDelayNanos() {
    return hiccups.longestSince(System.nanoTime() - RECENT.toNanos());
  }

  /** Returns the recent delays of this process, oldest first. */
  public List<ProbeDelay> delays() {
    return hiccups.since(System.nanoTime() - ProbeDelay.KEPT_NANOS, ProbeDelay.SHORTEST_NANOS);
  }

  /** The number of garbage collections that stopped the process since it started. */
  public long collections() {
    return collections.totalCount();
  }

  /** The time of all these collections, nanoseconds. */
  public long collectionNanos() {
    return collections.totalNanos();
  }

  @Override
  public void close() {
    sleeper.close();
    collections.close();
  }
}
