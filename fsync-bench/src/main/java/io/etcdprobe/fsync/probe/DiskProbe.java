package io.etcdprobe.fsync.probe;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.common.timing.NanoClock;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.DiskSample;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.fsync.host.noise.PauseWatch;
import io.etcdprobe.fsync.pattern.wal.ProbeSegment;
import io.etcdprobe.fsync.posix.Posix;
import java.time.Duration;
import java.time.InstantSource;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Measures the write and fsync latency of a volume at a low rate, for as long as the process runs.
 *
 * <p>A sample is one write(2) and one fdatasync(2). {@link ProbeSegment} prepares the data, and
 * {@link SampleSchedule} sets the time. A sample's response time counts from its scheduled time, so
 * it includes any delay before the write. {@link #report} shows a hanging call while it still
 * hangs.
 *
 * <p>If a sample takes longer than etcd's heartbeat interval, the probe takes fewer samples, to
 * avoid making the problem worse. The lowest rate is one sample every 32s. The probe does not slow
 * down if a pause of this process caused the delay.
 *
 * <p>After each sample, the probe checks that there is free space. It also checks that its file and
 * directory have not been moved or replaced.
 *
 * <p>After an error, the probe releases its file, reports the reason and starts again later. Errors
 * are a failed write or sync, a full or read-only file system, and a missing file. The probe never
 * retries a failed sync, because a retry may succeed even though data was lost.
 *
 * <p>{@link DiskSampler} performs the steps. The probe runs one daemon thread, {@code disk-probe},
 * in addition to the thread of {@link PauseWatch}.
 */
public final class DiskProbe implements AutoCloseable {
  /** The reason that is reported while the probe is paused. */
  public static final String PAUSE_REASON =
      "etcd is not running, so its volume is left free for repairs";

  /** If the disk hangs, {@link #start} and {@link #close} wait at most this long. */
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private static final NanoClock CLOCK = System::nanoTime;

  private final int sizeBytes;
  private final ProbedVolume volume;
  private final DiskSampler sampling;
  private final Thread thread =
      Thread.ofPlatform().daemon().name("disk-probe").unstarted(this::run);
  private final CountDownLatch begun = new CountDownLatch(1);

  private DiskProbe(DiskProbeOptions options, Consumer<DiskSample> sink, PauseWatch pauses) {
    this.sizeBytes = options.sizeBytes();
    this.volume = new ProbeFiles(options.directory(), options.sizeBytes());
    this.sampling =
        new DiskSampler(
            options,
            sink,
            pauses,
            volume,
            CLOCK,
            InstantSource.system(),
            nanos -> LockSupport.parkNanos(this, nanos),
            new SplittableRandom());
  }

  /**
   * Starts sampling. The probe starts even if the disk is slow or failing.
   *
   * @param sink receives each sample, on the probe's thread
   * @param pauses detects when this process is paused. The caller must close it
   * @throws ProbeException if the directory is missing, is not writable or belongs to etcd, or if
   *     another process already samples it
   */
  public static DiskProbe start(
      DiskProbeOptions options, Consumer<DiskSample> sink, PauseWatch pauses)
      throws ProbeException {
    DiskProbe probe = new DiskProbe(options, sink, pauses);
    probe.thread.start();
    try {
      boolean ignored = probe.begun.await(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    ProbeException refused = probe.refusal();
    if (refused != null) {
      probe.close();
      throw refused;
    }
    return probe;
  }

  /**
   * Sets the etcd member's actual heartbeat interval and election timeout. From now on, these
   * values determine how slow a sample must be to count as a stall.
   */
  public void follow(ElectionTiming timing) {
    sampling.follow(timing);
  }

  /**
   * Returns the error that made the probe stop by itself, or null if there is none. Normally {@link
   * #start} throws this error. But on a very slow disk, {@code start} can return before the error
   * occurs.
   */
  public @Nullable ProbeException refusal() {
    return sampling.refusal();
  }

  /** Returns how long the current write has taken so far, in nanoseconds, or 0. Never blocks. */
  public long waitingNanos() {
    return sampling.underWayNanos(CLOCK.nanoTime());
  }

  /** Pauses or resumes the probe. A paused probe removes its files and keeps its statistics. */
  public void pause(boolean pause) {
    if (sampling.pause(pause)) {
      LockSupport.unpark(thread);
    }
  }

  private void run() {
    Posix.minimizeTimerSlack();
    sampling.begin();
    begun.countDown();
    TimedWrite.warmUp(CLOCK, sizeBytes, sampling::stopped);
    while (!sampling.stopped()) {
      sampling.turn();
    }
    sampling.end();
  }

  /** Returns the report so far. Any thread may call it, and it never waits for the disk. */
  public DiskProbeReport report() {
    return sampling.report();
  }

  /**
   * Stops sampling and removes the probe's files. Returns within 2s even if the disk hangs. If it
   * hangs, the files are removed when the blocked thread resumes, or when the probe next starts.
   */
  @Override
  public void close() {
    sampling.stop();
    LockSupport.unpark(thread);
    if (!joined(thread)) {
      Thread remover = Thread.ofPlatform().daemon().name("disk-probe-remove").start(volume::remove);
      joined(remover);
    }
    sampling.ended();
  }

  private static boolean joined(Thread thread) {
    try {
      return thread.join(TIMEOUT.dividedBy(2));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
