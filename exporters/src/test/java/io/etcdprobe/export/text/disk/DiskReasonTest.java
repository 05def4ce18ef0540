package io.etcdprobe.export.text.disk;

import static io.etcdprobe.export.Reports.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.check.MachineChecklist;
import io.etcdprobe.core.common.stall.Wait;
import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.core.common.stall.WaitReason;
import io.etcdprobe.core.disk.Bottleneck;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.DiskWaits;
import io.etcdprobe.core.disk.HostNoise.OtherWriter;
import io.etcdprobe.export.Golden;
import io.etcdprobe.export.Reports;
import io.etcdprobe.export.text.StepText;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.testing.RecordBuilder;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests how the samples of etcd-probe's own threads change the result of {@code disk}. */
class DiskReasonTest {
  private static final WaitDetail LIMIT =
      new WaitDetail("/sys/fs/cgroup/system.slice/io.max", "10 writes/s", "8:0 wiops=max");

  @Test
  void namesAnIoLimitWithItsValueAndPlace() {
    DiskReport report = explained(Reports.stallsOnce(), WaitReason.IO_LIMIT, LIMIT);

    Golden.assertFitsScreen(text(report, false));
    Golden.assertMatches("disk-io-limit.txt", text(report, false));
    assertThat(text(report, true))
        .contains("waits     100% I/O limit (2s sampled)")
        .contains("where     10 writes/s in /sys/fs/cgroup/system.slice/io.max");
  }

  @Test
  void checkOfAMachineNamesTheReasonToo() {
    DiskReport report = explained(Reports.stallsOnce(), WaitReason.FROZEN_FILESYSTEM, null);

    assertThat(
            new MachineChecklist(report, true)
                .report("", new MachineChecklist.Footer("", List.of()))
                .headline())
        .isEqualTo("Disk writes stall because the file system was frozen");
  }

  @Test
  void suspectsBusyCpusOnlyIfTheWritesWereSlowAndNoReasonWasMeasured() {
    DiskReport slow = Reports.slowedByCpus();
    DiskReport tooShort =
        RecordBuilder.from(Reports.tooShort()).with("warnings", slow.warnings()).build();

    assertThat(slow.verdict().summary())
        .isEqualTo("busy CPUs may have slowed the writes: fsync p99 is 30ms (limit 10ms)");
    assertThat(DiskWaits.explain(tooShort, List.of(), 0)).isEqualTo(tooShort);
  }

  @Test
  void measuredLimitComesBeforeBusyCpus() {
    DiskReport report = explained(Reports.slowedByCpus(), WaitReason.IO_LIMIT, LIMIT);

    assertThat(report.verdict().summary())
        .isEqualTo(
            "fsync p99 is 30ms (limit 10ms), because etcd-probe hit its I/O limit of 10 writes/s");
    assertThat(StepText.line(DiskAdvice.next(report))).contains("wiops=max").doesNotContain("CPU");
  }

  @Test
  void blamesAnotherProcessOnlyIfItWroteHeavilyAndFilledTheQueue() {
    assertThat(withNeighbor(2_000_000_000L, true).verdict().summary())
        .endsWith("because backup keeps the disk busy");
    assertThat(StepText.line(DiskAdvice.next(withNeighbor(2_000_000_000L, true))))
        .startsWith("Stop backup (pid 26)");
    assertThat(withNeighbor(2_000_000_000L, false).verdict().summary())
        .endsWith("while backup wrote heavily to the disk");
    assertThat(withNeighbor(50_000_000, true).verdict().summary())
        .endsWith("because the device is slow to write or flush");
  }

  @ParameterizedTest
  @EnumSource(names = {"CPU_WAIT", "PAGE_FAULT", "LOG_OUTPUT"})
  void ignoresWaitsOfOtherThreadsDuringAStallOfTheDisk(WaitReason kind) {
    assertThat(explained(Reports.stallsOnce(), kind, null).reason()).isNull();
  }

