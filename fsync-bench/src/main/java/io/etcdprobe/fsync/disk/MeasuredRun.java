package io.etcdprobe.fsync.disk;

import io.etcdprobe.core.common.latency.LatencyRecorder;
import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.disk.DiskObserver;
import io.etcdprobe.core.disk.DiskProgress.Part;
import io.etcdprobe.core.disk.RunTimeline;
import io.etcdprobe.core.disk.SequentialIops;
import io.etcdprobe.core.disk.WriteCounter;
import io.etcdprobe.fsync.host.noise.NoiseMonitor;
import io.etcdprobe.fsync.host.noise.SlowestOperations;
import io.etcdprobe.fsync.posix.PosixException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Runs the warm-up and then the measurement of a workload on a separate thread. The calling thread
 * reports progress once a second.
 *
 * <p>A hanging disk can keep the run from ending on time or on request. The calling thread then
 * waits for a limited extra time, the grace period. After that, it abandons the hanging call and
 * counts it as a stall.
 */
final class MeasuredRun {

  private static final Duration TICK = Duration.ofSeconds(1);

  /** How often to check whether the verdict is already certain. */
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

  private final DiskOptions options;
  private final Workload workload;
  private final Duration grace;
  private final NoiseMonitor noise;
  final SlowestOperations slowest = new SlowestOperations();
  final StallLog stalls;
  final PhaseRecorders recorders = new PhaseRecorders();
  private final PhaseRecorders warmup = new PhaseRecorders();
  private final IntervalReporter intervals;
  private final MeasuredLoop warmupLoop;
  final MeasuredLoop loop;
  private final @Nullable WriteCounter writes;
  final VerdictCheck check;
  private final @Nullable CommitLoop commits;
  final LoopRunner runner;
  private final Thread thread;
  private volatile @Nullable PosixException failure;
  private volatile @Nullable Throwable defect;
  private volatile boolean measuring;
  private volatile boolean stopRequested;
  private volatile boolean halted;
  private volatile long measuredNanos;
  private volatile long warmupNanos;
  private volatile long writtenBefore;
  private volatile Instant start = Instant.EPOCH;
  private volatile long startNanos;
  private boolean abandoned;

  /**
   * Prepares the run.
   *
   * @param grace how long to wait for a disk operation that is still in progress when the run ends.
   *     After that, the operation counts as hung
   */
  MeasuredRun(
      DiskOptions options,
      Workload workload,
      Duration grace,
      NoiseMonitor noise,
      DiskObserver observer) {
    this.options = options;
    this.workload = workload;
    this.grace = grace;
    this.noise = noise;
    long heartbeat = options.timing().heartbeatNanos();
    this.stalls = new StallLog(heartbeat, options.bounds().stall().soft());
    this.intervals = new IntervalReporter(observer, noise, stalls);
    double rate = options.ratePerSecond();
    int size = options.sizeBytes();
    this.writes = rate == 0 ? new WriteCounter() : null;
    this.check = new VerdictCheck(options, noise, stalls, workload.commits() != null, writes);
    this.warmupLoop =
        new MeasuredLoop(
            workload.writer(),
            rate,
            size,
            new SlowestOperations(),
            new StallLog(heartbeat),
            check.warmup,
            null);
    this.loop =
        new MeasuredLoop(workload.writer(), rate, size, slowest, stalls, check.measured, writes);
    this.commits =
        workload.commits() == null
            ? null
            : new CommitLoop(
                workload.commits(),
                () -> warmupLoop.proposals() + loop.proposals(),
                warmup,
                this::halt);
    this.runner = new LoopRunner(workload.commits() != null && rate > 0);
    this.thread = Thread.ofPlatform().daemon().name("wal-writer").unstarted(this::write);
  }

  /** Runs the workload to completion and reports the progress to the observer once a second. */
  void run() throws InterruptedException {
    // Set the start times now in case the disk fails during the warm-up. They are set again when
    // the measurement begins.
    start = Instant.now();
    startNanos = System.nanoTime();
    thread.start();
    if (commits != null) {
      commits.start();
    }
    long began = System.nanoTime();
    long deadline = Long.MIN_VALUE;
    long ticked = began;
    while (!thread.join(CHECK_INTERVAL)) {
      long now = System.nanoTime();
      endIfDecided(began);
      if (now - ticked >= TICK.toNanos()) {
        ticked += TICK.toNanos();
        tick(began);
      }
      if (deadline == Long.MIN_VALUE && endExpected(began, now)) {
        deadline = now + grace.toNanos();
      } else if (deadline != Long.MIN_VALUE && deadline - now < 0) {
        abandon(now, underWaySince(), Phase.WAL_FSYNC);
        break;
      }
    }
    if (commits != null) {
      commits.close();
      if (!abandoned && commits.underWaySince() != MeasuredLoop.IDLE) {
        abandon(System.nanoTime(), commits.underWaySince(), Phase.BACKEND_COMMIT);
      }
    }
    intervals.take(recorders, start, startNanos, measuredNanos);
  }

  private void endIfDecided(long began) {
    if (halted) {
      return;
    }
    if (measuring) {
      if (check.endsMeasuredTime(System.nanoTime() - startNanos, warmupNanos)) {
        halt();
      }
    } else if (warmupNanos == 0 && check.endsWarmup(System.nanoTime() - began)) {
      warmupLoop.stop();
      wake();
    }
  }

