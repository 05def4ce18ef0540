package io.etcdprobe.fsync.disk;

import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.disk.Burst;
import io.etcdprobe.core.disk.DiskObserver;
import io.etcdprobe.core.disk.DiskProgress;
import io.etcdprobe.core.disk.SequentialIops;
import io.etcdprobe.core.disk.WriteCounter;
import io.etcdprobe.fsync.host.noise.SlowestOperations;
import io.etcdprobe.fsync.posix.PosixException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Measures the maximum write rate with a burst of back-to-back writes. The burst follows a
 * fixed-rate measurement. Each write is one append and one fdatasync. The burst's latencies and
 * stalls are recorded separately from the main run.
 *
 * <p>The writes run on a separate thread. The calling thread stops them as soon as it is clear
 * whether the rate meets its limits.
 */
final class BurstRun {

  private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);
  private static final long TICK_NANOS = 1_000_000_000;

  private final DiskOptions options;
  private final Duration grace;
  private final DiskObserver observer;
  private final PhaseRecorders recorders = new PhaseRecorders();
  private final WriteCounter writes = new WriteCounter();
  private final MeasuredLoop loop;
  private final Thread thread =
      Thread.ofPlatform().daemon().name("wal-burst").unstarted(this::write);
  private final long maxNanos;
  private volatile boolean stopped;
  private volatile long nanos;
  private volatile @Nullable PosixException failure;
  private volatile @Nullable Throwable defect;
  private @Nullable SequentialIops decided;
  private boolean abandoned;

  /**
   * Prepares the back-to-back writes.
   *
   * @param grace how long to wait for an unfinished write after the burst ends. After that, the
   *     write is abandoned
   */
  BurstRun(DiskOptions options, DurableWriter writer, Duration grace, DiskObserver observer) {
    this.options = options;
    this.grace = grace;
    this.observer = observer;
    this.maxNanos = Burst.maxNanos(options.durationNanos());
    this.loop =
        new MeasuredLoop(
            writer,
            0,
            options.sizeBytes(),
            new SlowestOperations(),
            new StallLog(options.timing().heartbeatNanos()),
            null,
            writes);
  }

  /**
   * Writes back to back until it is clear whether the write rate meets its limits. Also stops at
   * the maximum duration or size that {@link Burst} defines.
   */
  void run() throws InterruptedException {
    long began = System.nanoTime();
    long ticked = began;
    long waitingSince = began + maxNanos;
    thread.start();
    while (!thread.join(CHECK_INTERVAL)) {
      long now = System.nanoTime();
      SequentialIops rate = writes.rate(now - began);
      if (!stopped && !options.full() && Burst.isDecided(rate, options.bounds().sequentialIops())) {
        decided = rate;
        stop();
      }
      if (stopped && waitingSince - now > 0) {
        waitingSince = now;
      }
      if (now - waitingSince > grace.toNanos()) {
        abandoned = true;
        return;
      }
      if (now - ticked >= TICK_NANOS) {
        ticked += TICK_NANOS;
        report(rate);
      }
    }
  }

  private void report(SequentialIops rate) {
    observer.progress(
        new DiskProgress(
            DiskProgress.Part.BURST,
            rate.nanos(),
            maxNanos,
            rate.writes(),
            recorders.walFsync.takeInterval(),
            recorders.walFsync.total(),
            0));
  }

  private void write() {
    try {
      long maxWrites = Burst.MAX_BYTES / (options.sizeBytes() + Workload.FRAME_BYTES);
      nanos = loop.run(recorders, maxNanos, Math.max(1, maxWrites));
    } catch (PosixException failed) {
      failure = failed;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error unexpected) {
      defect = unexpected;
    }
  }

  /** Stops the burst after the current write. May be called from any thread. */
  void stop() {
    stopped = true;
    loop.stop();
  }

  /**
   * Returns the durable writes per second, or null if a write hung. It may become clear early
   * whether the rate meets its limits. In that case, returns the rate at that moment.
   */
  @Nullable SequentialIops rate() {
    SequentialIops rate = decided != null ? decided : nanos == 0 ? null : writes.rate(nanos);
    recorders.walFsync.takeInterval();
    return rate == null ? null : rate.with(LatencyProfile.of(recorders.walFsync.total(), 0));
  }

  /**
   * Returns the nanoTime at which the current write started, or {@link MeasuredLoop#IDLE} if no
   * write is in progress.
   */
  long underWaySince() {
    return loop.underWaySince();
  }

  /** Returns whether a hanging write was abandoned. */
  boolean abandoned() {
    return abandoned;
  }

  /** Returns the disk or file system error, or null if there was none. */
  @Nullable PosixException failure() {
    return failure;
  }

  /**
   * Returns the unexpected exception that stopped the back-to-back writes, or null if there was
   * none. Such an exception is a bug in etcd-probe.
   */
  @Nullable Throwable defect() {
    return defect;
  }
}
