package io.etcdprobe.fsync.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.common.limit.Limits;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.disk.DiskBounds;
import io.etcdprobe.core.disk.DiskObserver;
import io.etcdprobe.core.disk.DiskProgress;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.EarlyEnd;
import io.etcdprobe.core.disk.WritePattern;
import io.etcdprobe.testing.Nightly;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Nightly
class QuickPassIT {

  private static final double SECOND = 1e9;

  /** Limits so loose that any working disk passes, even on a busy machine. */
  private static final DiskBounds WIDE =
      new DiskBounds(
          new Limits(10 * SECOND, 50 * SECOND),
          new Limits(100 * SECOND, 500 * SECOND),
          new Limits(2, 1),
          new Limits(60 * SECOND, 90 * SECOND));

  @TempDir Path directory;

  @Test
  @Timeout(90)
  void diskPassesAfterOnlyFewCommits() throws Exception {
    List<DiskProgress.Part> parts = new ArrayList<>();
    DiskOptions options =
        new DiskOptions(
            directory,
            WritePattern.ETCD,
            150,
            2300,
            50_000_000_000L,
            50_000_000_000L,
            0,
            2_000_000_000L,
            false,
            ElectionTiming.DEFAULT,
            3,
            WIDE,
            true,
            false);
    DiskReport report;
    try (DiskRun run = DiskRun.open(options, "test")) {
      report =
          run.measure(
              new DiskObserver() {
                @Override
                public void progress(DiskProgress progress) {
                  if (parts.isEmpty() || parts.getLast() != progress.part()) {
                    parts.add(progress.part());
                  }
                }
              });
    }

    assertThat(report.verdict().status()).as(report.verdict().summary()).isEqualTo(Status.OK);
    assertThat(report.latency(Phase.BACKEND_COMMIT).count())
        .isBetween(40L, EarlyEnd.MIN_SAMPLES / 2L);
    assertThat(report.backToBack().fsyncP99Nanos()).isNotNull();
    assertThat(report.latency(Phase.SEGMENT_CUT).count()).isEqualTo(1);
    assertThat(parts)
        .endsWith(DiskProgress.Part.MEASURED, DiskProgress.Part.BURST)
        .hasSizeLessThan(4);
    assertThat(directory).isEmptyDirectory();
  }
}
