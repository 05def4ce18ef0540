package io.etcdprobe.fsync.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.common.limit.Limits;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.Stall;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.disk.Bound;
import io.etcdprobe.core.disk.DiskBounds;
import io.etcdprobe.core.disk.DiskObserver;
import io.etcdprobe.core.disk.DiskProgress;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.Reason;
import io.etcdprobe.core.disk.WritePattern;
import io.etcdprobe.fsync.real.LoopVolume;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Require;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests disk measurements on a volume that stops responding. In these tests, a measurement waits
 * only 400ms for a hanging system call, instead of the usual 10s.
 */
@Nightly
@Timeout(60)
class HangingVolumeIT {

  private static final ElectionTiming TIMING = ElectionTiming.DEFAULT;
  private static final Duration GRACE = Duration.ofMillis(400);

  @TempDir Path directory;

  @Test
  void countsHangingSystemCallAsStallAndReportsCritical() throws Exception {
    try (LoopVolume volume = LoopVolume.create(directory, 1L << 30, "defaults")) {
      Require.that(volume != null, "root, loop devices and mkfs.ext4");
      DiskReport report;
      double seconds;
      try (DiskRun run = DiskRun.open(options(volume), "test", GRACE)) {
        long start = System.nanoTime();
        try {
          report = run.measure(freezing(volume));
          seconds = (System.nanoTime() - start) / 1e9;
        } finally {
          volume.thaw();
        }
      }

      assertThat(seconds).as("the run does not wait for the disk").isLessThan(8);
      assertThat(report.verdict().status()).isEqualTo(Status.CRITICAL);
      assertThat(report.verdict().reasons().toString())
          .contains("long enough to trigger an election");
    }
  }

  @Test
  void reportsCriticalWhenDiskHangsBeforeFirstWrite() throws Exception {
    try (LoopVolume volume = LoopVolume.create(directory, 1L << 30, "defaults")) {
      Require.that(volume != null, "root, loop devices and mkfs.ext4");
      DiskReport report;
      try (DiskRun run = DiskRun.open(options(volume), "test", GRACE)) {
        volume.freeze();
        try {
          report = run.measure(DiskObserver.NONE);
        } finally {
          volume.thaw();
        }
      }

      assertThat(report.verdict().status()).isEqualTo(Status.CRITICAL);
      assertThat(report.verdict().summary()).contains("long enough to trigger an election");
      assertThat(report.stalls()).extracting(Stall::phase).contains(Phase.SEGMENT_CUT);
    }
  }

  @Test
  void reportsCriticalWhenDiskHangsWhileItsBottleneckIsSought() throws Exception {
    try (LoopVolume volume = LoopVolume.create(directory, 2L << 30, "defaults")) {
      Require.that(volume != null, "root, loop devices and mkfs.ext4");
      DiskOptions usual = DiskOptions.usual(volume.path(), Duration.ofSeconds(25), TIMING);
      DiskBounds limits = usual.bounds();
      Limits beyondAnyDisk = new Limits(1e7, 1);
      DiskOptions options =
          new DiskOptions(
              usual.directory(),
              usual.pattern(),
              150,
              2300,
              usual.durationNanos(),
              usual.enoughNanos(),
              0,
              0,
              false,
              TIMING,
              3,
              new DiskBounds(
                  limits.walFsyncP99(), limits.backendCommitP99(), beyondAnyDisk, limits.stall()),
              true,
              false);
      try (DiskRun run = DiskRun.open(options, "test", GRACE);
          ExecutorService thread = Executors.newSingleThreadExecutor()) {
        Future<DiskReport> report = thread.submit(() -> run.measure(DiskObserver.NONE));
        while (!report.isDone() && !hasFileOfExperiment(volume)) {
          Thread.sleep(50);
        }
        volume.freeze();
        try {
          Reason main = report.get().verdict().reasons().getFirst();
          assertThat(main.status()).isEqualTo(Status.CRITICAL);
          assertThat(main.bound()).isEqualTo(Bound.STALL);
        } finally {
          volume.thaw();
        }
      }
    }
  }

  private static boolean hasFileOfExperiment(LoopVolume volume) throws IOException {
    try (Stream<Path> directories = Files.list(volume.path())) {
      return directories.anyMatch(each -> Files.exists(each.resolve(FioWriter.NAME)));
    }
  }

  private static DiskOptions options(LoopVolume volume) {
    return new DiskOptions(
        volume.path(),
        WritePattern.DSYNC,
        150,
        2300,
        Duration.ofSeconds(2).toNanos(),
        Duration.ofSeconds(2).toNanos(),
        0,
        0,
        true,
        TIMING,
        3,
        DiskBounds.defaults(TIMING),
        true,
        false);
  }

  /** Returns an observer that freezes the volume after the first second. */
  static DiskObserver freezing(LoopVolume volume) {
    return new DiskObserver() {
      private boolean frozen;

      @Override
      public void progress(DiskProgress progress) {
        if (frozen) {
          return;
        }
        frozen = true;
        try {
          volume.freeze();
        } catch (IOException | InterruptedException failed) {
          throw new AssertionError(failed);
        }
      }
    };
  }
}