  @Test
  void ignoresSamplesFromOutsideTheStall() {
    List<Wait> earlier = List.of(new Wait(0, 5000 * MILLI, WaitReason.IO_LIMIT, LIMIT));

    assertThat(DiskWaits.explain(Reports.stallsOnce(), earlier, 0).reason()).isNull();
  }

  @Test
  void givesNoReasonIfTheWritesWereNotSlow() {
    for (DiskReport run : List.of(Reports.healthy(), Reports.tooShort(), Reports.busy())) {
      assertThat(explained(run, WaitReason.IO_LIMIT, LIMIT)).isEqualTo(run);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "3.3, 3.7, 20, 0.8, IOPS_CAP, Raise the IOPS",
    "3.3, 3.7, 3.8, 0.8, THROUGHPUT_CAP, Raise the throughput",
    "3.3, 3.7, 20, 3.1, LATENCY, lower write latency"
  })
  void tellsCapsFromLatency(
      double millis,
      double smallMb,
      double largeMb,
      double restedMillis,
      Bottleneck.Kind kind,
      String fix) {
    Bottleneck found =
        Bottleneck.of(
            new Bottleneck.Series(millis * MILLI, 0, 900, smallMb * 1e6),
            new Bottleneck.Series(millis * MILLI, 0, 900, largeMb * 1e6),
            (long) (restedMillis * MILLI));

    assertThat(found.kind()).isEqualTo(kind);
    assertThat(StepText.line(DiskAdvice.next(Reports.hopeless().with(found)))).contains(fix);
  }

  @Test
  void namesACapBesideBusyCpusOnlyIfTheTypicalWriteIsThrottled() {
    Bottleneck.Series large = new Bottleneck.Series(4 * MILLI, MILLI, 900, 20e6);
    Bottleneck.Series waiting = new Bottleneck.Series(4 * MILLI, MILLI, 900, 4e6);
    Bottleneck.Series capped = new Bottleneck.Series(4 * MILLI, 3 * MILLI, 900, 4e6);

    assertThat(Bottleneck.despiteCpus(waiting, large, MILLI)).isEmpty();
    DiskReport report =
        Reports.slowedByCpus().with(Bottleneck.despiteCpus(capped, large, MILLI).orElseThrow());
    assertThat(report.verdict().summary())
        .startsWith("disk is capped at about 900 IOPS, and the CPUs are busy");
    assertThat(StepText.line(DiskAdvice.next(report)))
        .containsSubsequence("Raise the IOPS", "keeps the CPUs busy");
    assertThat(
            Bottleneck.isInQuestion(
                RecordBuilder.from(Reports.hopeless()).with("warnings", report.warnings()).build()))
        .isTrue();
  }

  @Test
  void looksForABottleneckOnlyIfTheDeviceIsSteadilySlow() {
    assertThat(Bottleneck.isInQuestion(Reports.hopeless())).isTrue();
    assertThat(
            List.of(
                Reports.healthy(), Reports.stallsOnce(), Reports.slowedByCpus(), Reports.empty()))
        .noneMatch(Bottleneck::isInQuestion);
  }

  private static DiskReport withNeighbor(long bytes, boolean backlog) {
    OtherWriter backup = new OtherWriter(26, "backup", bytes, 1);
    return explained(
        Reports.withOtherWriters(Reports.stallsOnce(), backup),
        WaitReason.DEVICE,
        new WaitDetail("sda", "", "", backlog, null, null, true));
  }

  /** Adds samples for seconds 30 to 32 of the run, which is when its stall happens. */
  private static DiskReport explained(
      DiskReport run, WaitReason kind, @Nullable WaitDetail detail) {
    List<Wait> samples =
        LongStream.range(600, 640)
            .mapToObj(i -> new Wait(i * 50 * MILLI, (i + 1) * 50 * MILLI, kind, detail))
            .toList();
    return DiskWaits.explain(run, samples, 0);
  }

  private static String text(DiskReport report, boolean verbose) {
    StringBuilder out = new StringBuilder();
    DiskText.render(report, new Style(false, true, 80, verbose), out);
    return out.toString();
  }
}