  private boolean endExpected(long began, long now) {
    long planned = options.durationNanos();
    long since = measuring ? startNanos : began + options.warmupNanos();
    return halted || (planned > 0 && now - since > planned + TICK.toNanos());
  }

  /**
   * Ends a run that hung while creating its files. The hang started at the given nanoTime value.
   */
  void abandonBeforeStart(long since) {
    abandon(System.nanoTime(), since, Phase.SEGMENT_CUT);
    intervals.take(recorders, start, startNanos, measuredNanos);
  }

  /**
   * Ends the measurement because a disk operation hangs. The time since that operation started
   * counts as a stall.
   */
  private void abandon(long now, long since, Phase phase) {
    abandoned = true;
    halt();
    if (!measuring) {
      // The disk hung before the measurement started, so the hang is the only result.
      startNanos = since == MeasuredLoop.IDLE ? now : since;
      start = Instant.now().minusNanos(now - startNanos);
    }
    if (since != MeasuredLoop.IDLE) {
      recorders.of(phase).record(now - since);
      stalls.offer(since, now - since, phase);
    }
    measuredNanos = now - startNanos;
  }

  private void write() {
    try {
      warmupNanos =
          options.warmupNanos() == 0 ? 0 : runner.run(warmupLoop, warmup, options.warmupNanos(), 0);
      // The recorders' arrays are still in the young generation. The first garbage collection
      // copies them all and takes as long as a slow fdatasync, so run it before the measurement.
      System.gc();
      workload.beginMeasuring(options);
      beginMeasuring();
      measuredNanos = runner.measure(loop, recorders, options.durationNanos(), options.count());
    } catch (PosixException failed) {
      failure = failed;
      measuredNanos = measuring ? System.nanoTime() - startNanos : 0;
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error unexpected) {
      defect = unexpected;
    }
  }

  private void beginMeasuring() {
    noise.beginMeasuring();
    if (commits != null) {
      commits.recordTo(recorders, check.measured);
    }
    writtenBefore = workload.writtenBytes();
    start = Instant.now();
    startNanos = System.nanoTime();
    measuring = true;
  }

  private void tick(long began) {
    long now = System.nanoTime();
    if (measuring) {
      long elapsed = now - startNanos;
      Histogram interval = intervals.take(recorders, start, startNanos, elapsed);
      LatencyRecorder fsync = recorders.walFsync;
      intervals.report(Part.MEASURED, elapsed, options.durationNanos(), loop, interval, fsync);
    } else {
      LatencyRecorder fsync = warmup.walFsync;
      Histogram interval = fsync.takeInterval();
      intervals.report(
          Part.WARM_UP, now - began, options.warmupNanos(), warmupLoop, interval, fsync);
    }
  }

  /** Asks the run to stop. May be called from any thread. */
  void stop() {
    stopRequested = true;
    halt();
  }

  private void halt() {
    halted = true;
    warmupLoop.stop();
    loop.stop();
    wake();
  }

  private void wake() {
    LockSupport.unpark(thread);
    runner.wake();
  }

  /**
   * Returns the disk latencies, etcd-probe's own pauses and the CPU steal for each second of the
   * measurement.
   */
  RunTimeline timeline() {
    return intervals.timeline();
  }

  /**
   * Returns how many durable writes per second the disk completes back to back. Returns null if the
   * disk hung. Also returns null for a rate-limited run.
   */
  @Nullable SequentialIops rate() {
    return abandoned || writes == null ? null : writes.rate(measuredNanos);
  }

  /**
   * Records a write that hung during the back-to-back writes. Those writes follow the measurement.
   * The hanging write counts as a stall, and the measured time is extended until now.
   */
  void hung(long since) {
    if (since != MeasuredLoop.IDLE) {
      long now = System.nanoTime();
      stalls.offer(since, now - since, Phase.WAL_FSYNC);
      measuredNanos = now - startNanos;
    }
  }

  /**
   * Returns the nanoTime at which the current disk operation started, or {@link MeasuredLoop#IDLE}
   * if none is in progress.
   */
  long underWaySince() {
    return measuring ? loop.underWaySince() : warmupLoop.underWaySince();
  }

  /** Returns the disk or file system error, or null if there was none. */
  @Nullable PosixException failure() {
    return failure != null ? failure : commits == null ? null : commits.failure();
  }

  /**
   * Returns the unexpected exception that stopped the write loop, or null if there was none. Such
   * an exception is a bug in etcd-probe.
   */
  @Nullable Throwable defect() {
    return defect;
  }

  /** Returns whether the run stopped waiting for a disk operation that hangs. */
  boolean abandoned() {
    return abandoned;
  }

  boolean stopRequested() {
    return stopRequested;
  }

  Instant start() {
    return start;
  }

  /** Converts a nanoTime value from the measurement to wall-clock time. */
  Instant wallClock(long nanoTime) {
    return start.plusNanos(nanoTime - startNanos);
  }

  /** Returns the start of the measurement as a nanoTime value. */
  long startNanos() {
    return startNanos;
  }

  long measuredNanos() {
    return measuredNanos;
  }

  long warmupNanos() {
    return warmupNanos;
  }

  long writtenBytes() {
    return measuring ? workload.writtenBytes() - writtenBefore : 0;
  }
}
