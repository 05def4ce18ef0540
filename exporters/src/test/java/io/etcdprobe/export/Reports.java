package io.etcdprobe.export;

import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.LatencyRecorder;
import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.common.stall.Stall;
import io.etcdprobe.core.common.stall.StallOrigin;
import io.etcdprobe.core.common.storage.TargetFacts;
import io.etcdprobe.core.common.storage.TargetWarning;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.disk.DiskBounds;
import io.etcdprobe.core.disk.DiskEvidence;
import io.etcdprobe.core.disk.DiskJudge;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.DiskWaits;
import io.etcdprobe.core.disk.HostNoise;
import io.etcdprobe.core.disk.RunTimeline;
import io.etcdprobe.core.disk.SequentialIops;
import io.etcdprobe.core.disk.WorkloadFacts;
import io.etcdprobe.core.disk.WriteCounter;
import io.etcdprobe.core.disk.WritePattern;
import io.etcdprobe.core.disk.forecast.StallHistory;
import io.etcdprobe.testing.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.HdrHistogram.Histogram;

/** Provides disk reports for rendering tests. */
public final class Reports {

  public static final long MILLI = 1_000_000;
  private static final long SECOND = 1_000 * MILLI;
  public static final Instant START = Instant.parse("2026-01-02T03:04:05.678Z");

  private Reports() {}

  /** Returns a report on a healthy disk with all details filled in. */
  public static DiskReport healthy() {
    return report(
        nvme("Samsung SSD 990"), profile(8990, MILLI / 2, 10, 4 * MILLI), List.of(), List.of());
  }

  /**
   * Returns a report on a disk with two stalls, one of which is long enough to trigger an election.
   */
  public static DiskReport stalling() {
    return report(
        nvme("Samsung SSD 990"),
        profile(8000, MILLI, 998, 80 * MILLI),
        List.of(
            new Stall(START.plusSeconds(3), 120 * MILLI, Phase.WAL_FSYNC, StallOrigin.HOST),
            new Stall(START.plusSeconds(30), 2000 * MILLI, Phase.WAL_FSYNC, StallOrigin.DISK)),
        List.of(
            new TargetWarning(
                "nobarrier",
                "the file system is mounted with nobarrier",
                true,
                Step.of("Remount it without that option."))));
  }

  /** Returns a report on a fast disk with one stall that is long enough to trigger an election. */
  public static DiskReport stallsOnce() {
    return report(
        nvme("Samsung SSD 990"),
        profile(8700, MILLI / 2, 1, 2000 * MILLI),
        List.of(new Stall(START.plusSeconds(30), 2000 * MILLI, Phase.WAL_FSYNC, StallOrigin.DISK)),
        List.of());
  }

  /** Returns a report on a disk that takes 1.5s per fsync, so the run ends after only two calls. */
  public static DiskReport hopeless() {
    return report(
        nvme("Samsung SSD 990"),
        profile(2, 1500 * MILLI, 0, 0),
        profile(1, 3000 * MILLI, 0, 0),
        3000 * MILLI,
        healthy().host(),
        List.of(
            new Stall(START, 1500 * MILLI, Phase.WAL_FSYNC, StallOrigin.DISK),
            new Stall(START.plusMillis(1500), 1500 * MILLI, Phase.WAL_FSYNC, StallOrigin.DISK)),
        List.of());
  }

  /** Returns a report on a fast disk whose writes were delayed by CPU contention. */
  public static DiskReport slowedByCpus() {
    TargetWarning busy =
        new TargetWarning(
            TargetWarning.CPU_CONTENTION,
            "the writing thread waited 9s in total for a CPU",
            false,
            Step.run("Find what keeps the CPUs busy", "top"));
    DiskReport run =
        report(
            nvme("Samsung SSD 990"),
            profile(8700, MILLI / 2, 300, 30 * MILLI),
            List.of(),
            List.of(busy));
    return DiskWaits.explain(run, List.of(), 0);
  }

  /** Returns a report on a fast disk that was measured for only five seconds. */
  public static DiskReport tooShort() {
    return report(
        nvme("Samsung SSD 990"),
        profile(750, MILLI / 2, 0, 0),
        profile(45, 2 * MILLI, 0, 0),
        5000 * MILLI,
        healthy().host(),
        List.of(),
        List.of());
  }

