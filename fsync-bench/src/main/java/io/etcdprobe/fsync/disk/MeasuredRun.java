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
 * Runs a workload on a separate thread: the warm-up, then the measured time. The calling thread
 * reports progress once a second.
 *
 * <p>If the disk hangs, the calling thread waits for a grace time after the planned end or the
 * request to stop. Then it abandons the call under way and counts it as a stall.
 */
final class MeasuredRun {

  private static final Duration TICK = Duration.ofSeconds(1);

  /** Interval of the check whether the verdict is certain. */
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
  private final EarlyBurstRun earlyBurst;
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
   * @param grace how long a call may stay under way after the end before it is given up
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
    this.earlyBurst = new EarlyBurstRun(options, workload);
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

  /** Runs to the end and reports each interval to the observer. */
  void run() throws InterruptedException {
    // A disk that fails in the warm-up has no other start.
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
        long since = underWaySince();
        abandon(now, since, since == committingSince() ? Phase.BACKEND_COMMIT : Phase.WAL_FSYNC);
        break;
      }
    }
    if (commits != null) {
      commits.close();
    }
    intervals.take(recorders, start, startNanos, measuredNanos);
  }

  private void endIfDecided(long began) {
    if (halted) {
      return;
    }
    if (measuring) {
      if (check.endsMeasuredTime(System.nanoTime() - startNanos, warmupNanos, earlyBurst.rate())) {
        halt();
      }
    } else if (warmupNanos > 0) {
      earlyBurst.endIfDecided();
    } else if (endsWarmup(System.nanoTime() - began)) {
      warmupLoop.stop();
      wake();
    }
  }

  /** Whether the disk is so slow, or may be so quick, that the warm-up need not be longer. */
  private boolean endsWarmup(long nanos) {
    warmup.walFsync.takeInterval();
    return earlyBurst.endsWarmup(warmup.walFsync.total(), nanos) || check.endsWarmup(nanos);
  }

  private boolean endExpected(long began, long now) {
    long planned = options.durationNanos();
    long since = measuring ? startNanos : began + options.warmupNanos();
    return halted || (planned > 0 && now - since > planned + TICK.toNanos());
  }

  /** Ends a measurement of which not even the files could be made since a nanoTime tick. */
  void neverBegan(long since) {
    abandon(System.nanoTime(), since, Phase.SEGMENT_CUT);
    intervals.take(recorders, start, startNanos, measuredNanos);
  }

  /** Ends the measurement of a hanging disk. The time since the call began counts as a stall. */
  private void abandon(long now, long since, Phase phase) {
    abandoned = true;
    halt();
    if (!measuring) {
      // It hung before the measured time began, so the hang is the only result.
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
      if (commits != null && earlyBurst.run(commits)) {
        check.measured.allowFewCommits(earlyBurst.burst());
      }
      // The recorders' arrays are still young. The first collection would copy all of them, which
      // takes as long as a slow fdatasync: now, and not in the measured time.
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
    } else if (warmupNanos > 0) {
      earlyBurst.report(intervals);
    } else {
      LatencyRecorder fsync = warmup.walFsync;
      Histogram interval = fsync.takeInterval();
      intervals.report(
          Part.WARM_UP, now - began, options.warmupNanos(), warmupLoop, interval, fsync);
    }
  }

  /** Ends the run soon; may be called from any thread. */
  void stop() {
    stopRequested = true;
    halt();
  }

  private void halt() {
    halted = true;
    warmupLoop.stop();
    earlyBurst.stop();
    loop.stop();
    wake();
  }

  private void wake() {
    LockSupport.unpark(thread);
    runner.wake();
  }

  /** Latencies and events of each second of the measured time. */
  RunTimeline timeline() {
    return intervals.timeline();
  }

  /**
   * Durable writes per second; null if they were paced and no early burst showed them, or if the
   * disk hung.
   */
  @Nullable SequentialIops rate() {
    return abandoned ? null : writes == null ? earlyBurst.rate() : writes.rate(measuredNanos);
  }

  /**
   * Adds a write that hung after the measured time and was abandoned. It counts as a stall, and the
   * time until now as measured.
   */
  void hung(long since) {
    if (since != MeasuredLoop.IDLE) {
      long now = System.nanoTime();
      stalls.offer(since, now - since, Phase.WAL_FSYNC);
      measuredNanos = now - startNanos;
    }
  }

  /** When the call under way began, in nanoTime ticks, or {@link MeasuredLoop#IDLE}. */
  long underWaySince() {
    return measuring
        ? loop.underWaySince()
        : Math.max(
            committingSince(), Math.max(warmupLoop.underWaySince(), earlyBurst.underWaySince()));
  }

  /** The same for a commit of the early burst. */
  private long committingSince() {
    return commits == null ? MeasuredLoop.IDLE : commits.underWaySince();
  }

  /** The error of the disk or the file system, or null. */
  @Nullable PosixException failure() {
    return failure != null ? failure : commits == null ? null : commits.failure();
  }

  /** A defect of etcd-probe that ended the loop, or null. */
  @Nullable Throwable defect() {
    return defect;
  }

  /** Whether a call was abandoned and is still under way. */
  boolean abandoned() {
    return abandoned;
  }

  boolean stopRequested() {
    return stopRequested;
  }

  Instant start() {
    return start;
  }

  /** The wall clock time of a nanoTime tick in the measured time. */
  Instant wallClock(long nanoTime) {
    return start.plusNanos(nanoTime - startNanos);
  }

  /** When the measured time began, monotonic. */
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
