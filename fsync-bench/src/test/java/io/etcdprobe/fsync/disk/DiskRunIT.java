package io.etcdprobe.fsync.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.ThreadMXBean;
import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.disk.Bound;
import io.etcdprobe.core.disk.Burst;
import io.etcdprobe.core.disk.DiskBounds;
import io.etcdprobe.core.disk.DiskObserver;
import io.etcdprobe.core.disk.DiskProgress;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.Reason;
import io.etcdprobe.core.disk.RunTimeline;
import io.etcdprobe.core.disk.WritePattern;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.fsync.host.noise.SlowestOperations;
import io.etcdprobe.fsync.pattern.wal.Wal;
import io.etcdprobe.fsync.real.LoopVolume;
import io.etcdprobe.fsync.workspace.Workspace;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Require;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DiskRunIT {

  private static final ElectionTiming TIMING = ElectionTiming.DEFAULT;

  @TempDir Path directory;

  @ParameterizedTest
  @EnumSource(WritePattern.class)
  @Timeout(60)
  void makesRequestedNumberOfWritesAndRemovesItsFiles(WritePattern pattern) throws Exception {
    DiskReport report = measure(options(pattern, 0, 23, 0));

    assertThat(report.workload().counts().proposals()).isEqualTo(23);
    assertThat(report.latency(Phase.WAL_FSYNC).count() + report.latency(Phase.SEGMENT_CUT).count())
        .isEqualTo(23);
    assertThat(report.latency(Phase.WAL_FSYNC_RESPONSE).count()).isEqualTo(23);
    assertThat(report.latency(Phase.WRITE).isEmpty())
        .isEqualTo(pattern == WritePattern.DSYNC || pattern == WritePattern.DIRECT);
    assertThat(report.workload().counts().writtenBytes()).isGreaterThanOrEqualTo(23 * 2300);
    assertThat(directory).isEmptyDirectory();
  }

  @Nightly
  @Test
  @Timeout(60)
  void switchesWalSegmentAndCommitsToBackendEvenInAShortRun() throws Exception {
    DiskReport report = measure(options(WritePattern.ETCD, 200, 0, 2_000_000_000L));

    assertThat(report.latency(Phase.SEGMENT_CUT).count()).isEqualTo(1);
    assertThat(report.latency(Phase.BACKEND_COMMIT).count()).isBetween(5L, 20L);
    assertThat(report.workload().measuredNanos()).isBetween(1_900_000_000L, 20_000_000_000L);
    assertThat(report.workload().segments().preallocation()).isEqualTo("fallocate");
    assertThat(directory).isEmptyDirectory();
  }

  @Nightly
  @Test
  @Timeout(60)
  void observerReceivesSameNumberOfSamplesAsReportContains() throws Exception {
    Map<Phase, Long> handedOver = new EnumMap<>(Phase.class);
    DiskObserver observer =
        new DiskObserver() {
          @Override
          public void interval(Phase phase, Instant start, Instant end, Histogram histogram) {
            assertThat(end).isAfterOrEqualTo(start);
            handedOver.merge(phase, histogram.getTotalCount(), Long::sum);
          }
        };
    try (DiskRun run = DiskRun.open(options(WritePattern.ETCD, 300, 0, 2_500_000_000L), "test")) {
      DiskReport report = run.measure(observer);

      for (Phase phase : Phase.values()) {
        assertThat(handedOver.getOrDefault(phase, 0L))
            .as(phase.key())
            .isEqualTo(report.latency(phase).count());
      }
      RunTimeline timeline = report.timeline();
      assertThat(timeline.points()).hasSizeBetween(2, 4);
      assertThat(timeline.points().getLast().endNanos())
          .isCloseTo(report.workload().measuredNanos(), within(300_000_000L));
      assertThat(timeline.points().stream().mapToLong(point -> point.walFsync().count()).sum())
          .isEqualTo(report.latency(Phase.WAL_FSYNC).count());
      assertThat(timeline.points().stream().mapToLong(point -> point.backendCommit().count()).sum())
          .isEqualTo(report.latency(Phase.BACKEND_COMMIT).count());
    }
  }

  @Test
  @Timeout(60)
  void returnsPartialReportWhenStopped() throws Exception {
    try (DiskRun run = DiskRun.open(options(WritePattern.ETCD, 100, 0, 600_000_000_000L), "test")) {
      DiskReport report =
          run.measure(
              new DiskObserver() {
                @Override
                public void progress(DiskProgress progress) {
                  run.stop();
                }
              });
      assertThat(report.workload().interrupted()).isTrue();
      assertThat(report.latency(Phase.WAL_FSYNC).count()).isPositive();
    }
    assertThat(directory).isEmptyDirectory();
  }

  /**
   * A run ends by writing as fast as possible, to measure the maximum write rate. These writes must
   * not count for any other result. Otherwise the latency of the rate-limited writes and the number
   * of stalls would be too high.
   */
  @Nightly
  @Test
  @Timeout(60)
  void usesFinalFullSpeedWritesOnlyToMeasureMaximumWriteRate() throws Exception {
    DiskReport report = measure(options(WritePattern.ETCD, 100, 0, 1_000_000_000L));

    assertThat(report.backToBack()).isNotNull();
    assertThat(report.backToBack().nanos()).isGreaterThanOrEqualTo(200_000_000L);
    assertThat(report.workload().counts().proposals()).isBetween(1L, 101L);
    assertThat(report.latency(Phase.WAL_FSYNC_RESPONSE).count())
        .isEqualTo(report.workload().counts().proposals());
    assertThat(report.workload().counts().writtenBytes()).isLessThan(2_000_000);
    assertThat(directory).isEmptyDirectory();
  }

  @Nightly
  @Test
  @Timeout(60)
  void returnsPartialReportWhenStoppedDuringFinalFullSpeedWrites() throws Exception {
    try (DiskRun run = DiskRun.open(options(WritePattern.ETCD, 100, 5, 0), "test")) {
      DiskReport report =
          run.measure(
              new DiskObserver() {
                @Override
                public void progress(DiskProgress progress) {
                  if (progress.part() == DiskProgress.Part.BURST) {
                    run.stop();
                  }
                }
              });
      assertThat(report.workload().interrupted()).isTrue();
      assertThat(report.backToBack()).isNotNull();
      assertThat(report.backToBack().nanos()).isLessThan(Burst.MAX_NANOS);
    }
    assertThat(directory).isEmptyDirectory();
  }

  /**
   * The run is planned for three hours. So the test finishes in time only if the run stops when the
   * volume fills up.
   */
  @Test
  @Timeout(60)
  void stopsToLeaveSpaceForEtcdWhenOtherProcessesFillVolume() throws Exception {
    try (LoopVolume volume = LoopVolume.create(directory, 1L << 30, "defaults")) {
      Require.that(volume != null, "root, loop devices and mkfs.ext4");
      DiskOptions hours =
          new DiskOptions(
              volume.path(),
              WritePattern.ETCD,
              150,
              2300,
              Duration.ofHours(3).toNanos(),
              Duration.ofHours(3).toNanos(),
              0,
              0,
              true,
              TIMING,
              3,
              DiskBounds.defaults(TIMING),
              true,
              false);
      try (DiskRun run = DiskRun.open(hours, "test")) {
        List<Path> left = new ArrayList<>();
        Path others = volume.path().resolve("others");
        DiskReport report =
            run.measure(
                new DiskObserver() {
                  @Override
                  public void progress(DiskProgress progress) {
                    if (Files.notExists(others)) {
                      fill(others, volume.path().toFile().getUsableSpace() - (20L << 20));
                    }
                  }
                });
        try (Stream<Path> files = Files.list(volume.path())) {
          files.filter(file -> !file.endsWith("lost+found")).forEach(left::add);
        }

        assertThat(report.warnings())
            .anySatisfy(warning ->
                assertThat(warning.text()).contains("other processes filled the volume"));
        assertThat(report.verdict().status()).isNotEqualTo(Status.OK);
        assertThat(report.latency().get(Phase.WAL_FSYNC).count()).isPositive();
        assertThat(left).containsExactly(others);
      }
    }
  }

  private static void fill(Path file, long bytes) {
    try {
      new ProcessBuilder("fallocate", "-l", Long.toString(bytes), file.toString())
          .inheritIO()
          .start()
          .waitFor();
    } catch (IOException | InterruptedException failed) {
      throw new AssertionError(failed);
    }
  }

  @Nightly
  @Test
  @Timeout(60)
  void warnsAboutDiskWithWriteIopsLimit() throws Exception {
    try (LoopVolume volume = LoopVolume.create(directory, 1L << 30, "defaults")) {
      Require.that(volume != null, "root, loop devices and mkfs.ext4");
      assumeTrue(volume.capWrites(1_100), "needs the cgroup v1 blkio controller");
      DiskOptions paced =
          new DiskOptions(
              volume.path(),
              WritePattern.ETCD,
              150,
              2300,
              0,
              0,
              150,
              0,
              false,
              TIMING,
              3,
              DiskBounds.defaults(TIMING),
              true,
              false);
      Reason writes =
          measure(paced).verdict().reasons().stream()
              .filter(reason -> reason.bound() == Bound.SEQUENTIAL_IOPS)
              .findFirst()
              .orElseThrow();

      assertThat(writes.status()).as(writes.text()).isEqualTo(Status.WARNING);
    }
  }

  @Test
  @Timeout(60)
  void fioPatternStopsWritingAtEndOfFile() throws Exception {
    DiskOptions large =
        new DiskOptions(
            directory,
            WritePattern.FIO,
            0,
            1 << 20,
            0,
            0,
            0,
            0,
            true,
            TIMING,
            3,
            DiskBounds.defaults(TIMING),
            true,
            false);

    assertThat(measure(large).workload().counts().proposals()).isEqualTo(22);
  }

  @Test
  void estimatesDiskSpaceNeededForRun() {
    // The free space of /dev/shm is unpredictable, so the test cannot make a run fail for lack of
    // space. It checks the estimate instead, which is 7 WAL segments plus the maximum database
    // size.
    DiskOptions endless = options(WritePattern.ETCD, 0, 0, 0);

    assertThat(SpaceCheck.neededBytes(endless)).isBetween(700L << 20, 900L << 20);
    assertThat(SpaceCheck.neededBytes(options(WritePattern.ETCD, 150, 0, 60_000_000_000L)))
        .isBetween(150L << 20, 300L << 20);
  }

  @Test
  void reportsMissingDirectoryWhenOpening() {
    DiskOptions missing =
        new DiskOptions(
            directory.resolve("no"),
            WritePattern.ETCD,
            0,
            1,
            0,
            0,
            1,
            0,
            true,
            TIMING,
            3,
            DiskBounds.defaults(TIMING),
            true,
            false);

    assertThatThrownBy(() -> DiskRun.open(missing, "test"))
        .isInstanceOf(ProbeException.class)
        .hasMessageContaining("does not exist");
  }

  @Test
  @Timeout(60)
  void allocatesNoMemoryPerOperation() throws Exception {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    try (Workspace workspace = Workspace.open(directory);
        DurableWriter writer =
            new WalWriter(workspace.wal(), 2300, Wal.SEGMENT_BYTES, new SplittableRandom(1))) {
      MeasuredLoop loop =
          new MeasuredLoop(writer, 0, new SlowestOperations(), new StallLog(100_000_000));
      PhaseRecorders recorders = new PhaseRecorders();
      loop.run(recorders, 0, 2000);
      double least = Double.MAX_VALUE;
      for (int round = 0; round < 5; round++) {
        // Class loading and JIT compilation also allocate, but only once. So the round with the
        // fewest allocations shows what the loop itself allocates.
        least = Math.min(least, allocatedBy(threads, loop, recorders, 2000) / 2000.0);
      }

      assertThat(least)
          .as("bytes allocated per operation, including the run's fixed overhead")
          .isLessThan(0.5);
    }
  }

  private static long allocatedBy(
      ThreadMXBean threads, MeasuredLoop loop, PhaseRecorders recorders, int operations)
      throws Exception {
    long before = threads.getCurrentThreadAllocatedBytes();
    loop.run(recorders, 0, operations);
    return threads.getCurrentThreadAllocatedBytes() - before;
  }

  private DiskReport measure(DiskOptions options) throws ProbeException {
    try (DiskRun run = DiskRun.open(options, "test")) {
      return run.measure(DiskObserver.NONE);
    }
  }

  private DiskOptions options(WritePattern pattern, double rate, long count, long nanos) {
    return new DiskOptions(
        directory,
        pattern,
        rate,
        2300,
        nanos,
        nanos,
        count,
        0,
        true,
        TIMING,
        3,
        DiskBounds.defaults(TIMING),
        true,
        false);
  }
}
