package io.etcdprobe.fsync.disk;

import io.etcdprobe.core.common.storage.TargetFacts;
import io.etcdprobe.core.common.storage.TargetWarning;
import io.etcdprobe.core.disk.Bottleneck;
import io.etcdprobe.core.disk.DiskBounds;
import io.etcdprobe.core.disk.DiskObserver;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.DiskWaits;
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
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs one disk measurement, from checking the directory to removing the last file.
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

  /**
   * How long to wait for an unfinished system call after the run ends. After this time, the call is
   * abandoned and counts as hung.
   */
  private static final Duration HANG_GRACE = Duration.ofSeconds(10);

  /** The timeout for the initial inspection of the directory. */
  private static final Duration INSPECT_TIMEOUT = Duration.ofSeconds(60);

  private final DiskOptions options;
  private final String toolVersion;
  private final Duration grace;
  private final Workspace workspace;
  private final FileRemoval removal;
  private final TargetFacts target;
  private final long segmentBytes;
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
  }

  /**
   * Checks and inspects the directory, removes files left by killed runs, and creates the working
   * directory.
   *
   * @param toolVersion the version to put into the report
   * @throws ProbeException if the directory cannot be measured, or does not respond for a minute
   */
  public static DiskRun open(DiskOptions options, String toolVersion) throws ProbeException {
    GuardedCall<DiskRun> call = new GuardedCall<>(() -> open(options, toolVersion, HANG_GRACE));
    DiskRun run;
    try {
      run = call.await(INSPECT_TIMEOUT, () -> false, INSPECT_TIMEOUT);
    } catch (ExecutionException failed) {
      throw failed.getCause() instanceof ProbeException known ? known : defect(failed.getCause());
    } catch (InterruptedException interrupted) {
      throw interrupted(interrupted);
    }
    if (run == null) {
      throw new ProbeException(
          options.directory()
              + " has not responded for "
              + INSPECT_TIMEOUT.toSeconds()
              + "s, so its disk or file server is hung. Restore the connection to it, or use"
              + " another directory.");
    }
    return run;
  }

  private static ProbeException defect(@Nullable Throwable thrown) {
    return new ProbeException("internal error (please report this bug): " + thrown, thrown);
  }

  private static ProbeException interrupted(InterruptedException interrupted) {
    Thread.currentThread().interrupt();
    return new ProbeException("interrupted", interrupted);
  }

  /**
   * Opens a run.
   *
   * @param grace how long to wait for a system call that hangs
   */
  static DiskRun open(DiskOptions options, String toolVersion, Duration grace)
      throws ProbeException {
    Workspace workspace = Workspace.open(options.directory());
    try {
      TargetInspector inspector = new TargetInspector();
      TargetFacts target = inspector.inspect(options.directory().toRealPath());
      boolean mayPass = inspector.warnings(target).stream().noneMatch(TargetWarning::judged);
      DiskOptions fitting =
          mayPass && SpaceCheck.hasRoom(options, workspace) ? options : options.shortened();
      SpaceCheck.checkLayers(fitting, target);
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

  /**
   * Returns the current warnings about the directory being measured and its disk. Some problems can
   * be detected only after a write.
   */
  private List<TargetWarning> currentWarnings() {
    List<TargetWarning> found = new ArrayList<>(new TargetInspector().warnings(target));
    if (options.pattern() == WritePattern.ETCD && segmentBytes < Wal.SEGMENT_BYTES) {
      found.add(
          new TargetWarning(
              "small-segments",
              "the volume has too little space for etcd's WAL segments of 64 MB, so this run used "
                  + segmentBytes / 1_000_000
                  + " MB",
              false));
    }
    return List.copyOf(found);
  }

  /**
   * Returns the options that the run really uses. The duration is shorter than requested if there
   * is not enough free space. It is also shorter if a warning about the directory makes an OK
   * verdict impossible.
   */
  public DiskOptions options() {
    return options;
  }

  /** Returns the disk and file system that hold the directory. */
  public TargetFacts target() {
    return target;
  }

  /** Returns user messages from the setup phase, for example about removed leftover files. */
  public List<String> notices() {
    return workspace.notices();
  }

  /**
   * Warms up, measures, and builds the report with its verdict. After {@link #stop}, returns early
   * with the results so far.
   *
   * @throws ProbeException if the measurement cannot continue, for example because the volume is
   *     full or the directory was removed; {@link #close} removes the files
   */
  public DiskReport measure(DiskObserver observer) throws ProbeException {
    try (OwnWaits waits = new OwnWaits(workspace.name(), this::isLate)) {
      GuardedCall<Workload> call =
          new GuardedCall<>(() -> Workload.open(options, workspace, target, segmentBytes));
      opening = call;
      return measure(open(call), call.startNanos(), waits, observer);
    } catch (InterruptedException interrupted) {
      throw interrupted(interrupted);
    }
  }

  /** Returns whether the current write is over the limit for a p99, or opening the files hangs. */
  private boolean isLate() {
    DiskBounds bounds = options.bounds();
    return measurement == null
        ? underWayNanos() >= bounds.stall().hard()
        : underWayNanos() >= Math.min(bounds.walFsyncP99().soft(), bounds.stall().soft());
  }

  /** Waits until the workload's files are open. Returns null if the disk hangs. */
  private @Nullable Workload open(GuardedCall<Workload> call)
      throws ProbeException, InterruptedException {
    try {
      // Opening the files takes about ten system calls, and each call may be slow. So this timeout
      // is several times longer than the timeout for a single call.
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

  private DiskReport measure(
      @Nullable Workload opened, long openingSince, OwnWaits waits, DiskObserver observer)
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
        running.abandonBeforeStart(openingSince);
      } else {
        running.run();
      }
      // Create the builder before the burst of back-to-back writes. The builder reads how busy the
      // host was during the measurement, and the burst's disk load must not be included.
      ReportBuilder report =
          new ReportBuilder(options, toolVersion, target, currentWarnings(), running, noise);
      BurstRun ended = burst(running, workload.writer(), observer);
      Volume atEnd = null;
      if (!running.abandoned() && (ended == null || !ended.abandoned())) {
        // Check the volume first, because removing our files frees space and would hide that it was
        // full.
        atEnd = volume();
        workload.writer().close();
      }
      PosixException removal = space.removal();
      if (removal != null) {
        throw DiskFault.cannotMeasure(
            removal, options.directory(), running.loop.proposals(), atEnd);
      }
      TargetWarning shortage = space.shortage();
      if (shortage != null) {
        removeFiles();
        report.add(shortage);
      }
      DiskReport judged =
          DiskWaits.explain(
              report(running, ended, workload, report, atEnd),
              waits.samples(),
              running.startNanos());
      if (!Bottleneck.isInQuestion(judged) || running.abandoned()) {
        return judged;
      }
      return ended == null || ended.abandoned()
          ? withBottleneck(judged, null)
          : experiment(judged, running, failure -> report.build(workload, ended.rate(), failure));
    }
  }

  /**
   * Adds the bottleneck to a report.
   *
   * @param rebuild makes a new report if the disk fails or hangs meanwhile
   */
  private DiskReport experiment(
      DiskReport report,
      MeasuredRun measured,
      Function<@Nullable PosixException, DiskReport> rebuild)
      throws InterruptedException, ProbeException {
    TargetFacts.BlockDevice device = target.device();
    if (stopped || device == null || options.pattern() != WritePattern.ETCD) {
      return withBottleneck(report, null);
    }
    BottleneckRun run = new BottleneckRun(workspace.root(), device.name(), () -> stopped);
    try {
      DiskReport found =
          new GuardedCall<>(
                  () -> withBottleneck(report, run.run(report.besideBusyCpus()).orElse(null)))
              .await(grace.plus(BottleneckRun.LONGEST), () -> stopped, grace);
      if (found != null) {
        return found;
      }
      measured.hung(run.underWaySince());
      return rebuild.apply(null);
    } catch (ExecutionException failed) {
      if (!(failed.getCause() instanceof PosixException fault)) {
        throw defect(failed.getCause());
      }
      return DiskFault.isResult(fault) ? rebuild.apply(fault) : withBottleneck(report, null);
    }
  }

  private static DiskReport withBottleneck(DiskReport report, @Nullable Bottleneck found) {
    Bottleneck flushes = Bottleneck.ofFlushes(report);
    if (flushes != null && (found == null || found.kind() == Bottleneck.Kind.LATENCY)) {
      return report.with(flushes);
    }
    return found == null ? report : report.with(found);
  }

  private @Nullable Volume volume() {
    try {
      return workspace.volume();
    } catch (PosixException unknown) {
      return null;
    }
  }

  /**
   * Measures the durable writes per second with a short burst of back-to-back writes.
   *
   * <p>Skips the burst and returns null if the options disable it, or if the verdict can no longer
   * change and the result is not saved.
   */
  private @Nullable BurstRun burst(MeasuredRun ended, DurableWriter writer, DiskObserver observer)
      throws InterruptedException {
    if (!options.burst()
        || options.ratePerSecond() == 0
        || ended.abandoned()
        || ended.failure() != null
        || ended.defect() != null
        || (ended.check.fails() && !options.saved())) {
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

  /** Asks the measurement to stop. {@link #measure} then returns the results so far. */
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

  /**
   * Returns the elapsed time of the current write in nanoseconds, or 0 if no write is in progress.
   */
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
   * Removes all files of this run immediately, even if the measurement is still writing. Returns
   * within 5s even if the disk hangs.
   *
   * @return a message for the user about files that could not be removed, or null if all were
   *     removed
   */
  public @Nullable String removeFiles() {
    return removal.run();
  }

  /**
   * Removes all files of this run and closes its resources. Files on a hanging disk stay open until
   * the process exits.
   */
  @Override
  public void close() {
    stop();
    if (removal.ends()) {
      workspace.close();
    }
  }
}
