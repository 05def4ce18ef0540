package io.etcdprobe.fsync.disk;

import io.etcdprobe.core.disk.Burst;
import io.etcdprobe.core.disk.DiskProgress;
import io.etcdprobe.core.disk.EarlyBurst;
import io.etcdprobe.core.disk.EarlyEnd;
import io.etcdprobe.core.disk.SequentialIops;
import io.etcdprobe.fsync.host.noise.SlowestOperations;
import io.etcdprobe.fsync.pattern.bolt.CommitStream;
import io.etcdprobe.fsync.pattern.wal.Wal;
import io.etcdprobe.fsync.posix.PosixException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** Runs the {@link EarlyBurst} between the warm-up and the measurement. */
final class EarlyBurstRun {

  /**
   * Maximum total size of the proposals in the burst's commits. This much fits on the disk in
   * addition to a full run.
   */
  private static final long COMMITTED_BYTES = 16_000_000;

  /**
   * The default warm-up length. A longer warm-up requested by the user is never shortened for the
   * burst.
   */
  private static final long LONGEST_TO_SHORTEN_NANOS = 2_000_000_000L;

  private final DiskOptions options;
  private final boolean possible;
  private volatile boolean wanted;
  private final EarlyBurst burst;
  private final PhaseRecorders recorders = new PhaseRecorders();
  private final MeasuredLoop loop;
  private volatile boolean writing;
  private final CountDownLatch stopped = new CountDownLatch(1);
  private volatile long startNanos;
  private volatile @Nullable SequentialIops rate;

  /**
   * Prepares the burst.
   *
   * @param workload the open files. There is no early burst without bbolt commits, because such a
   *     run passes quickly anyway, or with small segments, because there is not enough space
   */
  EarlyBurstRun(DiskOptions options, Workload workload) {
    this.options = options;
    this.possible =
        workload.commits() != null
            && workload.segmentBytes() == Wal.SEGMENT_BYTES
            && options.burst()
            && !options.full()
            && options.count() == 0
            && options.ratePerSecond() > 0
            && options.sizeBytes() <= COMMITTED_BYTES / EarlyBurst.COMMITS
            && Burst.maxNanos(options.durationNanos()) >= EarlyEnd.MIN_NANOS_TO_PASS;
    this.burst = new EarlyBurst(options.bounds());
    this.loop =
        new MeasuredLoop(
            workload.writer(),
            0,
            options.sizeBytes(),
            new SlowestOperations(),
            new StallLog(options.timing().heartbeatNanos()),
            burst.end(),
            burst.writes());
  }

  /**
   * Returns whether the warm-up can end because the disk may be well within its limits. Such a disk
   * gets the burst. If the warm-up is longer than the default, the last call decides whether the
   * burst runs.
   *
   * @param warmup the fdatasync latencies of the warm-up so far, in nanoseconds
   * @param nanos the length of the warm-up so far
   */
  boolean endsWarmup(Histogram warmup, long nanos) {
    boolean shortens = options.warmupNanos() <= LONGEST_TO_SHORTEN_NANOS;
    wanted =
        (wanted && shortens)
            || (possible
                && nanos >= VerdictCheck.SHORTEST_WARMUP.toNanos()
                && EarlyBurst.isWorthwhile(warmup, options.bounds()));
    return wanted && shortens;
  }

  /**
   * Runs the burst if the disk was fast during the warm-up. Stops as soon as the disk is not well
   * within its limits.
   *
   * @return whether the disk is well within its limits
   * @throws PosixException if the disk fails
   */
  boolean run(CommitLoop commits) throws PosixException, InterruptedException {
    if (!wanted) {
      return false;
    }
    long maxProposals = COMMITTED_BYTES / EarlyBurst.COMMITS / options.sizeBytes();
    double arriving = options.ratePerSecond() * CommitStream.INTERVAL_NANOS / 1e9;
    long proposals = Math.max(1, Math.min(maxProposals, (long) arriving));
    long nanos = 0;
    while (!isStopped() && burst.wantsCommits()) {
      burst.commit(commits.commitNow(proposals));
    }
    if (!isStopped() && burst.commitsAreFast()) {
      nanos = write();
    }
    boolean ended = stopped.await(burst.restNanos(nanos), TimeUnit.NANOSECONDS);
    return !ended && nanos > 0 && burst.writesAreFast(nanos);
  }

  private boolean isStopped() {
    return stopped.getCount() == 0;
  }

  private long write() throws PosixException, InterruptedException {
    startNanos = System.nanoTime();
    writing = true;
    long nanos =
        loop.run(
            recorders,
            Burst.maxNanos(options.durationNanos()),
            Math.max(1, EarlyBurst.MAX_BYTES / (options.sizeBytes() + Workload.FRAME_BYTES)));
    writing = false;
    if (!isStopped()) {
      rate = burst.rate(nanos);
    }
    return nanos;
  }

  /**
   * Stops the writes if more samples would not change the result. Another thread calls this
   * periodically.
   */
  void endIfDecided() {
    if (writing && burst.due(System.nanoTime() - startNanos)) {
      loop.stop();
    }
  }

  /** Reports the progress of the writes. Call from one thread only. */
  void report(IntervalReporter intervals) {
    intervals.report(
        DiskProgress.Part.BURST,
        writing ? System.nanoTime() - startNanos : 0,
        Burst.maxNanos(options.durationNanos()),
        loop,
        recorders.walFsync.takeInterval(),
        recorders.walFsync);
  }

  /** Asks the burst to stop. May be called from any thread. */
  void stop() {
    stopped.countDown();
    loop.stop();
  }

  /** Returns the durable writes per second, or null if another burst is needed to measure them. */
  @Nullable SequentialIops rate() {
    return rate;
  }

  /** Returns the results of the burst. */
  EarlyBurst burst() {
    return burst;
  }

  /**
   * Returns the start of the write in progress as a nanoTime value, or {@link MeasuredLoop#IDLE}.
   */
  long underWaySince() {
    return loop.underWaySince();
  }
}
