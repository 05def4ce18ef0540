package io.etcdprobe.cli.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.cli.settings.Settings;
import io.etcdprobe.cli.settings.SidecarOptions;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.watch.heatmap.Heatmap.Column;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.ProbeState;
import io.etcdprobe.core.watch.sidecar.SidecarReport;
import io.etcdprobe.export.prometheus.SidecarMetrics;
import io.etcdprobe.fsync.host.SelfReader;
import io.etcdprobe.fsync.host.noise.PauseWatch;
import io.etcdprobe.testing.RecordBuilder;
import io.etcdprobe.watch.discovery.LocalMachine;
import io.etcdprobe.watch.live.loop.Watch;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the heat map of a sidecar that reaches no member and has not started its disk probe. */
class SidecarComponentsTest {

  @TempDir Path scratch;
  private final PauseWatch pauses = PauseWatch.start();

  @AfterEach
  void endPauses() {
    pauses.close();
  }

  private SidecarOptions options(String variable, String value) throws Exception {

    Map<String, String> variables = new HashMap<>();
    variables.put("ETCD_PROBE_ENDPOINTS", "http://127.0.0.1:1");
    variables.put("ETCD_PROBE_HISTORY", "off");
    variables.put("ETCD_PROBE_EVENTS", scratch.resolve("events").toString());
    variables.put(variable, value);
    return SidecarOptions.of(Settings.of(null, variables, Map.of()));
  }

  private SidecarComponents open(SidecarOptions options) throws Exception {
    return new SidecarComponents(
        LocalMachine.SYSTEM,
        null,
        options,
        new NoticeLog(line -> {}, Instant::now, System::nanoTime),
        new SidecarMetrics(ElectionTiming.DEFAULT),
        new EvaluationTimer(System::nanoTime));
  }

  /** Returns a report in which the disk probe has been waiting for a write for the given time. */
  private SidecarReport report(Watch watch, Duration underWay) {
    DiskProbeReport probe =
        RecordBuilder.from(DiskProbeReport.off())
            .with("state", ProbeState.BACKING_OFF)
            .with("underWayNanos", underWay.toNanos())
            .build();
    return new SidecarReport(
        "",
        "",
        "m1",
        watch.timing(),
        watch.judge(),
        probe,
        null,
        Map.of(),
        new SelfReader(pauses).read(0, null, false),
        false);
  }

  @Test
  void showsOngoingDiskHangInHeatmap() throws Exception {
    Duration hangs = Duration.ofMinutes(20);
    try (SidecarComponents components = open(options("ETCD_PROBE_PROBE_DIR", scratch.toString()))) {
      SidecarReport report = report(components.cluster().watch(), hangs);
      assertThat(
              components
                  .history()
                  .snapshot()
                  .heatmap("m1", report.timing().timing(), report.probe())
                  .columns())
          .hasSize(5)
          .extracting(Column::longestNanos)
          .containsOnly(hangs.toNanos());
    }
  }
}
