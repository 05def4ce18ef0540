package io.etcdprobe.fsync.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.etcdprobe.core.common.stall.StallReason;
import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.disk.DiskBounds;
import io.etcdprobe.core.disk.DiskObserver;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.WritePattern;
import io.etcdprobe.fsync.real.LoopVolume;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Require;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a disk test names the kernel mechanism that blocks its writes. */
@Nightly
@Timeout(120)
class WaitReasonIT {
  private static final ElectionTiming TIMING = ElectionTiming.DEFAULT;

  @TempDir Path directory;

  @Test
  void namesTheIoLimitOfItsCgroup() throws Exception {
    // A disk below the loop device could be slow itself.
    Path memory = Files.createDirectory(directory.resolve("memory"));
    Require.that(LoopVolume.mountTmpfs(memory, 1L << 30), "root");
    try (LoopVolume volume = LoopVolume.create(memory, 1L << 30, "noinit_itable")) {
      Require.that(volume != null, "root, loop devices and mkfs.ext4");
      DiskReport report;
      try (DiskRun run = DiskRun.open(options(volume), "test", Duration.ofSeconds(10))) {
        assumeTrue(volume.capWrites(10), "needs the cgroup v1 blkio controller");
        report = run.measure(DiskObserver.NONE);
        volume.capWrites(0);
      }

      assertThat(report.verdict().summary())
          .as("%s", report.reason())
          .endsWith(", because etcd-probe hit its I/O limit of 10 writes/s");
      assertThat(Objects.requireNonNull(Objects.requireNonNull(report.reason()).detail()).place())
          .endsWith("/blkio.throttle.write_iops_device");
    } finally {
      LoopVolume.unmount(memory);
    }
  }

  @Test
  void namesAFrozenFileSystem() throws Exception {
    try (LoopVolume volume = LoopVolume.create(directory, 1L << 30, "defaults")) {
      Require.that(volume != null, "root, loop devices and mkfs.ext4");
      DiskReport report;
      try (DiskRun run = DiskRun.open(options(volume), "test", Duration.ofSeconds(3))) {
        try {
          report = run.measure(HangingVolumeIT.freezing(volume));
        } finally {
          volume.thaw();
        }
      }

      assertThat(report.verdict().summary()).endsWith(", because the file system was frozen");
      assertThat(report.reason())
          .extracting(StallReason::kind, StallReason::detail)
          .containsExactly(WaitReason.FROZEN_FILESYSTEM, WaitDetail.at(volume.path().toString()));
    }
  }

  private static DiskOptions options(LoopVolume volume) {
    long twoSeconds = Duration.ofSeconds(2).toNanos();
    return new DiskOptions(
        volume.path(),
        WritePattern.DSYNC,
        150,
        2300,
        2 * twoSeconds,
        2 * twoSeconds,
        0,
        twoSeconds,
        false,
        TIMING,
        3,
        DiskBounds.defaults(TIMING),
        false,
        false);
  }
}
