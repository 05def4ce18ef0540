package io.etcdprobe.lab.bench.forecast;

import static io.etcdprobe.lab.bench.forecast.StallPattern.Distribution.EXPONENTIAL;
import static io.etcdprobe.lab.bench.forecast.StallPattern.Distribution.FIXED;
import static io.etcdprobe.lab.bench.forecast.StallPattern.Distribution.HEAVY;
import static io.etcdprobe.lab.bench.forecast.StallPattern.Distribution.UNIFORM;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.lab.bench.forecast.StallPattern.Freezing;
import io.etcdprobe.lab.bench.forecast.StallPattern.Throttled;
import java.time.Duration;
import java.util.List;

/**
 * One scenario of the forecast benchmark, which combines election timing with a pattern of disk
 * stalls.
 *
 * @param name the name used on the command line
 * @param timing the cluster's heartbeat interval and election timeout
 * @param stalls how the cluster's disks stall
 */
record ForecastSetting(String name, ElectionTiming timing, StallPattern stalls) {

  /**
   * A short heartbeat interval and election timeout. With these, disk stalls cause many late
   * heartbeats and elections, so the benchmark has enough to count.
   */
  private static final ElectionTiming TIGHT =
      new ElectionTiming(Duration.ofMillis(50), Duration.ofMillis(500));

  private static final ElectionTiming DEFAULT = ElectionTiming.DEFAULT;

  static final List<ForecastSetting> ALL =
      List.of(
          new ForecastSetting("short", TIGHT, new Freezing(1500, 1, 60, 60, EXPONENTIAL)),
          new ForecastSetting("long", TIGHT, new Freezing(3000, 1, 100, 250, EXPONENTIAL)),
          new ForecastSetting("same", TIGHT, new Freezing(4000, 1, 100, 600, FIXED)),
          new ForecastSetting("spread", TIGHT, new Freezing(4000, 1, 150, 400, UNIFORM)),
          new ForecastSetting("heavy", TIGHT, new Freezing(1500, 1, 60, 80, HEAVY)),
          new ForecastSetting("trains", TIGHT, new Freezing(15_000, 6, 80, 120, EXPONENTIAL)),
          new ForecastSetting("slow", TIGHT, new Throttled(20)),
          new ForecastSetting("very-slow", TIGHT, new Throttled(8)),
          new ForecastSetting(
              "default-long", DEFAULT, new Freezing(4000, 1, 200, 450, EXPONENTIAL)),
          new ForecastSetting("default-spread", DEFAULT, new Freezing(8000, 1, 300, 800, UNIFORM)));
}
