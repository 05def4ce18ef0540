package io.etcdprobe.fsync.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.disk.DiskBounds;
import io.etcdprobe.core.disk.DiskObserver;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.WritePattern;
import io.etcdprobe.fsync.real.LoopVolume;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.Require;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests write amplification, which is the bytes that the device writes divided by the bytes that
 * the program writes and syncs.
 */
@Nightly
class WriteAmplificationIT {

  @TempDir Path scratch;

  @Test
  @Timeout(120)
  void reportsHighWriteAmplificationOnBtrfs() throws Exception {
    try (LoopVolume volume = LoopVolume.createBtrfs(scratch, 1L << 30)) {
      Require.that(volume != null, "root, a loop device and mkfs.btrfs (btrfs-progs)");
      DiskReport report = appends(volume.path());

      assertThat(report.host().writtenPerDurableByte())
          .as("%s", report.host())
          .isBetween(10.0, 200.0);
    }
  }

  private static DiskReport appends(Path directory) throws Exception {
    ElectionTiming timing = ElectionTiming.DEFAULT;
    DiskOptions options =
        new DiskOptions(
            directory,
            WritePattern.FIO,
            100,
            2300,
            2_000_000_000L,
            2_000_000_000L,
            0,
            0,
            true,
            timing,
            3,
            DiskBounds.defaults(timing),
            true,
            false);
    try (DiskRun run = DiskRun.open(options, "test")) {
      return run.measure(DiskObserver.NONE);
    }
  }
}