  /** Returns a report with no measurements and no details about the disk. */
  public static DiskReport empty() {
    TargetFacts unknown =
        RecordBuilder.of(TargetFacts.class)
            .with("path", "/x")
            .with("fileSystem", "unknown")
            .with("mountPoint", "/")
            .with("mountSource", "none")
            .build();
    HostNoise noise =
        RecordBuilder.of(HostNoise.class)
            .with("kernel", "6.1")
            .with("cpus", 1)
            .with("outliers", new HostNoise.Outliers(MILLI, 0, 0, 0))
            .build();
    return report(
        unknown, LatencyProfile.empty(), LatencyProfile.empty(), 0, noise, List.of(), List.of());
  }

  /**
   * Returns a report on a healthy disk whose model name and warning contain terminal control
   * characters.
   */
  public static DiskReport hostile() {
    return report(
        nvme("\u001b[2J\"evil\"\r\nmodel\u0007"),
        profile(9000, MILLI, 0, 0),
        List.of(),
        List.of(new TargetWarning("x", "line\none\u001b[31m", false)));
  }

  /** Returns a report on a healthy disk that was measured while the CPUs were overloaded. */
  public static DiskReport busy() {
    return report(
        nvme("Samsung SSD 990"),
        profile(9000, MILLI, 0, 0),
        List.of(),
        List.of(
            new TargetWarning("cpu-contention", "busy processors caused the latencies", false)));
  }

  /**
   * Returns a copy of the report in which the given processes also wrote to the disk during the
   * run.
   */
  public static DiskReport withOtherWriters(DiskReport run, HostNoise.OtherWriter... writers) {
    HostNoise host = RecordBuilder.from(run.host()).with("otherWriters", List.of(writers)).build();
    return RecordBuilder.from(run).with("host", host).build();
  }

  /** Returns a report on a healthy disk that uses the given text as both its path and its model. */
  public static DiskReport named(String name) {
    return report(nvme(name, name), profile(9000, MILLI, 0, 0), List.of(), List.of());
  }

  private static DiskReport report(
      TargetFacts target, LatencyProfile fsync, List<Stall> stalls, List<TargetWarning> warnings) {
    HostNoise.DeviceActivity device =
        new HostNoise.DeviceActivity(
            "nvme0n1", 20_000, 90_000_000, 400 * MILLI, 12, 9_700L, 800 * MILLI, 0.25, 12_000_000);
    HostNoise noise =
        RecordBuilder.of(HostNoise.class)
            .with("kernel", "6.1.0")
            .with("cpus", 4)
            .with("hiccups", profile(59_000, MILLI / 20, 10, 2 * MILLI))
            .with("gcCount", 2)
            .with("gcNanos", 3 * MILLI)
            .with("runDelayNanos", 40 * MILLI)
            .with("stealRatio", 0.0123)
            .with("pressure", new HostNoise.Pressure(0.02, 0.3, 0.1, 0, 0))
            .with("device", device)
            .with(
                "otherWriters",
                List.of(new HostNoise.OtherWriter(812, "jbd2/x\u001b[1m", 4_000_000, 0)))
            .with("outliers", new HostNoise.Outliers(5 * MILLI, 7, 1, 2))
            .build();
    return report(
        target,
        fsync,
        profile(590, 2 * MILLI, 10, 6 * MILLI),
        60_000 * MILLI,
        noise,
        stalls,
        warnings);
  }

  private static DiskReport report(
      TargetFacts target,
      LatencyProfile fsync,
      LatencyProfile commit,
      long measured,
      HostNoise noise,
      List<Stall> stalls,
      List<TargetWarning> warnings) {
    SequentialIops writes = fsync.count() < 3 ? null : backToBack(fsync.meanNanos());
    ElectionTiming timing = ElectionTiming.DEFAULT;
    DiskEvidence evidence =
        new DiskEvidence(
            fsync,
            commit,
            true,
            writes,
            true,
            stalls,
            history(stalls, measured, fsync.count()),
            measured,
            warnings.stream().filter(TargetWarning::judged).map(TargetWarning::text).toList(),
            null,
            Map.of());
    WorkloadFacts workload =
        RecordBuilder.of(WorkloadFacts.class)
            .with("pattern", WritePattern.ETCD)
            .with("ratePerSecond", 150.0)
            .with("sizeBytes", 2300)
            .with("plannedNanos", 60_000 * MILLI)
            .with("measuredNanos", measured)
            .with("warmupNanos", 1000 * MILLI)
            .with(
                "counts",
                new WorkloadFacts.WriteCounts(fsync.count(), fsync.count(), 3, 21_000_000))
            .with(
                "segments",
                new WorkloadFacts.SegmentFacts(64_000_000L, measured == 0 ? null : "fallocate"))
            .with("interrupted", measured == 0)
            .build();
    Map<Phase, LatencyProfile> latency =
        Map.of(
            Phase.WRITE, fsync.isEmpty() ? LatencyProfile.empty() : profile(9000, MILLI / 50, 0, 0),
            Phase.WAL_FSYNC, fsync,
            Phase.WAL_FSYNC_RESPONSE, fsync,
            Phase.BACKEND_COMMIT, commit);
    return RecordBuilder.of(DiskReport.class)
        .with("tool", Tool.version("0.1.0"))
        .with("start", START)
        .with("verdict", DiskJudge.judge(evidence, DiskBounds.defaults(timing), timing, 3))
        .with("forecast", DiskJudge.forecast(evidence, timing, 3))
        .with("target", target)
        .with("warnings", warnings)
        .with("host", noise)
        .with("workload", workload)
        .with("latency", latency)
        .with("stalls", stalls)
        .with("stallCount", stalls.size())
        .with("backToBack", writes)
        .with("timeline", timeline(fsync, commit, stalls, measured))
        .build();
  }

