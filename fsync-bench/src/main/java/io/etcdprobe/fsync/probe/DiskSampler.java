package io.etcdprobe.fsync.probe;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.common.stall.Stall;
import io.etcdprobe.core.common.stall.StallOrigin;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.common.timing.NanoClock;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.DiskSample;
import io.etcdprobe.core.watch.sidecar.ProbeState;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.fsync.host.noise.StallOrigins;
import io.etcdprobe.fsync.pattern.wal.RecordFile;
import io.etcdprobe.fsync.posix.PosixException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Samples one volume step by step. Call {@link #begin}, then {@link #turn} repeatedly, then {@link
 * #end}.
 *
 * <p>The caller supplies the clock, the random numbers, the volume and the sleep function. A test
 * can therefore simulate stalls, hangs and years of sampling without waiting. {@link DiskProbe}
 * supplies the real implementations and runs the thread.
 *
 * <p>One thread performs the steps. Any thread may call {@link #report}, {@link #follow}, {@link
 * #refusal} and {@link #stop}, which never wait for the disk.
 */
final class DiskSampler {

  /**
   * After slow samples or errors, the sampler waits longer before it tries again. This is the
   * longest wait.
   */
  static final Duration LONGEST_INTERVAL = Duration.ofSeconds(32);

  /** A sample is prepared this long before it is due. */
  private static final long LEAD_NANOS = Duration.ofMillis(2).toNanos();

  /**
   * A disk operation that may block but is not a measured sample, such as creating the probe's
   * file.
   */
  private interface Step {
    void run() throws ProbeException, ProbeUnavailableException, PosixException;
  }

  private final DiskProbeOptions options;
  private final Consumer<DiskSample> sink;
  private final StallOrigins origins;
  private final ProbedVolume volume;
  private final NanoClock clock;
  private final InstantSource wall;
  private final LongConsumer wait;
  private volatile long heartbeatNanos;
  private final SampleSchedule schedule;
  private final TimedWrite write;
  private final ProbeCounters counters = new ProbeCounters();
  private volatile @Nullable ProbeException refusal;
  private volatile long stepSince = TimedWrite.IDLE;
  private volatile String problem = "";
  private volatile boolean closing;
  private volatile boolean paused;

  /**
   * Creates the sampler without starting it.
   *
   * @param sink receives each sample
   * @param wall the wall clock, for timestamps
   * @param wait sleeps for a positive number of nanoseconds, and may return early
   * @param random picks the time of each sample within its sampling interval
   */
  DiskSampler(
      DiskProbeOptions options,
      Consumer<DiskSample> sink,
      StallOrigins origins,
      ProbedVolume volume,
      NanoClock clock,
      InstantSource wall,
      LongConsumer wait,
      RandomGenerator random) {
    this.options = options;
    this.sink = sink;
    this.origins = origins;
    this.volume = volume;
    this.clock = clock;
    this.wall = wall;
    this.wait = wait;
    this.heartbeatNanos = options.timing().heartbeatNanos();
    this.write = new TimedWrite(clock);
    this.schedule =
        new SampleSchedule(
            clock.nanoTime(),
            options.interval().toNanos(),
            options.jitter(),
            LONGEST_INTERVAL.toNanos(),
            random);
  }

  /**
   * Sets the etcd member's actual heartbeat interval and election timeout. From now on, a sample
   * counts as a stall if it takes longer than the heartbeat interval.
   */
  void follow(ElectionTiming timing) {
    heartbeatNanos = timing.heartbeatNanos();
  }

  /** Returns the error that made sampling stop by itself, or null if there is none. */
  @Nullable ProbeException refusal() {
    return refusal;
  }

  /** Stops sampling after the current step. */
  void stop() {
    closing = true;
  }

  /**
   * Returns whether sampling has stopped. It stops when {@link #stop} is called or after a
   * permanent error.
   */
  boolean stopped() {
    return closing;
  }

  /** Pauses or resumes the sampling, and returns whether that is a change. */
  boolean pause(boolean pause) {
    boolean changed = paused != pause;
    paused = pause;
    return changed;
  }

  /**
   * Creates the first file that the disk probe writes to. If that fails, the next call of {@link
   * #turn} tries again.
   */
  void begin() {
    try {
      step(volume::open);
    } catch (ProbeException failed) {
      if (isPermanent(failed)) {
        setState(ProbeState.FAILED, String.valueOf(failed.getMessage()));
        refusal = failed;
        closing = true;
      } else {
        cannotBegin(failed);
      }
    } catch (ProbeUnavailableException unavailable) {
      giveUp(unavailable.text());
    } catch (PosixException failed) {
      refused(failed);
    } catch (RuntimeException | Error defect) {
      giveUp("internal error (please report this bug): " + defect);
    }
  }

  private static boolean isPermanent(ProbeException failed) {
    if (failed.getCause() instanceof PosixException refused) {
      return switch (refused.errno()) {
        case ENOENT, ENOTDIR, ELOOP, EACCES, EPERM -> true;
        default -> false;
      };
    }
    return failed.getCause() == null;
  }

  /**
   * Waits until the next sample is due and takes it. Returns without a sample if the thread is
   * woken early.
   */
  void turn() {
    if (paused) {
      origins.expectNothing();
      release(ProbeState.PAUSED, DiskProbe.PAUSE_REASON);
      wait.accept(LONGEST_INTERVAL.toNanos());
      schedule.restart(clock.nanoTime());
      return;
    }
    origins.expect(schedule.due());
    if (waited(schedule.due() - LEAD_NANOS)) {
      sample();
    }
  }

  /** Waits until the given nanoTime value. Returns false if the thread was woken early. */
  private boolean waited(long until) {
    long left = until - clock.nanoTime();
    if (left > 0) {
      wait.accept(left);
    }
    return until - clock.nanoTime() <= 0;
  }

  /** Takes the sample that is due, including the checks before and after it. */
  private void sample() {
    boolean begun = false;
    boolean completed = false;
    try {
      RecordFile file = file();
      file.prepare();
      origins.mark();
      long due = schedule.due();
      while (!waited(due)) {
        if (closing) {
          return;
        }
      }
      Instant at = wall.instant();
      schedule.begin();
      begun = true;
      write.take(file);
      completed = recordSample(at, due) && !closing && maintainFile();
    } catch (ProbeException failed) {
      cannotBegin(failed);
    } catch (ProbeUnavailableException unavailable) {
      giveUp(unavailable.text());
    } catch (PosixException failed) {
      refused(failed);
    } catch (RuntimeException | Error defect) {
      giveUp("internal error (please report this bug): " + defect);
    }
    if (!begun) {
      schedule.miss();
    }
    next(completed);
  }

  private RecordFile file() throws ProbeException, ProbeUnavailableException, PosixException {
    RecordFile file = volume.file();
    if (file == null) {
      step(volume::open);
      file = Objects.requireNonNull(volume.file());
    }
    return file;
  }

  private void next(boolean completed) {
    if (completed) {
      schedule.completed(clock.nanoTime());
    } else {
      schedule.failed(clock.nanoTime());
    }
    if (volume.file() == null) {
      return;
    }
    if (schedule.backingOff()) {
      setState(ProbeState.BACKING_OFF, problem + "; " + rate());
    } else {
      setState(ProbeState.RUNNING, "");
    }
  }

  /** Sets the probe's state. Does nothing if sampling has been stopped. */
  private void setState(ProbeState state, String reason) {
    if (!closing) {
      counters.is(state, reason);
    }
  }

  private String rate() {
    return "one sample every "
        + LatencyText.of(schedule.intervalNanos())
        + " until it is fast again";
  }

  /**
   * Records a sample and passes it to the {@code sink} callback. Returns false if the sample took
   * longer than etcd's heartbeat interval. If a pause of this process caused that delay, it still
   * returns true.
   */
  private boolean recordSample(Instant at, long due) {
    long nanos = write.end() - write.start();
    boolean longer = nanos > heartbeatNanos;
    StallOrigin origin = longer ? origins.originOf(write.start(), write.end()) : StallOrigin.DISK;
    DiskSample sample =
        new DiskSample(at, due, write.start(), write.written(), write.end(), origin);
    counters.add(sample, volume.writtenBytes());
    if (longer) {
      boolean inWrite = sample.writeNanos() > sample.fsyncNanos();
      stalled(new Stall(at, nanos, inWrite ? Phase.WRITE : Phase.WAL_FSYNC, origin));
    }
    sink.accept(sample);
    return !longer || origin == StallOrigin.PROBE;
  }

  private void stalled(Stall stall) {
    counters.add(stall);
    problem =
        stall.phase().label()
            + " took "
            + LatencyText.of(stall.nanos())
            + " at "
            + stall.at().truncatedTo(ChronoUnit.MILLIS)
            + (stall.origin() == StallOrigin.HOST ? ", while the whole host paused" : "");
  }

  /**
   * Replaces the probe's file if it is full, and then checks the current file. Returns true if both
   * steps together took no longer than etcd's heartbeat interval.
   */
  private boolean maintainFile() throws ProbeException, ProbeUnavailableException, PosixException {
    long nanos = 0;
    RecordFile file = volume.file();
    if (file != null && file.full()) {
      Instant at = wall.instant();
      nanos = step(volume::turn);
      if (nanos > heartbeatNanos) {
        counters.add(new Stall(at, nanos, Phase.SEGMENT_CUT, StallOrigin.DISK));
      }
    }
    nanos += step(volume::inspect);
    if (nanos <= heartbeatNanos) {
      return true;
    }
    problem = "the file system took " + LatencyText.of(nanos) + " for the probe's own file";
    return false;
  }

  private long step(Step step) throws ProbeException, ProbeUnavailableException, PosixException {
    long start = clock.nanoTime();
    stepSince = start;
    try {
      step.run();
    } finally {
      stepSince = TimedWrite.IDLE;
    }
    return clock.nanoTime() - start;
  }

  private void cannotBegin(ProbeException failed) {
    if (failed.getCause() instanceof PosixException) {
      counters.addFailure();
    }
    giveUp(String.valueOf(failed.getMessage()));
  }

  /**
   * Handles a disk error. Stops using the probe's current file, because data that was synced to it
   * earlier may also be lost.
   */
  private void refused(PosixException failed) {
    counters.addFailure();
    giveUp(
        failed.call()
            + " in "
            + options.directory()
            + " failed with "
            + failed.errno()
            + " ("
            + failed.text()
            + ")");
  }

  private void giveUp(String why) {
    problem = why;
    release(ProbeState.FAILED, why);
  }

  private void release(ProbeState state, String why) {
    setState(state, why);
    try {
      step(volume::release);
    } catch (ProbeException
        | ProbeUnavailableException
        | PosixException
        | RuntimeException ignored) {
      // Files that cannot be removed now are cleaned up when the probe starts again.
      return;
    }
  }

  /** Returns the report so far. Any thread may call it, and it never waits for the disk. */
  DiskProbeReport report() {
    long now = clock.nanoTime();
    return counters.report(
        options,
        now,
        underWayNanos(now),
        heartbeatNanos,
        schedule.intervalNanos(),
        schedule.skipped(now));
  }

  /**
   * Returns how long the current sample or other disk operation has been running, or 0 if there is
   * none.
   */
  long underWayNanos(long now) {
    long since = write.underWaySince();
    since = since == TimedWrite.IDLE ? stepSince : since;
    return since == TimedWrite.IDLE ? 0 : Math.max(0, now - since);
  }

  /** Closes and removes the probe's file. */
  void end() {
    origins.expectNothing();
    volume.release();
  }

  /** Sets the final state, OFF, without waiting for the disk. */
  void ended() {
    counters.is(ProbeState.OFF, "ended");
  }
}
