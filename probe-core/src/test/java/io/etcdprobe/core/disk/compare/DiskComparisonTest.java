package io.etcdprobe.core.disk.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcdprobe.core.common.json.Interval;
import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.common.limit.Limits;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.stall.Stall;
import io.etcdprobe.core.common.stall.StallOrigin;
import io.etcdprobe.core.disk.Bound;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.core.disk.Reason;
import io.etcdprobe.core.disk.TargetWarning;
import io.etcdprobe.core.disk.Verdict;
import io.etcdprobe.core.disk.WorkloadFacts;
import io.etcdprobe.testing.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskComparisonTest {

  @Test
  void ranksByVerdictAndThenByLatency() throws Exception {
    Comparison comparison =
        compared(
            run(Status.CRITICAL, 1),
            run(Status.UNKNOWN, 40),
            run(Status.WARNING, 20),
            run(Status.OK, 5),
            run(Status.OK, 2));

    assertThat(comparison.runs())
        .extracting(ComparedRun::name)
        .containsExactly("4", "3", "2", "1", "0");
    assertThat(comparison.summary()).isEqualTo("4 ranks first: it has the lower fsync p99");
  }

  @Test
  void prefersAnOkRunToAFasterCriticalRun() throws Exception {
    assertThat(compared(run(Status.CRITICAL, 1), run(Status.OK, 5)).summary())
        .isEqualTo("1 ranks first: verdict OK vs. CRITICAL");
  }

  @Test
  void saysWhenIntervalsOverlap() throws Exception {
    assertThat(compared(run(Status.OK, 8), run(Status.OK, 7)).summary())
        .isEqualTo("1 ranks first, but its fsync p99 interval overlaps that of 0");
  }

  @ParameterizedTest
  @CsvSource({
    "cpu-contention, the CPUs were busy during 1",
    "io-limit, 1 was measured with an I/O limit",
    "nobarrier, 1 can lose data"
  })
  void notesWarningsOfARun(String code, String note) throws Exception {
    DiskReport warned =
        RecordBuilder.from(run(Status.OK, 2))
            .with("warnings", List.of(new TargetWarning(code, "text", false)))
            .build();

    assertThat(compared(run(Status.OK, 1), warned).notes())
        .singleElement()
        .asString()
        .startsWith(note);
  }

  @Test
  void notesHostPauses() throws Exception {
    Stall pause = new Stall(Instant.EPOCH, 150_000_000, Phase.WAL_FSYNC, StallOrigin.HOST);
    DiskReport paused =
        RecordBuilder.from(run(Status.OK, 2)).with("stalls", List.of(pause, pause, pause)).build();

    assertThat(compared(run(Status.OK, 1), paused).notes())
        .singleElement()
        .asString()
        .contains("busy during 1,");
  }

  @Test
  void rejectsTheSameRunTwice() {
    DiskReport run = run(Status.OK, 1);

    assertThatThrownBy(() -> DiskComparison.of("", List.of("x/a", "x/b"), List.of(run, run)))
        .isInstanceOf(IncomparableException.class)
        .hasMessage("a and b are the same run. Pass the results of different runs.");
  }

  private static DiskReport run(Status status, int p99Millis) {
    long nanos = p99Millis * 1_000_000L;
    Histogram fsync = new Histogram(3);
    fsync.recordValueWithCount(nanos, 1000);
    Reason.Decision p99 =
        new Reason.Decision(
            (double) nanos,
            new Interval(0.9 * nanos, 1.1 * nanos),
            new Limits(10e6, 50e6),
            1,
            1000,
            null,
            true);
    return RecordBuilder.of(DiskReport.class)
        .with("start", Instant.EPOCH.plusSeconds(p99Millis))
        .with(
            "verdict",
            new Verdict(status, 1, "", List.of(new Reason(Bound.WAL_FSYNC_P99, status, "", p99))))
        .with(
            "workload",
            RecordBuilder.of(WorkloadFacts.class).with("measuredNanos", 10_000_000_000L).build())
        .with("latency", Map.of(Phase.WAL_FSYNC, LatencyProfile.of(fsync, 0)))
        .build();
  }

  private static Comparison compared(DiskReport... runs) throws IncomparableException {
    List<String> names = IntStream.range(0, runs.length).mapToObj(Integer::toString).toList();
    return DiskComparison.of("", names, List.of(runs));
  }
}
