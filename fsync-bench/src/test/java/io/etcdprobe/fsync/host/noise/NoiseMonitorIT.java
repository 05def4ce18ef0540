package io.etcdprobe.fsync.host.noise;

import static io.etcdprobe.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.stall.StallOrigin;
import io.etcdprobe.core.common.storage.TargetFacts;
import io.etcdprobe.core.disk.HostNoise;
import io.etcdprobe.testing.Nightly;
import io.etcdprobe.testing.RecordBuilder;
import org.junit.jupiter.api.Test;

/** Runs the monitor on the real machine with the real clock. */
@Nightly
class NoiseMonitorIT {

  private static final long MILLI = 1_000_000;

  @Test
  void collectsHostMetricsOnRealMachine() {
    SlowestOperations slowest = new SlowestOperations();
    TargetFacts target = RecordBuilder.of(TargetFacts.class).with("device", null).build();
    try (NoiseMonitor monitor = NoiseMonitor.start(target, Long.MAX_VALUE)) {
      monitor.beginMeasuring();
      long start = System.nanoTime();
      await("600ms have passed").until(() -> System.nanoTime() - start >= 600 * MILLI);
      slowest.offer(start, 600 * MILLI);
      HostNoise noise = monitor.finish(0, -1, slowest, MILLI);

      assertThat(noise.kernel()).isNotBlank();
      assertThat(noise.stealRatio()).isNotNull();
      assertThat(noise.hiccups().count()).isBetween(50L, 1000L);
      assertThat(noise.outliers().examined()).isEqualTo(1);
      assertThat(monitor.originOf(start, start + 600 * MILLI)).isNotEqualTo(StallOrigin.PROBE);
    }
  }
}
