package io.etcdprobe.fsync.disk;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.Stall;
import io.etcdprobe.core.common.storage.TargetFacts;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.disk.DiskBounds;
import io.etcdprobe.core.disk.DiskObserver;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.DiskVerdict;
import io.etcdprobe.core.disk.WritePattern;
import io.etcdprobe.fsync.host.noise.NoiseMonitor;
import io.etcdprobe.fsync.pattern.bolt.Backend;
import io.etcdprobe.fsync.pattern.wal.Wal;
import io.etcdprobe.testing.RecordBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests runs on a fake disk that responds instantly unless it is set to hang. */
@Timeout(60)
class MeasuredRunTest {

  private static final long SECOND = 1_000_000_000;
  private static final int SIZE = 2300;
  private static final TargetFacts TARGET =
      RecordBuilder.of(TargetFacts.class).with("fileSystem", "ext4").build();

  private final ScriptedDisk disk = new ScriptedDisk();
  private final Workload workload = new Workload(disk, disk, Wal.SEGMENT_BYTES, null);

  private static DiskOptions options(int size, long warmupNanos) {
    return new DiskOptions(
        Path.of("/d"),
        WritePattern.ETCD,
        150,
        size,
        50 * SECOND,
        50 * SECOND,
        0,
        warmupNanos,
        false,
        ElectionTiming.DEFAULT,
        3,
        DiskBounds.defaults(ElectionTiming.DEFAULT),
        true,
        false);
  }

  @Test
  void warmsUpAndThenLeavesRoomFor3sOfWritesInWalSegment() throws Exception {
    DiskOptions options = options(SIZE, SECOND * 21 / 10);
    try (NoiseMonitor noise = NoiseMonitor.startWithoutDevice()) {
      MeasuredRun measurement =
          new MeasuredRun(options, workload, Duration.ofSeconds(1), noise, DiskObserver.NONE);
      Thread running = start(measurement);
      await("the segment's end is set").until(() -> disk.endsSegmentAfter > 0);
      measurement.stop();
      running.join();

      assertThat(measurement.warmupNanos()).isGreaterThanOrEqualTo(options.warmupNanos());
      assertThat(disk.endsSegmentAfter)
          .as("bytes written in three seconds")
          .isEqualTo(3 * 150 * (SIZE + Workload.FRAME_BYTES));
    }
  }

  @Test
  void reportsCriticalWhenDatabaseCommitHangs() throws Exception {
    disk.hangsAt = 2;
    DiskOptions options = options(SIZE, 0);
    try (NoiseMonitor noise = NoiseMonitor.startWithoutDevice()) {
      MeasuredRun measurement =
          new MeasuredRun(options, workload, Duration.ofSeconds(1), noise, DiskObserver.NONE);
      Thread running = start(measurement);
      await("the disk hangs").until(() -> disk.hangs);
      measurement.stop();
      running.join();
      assertThat(disk.closed).as("the disk must stay open while it is in use").isFalse();

      DiskReport report =
          new ReportBuilder(options, "test", TARGET, List.of(), measurement, noise)
              .build(workload, null, null);
      DiskVerdict verdict = report.verdict();
      assertThat(verdict.status()).isEqualTo(Status.CRITICAL);
      assertThat(verdict.summary()).contains("long enough to trigger an election");
      assertThat(report.stalls()).extracting(Stall::phase).contains(Phase.BACKEND_COMMIT);
    } finally {
      disk.released.countDown();
    }
  }

  private static Thread start(MeasuredRun measurement) {
    return Thread.ofPlatform()
        .start(() -> {
          try {
            measurement.run();
          } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
          }
        });
  }

  /** A fake WAL and database whose writes complete instantly. */
  private static final class ScriptedDisk implements DurableWriter, Backend {
    private final CountDownLatch released = new CountDownLatch(1);
    private int hangsAt = -1;
    private int commits;
    private volatile long endsSegmentAfter;
    private volatile boolean hangs;
    private volatile boolean closed;

    @Override
    public void append() {}

    @Override
    public void write() {}

    @Override
    public void sync() {}

    @Override
    public void endSegmentAfter(long bytes) {
      endsSegmentAfter = bytes;
    }

    @Override
    public boolean writesApart() {
      return true;
    }

    @Override
    public void commit(long proposals) {
      if (++commits == hangsAt) {
        hangs = true;
        try {
          released.await();
        } catch (InterruptedException stopped) {
          Thread.currentThread().interrupt();
        }
      }
    }

    @Override
    public long writtenBytes() {
      return 0;
    }

    @Override
    public void close() {
      closed = true;
    }
  }
}
