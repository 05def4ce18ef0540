package io.etcdprobe.fsync.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.Stall;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.disk.DiskBounds;
import io.etcdprobe.core.disk.DiskObserver;
import io.etcdprobe.core.disk.DiskProgress;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.WritePattern;
import io.etcdprobe.fsync.real.LoopVolume;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Require;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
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
