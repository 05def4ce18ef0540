package io.etcdprobe.lab.bench.parts;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.disk.DiskBounds;
import io.etcdprobe.core.disk.DiskObserver;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.WritePattern;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.fsync.disk.DiskOptions;
import io.etcdprobe.fsync.disk.DiskRun;
import java.nio.file.Path;

/**
 * The settings of one run of {@code etcd-probe disk}.
 *
 * @param ratePerSecond the write rate, or 0 to write as fast as possible
 * @param nanos the measurement time in nanoseconds, or 0 to run until the write pattern ends
 */
public record ProbeJob(
    Path directory,
    WritePattern pattern,
    double ratePerSecond,
    int size,
    long nanos,
    long warmupNanos) {

  public DiskReport run(DiskObserver observer) throws ProbeException {
    try (DiskRun run = DiskRun.open(options(), "bench")) {
      return run.measure(observer);
    }
  }

  private DiskOptions options() {
    return new DiskOptions(
        directory,
        pattern,
        ratePerSecond,
        size,
        nanos,
        nanos,
        0,
        warmupNanos,
        true,
        ElectionTiming.DEFAULT,
        3,
        DiskBounds.defaults(ElectionTiming.DEFAULT),
        false,
        false);
  }
}
