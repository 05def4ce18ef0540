package io.etcdprobe.fsync.disk;

import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.common.stall.Stall;
import io.etcdprobe.core.common.stall.StallOrigin;
import io.etcdprobe.core.common.storage.TargetFacts;
import io.etcdprobe.core.common.storage.TargetWarning;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.disk.Bound;
import io.etcdprobe.core.disk.DiskEvidence;
import io.etcdprobe.core.disk.DiskJudge;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.DiskVerdict;
import io.etcdprobe.core.disk.HostNoise;
import io.etcdprobe.core.disk.SequentialIops;
import io.etcdprobe.core.disk.WorkloadFacts;
import io.etcdprobe.core.disk.forecast.StallHistory;
import io.etcdprobe.core.disk.forecast.StallHistory.Spell;
import io.etcdprobe.fsync.host.facts.Cgroups;
import io.etcdprobe.fsync.host.facts.TargetInspector;
import io.etcdprobe.fsync.host.noise.NoiseMonitor;
import io.etcdprobe.fsync.pattern.wal.Preallocation;
import io.etcdprobe.fsync.posix.PosixException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Builds the report of a finished measurement. The constructor immediately reads how busy the host
 * was. This keeps the back-to-back writes that follow the measurement out of those values.
 */
final class ReportBuilder {

  /**
   * The report warns if the time spent waiting for a CPU exceeds this fraction of the write time.
   */
  private static final double CPU_SHARE = 0.2;

  /**
   * On ext4 and XFS, each byte that the run writes causes fewer than this many bytes of metadata
   * writes. If the device writes more than that, the rest must come from other processes.
   */
  private static final int MAX_METADATA_FACTOR = 20;

  private static final long MIN_OTHER_WRITERS_BYTES = 10_000_000;

  private final DiskOptions options;
  private final String toolVersion;
  private final TargetFacts target;
  private final Set<TargetWarning> warnings;
  private final MeasuredRun ended;
  private final NoiseMonitor noise;
  private final Map<Phase, LatencyProfile> profiles;
  private final long writtenBytes;
  private final HostNoise host;
  private final double throttled;

  ReportBuilder(
      DiskOptions options,
      String toolVersion,
      TargetFacts target,
      List<TargetWarning> warnings,
      MeasuredRun ended,
      NoiseMonitor noise) {
    this.options = options;
    this.toolVersion = toolVersion;
    this.target = target;
    this.warnings = new LinkedHashSet<>(warnings);
    this.ended = ended;
    this.noise = noise;
    this.profiles = ended.recorders.profiles(ended.check.measured);
    this.writtenBytes = ended.writtenBytes();
    this.throttled = noise.throttledRatio();
    this.host =
        noise.finish(
            writtenBytes, ended.runner.runDelayNanos(), ended.slowest, outlierNanos(fsync()));
  }

  /** Adds a warning that was raised during the run. */
  void add(TargetWarning warning) {
    warnings.add(warning);
  }

  private boolean judgesWrites() {
    return options.burst() || options.ratePerSecond() == 0;
  }

  private LatencyProfile fsync() {
    return profiles.getOrDefault(Phase.WAL_FSYNC, LatencyProfile.empty());
  }

  /**
   * Builds the report. It includes the verdict and a forecast of how often stalls would affect
   * etcd.
   *
   * @param writes how many durable writes per second the disk completed back to back, or null if
   *     this was not measured
   * @param failure the disk error, or null if there was none
   */
  DiskReport build(
      Workload workload, @Nullable SequentialIops writes, @Nullable PosixException failure) {
    LatencyProfile fsync = fsync();
    addMeasuredWarnings(workload, fsync);
    addCpuWarning(ended.runner.runDelayNanos(), profiles);
    addUnseenWriters();
    if (writes != null && writes.faster() != null) {
      warnings.add(
          new TargetWarning(
              TargetWarning.CREDITS,
              "the rate dropped as if burst credits ran out, and others may outlast this test",
              false));
    }
    List<Stall> stalls = stalls();
    DiskEvidence evidence =
        new DiskEvidence(
            fsync,
            profiles.getOrDefault(Phase.BACKEND_COMMIT, LatencyProfile.empty()),
            workload.commits() != null,
            writes,
            judgesWrites(),
            stalls,
            history(),
            ended.measuredNanos(),
            warnings.stream().filter(TargetWarning::judged).map(TargetWarning::text).toList(),
            failure == null ? null : DiskFault.result(failure),
            ended.check.statuses(),
            Map.of(
                Bound.WAL_FSYNC_P99,
                throttled,
                Bound.BACKEND_COMMIT_P99,
                throttled,
                Bound.SEQUENTIAL_IOPS,
                Math.max(throttled, noise.throttledRatio())));
    DiskVerdict verdict =
        DiskJudge.judge(evidence, options.bounds(), options.timing(), options.members());
    return new DiskReport(
        Tool.version(toolVersion),
        ended.start(),
        verdict,
        null,
        null,
        DiskJudge.forecast(evidence, options.timing(), options.members()),
        target,
        List.copyOf(warnings),
        host,
        workloadFacts(workload),
        profiles,
        stalls.stream().filter(stall -> stall.nanos() > options.timing().heartbeatNanos()).toList(),
        ended.stalls.count(),
        writes,
        ended.timeline());
  }

