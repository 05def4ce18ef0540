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
 * Samples a volume at a low rate for as long as the process runs.
 *
 * <p>A sample is one write(2) and one fdatasync(2) of the record that {@link ProbeSegment} lays
 * out, at the times that {@link SampleSchedule} sets. Each sample holds the time at which it was
 * due, so its response time includes its waiting. If a sample takes longer than a heartbeat
 * interval, and this process itself was not paused, the next samples become rarer, up to half a
 * minute apart: the probe must not make a bad situation worse. A call that hangs shows in {@link
 * #report} while it hangs.
 *
 * <p>After each sample the probe checks that its file and directory are still its own and in their
 * place, and that there is space. If the disk fails a write or a sync, the file system is full or
 * read-only, or the file is gone, the probe releases its file, reports the reason and starts again
 * later. It does not repeat a failed sync, as a second one may succeed although data was lost.
 *
 * <p>{@link DiskSampler} makes the steps. The probe has one daemon thread, {@code disk-probe}, in
 * addition to that of {@link PauseWatch}.
 */
public final class DiskProbe implements AutoCloseable {

  /** How long starting and ending wait for a disk that hangs. */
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
   * Starts sampling.
   *
   * @param sink receives each sample, on the probe's thread
   * @param pauses of this process; the caller closes it later
   * @throws ProbeException if the directory can never be used: it is missing, not writable, etcd's
   *     own, or sampled by another process. A disk in trouble does not prevent the start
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

  /** Uses this timing, which is the member's own, to classify samples as stalls from now on. */
  public void follow(ElectionTiming timing) {
    sampling.follow(timing);
  }

  /**
   * Returns why the probe ended by itself; null while it continues. {@link #start} throws this
   * exception instead if the disk answers in time.
   */
  public @Nullable ProbeException refusal() {
    return sampling.refusal();
  }

  private void run() {
    Posix.sharpenTimers();
    sampling.begin();
    begun.countDown();
    TimedWrite.practise(CLOCK, sizeBytes, sampling::stopped);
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
   * Ends sampling and removes the probe's files, within two seconds even if the disk hangs. Files
   * that a hanging disk does not release are removed later: by the thread that hangs, when it
   * continues, or by the next start.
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
