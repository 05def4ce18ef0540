package io.etcdprobe.fsync.host.noise;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.stall.StallOrigin;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PauseWatchTest {

  private static final long MILLI = 1_000_000;

  @TempDir Path root;

  /** Starts an hour ago, so that no real garbage collection overlaps a scripted stall. */
  private long now = System.nanoTime() - 3_600_000 * MILLI;

  @Test
  void countsGarbageCollectionsAndAttributesStallToThem() {
    try (PauseWatch watch = PauseWatch.start()) {
      long before = watch.collections();
      watch.mark();
      long start = System.nanoTime();
      System.gc();
      long end = System.nanoTime();

      assertThat(watch.collections()).isGreaterThan(before);
      // On a busy machine, the collection is only a part of this interval, and is reported late.
      await("a stall during the collection is blamed on this process")
          .until(() ->
              LongStream.iterate(start, from -> end - from > 0, from -> from + MILLI)
                  .anyMatch(from -> watch.originOf(from, from + MILLI) == StallOrigin.PROBE));
    }
  }

  @Test
  void attributesStallToHostWhenCpuIsStolen() throws Exception {
    Files.writeString(root.resolve("stat"), "cpu  0 0 0 100 0 0 0 0\ncpu0 0 0 0 100 0 0 0 0\n");
    PauseWatch watch = new PauseWatch(root, root, () -> now);
    watch.mark();
    long start = now;
    now += 200 * MILLI;
    Files.writeString(root.resolve("stat"), "cpu  0 0 0 104 0 0 0 16\ncpu0 0 0 0 104 0 0 0 16\n");

    assertThat(watch.originOf(start, now)).isEqualTo(StallOrigin.HOST);
    watch.close();
  }

  @Test
  void attributesStallToProbeWhenCpuQuotaIsUsedUp() throws Exception {
    Files.createDirectories(root.resolve("self"));
    Files.writeString(root.resolve("self/cgroup"), "0::/\n");
    Files.writeString(root.resolve("cpu.stat"), "throttled_usec 1000\n");
    PauseWatch watch = new PauseWatch(root, root, () -> now);
    watch.mark();
    long start = now;
    now += 100 * MILLI;
    Files.writeString(root.resolve("cpu.stat"), "throttled_usec 91000\n");

    assertThat(watch.originOf(start, now)).isEqualTo(StallOrigin.PROBE);
    watch.close();
  }

  /**
   * The thread's total wait for a CPU can include waiting from before the measurement. So the time
   * between mark() and the start of the measurement is subtracted from that total.
   */
  @ParameterizedTest
  @CsvSource({"0,5000,HOST", "0,30,DISK", "100,100,DISK"})
  void attributesStallToHostWhenThreadMostlyWaitedForCpu(
      long millisBefore, long millisWaited, StallOrigin origin) throws Exception {
    Path schedstat = Files.createDirectory(root.resolve("thread-self")).resolve("schedstat");
    Files.writeString(schedstat, "700 0 3\n");
    PauseWatch watch = new PauseWatch(root, root, () -> now);
    watch.mark();
    now += millisBefore * MILLI;
    long start = now;
    now += 100 * MILLI;
    Files.writeString(schedstat, "700 " + millisWaited * MILLI + " 4\n");

    assertThat(watch.originOf(start, now)).isEqualTo(origin);
    watch.close();
  }

  @Test
  void attributesStallToDiskWhenNothingElsePaused() throws Exception {
    Files.createDirectories(root.resolve("self"));
    Files.writeString(root.resolve("self/cgroup"), "0::/\n");
    Files.writeString(root.resolve("cpu.stat"), "throttled_usec 1000\n");
    Files.writeString(root.resolve("stat"), "cpu  0 0 0 100 0 0 0 0\ncpu0 0 0 0 100 0 0 0 0\n");
    PauseWatch watch = new PauseWatch(root, root, () -> now);
    watch.mark();
    long start = now;
    now += 100 * MILLI;

    assertThat(watch.originOf(start, now)).isEqualTo(StallOrigin.DISK);
    watch.close();
  }

  @Test
  void wakesWatcherThreadSoonAfterMeasurementStarts() {
    assertThat(PauseWatch.sleepNanos(900 * MILLI)).isEqualTo(100 * MILLI);
    assertThat(PauseWatch.sleepNanos(60 * MILLI)).isEqualTo(85 * MILLI);
    assertThat(PauseWatch.sleepNanos(0)).isEqualTo(25 * MILLI);
    assertThat(PauseWatch.sleepNanos(-10_000 * MILLI)).isEqualTo(25 * MILLI);
  }

  @Test
  void backgroundThreadAlwaysWakesWithin25msAfterMeasurementStarts() {
    // The measurement starts at time 0. The thread must wake within 25ms of that, no matter when it
    // went to sleep.
    for (long slept = -100 * MILLI; slept < 0; slept += MILLI) {
      long woke = slept;
      while (woke < 0) {
        woke += PauseWatch.sleepNanos(-woke);
      }
      assertThat(woke).isLessThanOrEqualTo(25 * MILLI);
    }
  }

  @Test
  void longestSinceIgnoresPausesThatEndedBeforeTheGivenTime() {
    PauseLog pauses = new PauseLog(4);
    pauses.add(100, 150);
    pauses.add(200, 220);

    assertThat(pauses.longestSince(120)).isEqualTo(50);
    assertThat(pauses.longestSince(151)).isEqualTo(20);
    assertThat(pauses.longestSince(221)).isZero();
  }

  @Test
  void reportsLongestDelayAndCanBeClosedTwice() {
    PauseWatch watch = PauseWatch.start();
    assertThat(watch.longestDelayNanos()).isNotNegative();
    watch.close();
    watch.close();
  }
}
