package io.etcdprobe.core.watch.heatmap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.heatmap.Heatmap.Column;
import io.etcdprobe.core.watch.history.Tallies;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HeatmapRecorderTest {

  private static final Instant NOON = Instant.parse("2026-12-21T12:00:00Z");
  private static final long MILLI = 1_000_000;
  private static final Duration HOUR = Duration.ofHours(1);

  private final HeatmapRecorder recorder = recorder("/var/lib/etcd");

  private static HeatmapRecorder recorder(String directory) {
    return new HeatmapRecorder(directory, Duration.ofMinutes(5));
  }

  /** Adds one fdatasync per minute, from {@code from} (inclusive) to {@code to} (exclusive). */
  private static void fill(HeatmapRecorder recorder, Instant from, Instant to, long nanos) {
    for (Instant at = from; at.isBefore(to); at = at.plusSeconds(60)) {
      recorder.add(at.toEpochMilli(), nanos);
    }
  }

  private static Heatmap shown(HeatmapRecorder recorder, Instant now) {
    return recorder.snapshot(now, "m1", ElectionTiming.DEFAULT);
  }

  private static List<Instant> starts(Heatmap map) {
    return map.columns().stream().map(Column::start).toList();
  }

  @Test
  void countsEachFdatasyncInTheRowForItsLatency() {
    recorder.add(NOON.toEpochMilli(), 1 * MILLI);
    recorder.add(NOON.toEpochMilli(), 1 * MILLI + 1);
    recorder.add(NOON.toEpochMilli(), 20_000);
    recorder.add(NOON.toEpochMilli(), 9_000 * MILLI);

    assertThat(shown(recorder, NOON.plusSeconds(60)).columns())
        .containsExactly(
            new Column(
                NOON,
                9_000 * MILLI,
                List.of(
                    1L, 0L, 0L, 0L, 0L, 1L, 1L, 0L, 0L, 0L, 0L, 0L, 0L, 0L, 0L, 0L, 0L, 0L, 0L,
                    1L)));
  }

  @Test
  void keepsOnlyTheLastDay() {
    fill(recorder, NOON.minus(Duration.ofDays(3)), NOON, MILLI);

    Heatmap map = shown(recorder, NOON.minusSeconds(1));

    assertThat(map.columns()).hasSize(288).allMatch(column -> column.total() == 5);
    assertThat(map.columns().getFirst().start()).isEqualTo(NOON.minus(Duration.ofDays(1)));
  }

  @Test
  void omitsColumnsWithoutMeasurements() {
    fill(recorder, NOON, NOON.plusSeconds(300), MILLI);
    fill(recorder, NOON.plusSeconds(900), NOON.plusSeconds(1200), MILLI);

    assertThat(starts(shown(recorder, NOON.plus(HOUR))))
        .containsExactly(NOON, NOON.plusSeconds(900));
  }

  @Test
  void countsAHungFdatasyncInEveryTimeColumnUntilItReturns() {
    recorder.add(NOON.plusSeconds(240).toEpochMilli(), Duration.ofMinutes(12).toNanos());

    assertThat(shown(recorder, NOON.plus(HOUR)).columns())
        .hasSize(4)
        .allMatch(column -> column.longestNanos() == Duration.ofMinutes(12).toNanos());
  }

  @Test
  void dropsColumnsWithFutureTimestampsAfterTheClockIsSetBack() {
    fill(recorder, NOON, NOON.plus(HOUR), MILLI);
    Instant back = NOON.plusSeconds(1200);
    fill(recorder, back, back.plusSeconds(300), 2 * MILLI);

    Heatmap later = shown(recorder, NOON.plus(HOUR));

    assertThat(starts(later)).hasSize(5).last().isEqualTo(back);
    assertThat(later.columns()).last().returns(10.0, Column::total);
  }

  @Test
  void keepsItsDataIfTheClockIsBrieflyWrong() {
    fill(recorder, NOON, NOON.plus(HOUR), MILLI);
    recorder.add(NOON.plus(Duration.ofDays(400)).toEpochMilli(), MILLI);
    recorder.add(NOON.plus(HOUR).toEpochMilli(), MILLI);

    assertThat(starts(shown(recorder, NOON.plus(HOUR))).size()).isBetween(12, 13);
  }

  @Test
  void mapsEtcdHistogramBucketsToRows() {
    double[] bounds = {0.001, 0.002, 8.192, Double.POSITIVE_INFINITY};
    HeatmapRecorder members = new HeatmapRecorder(null, Duration.ofMinutes(10));

    members.add(NOON, Tallies.rows(bounds, 7, 9, 9, 10), 9_500 * MILLI);

    Column column = shown(members, NOON).columns().getFirst();
    assertThat(column.counts().get(5)).isEqualTo(7);
    assertThat(column.counts().get(6)).isEqualTo(2);
    assertThat(column.counts().getLast()).isEqualTo(1);
    assertThat(column.longestNanos()).isEqualTo(9_500 * MILLI);
  }

  @Test
  void recordsARepeatedFindingAgainOnlyIfItStartsMuchLater() {
    recorder.mark(List.of(finding("m1", NOON), finding("m2", NOON)), NOON.plus(HOUR));
    recorder.mark(List.of(finding("m1", NOON)), NOON.plus(HOUR));
    recorder.mark(List.of(finding("m1", NOON.plusSeconds(600))), NOON.plus(HOUR));
    recorder.mark(List.of(finding("m1", NOON.plus(HOUR))), NOON.plus(HOUR));

    assertThat(shown(recorder, NOON.plus(HOUR)).pastFindings())
        .containsExactlyInAnyOrder(past("m1", NOON), past("m2", NOON), past("m1", NOON.plus(HOUR)));
  }

  @Test
  void dropsFindingsWithFutureTimestampsAfterTheClockIsSetBack() {
    List<Finding> ahead = List.of(finding("m1", NOON.plus(HOUR)));
    recorder.mark(ahead, NOON.plus(HOUR));
    recorder.mark(ahead, NOON);
    recorder.mark(List.of(finding("m2", NOON)), NOON);

    assertThat(shown(recorder, NOON.plus(HOUR)).pastFindings()).containsExactly(past("m2", NOON));
  }

  private static PastFinding past(String member, Instant since) {
    return new PastFinding(since, member, Cause.DISK_STALL, Severity.CRITICAL);
  }

  private static Finding finding(String member, Instant since) {
    return new Finding(
        member, Cause.DISK_STALL, Severity.CRITICAL, since, "", List.of(), List.of());
  }

  /**
   * The test measures all memory that the recorder allocates. The memory that the recorder keeps
   * cannot be more than that.
   */
  @Test
  void usesUnder300KilobytesAndAllocatesNothingWhileCounting() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    List<Finding> findings =
        IntStream.range(0, 1000).mapToObj(i -> finding(i + "x".repeat(500), NOON)).toList();
    shown(recorder, NOON);
    long start = threads.getCurrentThreadAllocatedBytes();
    HeatmapRecorder measured = recorder("/var/lib/etcd");
    long made = threads.getCurrentThreadAllocatedBytes() - start;
    long day = Duration.ofDays(1).toMillis();
    countFor(measured, day);
    long before = threads.getCurrentThreadAllocatedBytes();
    countFor(measured, 2 * day);
    long counting = threads.getCurrentThreadAllocatedBytes() - before;
    measured.mark(findings, NOON);

    assertThat(counting).isLessThan(1000);
    List<PastFinding> kept = shown(measured, NOON).pastFindings();
    // Estimate each finding's size, including its text, timestamp and queue slot.
    long marks = kept.stream().mapToLong(finding -> 200 + 2L * finding.member().length()).sum();
    assertThat(made + marks).isBetween(20_000L, 300_000L);
  }

  private static void countFor(HeatmapRecorder recorder, long millis) {
    for (long at = 0; at < millis; at += 10_000) {
      recorder.add(NOON.toEpochMilli() + at, at * 100);
    }
  }

  @Test
  void rejectsInvalidColumns() {
    Column column = new Column(NOON, 1, Collections.nCopies(Heatmap.ROWS, 1L));
    assertThatThrownBy(() -> new Column(NOON, 1, Collections.nCopies(Heatmap.ROWS, 0L)))
        .hasMessageContaining("the fdatasyncs from 2026-12-21T12:00:00Z on");
    assertThatThrownBy(() -> new Column(NOON, 1, List.of(1L))).isNotNull();
    assertThatThrownBy(() -> new Column(NOON, 1, Collections.nCopies(Heatmap.ROWS, -1L)))
        .isNotNull();
    assertThatThrownBy(() -> map(NOON, List.of(column, column)))
        .hasMessage("a column begins at 2026-12-21T12:00:00Z");
    assertThatThrownBy(() -> map(NOON.minusSeconds(1), List.of(column))).isNotNull();
    assertThatThrownBy(() -> map(Instant.MAX, List.of(column))).isNotNull();
    assertThat(map(NOON, List.of(column)).columns()).hasSize(1);
  }

  private static Heatmap map(Instant time, List<Column> columns) {
    return new Heatmap(
        time,
        "m1",
        null,
        ElectionTiming.DEFAULT,
        Duration.ofMinutes(5),
        Heatmap.BOUNDS,
        new ArrayList<>(columns),
        List.of());
  }
}
