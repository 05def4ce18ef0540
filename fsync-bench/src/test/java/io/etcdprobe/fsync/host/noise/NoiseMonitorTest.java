package io.etcdprobe.fsync.host.noise;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.stall.StallOrigin;
import io.etcdprobe.core.common.storage.TargetFacts;
import io.etcdprobe.core.common.storage.TargetFacts.BlockDevice;
import io.etcdprobe.core.disk.HostNoise;
import io.etcdprobe.core.disk.HostNoise.OtherWriter;
import io.etcdprobe.testing.RecordBuilder;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NoiseMonitorTest {

  private static final long MILLI = 1_000_000;

  @TempDir Path root;
  private Path proc;
  private Path sys;

  @BeforeEach
  void makeRoots() throws IOException {
    proc = Files.createDirectories(root.resolve("proc"));
    sys = Files.createDirectories(root.resolve("sys"));
  }

  private static TargetFacts target(@Nullable String device) {
    BlockDevice block =
        device == null ? null : RecordBuilder.of(BlockDevice.class).with("name", device).build();
    return RecordBuilder.of(TargetFacts.class).with("device", block).build();
  }

  private void write(Path root, String path, String text) throws IOException {
    Path file = root.resolve(path);
    Files.createDirectories(file.resolveSibling(""));
    Files.writeString(file, text);
  }

  @Test
  void returnsNullForUnavailableMetrics() {
    try (NoiseMonitor monitor = NoiseMonitor.start(target("vda"), Long.MAX_VALUE, proc, sys)) {
      monitor.beginMeasuring();
      HostNoise noise = monitor.finish(0, -1, new SlowestOperations(), MILLI);

      assertThat(noise.stealRatio()).isNull();
      assertThat(noise.pressure()).isNull();
      assertThat(noise.device()).isNull();
      assertThat(noise.runDelayNanos()).isNull();
      assertThat(noise.otherWriters()).isEmpty();
      assertThat(noise.kernel()).isNotBlank();
      assertThat(noise.cpus()).isPositive();
    }
  }

  @Test
  void reportsDeviceWritesSinceStart() throws Exception {
    String zeros = "0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0";
    write(proc, "sys/kernel/osrelease", "6.18.44-test\n");
    write(sys, "class/block/vda/stat", zeros);
    try (NoiseMonitor monitor = NoiseMonitor.start(target("vda"), Long.MAX_VALUE, proc, sys)) {
      write(sys, "class/block/vda/stat", "0 0 0 0 8 0 16 0 0 0 0 0 0 0 0 3 4");
      HostNoise noise = monitor.finish(4096, 17, new SlowestOperations(), MILLI);

      assertThat(noise.kernel()).isEqualTo("6.18.44-test");
      assertThat(noise.runDelayNanos()).isEqualTo(17);
      HostNoise.DeviceActivity device = noise.device();
      assertThat(device).isNotNull();
      assertThat(device.writes()).isEqualTo(8);
      assertThat(device.flushes()).isEqualTo(3);
      assertThat(device.othersWrittenBytes()).isEqualTo(16 * 512 - 4096);
    }
  }

  @Test
  void listsOtherWritersButNotItself() throws Exception {
    write(sys, "class/block/vda/stat", "0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0");
    Files.createSymbolicLink(
        Files.createDirectories(sys.resolve("dev/block")).resolve("254:0"),
        sys.resolve("class/block/vda"));
    int own = Math.toIntExact(ProcessHandle.current().pid());
    try (NoiseMonitor monitor = NoiseMonitor.start(target("vda"), Long.MAX_VALUE, proc, sys)) {
      await("the processes are read").until(NoiseMonitorTest::hasReadTheProcesses);
      writer(own, "java", 99_999);
      writer(own + 1, "etcd", 4000);
      writer(own + 2, "backup", 9000);
      write(sys, "class/block/vda/stat", "0 0 0 0 8 0 1000 0 0 0 0 0 0 0 0 3 4");
      HostNoise noise = monitor.finish(4096, 0, new SlowestOperations(), MILLI);

      assertThat(noise.otherWriters())
          .containsExactly(
              new OtherWriter(own + 2, "backup", 9000, 0),
              new OtherWriter(own + 1, "etcd", 4000, 0));
    }
  }

  /**
   * Returns whether the sampler thread has finished its first scan of the processes. That scan runs
   * in the first iteration of the thread's loop. The thread waits before each iteration, so its
   * wait count shows whether the first iteration is over.
   */
  private static boolean hasReadTheProcesses() {
    return Arrays.stream(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false, 0))
        .anyMatch(one -> one.getThreadName().equals("host-sampler") && one.getWaitedCount() > 2);
  }

  /**
   * Creates a fake process with an open file on vda. Its /proc directory is moved into place
   * atomically, because the monitor's background thread may be reading /proc at the same time.
   */
  private void writer(int pid, String command, long bytes) throws IOException {
    Path process = root.resolve("new");
    write(process, "comm", command + "\n");
    write(process, "io", "write_bytes: " + bytes + "\n");
    write(process, "task/" + pid + "/io", "write_bytes: " + bytes + "\n");
    write(process, "mountinfo", "30 1 254:0 / / rw - ext4 /dev/vda rw\n");
    write(process, "fdinfo/3", "pos:\t" + bytes + "\nflags:\t0100001\nmnt_id:\t30\n");
    Files.move(process, proc.resolve(Integer.toString(pid)), StandardCopyOption.ATOMIC_MOVE);
  }

  @Test
  void detectsCpuStealTime() throws Exception {
    write(proc, "stat", "cpu  0 0 0 100 0 0 0 0\ncpu0 0 0 0 100 0 0 0 0\n");
    write(proc, "later", "cpu  0 0 0 110 0 0 0 90\ncpu0 0 0 0 110 0 0 0 90\n");
    PauseLog steal = new PauseLog(16);
    long before = System.nanoTime();
    try (HostSampler sampler =
        new HostSampler(
            proc,
            null,
            steal,
            new ThrottleLog(proc, sys, steal),
            new OtherWriters(proc, 1, null))) {
      sampler.start();
      Files.move(
          proc.resolve("later"),
          proc.resolve("stat"),
          StandardCopyOption.ATOMIC_MOVE,
          StandardCopyOption.REPLACE_EXISTING);
      await("the steal is seen").until(() -> steal.covered(before, System.nanoTime()) > 0);

      assertThat(sampler.finish("vda", 0, List.of()).stealRatio()).isEqualTo(0.9);
    }
  }

  /** Simulates a container that has used up its CPU limit. */
  @Test
  void attributesStallToProbeWhileItsCgroupIsThrottled() throws Exception {
    write(proc, "self/cgroup", "0::/pod\n");
    write(sys, "fs/cgroup/pod/cpu.stat", "nr_throttled 0\nthrottled_usec 0\n");
    try (NoiseMonitor monitor = NoiseMonitor.start(target(null), Long.MAX_VALUE, proc, sys)) {
      monitor.beginMeasuring();
      assertThat(monitor.throttledRatio()).isZero();
      long start = System.nanoTime();

      // The throttling goes on, so it does not matter when the monitor's thread gets to sample it.
      await("the throttling is seen")
          .until(() -> {
            long micros = 100 * (System.nanoTime() - start) / 1000;
            write(sys, "next", "nr_throttled 9\nthrottled_usec " + (60_000_000 + micros) + "\n");
            Files.move(
                sys.resolve("next"),
                sys.resolve("fs/cgroup/pod/cpu.stat"),
                StandardCopyOption.ATOMIC_MOVE);
            return monitor.originOf(start, System.nanoTime()) == StallOrigin.PROBE;
          });

      assertThat(monitor.throttledRatio()).isEqualTo(1);
      monitor.beginMeasuring();
      assertThat(monitor.throttledRatio()).isZero();
    }
  }

  @Test
  void looksForCauseOnlyWhenOperationIsAtLeastAsSlowAsOutlierThreshold() {
    SlowestOperations slowest = new SlowestOperations();
    try (NoiseMonitor monitor = NoiseMonitor.start(target(null), Long.MAX_VALUE, proc, sys)) {
      // Use a time long before the monitor started, so that no pause during this test overlaps the
      // operations.
      long then = System.nanoTime() - TimeUnit.HOURS.toNanos(1);
      slowest.offer(then, 5 * MILLI);
      slowest.offer(then, 10 * MILLI);
      slowest.offer(then, 50 * MILLI);
      HostNoise noise = monitor.finish(0, 0, slowest, 10 * MILLI);

      assertThat(noise.outliers()).isEqualTo(new HostNoise.Outliers(10 * MILLI, 2, 0, 0));
    }
  }

  @Test
  void discardsWakeUpDelaysOnReset() {
    PauseLog hiccups = new PauseLog(16);
    PauseHistogram meter = new PauseHistogram(hiccups);
    meter.start();
    await("ten wake-ups").until(() -> meter.soFar().getTotalCount() >= 10);
    long from = System.nanoTime();
    meter.reset();
    LatencyProfile late = meter.finish();

    assertThat(late.count()).isLessThanOrEqualTo(mostWakeUpsSince(from));
  }

  @Test
  void measuresWakeUpDelay() {
    PauseHistogram meter = new PauseHistogram(new PauseLog(16));
    long from = System.nanoTime();
    meter.start();
    await("ten wake-ups").until(() -> meter.soFar().getTotalCount() >= 10);
    LatencyProfile late = meter.finish();

    assertThat(late.count()).isBetween(10L, mostWakeUpsSince(from));
    assertThat(late.minNanos()).isPositive();
  }

  /** The meter sleeps for 5ms at a time. */
  private static long mostWakeUpsSince(long from) {
    return 1 + (System.nanoTime() - from) / (5 * MILLI);
  }

  @Test
  void stopsItsThreadsOnClose() {
    NoiseMonitor monitor = NoiseMonitor.start(target(null), Long.MAX_VALUE, proc, sys);
    monitor.close();
    monitor.close();

    await("its threads exit")
        .until(() ->
            Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread ->
                    thread.getName().equals("hiccups") || thread.getName().equals("host-sampler")));
  }
}
