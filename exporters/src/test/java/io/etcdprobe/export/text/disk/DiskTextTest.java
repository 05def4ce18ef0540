package io.etcdprobe.export.text.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.latency.LatencyRecorder;
import io.etcdprobe.core.disk.DiskProgress;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.HostNoise.OtherWriter;
import io.etcdprobe.core.disk.WritePattern;
import io.etcdprobe.export.Reports;
import io.etcdprobe.export.text.Style;
import java.time.ZoneOffset;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class DiskTextTest {

  private static final Style PLAIN = new Style(false, true, 80);

  @Test
  void shouldReadLikeThisForAHealthyDisk() {
    assertThat(text(Reports.healthy(), PLAIN)).isEqualTo(Expected.HEALTHY);
  }

  @Test
  void shouldReadLikeThisForADiskThatStalls() {
    assertThat(text(Reports.stalling(), PLAIN)).isEqualTo(Expected.STALLING);
  }

  @Test
  void shouldThinkOfWhoWroteDuringTheStallsBeforeItAdvisesAnything() {
    OtherWriter backup = new OtherWriter(26, "backup", 315_000_000, 2);
    OtherWriter before = new OtherWriter(27, "before", 300_000_000, 0);
    OtherWriter little = new OtherWriter(28, "little", 1000, 2);

    String text = text(Reports.beside(Reports.stalling(), backup, before, little), PLAIN);
    assertThat(text).contains("others wrote   backup (26) 315 MB, before (27) 300 MB, little (28)");
    assertThat(text.substring(text.indexOf("  advice ")))
        .startsWith(
            "  advice       backup (26) wrote 315 MB to this disk, during 2 stalls: measure")
        .contains("  advice       --heartbeat-interval=450")
        .doesNotContain("before (27)", "little (28)");
    assertThat(text(Reports.beside(Reports.healthy(), backup), PLAIN)).doesNotContain("  advice ");
  }

  @Test
  void shouldStillEndWithAVerdictWhenNothingWasMeasured() {
    assertThat(text(Reports.empty(), PLAIN).lines().toList().getLast())
        .isEqualTo(
            "INCONCLUSIVE: fdatasync: none was measured; run longer, and 3 more; interrupted");
  }

  @Test
  void shouldExplainItselfBeforeTheRun() {
    StringBuilder out = new StringBuilder();
    DiskReport report = Reports.stalling();
    DiskHeader.render(
        report.target(),
        report.warnings(),
        List.of("removed .etcd-probe-1-2, which a killed run had left"),
        new DiskPlan(
            WritePattern.ETCD,
            150,
            2300,
            60_000_000_000L,
            0,
            2_000_000_000L,
            false,
            10_000_000_000L,
            null),
        PLAIN,
        out);

    assertThat(out.toString()).isEqualTo(Expected.HEADER);
  }

  @Test
  void shouldSayWhatARunLacksThatIsTooShortToPass() {
    assertThat(
            header(
                new DiskPlan(WritePattern.DSYNC, 50, 2300, 3_000_000_000L, 0, 0, false, 0, null)))
        .contains("3s are too short to pass: that takes 382 writes; give --duration 10s or more");
    assertThat(
            header(new DiskPlan(WritePattern.DSYNC, 0, 2300, 3_000_000_000L, 0, 0, false, 0, null)))
        .doesNotContain("too short");
  }

  private static String header(DiskPlan plan) {
    StringBuilder out = new StringBuilder();
    DiskHeader.render(
        Reports.healthy().target(), List.of(), List.of(), plan, new Style(false, true, 200), out);
    return out.toString();
  }

  @Test
  void shouldNeverBeWiderThanThePage() {
    for (DiskReport report :
        List.of(Reports.healthy(), Reports.stalling(), Reports.empty(), Reports.hostile())) {
      for (int width = 40; width <= 200; width++) {
        int most = width;
        assertThat(text(report, new Style(false, true, width)).lines())
            .allMatch(line -> line.length() <= most, "at most " + most + " wide");
      }
    }
  }

  @Test
  void shouldNotLetAnybodysNamesReachTheTerminalAsCommands() {
    for (Style style : List.of(PLAIN, new Style(false, false, 60))) {
      String text = text(Reports.hostile(), style);
      StringBuilder header = new StringBuilder();
      DiskHeader.render(
          Reports.hostile().target(),
          Reports.hostile().warnings(),
          List.of(),
          new DiskPlan(WritePattern.FIO, 0, 1, 0, 7, 0, true, 0, null),
          style,
          header);

      assertThat(text + header).doesNotContain("\u001b", "\r", "\u0007");
    }
  }

  @Test
  void shouldUseOnlyAsciiWhereNothingElseCanBeShown() {
    assertThat(text(Reports.stalling(), new Style(false, false, 80))).matches("\\p{ASCII}*");
  }

  @Test
  void shouldPaintTheVerdictOnlyWhenColoursAreWanted() {
    assertThat(text(Reports.stalling(), new Style(true, true, 80)))
        .contains("\u001b[31mFAIL:\u001b[0m");
    assertThat(text(Reports.stalling(), PLAIN)).doesNotContain("\u001b");
  }

  @Test
  void shouldKeepTheLiveLineOnOneLineAndRemoveIt() {
    StringBuilder terminal = new StringBuilder();
    Histogram interval = LatencyRecorder.emptyHistogram();
    interval.recordValue(2_000_000);
    try (LiveProgress live = new LiveProgress(terminal, new Style(false, true, 60))) {
      for (int second = 1; second < 40; second++) {
        live.progress(
            new DiskProgress(
                second < 3 ? DiskProgress.Part.WARM_UP : DiskProgress.Part.MEASURED,
                second * 1_000_000_000L,
                60_000_000_000L,
                150L * second,
                interval,
                interval,
                second));
      }
    }
    assertThat(terminal.toString()).doesNotContain("\n").endsWith("\r\u001b[K");
    for (String shown : terminal.toString().split("\r\u001b\\[K", -1)) {
      assertThat(shown.length()).isLessThan(60);
    }
    assertThat(terminal.toString()).contains("39s of 60s  5850 writes  p50 2ms  p99 2ms");
  }

  @Test
  void shouldShowATenfoldLatencyAlwaysTheSameStepHigher() {
    assertThat(
            Sparkline.of(
                List.of(1L, 100_000L, 1_000_000L, 10_000_000L, 100_000_000L, 5_000_000_000L), true))
        .isEqualTo("▁▁▃▅▇█");
    assertThat(Sparkline.of(List.of(1L, 5_000_000_000L), false)).isEqualTo("_#");
  }

  private static String text(DiskReport report, Style style) {
    StringBuilder out = new StringBuilder();
    DiskText.render(report, style, ZoneOffset.UTC, out);
    return out.toString();
  }
}
