package io.etcdprobe.export.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.stall.StallOrigin;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.watch.sidecar.SidecarReport;
import io.etcdprobe.export.SidecarReports;
import io.etcdprobe.testing.Require;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Verifies that promtool accepts the exported metrics without warnings. */
class PromtoolIT {

  @TempDir private Path directory;

  @BeforeAll
  static void needPromtool() {
    Require.programs("promtool");
  }

  static Stream<SidecarReport> reports() {
    return Stream.of(
        SidecarReports.healthy(),
        SidecarReports.critical(),
        SidecarReports.blind(),
        SidecarReports.hostile());
  }

  @ParameterizedTest
  @MethodSource("reports")
  void passesPromtoolCheck(SidecarReport report) throws Exception {
    SidecarMetrics metrics = new SidecarMetrics(ElectionTiming.DEFAULT);
    metrics.observe(SidecarReports.sample(20_000, 1_000_000_000, StallOrigin.DISK));
    metrics.update(report);

    assertThat(check(Scrape.of(metrics).text())).isEmpty();
  }

  @Test
  void promtoolReportsMalformedMetric() throws Exception {
    SidecarMetrics metrics = new SidecarMetrics(ElectionTiming.DEFAULT);

    assertThat(check(Scrape.of(metrics).text() + "etcd_probe_things_total 1\n"))
        .contains("etcd_probe_things_total");
  }

  /** Runs {@code promtool check metrics} and returns the problems that it reports. */
  private String check(String page) throws IOException, InterruptedException {
    Path in = Files.write(directory.resolve("page"), page.getBytes(StandardCharsets.UTF_8));
    Path out = directory.resolve("complaints");
    Process promtool =
        new ProcessBuilder("promtool", "check", "metrics")
            .redirectInput(in.toFile())
            .redirectErrorStream(true)
            .redirectOutput(out.toFile())
            .start();
    assertThat(promtool.waitFor(60, TimeUnit.SECONDS)).isTrue();
    String complaints = Files.readString(out);
    return promtool.exitValue() == 0 ? complaints : complaints + "exit " + promtool.exitValue();
  }
}
