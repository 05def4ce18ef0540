package io.etcdprobe.fsync.disk;

import io.etcdprobe.core.disk.Bottleneck;
import io.etcdprobe.core.disk.HostNoise;
import io.etcdprobe.fsync.host.facts.DeviceStat;
import io.etcdprobe.fsync.host.noise.RunDelay;
import io.etcdprobe.fsync.posix.PosixException;
import io.etcdprobe.fsync.workspace.WorkDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@link Bottleneck} in about 4s. It must follow the burst, which has used up a cap's
 * allowance.
 */
final class BottleneckRun {
  /** The time that is enough even for a very slow disk. */
  static final Duration LONGEST = Duration.ofSeconds(10);

  /** A whole block, so that every append makes the file system do the same work. */
  private static final int SMALL_BYTES = 4096;

  private static final int LARGE_BYTES = 16 * SMALL_BYTES;
  private static final long SERIES_NANOS = 1_000_000_000;

  /** Uses up what a cap has saved since the burst. */
  private static final long LEAD_NANOS = 300_000_000;

  private static final Duration REST = Duration.ofMillis(120);
  private static final int RESTS = 9;

  private final WorkDirectory directory;
  private final String device;
  private final BooleanSupplier stopped;
  private volatile long underWaySince = System.nanoTime();

  BottleneckRun(WorkDirectory directory, String device, BooleanSupplier stopped) {
    this.directory = directory;
    this.device = device;
    this.stopped = stopped;
  }

  /** Returns the nanoTime at which the latest write started. */
  long underWaySince() {
    return underWaySince;
  }

  /**
   * Returns nothing if the run was stopped, or if the device has no counters. Beside busy CPUs,
   * only a clear cap is returned.
   */
  Optional<Bottleneck> run(boolean busyCpus) throws PosixException, InterruptedException {
    Bottleneck.Series small;
    Bottleneck.Series large;
    long[] rested = new long[RESTS];
    try (FioWriter writer = new FioWriter(directory, SMALL_BYTES, new SplittableRandom(0))) {
      series(writer, LEAD_NANOS);
      small = series(writer, SERIES_NANOS);
      for (int i = 0; i < RESTS && !stopped.getAsBoolean(); i++) {
        Thread.sleep(REST);
        // The first write may have to wake the device up.
        long first = append(writer);
        rested[i] = Math.min(first, append(writer));
      }
    }
    directory.unlink(FioWriter.NAME);
    try (FioWriter writer = new FioWriter(directory, LARGE_BYTES, new SplittableRandom(0))) {
      Bottleneck.Series lead = series(writer, LEAD_NANOS);
      // With a high throughput, the file is already complete.
      large = writer.finished() ? lead : series(writer, SERIES_NANOS);
    }
    Arrays.sort(rested);
    if (small == null || large == null || stopped.getAsBoolean()) {
      return Optional.empty();
    }
    return busyCpus
        ? Bottleneck.despiteCpus(small, large, rested[RESTS / 2])
        : Optional.of(Bottleneck.of(small, large, rested[RESTS / 2]));
  }

  private Bottleneck.@Nullable Series series(FioWriter writer, long longestNanos)
      throws PosixException {
    Path counters = Path.of("/sys/class/block", device, "stat");
    DeviceStat before = DeviceStat.read(counters);
    long nanos = 0;
    List<Long> net = new ArrayList<>();
    long start = System.nanoTime();
    while (nanos < longestNanos && !writer.finished() && !stopped.getAsBoolean()) {
      long waited = RunDelay.ofThisThread();
      long took = append(writer);
      net.add(took - (RunDelay.ofThisThread() - waited));
      nanos += took;
    }
    long elapsed = System.nanoTime() - start;
    DeviceStat after = DeviceStat.read(counters);
    if (before == null || after == null || net.isEmpty() || after.writes() == before.writes()) {
      return null;
    }
    HostNoise.DeviceActivity done = after.since(before, device, elapsed, 0);
    Collections.sort(net);
    return new Bottleneck.Series(
        (double) nanos / net.size(),
        net.get(net.size() / 2),
        done.writes() * 1e9 / elapsed,
        done.writtenBytes() * 1e9 / elapsed);
  }

  private long append(FioWriter writer) throws PosixException {
    long start = System.nanoTime();
    underWaySince = start;
    writer.append();
    writer.write();
    writer.sync();
    return System.nanoTime() - start;
  }
}
