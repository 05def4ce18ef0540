package io.etcdprobe.export.text.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.latency.LatencyRecorder;
import io.etcdprobe.core.common.storage.TargetWarning;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.disk.DiskProgress;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.HostNoise;
import io.etcdprobe.core.disk.HostNoise.OtherWriter;
import io.etcdprobe.core.disk.WorkloadFacts;
import io.etcdprobe.core.disk.WritePattern;
import io.etcdprobe.export.Golden;
import io.etcdprobe.export.Reports;
import io.etcdprobe.export.text.StepText;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.testing.RecordBuilder;
import io.etcdprobe.testing.Sweeps;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class DiskTextTest {

  private static final Style PLAIN = new Style(false, true, 80);

  private static final Style VERBOSE = new Style(false, true, 80, true);

  static Stream<Arguments> results() {
    return Stream.of(
        Arguments.of("healthy", Reports.healthy()),
        Arguments.of("stalling", Reports.stalling()),
        Arguments.of("stalls-once", Reports.stallsOnce()),
        Arguments.of("hopeless", Reports.hopeless()),
        Arguments.of("busy-cpus", Reports.slowedByCpus()),
        Arguments.of("too-short", Reports.tooShort()),
        Arguments.of("interrupted", Reports.empty()));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("results")
  void matchesGoldenFile(String name, DiskReport report) {
    String text = text(report, PLAIN);

    assertThat(text).startsWith(report.verdict().status() + "  ");
    Golden.assertFitsScreen(text);
    Golden.assertMatches("disk-" + name + ".txt", text);
  }

  @Test
  void printsStatisticsWithVerbose() {
    Golden.assertMatches("disk-stalling-verbose.txt", text(Reports.stalling(), VERBOSE));
  }

  @Test
  void advisesStoppingAnotherWriterInsteadOfReplacingTheDisk() {
    OtherWriter backup = new OtherWriter(26, "backup", 315_000_000, 2);
    OtherWriter before = new OtherWriter(27, "before", 400_000_000, 0);
    OtherWriter little = new OtherWriter(28, "little", 1000, 2);

    assertThat(
            StepText.line(
                DiskAdvice.next(
                    Reports.withOtherWriters(Reports.stalling(), before, backup, little))))
        .startsWith("Stop backup (pid 26)")
        .doesNotContain("Replace", "before", "little");
    assertThat(StepText.line(DiskAdvice.next(Reports.withOtherWriters(Reports.healthy(), backup))))
        .doesNotContain("backup");
  }

  @Test
  void neverTakesEtcdForANoisyNeighbor() {
    HostNoise.OtherWriter etcd = new HostNoise.OtherWriter(26, "etcd", 2_000_000_000L, 3);

    assertThat(StepText.line(DiskAdvice.next(Reports.withOtherWriters(Reports.stalling(), etcd))))
        .isEqualTo(StepText.line(DiskAdvice.next(Reports.withOtherWriters(Reports.stalling()))));
  }

  @Test
  void suggestsLongerEtcdTimeoutsOnlyForADiskThatIsUsuallyFast() {
    assertThat(StepText.line(DiskAdvice.next(Reports.stallsOnce())))
        .containsSubsequence("another disk", "--election-timeout=");
    assertThat(StepText.line(DiskAdvice.next(Reports.hopeless())))
        .startsWith("Give etcd a faster")
        .doesNotContain("timeout");
  }

  @Test
  void printsAForecastOnlyAfterALongRun() {
    DiskReport minute = Reports.stalling();
    WorkloadFacts hour =
        RecordBuilder.from(minute.workload()).with("measuredNanos", 3_600_000_000_000L).build();

    assertThat(ForecastText.of(minute)).isEqualTo("needs a run of at least 5m");
    assertThat(ForecastText.of(RecordBuilder.from(minute).with("workload", hour).build()))
        .startsWith("per day");
  }

  @Test
  void quotesThePathInACommand() {
    assertThat(StepText.line(DiskAdvice.next(Reports.named("/a b/`c"))))
        .endsWith(" '/a b/'$'\\x60''c'`");
  }

  @Test
  void explainsWhyARunIsTooShortForAnOkVerdict() {
    assertThat(header(new DiskPlan(WritePattern.DSYNC, 50, 2300, 3_000_000_000L, 0, 0, false, 0)))
        .contains("3s is too short for an OK, which takes 382 writes. Use --duration 10s or more.");
    assertThat(header(new DiskPlan(WritePattern.DSYNC, 0, 2300, 3_000_000_000L, 0, 0, false, 0)))
        .doesNotContain("too short");
  }

  private static String header(DiskPlan plan) {
    StringBuilder out = new StringBuilder();
    DiskHeader.render("/var/lib/etcd", plan, new Style(false, true, 200), out);
    return out.toString();
  }

  @Test
  void neverExceedsPageWidth() {
    for (DiskReport report :
        List.of(Reports.healthy(), Reports.stalling(), Reports.empty(), Reports.hostile())) {
      for (int width : Sweeps.sample(IntStream.rangeClosed(40, 200).boxed().toList(), 10)) {
        int most = width;
        assertThat(text(report, new Style(false, true, width, true)).lines())
            .allMatch(line -> line.length() <= most, "at most " + most + " wide");
      }
    }
  }

  @Test
  void removesControlCharactersFromExternalNames() {
    for (Style style : List.of(PLAIN, VERBOSE, new Style(false, false, 60, true))) {
      String text = text(Reports.hostile(), style);
      StringBuilder header = new StringBuilder();
      DiskHeader.render(
          "/\u001b[2J\r", new DiskPlan(WritePattern.FIO, 0, 1, 0, 7, 0, true, 0), style, header);

      assertThat(text + header).doesNotContain("\u001b", "\r", "\u0007");
    }
  }

  @Test
  void printsOnlyAsciiWithoutUnicodeSupport() {
    assertThat(text(Reports.stalling(), new Style(false, false, 80, true))).matches("\\p{ASCII}*");
  }

  @Test
  void colorsVerdictOnlyWhenColorIsEnabled() {
    assertThat(text(Reports.stalling(), new Style(true, true, 80)))
        .contains("\u001b[31mCRITICAL\u001b[0m");
    assertThat(text(Reports.stalling(), PLAIN)).doesNotContain("\u001b");
  }

  @Test
  void keepsProgressOnOneLineAndClearsItOnClose() {
    StringBuilder terminal = new StringBuilder();
    Histogram interval = LatencyRecorder.emptyHistogram();
    interval.recordValueWithCount(2_000_000, 300);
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
    assertThat(terminal.toString()).contains("39s of up to 60s  5850 writes  p50 2ms  p99 2ms");
  }

  @Test
  void drawsSparklineOnLogarithmicScale() {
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

  @Test
  void advisesRemovingAnIoLimitBeforeBlamingBusyCpus() {
    DiskReport busy = Reports.slowedByCpus();
    TargetWarning limit =
        new TargetWarning(
            TargetWarning.IO_LIMIT, "it is limited", false, Step.of("Remove the limit."));
    DiskReport both =
        RecordBuilder.from(busy)
            .with("warnings", List.of(busy.warnings().getFirst(), limit))
            .build();

    assertThat(text(both, PLAIN))
        .contains("Remove the limit")
        .doesNotContain("keeps the CPUs busy");
  }
}