  /**
   * Builds a timeline with one point per second. A stall is added to the point that covers the
   * stall's end time.
   */
  private static RunTimeline timeline(
      LatencyProfile fsync, LatencyProfile commit, List<Stall> stalls, long measured) {
    List<RunTimeline.Point> points = new ArrayList<>();
    for (long start = 0; start < measured; start += SECOND) {
      long from = start;
      long longest =
          stalls.stream()
              .filter(stall ->
                  (Duration.between(START, stall.at()).toNanos() + stall.nanos()) / SECOND
                      == from / SECOND)
              .mapToLong(Stall::nanos)
              .max()
              .orElse(2 * fsync.quantileNanos(0.5) + from % 7 * MILLI / 5);
      points.add(
          new RunTimeline.Point(
              start,
              start + SECOND,
              new RunTimeline.Latencies(150, fsync.quantileNanos(0.5), longest),
              from / SECOND == 17
                  ? new RunTimeline.Latencies(1, MILLI, MILLI)
                  : RunTimeline.Latencies.NONE,
              new RunTimeline.Latencies(
                  10, commit.quantileNanos(0.5), 2 * commit.quantileNanos(0.5)),
              from / SECOND % 9 == 0 ? 2 * MILLI : 0,
              0.0125));
    }
    return new RunTimeline(points);
  }

  private static StallHistory history(List<Stall> stalls, long measured, long writes) {
    return new StallHistory(
        stalls.stream()
            .filter(stall -> stall.origin() != StallOrigin.PROBE)
            .map(stall ->
                new StallHistory.Spell(
                    Duration.between(START, stall.at()).toNanos(), stall.nanos()))
            .toList(),
        measured,
        writes);
  }

  /**
   * Returns the IOPS for eight seconds of writes without pauses between them. Each write takes
   * {@code nanos} nanoseconds.
   */
  private static SequentialIops backToBack(double nanos) {
    WriteCounter writes = new WriteCounter();
    for (double at = nanos; at < 8 * SECOND; at += nanos) {
      writes.add((long) at, (long) nanos);
    }
    return writes.rate(8 * SECOND);
  }

  private static TargetFacts nvme(String model) {
    return nvme("/var/lib/etcd", model);
  }

  private static TargetFacts nvme(String path, String model) {
    TargetFacts.BlockDevice device =
        RecordBuilder.of(TargetFacts.BlockDevice.class)
            .with("name", "nvme0n1")
            .with("partition", "nvme0n1p2")
            .with("model", model)
            .with("rotational", false)
            .with("scheduler", "none")
            .with("writeCache", "write back")
            .with("fua", true)
            .with("logicalBlockBytes", 512)
            .with("physicalBlockBytes", 4096)
            .with("sizeBytes", 512_000_000_000L)
            .build();
    return RecordBuilder.of(TargetFacts.class)
        .with("path", path)
        .with("fileSystem", "ext4")
        .with("mountPoint", "/")
        .with("mountSource", "/dev/nvme0n1p2")
        .with("mountOptions", List.of("rw", "relatime"))
        .with("totalBytes", 500_000_000_000L)
        .with("freeBytes", 400_000_000_000L)
        .with("device", device)
        .with("virtualization", "none")
        .build();
  }

  public static LatencyProfile profile(int many, long nanos, int few, long slower) {
    Histogram histogram = LatencyRecorder.emptyHistogram();
    histogram.recordValueWithCount(nanos, many);
    if (few > 0) {
      histogram.recordValueWithCount(slower, few);
    }
    return LatencyProfile.watched(histogram, 0, 1);
  }
}
