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
 * The sampling of one volume as single steps: {@link #begin}, then {@link #turn} again and again,
 * then {@link #end}. Clock, random numbers, volume and waiting are passed in. So a test can play
 * years, stalls and hangs in a moment. {@link DiskProbe} passes the real ones and runs a thread.
 *
 * <p>One thread makes the steps. Any thread may call {@link #report}, {@link #follow}, {@link
 * #refusal} and {@link #stop}; they never wait for the disk.
 */
final class DiskSampler {

  /** The longest time between two samples or attempts. */
  static final Duration LONGEST_INTERVAL = Duration.ofSeconds(32);

  /** Everything is made ready this long before a sample is due. */
  private static final long LEAD_NANOS = Duration.ofMillis(2).toNanos();

  /** An operation that may wait for the disk and is not a sample. */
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
  private final ProbeAccount account = new ProbeAccount();
  private volatile @Nullable ProbeException refusal;
  private volatile long stepSince = TimedWrite.IDLE;
  private volatile String problem = "";
  private volatile boolean closing;

  /**
   * Starts nothing yet.
   *
   * @param sink receives each sample
   * @param wall the time of day, for stamps
   * @param wait lets a number of nanoseconds pass, more than 0; it may return early
   * @param random places each sample within its slot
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

  /** Uses this timing, which is the member's own, to classify samples as stalls from now on. */
  void follow(ElectionTiming timing) {
    heartbeatNanos = timing.heartbeatNanos();
  }

  /** Returns why sampling ended by itself; null while it continues. */
  @Nullable ProbeException refusal() {
    return refusal;
  }

  /** Ends sampling: the current step is the last. */
  void stop() {
    closing = true;
  }

  /** Returns whether it was stopped or ended by itself. */
  boolean stopped() {
    return closing;
  }

  /** Makes the file for the first time. If that fails, {@link #turn} tries again. */
  void begin() {
    try {
      step(volume::open);
    } catch (ProbeException failed) {
      if (canNeverDo(failed)) {
        is(ProbeState.FAILED, String.valueOf(failed.getMessage()));
        refusal = failed;
        closing = true;
      } else {
        cannotBegin(failed);
      }
    } catch (ProbeUnavailableException hindrance) {
      giveUp(hindrance.text());
    } catch (PosixException failed) {
      refused(failed);
    } catch (RuntimeException | Error defect) {
      giveUp("defect in etcd-probe: " + defect);
    }
  }

  private static boolean canNeverDo(ProbeException failed) {
    if (failed.getCause() instanceof PosixException refused) {
      return switch (refused.errno()) {
        case ENOENT, ENOTDIR, ELOOP, EACCES, EPERM -> true;
        default -> false;
      };
    }
    return failed.getCause() == null;
  }

  /** Waits for the next sample and takes it. Returns early without a sample if it was woken. */
  void turn() {
    origins.expect(schedule.due());
    if (waited(schedule.due() - LEAD_NANOS)) {
      sample();
    }
  }

  /** Waits; returns false if it was woken early. */
  private boolean waited(long until) {
    long left = until - clock.nanoTime();
    if (left > 0) {
      wait.accept(left);
    }
    return until - clock.nanoTime() <= 0;
  }

  /** Takes the due sample, with the checks before and after it. */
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
      completed = took(at, due) && !closing && kept();
    } catch (ProbeException failed) {
      cannotBegin(failed);
    } catch (ProbeUnavailableException hindrance) {
      giveUp(hindrance.text());
    } catch (PosixException failed) {
      refused(failed);
    } catch (RuntimeException | Error defect) {
      giveUp("defect in etcd-probe: " + defect);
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
      is(ProbeState.BACKING_OFF, problem + "; " + rate());
    } else {
      is(ProbeState.RUNNING, "");
    }
  }

  /** Sets the state. It can no longer change after sampling was stopped. */
  private void is(ProbeState state, String reason) {
    if (!closing) {
      account.is(state, reason);
    }
  }

  private String rate() {
    return "one sample every "
        + LatencyText.of(schedule.intervalNanos())
        + " until it is fast again";
  }

  /** Hands a sample over; returns whether it went well. */
  private boolean took(Instant at, long due) {
    long nanos = write.end() - write.start();
    boolean longer = nanos > heartbeatNanos;
    StallOrigin origin = longer ? origins.originOf(write.start(), write.end()) : StallOrigin.DISK;
    DiskSample sample =
        new DiskSample(at, due, write.start(), write.written(), write.end(), origin);
    account.add(sample, volume.writtenBytes());
    if (longer) {
      boolean inWrite = sample.writeNanos() > sample.fsyncNanos();
      stalled(new Stall(at, nanos, inWrite ? Phase.WRITE : Phase.WAL_FSYNC, origin));
    }
    sink.accept(sample);
    return !longer || origin == StallOrigin.PROBE;
  }

  private void stalled(Stall stall) {
    account.add(stall);
    problem =
        stall.phase().label()
            + " took "
            + LatencyText.of(stall.nanos())
            + " at "
            + stall.at().truncatedTo(ChronoUnit.MILLIS)
            + (stall.origin() == StallOrigin.HOST ? ", while the whole host paused" : "");
  }

  /** Changes a full file and inspects the current one; returns whether that was fast enough. */
  private boolean kept() throws ProbeException, ProbeUnavailableException, PosixException {
    long nanos = 0;
    RecordFile file = volume.file();
    if (file != null && file.full()) {
      Instant at = wall.instant();
      nanos = step(volume::turn);
      if (nanos > heartbeatNanos) {
        account.add(new Stall(at, nanos, Phase.SEGMENT_CUT, StallOrigin.DISK));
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
      account.addFailure();
    }
    giveUp(String.valueOf(failed.getMessage()));
  }

  /**
   * Handles an error of the disk. Earlier synced data may be lost too, so the segment is abandoned.
   */
  private void refused(PosixException failed) {
    account.addFailure();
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
    is(ProbeState.FAILED, why);
    problem = why;
    try {
      step(volume::release);
    } catch (ProbeException
        | ProbeUnavailableException
        | PosixException
        | RuntimeException ignored) {
      // Files that cannot be removed now are removed with the leftovers when the probe begins anew.
      return;
    }
  }

  /** The report so far. Any thread may call it, and it never waits for the disk. */
  DiskProbeReport report() {
    long now = clock.nanoTime();
    return account.report(
        options,
        now,
        underWayNanos(now),
        heartbeatNanos,
        schedule.intervalNanos(),
        schedule.skipped(now));
  }

  /** How long the current sample or step has lasted. Both wait for the same disk. */
  private long underWayNanos(long now) {
    long since = write.underWaySince();
    since = since == TimedWrite.IDLE ? stepSince : since;
    return since == TimedWrite.IDLE ? 0 : Math.max(0, now - since);
  }

  /** Releases the file. */
  void end() {
    origins.expectNothing();
    volume.release();
  }

  /** Sets the final state. Does not wait for the disk. */
  void ended() {
    account.is(ProbeState.OFF, "ended");
  }
}
