package io.etcdprobe.cli.sidecar;

import static io.etcdprobe.testing.Waits.await;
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
import io.etcdprobe.watch.live.loop.Watch;
import java.nio.file.Files;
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
    return options(variable, value, "http://127.0.0.1:1");
  }

  private SidecarOptions options(String variable, String value, String endpoint) throws Exception {
    Map<String, String> variables = new HashMap<>();
    variables.put("ETCD_PROBE_ENDPOINTS", endpoint);
    variables.put("ETCD_PROBE_EVENTS", scratch.resolve("events").toString());
    variables.put(variable, value);
    return SidecarOptions.of(Settings.of(null, variables, Map.of()));
  }

  private SidecarComponents open(SidecarOptions options) throws Exception {
    return new SidecarComponents(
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
        new SelfReader(pauses).read(0),
        false);
  }

  @Test
  void showsOngoingDiskHangInHeatmap() throws Exception {
    Duration hangs = Duration.ofMinutes(20);
    try (SidecarComponents components = open(options("ETCD_PROBE_PROBE_DIR", scratch.toString()))) {
      assertThat(components.heatmap(report(components.cluster().watch(), hangs)).columns())
          .hasSize(5)
          .extracting(Column::longestNanos)
          .containsOnly(hangs.toNanos());
    }
  }

  @Test
  void keepsHeatmapAfterReloadUnlessEndpointsChange() throws Exception {
    try (SidecarComponents components = open(options("ETCD_PROBE_TIMEOUT", "2s"))) {
      Watch first = components.cluster().watch();
      first.heatmap().add(Instant.now().toEpochMilli(), 3_000_000);

      components.change(options("ETCD_PROBE_TIMEOUT", "3s"));

      Watch second = components.cluster().watch();
      assertThat(second).isNotSameAs(first);
      assertThat(components.heatmap(report(second, Duration.ZERO)).columns())
          .singleElement()
          .returns(1.0, Column::total);

      components.change(options("ETCD_PROBE_ENDPOINTS", "http://127.0.0.1:2"));

      Watch third = components.cluster().watch();
      assertThat(components.heatmap(report(third, Duration.ZERO)).columns()).isEmpty();
    }
  }

  @Test
  void keepsHeatmapAfterRestartUnlessEndpointsChange() throws Exception {
    String record = scratch.resolve("record").toString();
    SidecarOptions options = options("ETCD_PROBE_RECORD", record);
    try (SidecarComponents components = open(options)) {
      Watch watch = components.cluster().watch();
      watch.heatmap().add(Instant.now().toEpochMilli(), 3_000_000);
      components.keepHeatmap(report(watch, Duration.ZERO));
    }

    await("the heatmap is saved").until(() -> Files.exists(Path.of(record + ".heatmap")));

    try (SidecarComponents same = open(options)) {
      await("the heatmap has a column").until(() -> columns(same) == 1);
    }
    SidecarComponents other = open(options("ETCD_PROBE_RECORD", record, "http://127.0.0.1:2"));
    other.close();
    assertThat(columns(other)).isZero();
  }

  private static int columns(SidecarComponents components) {
    return components
        .cluster()
        .watch()
        .heatmap()
        .snapshot(Instant.now(), "", ElectionTiming.DEFAULT)
        .columns()
        .size();
  }
}