  private void addMeasuredWarnings(Workload workload, LatencyProfile fsync) {
    if (workload.preallocation() == Preallocation.FTRUNCATE) {
      warnings.add(
          new TargetWarning(
              "ftruncate-preallocation",
              "the file system does not support fallocate, so every append also allocates blocks",
              false));
    }
    if (!judgesWrites()) {
      warnings.add(
          new TargetWarning(
              "no-burst",
              "the run had no full-speed phase, so an IOPS limit would not show. On an etcd"
                  + " member's disk, that phase needs --burst",
              false));
    }
    if (!fsync.isEmpty()) {
      new TargetInspector().notDurable(target, fsync.quantileNanos(0.5)).ifPresent(warnings::add);
    }
  }

  /**
   * Adds a warning if waiting for a CPU makes up a large fraction of the latencies. The latencies
   * include that wait, but the disk does not cause it.
   */
  private void addCpuWarning(long runDelayNanos, Map<Phase, LatencyProfile> profiles) {
    double busy = 0;
    for (Phase phase : List.of(Phase.WRITE, Phase.WAL_FSYNC, Phase.SEGMENT_CUT)) {
      LatencyProfile profile = profiles.getOrDefault(phase, LatencyProfile.empty());
      busy += profile.meanNanos() * profile.count();
    }
    if (throttled >= DiskJudge.THROTTLED) {
      warnings.add(
          new TargetWarning(
              TargetWarning.CPU_LIMIT,
              "a CPU limit paused etcd-probe up to "
                  + Math.round(100 * throttled)
                  + "% of the time",
              false,
              Step.of("Raise the CPU limit of its container or cgroup (" + cpuLimit() + ").")));
    } else if (runDelayNanos > CPU_SHARE * busy) {
      warnings.add(host.cpuContention(runDelayNanos));
    }
  }

  /**
   * Returns the value and the file of the CPU limit that was hit most often. {@link OwnWaits}
   * rarely sees this limit, because it pauses the sampler together with the writes.
   */
  private static String cpuLimit() {
    return new Cgroups(Path.of("/proc/self"), Path.of("/sys/fs/cgroup"))
        .cpuLimits().stream()
            .max(Comparator.comparingLong(Cgroups.Limit::count))
            .map(limit -> limit.detail().limit() + " in " + limit.detail().place())
            .orElse("cpu.max");
  }

  /** Adds a warning if other processes wrote a lot of data but cannot be identified. */
  private void addUnseenWriters() {
    HostNoise.DeviceActivity device = host.device();
    if (device != null
        && host.otherWriters().isEmpty()
        && !target.fileSystem().equals("btrfs")
        && device.othersWrittenBytes()
            > Math.max(MIN_OTHER_WRITERS_BYTES, MAX_METADATA_FACTOR * writtenBytes)) {
      warnings.add(
          new TargetWarning(
              "unseen-writers",
              "other processes wrote about "
                  + device.othersWrittenBytes() / 1_000_000
                  + " MB to "
                  + device.name()
                  + " during the run",
              false,
              Step.of("Run as root on the host to see which.")));
    }
  }

  private List<Stall> stalls() {
    List<Stall> stalls = new ArrayList<>();
    ended.stalls.visit((start, nanos, phase) ->
        stalls.add(
            new Stall(ended.wallClock(start), nanos, phase, noise.originOf(start, start + nanos))));
    stalls.sort(Comparator.comparing(Stall::at));
    return stalls;
  }

  /**
   * Returns the stalls, and for how long stalls were recorded. Omits stalls that etcd-probe caused
   * itself, because they would not have affected etcd.
   */
  private StallHistory history() {
    List<Spell> first = ended.stalls.first();
    long exposure =
        ended.stalls.hasMore()
            ? first.getLast().endNanos() - ended.startNanos()
            : ended.measuredNanos();
    List<Spell> nodeStalls =
        first.stream()
            .filter(
                spell -> noise.originOf(spell.startNanos(), spell.endNanos()) != StallOrigin.PROBE)
            .toList();
    return new StallHistory(nodeStalls, Math.max(0, exposure), ended.loop.batches());
  }

  /**
   * Returns the latency above which an fdatasync counts as an outlier. It is ten times the median,
   * but at least 1ms, because shorter calls are harmless.
   */
  private static long outlierNanos(LatencyProfile fsync) {
    return Math.max(1_000_000, 10 * fsync.quantileNanos(0.5));
  }

  private WorkloadFacts workloadFacts(Workload workload) {
    return new WorkloadFacts(
        options.pattern(),
        options.ratePerSecond() == 0 ? null : options.ratePerSecond(),
        options.sizeBytes(),
        options.durationNanos() == 0 ? null : options.durationNanos(),
        ended.measuredNanos(),
        ended.warmupNanos(),
        new WorkloadFacts.WriteCounts(
            ended.loop.proposals(), ended.loop.batches(), ended.loop.late(), writtenBytes),
        new WorkloadFacts.SegmentFacts(
            workload.segmentBytes() == 0 ? null : workload.segmentBytes(),
            workload.preallocation() == null ? null : workload.preallocation().key()),
        ended.stopRequested(),
        ended.check.certain(),
        options.timing());
  }
}
