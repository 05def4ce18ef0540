package io.etcdprobe.fsync.disk;

import io.etcdprobe.core.disk.DiskObserver;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.TargetFacts;
import io.etcdprobe.core.disk.TargetWarning;
import io.etcdprobe.core.disk.WritePattern;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.fsync.host.facts.TargetInspector;
import io.etcdprobe.fsync.host.noise.NoiseMonitor;
import io.etcdprobe.fsync.pattern.wal.Wal;
import io.etcdprobe.fsync.posix.PosixException;
import io.etcdprobe.fsync.posix.Volume;
import io.etcdprobe.fsync.workspace.Workspace;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * One measurement of a disk, from the check of the directory to the removal of the last file.
 *
 * {@snippet :
 * try (DiskRun run = DiskRun.open(options, "1.0")) {
 *   DiskReport report = run.measure(DiskObserver.NONE);
 * }
 * }
 *
 * <p>{@link #stop} and {@link #removeFiles} may be called from any thread, any number of times.
 */
public final class DiskRun implements AutoCloseable {

  /** How long a call may stay under way after the end before it is given up and counted. */
  private static final Duration HANG_GRACE = Duration.ofSeconds(10);

  /** How long the first look at the directory may take. */
  private static final Duration FIRST_LOOK = Duration.ofSeconds(60);

  private final DiskOptions options;
  private final String toolVersion;
  private final Duration grace;
  private final Workspace workspace;
  private final FileRemoval removal;
  private final TargetFacts target;
  private final long segmentBytes;
  private final List<TargetWarning> warnings;
  private volatile @Nullable GuardedCall<Workload> opening;
  private volatile @Nullable MeasuredRun measurement;
  private volatile @Nullable BurstRun burst;
  private volatile boolean stopped;

  private DiskRun(
      DiskOptions options,
      String toolVersion,
      Duration grace,
      Workspace workspace,
      TargetFacts target,
      long segmentBytes) {
    this.options = options;
    this.toolVersion = toolVersion;
    this.grace = grace;
    this.workspace = workspace;
    this.removal = new FileRemoval(workspace, options.directory());
    this.target = target;
    this.segmentBytes = segmentBytes;
    this.warnings = currentWarnings();
  }

  /**
   * Checks and describes the directory, removes leftovers of killed runs and creates the working
   * directory.
   *
   * @param toolVersion version to put into the report
   * @throws ProbeException if the directory cannot be measured, or does not answer for a minute
   */
  public static DiskRun open(DiskOptions options, String toolVersion) throws ProbeException {
    GuardedCall<DiskRun> call = new GuardedCall<>(() -> open(options, toolVersion, HANG_GRACE));
    DiskRun run;
    try {
      run = call.await(FIRST_LOOK, () -> false, FIRST_LOOK);
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof ProbeException known ? known : defect(failed.getCause());
    } catch (InterruptedException interrupted) {
      throw interrupted(interrupted);
    }
    if (run == null) {
      throw new ProbeException(
          options.directory()
              + " has not responded for "
              + FIRST_LOOK.toSeconds()
              + "s, so its disk or file server hangs. Check dmesg.");
    }
    return run;
  }

  private static ProbeException defect(@Nullable Throwable thrown) {
    return new ProbeException("defect in etcd-probe: " + thrown, thrown);
  }

  private static ProbeException interrupted(InterruptedException interrupted) {
    Thread.currentThread().interrupt();
    return new ProbeException("interrupted", interrupted);
  }

  /** The same with another time after which a call that hangs is given up. */
  static DiskRun open(DiskOptions options, String toolVersion, Duration grace)
      throws ProbeException {
    Workspace workspace = Workspace.open(options.directory());
    try {
      TargetInspector inspector = new TargetInspector();
      TargetFacts target = inspector.inspect(options.directory().toRealPath());
      boolean mayPass = inspector.warnings(target).stream().noneMatch(TargetWarning::judged);
      DiskOptions fitting =
          mayPass && SpaceCheck.hasRoom(options, workspace) ? options : options.shortened();
      long segmentBytes = SpaceCheck.segmentBytes(fitting, workspace);
      return new DiskRun(fitting, toolVersion, grace, workspace, target, segmentBytes);
    } catch (IOException failed) {
      workspace.close();
      throw new ProbeException(
          "cannot examine " + options.directory() + ": " + failed.getMessage(), failed);
    } catch (ProbeException | RuntimeException failed) {
      workspace.close();
      throw failed;
    }
  }

  /** Warnings about the target at this moment. Some appear only after a write. */
  private List<TargetWarning> currentWarnings() {
    List<TargetWarning> found = new ArrayList<>(new TargetInspector().warnings(target));
    if (options.pattern() == WritePattern.ETCD && segmentBytes < Wal.SEGMENT_BYTES) {
      found.add(
          new TargetWarning(
              "small-segments",
              "the volume has no room for etcd's WAL segments of 64 MB, so this run used "
                  + segmentBytes / 1_000_000
                  + " MB",
              false));
    }
    return List.copyOf(found);
  }

  /** What it measures and how; for less time than was asked for if there is no space for that. */
  public DiskOptions options() {
    return options;
  }

  /** The disk and file system under the directory. */
  public TargetFacts target() {
    return target;
  }

  /** Warnings and notes about the target. */
  public List<TargetWarning> warnings() {
    return warnings;
  }

  /** Messages for the user from before the measurement, for example about removed leftovers. */
  public List<String> notices() {
    return workspace.notices();
  }

  /**
   * Warms up, measures and builds the report with its verdict. After {@link #stop} it returns
   * early, with what was measured so far.
   *
   * @throws ProbeException if the measurement cannot go on (no space, directory gone); {@link
   *     #close} removes the files
   */
  public DiskReport measure(DiskObserver observer) throws ProbeException {
    try {
      GuardedCall<Workload> call =
          new GuardedCall<>(() -> Workload.open(options, workspace, target, segmentBytes));
      opening = call;
      return measure(open(call), call.startNanos(), observer);
    } catch (InterruptedException interrupted) {
      throw interrupted(interrupted);
    }
  }

  /** Waits for the files; returns null if the disk hangs. */
  private @Nullable Workload open(GuardedCall<Workload> call)
      throws ProbeException, InterruptedException {
    try {
      // Some ten calls, each of which may take as long as one that hangs later.
      return call.await(grace.multipliedBy(6).plusSeconds(5), () -> stopped, grace);
    } catch (ExecutionException failed) {
      if (!(failed.getCause() instanceof PosixException fault)) {
        throw defect(failed.getCause());
      }
      if (!DiskFault.isResult(fault)) {
        throw DiskFault.cannotMeasure(fault, options.directory(), 0, volume());
      }
      return Workload.failed(fault);
    }
  }

  private DiskReport measure(@Nullable Workload opened, long openingSince, DiskObserver observer)
      throws ProbeException, InterruptedException {
    Workload workload = opened == null ? Workload.failed(PosixException.closed("it")) : opened;
    try (NoiseMonitor noise = NoiseMonitor.start(target, options.timing().heartbeatNanos());
        SpaceWatch space = new SpaceWatch(workspace, this::stop)) {
      MeasuredRun running = new MeasuredRun(options, workload, grace, noise, observer);
      measurement = running;
      if (stopped) {
        running.stop();
      }
      if (opened == null) {
        running.neverBegan(openingSince);
      } else {
        running.run();
      }
      // Disturbances of the paced writes are read first: the burst disturbs the disk too.
      ReportBuilder report =
          new ReportBuilder(options, toolVersion, target, currentWarnings(), running, noise);
      BurstRun ended = burst(running, workload.writer(), observer);
      Volume atEnd = null;
      if (!running.abandoned() && (ended == null || !ended.abandoned())) {
        // The space of our own files, once they are removed, would hide that the volume was full.
        atEnd = volume();
        workload.writer().close();
      }
      PosixException removal = space.removal();
      if (removal != null) {
        throw DiskFault.cannotMeasure(
            removal, options.directory(), running.loop.proposals(), atEnd);
      }
      String shortage = space.shortage();
      if (shortage != null) {
        removeFiles();
        report.add(new TargetWarning(TargetWarning.SPACE_TAKEN, shortage, true));
      }
      return report(running, ended, workload, report, atEnd);
    }
  }

  private @Nullable Volume volume() {
    try {
      return workspace.volume();
    } catch (PosixException unknown) {
      return null;
    }
  }

  /**
   * Writes back to back; returns null if the options exclude it, if the verdict cannot change any
   * more, or if an early burst has shown the rate.
   */
  private @Nullable BurstRun burst(MeasuredRun ended, DurableWriter writer, DiskObserver observer)
      throws InterruptedException {
    if (!options.burst()
        || options.ratePerSecond() == 0
        || ended.abandoned()
        || ended.failure() != null
        || ended.defect() != null
        || ended.rate() != null
        || ended.check.fails()) {
      return null;
    }
    BurstRun running = new BurstRun(options, writer, grace, observer);
    burst = running;
    if (stopped) {
      return null;
    }
    running.run();
    if (running.abandoned()) {
      ended.hung(running.underWaySince());
    }
    return running;
  }

  private DiskReport report(
      MeasuredRun ended,
      @Nullable BurstRun burst,
      Workload workload,
      ReportBuilder report,
      @Nullable Volume atEnd)
      throws ProbeException {
    Throwable defect = ended.defect() != null || burst == null ? ended.defect() : burst.defect();
    if (defect != null) {
      throw defect(defect);
    }
    PosixException failure =
        ended.failure() != null || burst == null ? ended.failure() : burst.failure();
    if (failure != null && !DiskFault.isResult(failure)) {
      throw DiskFault.cannotMeasure(failure, options.directory(), ended.loop.proposals(), atEnd);
    }
    return report.build(workload, burst == null ? ended.rate() : burst.rate(), failure);
  }

  /** Ends the measurement soon: {@link #measure} returns with what was measured so far. */
  public void stop() {
    stopped = true;
    MeasuredRun running = measurement;
    if (running != null) {
      running.stop();
    }
    BurstRun writing = burst;
    if (writing != null) {
      writing.stop();
    }
  }

  /** How long the write that is under way has taken so far, in nanoseconds; 0 if none is. */
  public long underWayNanos() {
    GuardedCall<Workload> first = opening;
    MeasuredRun running = measurement;
    BurstRun writing = burst;
    long since =
        writing != null
            ? writing.underWaySince()
            : running != null
                ? running.underWaySince()
                : first != null ? first.startNanos() : MeasuredLoop.IDLE;
    return since == MeasuredLoop.IDLE ? 0 : System.nanoTime() - since;
  }

  /**
   * Removes all files of this run at once, even while the measurement still writes. It returns
   * within five seconds even if the disk hangs.
   *
   * @return a line for the user about what could not be removed, or null if nothing is left
   */
  public @Nullable String removeFiles() {
    return removal.run();
  }

  /**
   * Removes all files of this run and closes what is open. Files that a disk does not release stay
   * open until the process ends.
   */
  @Override
  public void close() {
    stop();
    if (removal.ends()) {
      workspace.close();
    }
  }
}
