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

/** Makes the {@link EarlyBurst} between the warm-up and the measured time. */
final class EarlyBurstRun {

  /** Most bytes of all proposals in its commits: there is room for these beside a whole run. */
  private static final long COMMITTED_BYTES = 16_000_000;

  /** The default warm-up. Whoever asks for a longer one gets all of it. */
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
   * @param workload without bbolt's commits no run takes long to pass, and with small segments
   *     there is no room for an early burst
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
            && Burst.mostNanos(options.durationNanos()) >= EarlyEnd.LEAST_TO_PASS_NANOS;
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
   * Whether the warm-up may end, as the disk may be far within its limits. Such a disk gets the
   * burst; after a longer warm-up than by default, this depends on the last call.
   *
   * @param warmup its fdatasyncs so far, nanoseconds
   * @param nanos its length so far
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
   * Makes the burst if the warm-up was quick. It returns as soon as the disk is not far within its
   * limits.
   *
   * @return whether it is
   * @throws PosixException if the disk fails
   */
  boolean run(CommitLoop commits) throws PosixException, InterruptedException {
    if (!wanted) {
      return false;
    }
    long most = COMMITTED_BYTES / EarlyBurst.COMMITS / options.sizeBytes();
    double arriving = options.ratePerSecond() * CommitStream.INTERVAL_NANOS / 1e9;
    long proposals = Math.max(1, Math.min(most, (long) arriving));
    long nanos = 0;
    while (!isStopped() && burst.wantsCommits()) {
      burst.commit(commits.commitNow(proposals));
    }
    if (!isStopped() && burst.commitsAreQuick()) {
      nanos = write();
    }
    boolean ended = stopped.await(burst.restNanos(nanos), TimeUnit.NANOSECONDS);
    return !ended && nanos > 0 && burst.writesAreQuick(nanos);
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
            Burst.mostNanos(options.durationNanos()),
            Math.max(1, EarlyBurst.MOST_BYTES / (options.sizeBytes() + Workload.FRAME_BYTES)));
    writing = false;
    if (!isStopped()) {
      rate = burst.rate(nanos);
    }
    return nanos;
  }

  /** Ends the writes if more of them would change nothing; another thread calls it now and then. */
  void endIfDecided() {
    if (writing && burst.due(System.nanoTime() - startNanos)) {
      loop.stop();
    }
  }

  /** Reports the progress of the writes; one thread calls it. */
  void report(IntervalReporter intervals) {
    intervals.report(
        DiskProgress.Part.BURST,
        writing ? System.nanoTime() - startNanos : 0,
        Burst.mostNanos(options.durationNanos()),
        loop,
        recorders.walFsync.takeInterval(),
        recorders.walFsync);
  }

  /** Ends the burst soon; may be called from any thread. */
  void stop() {
    stopped.countDown();
    loop.stop();
  }

  /** Durable writes per second; null if another burst has to show them. */
  @Nullable SequentialIops rate() {
    return rate;
  }

  /** What the burst showed. */
  EarlyBurst burst() {
    return burst;
  }

  /** When the write under way began, in nanoTime ticks, or {@link MeasuredLoop#IDLE}. */
  long underWaySince() {
    return loop.underWaySince();
  }
}
