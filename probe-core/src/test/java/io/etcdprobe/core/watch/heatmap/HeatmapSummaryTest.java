package io.etcdprobe.core.watch.heatmap;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.watch.history.Tallies;
import java.time.Duration;
import java.time.Instant;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class HeatmapSummaryTest {

  private static final long MILLI = 1_000_000;

  /** The duration of each fsync, keyed by its start time in milliseconds. */
  private final NavigableMap<Long, Long> fsyncs = new TreeMap<>();

  /** Adds one 2ms fsync per minute between two times of day. */
  private void quick(String from, String to) {
    repeated(from, to, Duration.ofMinutes(1), 2 * MILLI);
  }

  private void repeated(String from, String to, Duration distance, long nanos) {
    for (Instant at = at(from); at.isBefore(at(to)); at = at.plus(distance)) {
      fsyncs.put(at.toEpochMilli(), nanos);
    }
  }

  private static Instant at(String time) {
    return Instant.parse("2026-12-21T" + time + ":00Z");
  }

  private String at0900() {
    HeatmapRecorder recorder = new HeatmapRecorder("/d", Duration.ofMinutes(5));
    fsyncs.forEach(recorder::add);
    return at0900(recorder);
  }

  private static String at0900(HeatmapRecorder recorder) {
    return HeatmapSummary.of(recorder.snapshot(at("09:00"), "m1", ElectionTiming.DEFAULT));
  }

  @Test
  void reportsThatNothingWasMeasuredYet() {
    assertThat(at0900()).isEqualTo("No fsync has been measured yet.");
  }

  @Test
  void reportsTheLongestFdatasyncOfAHealthyDay() {
    quick("00:00", "09:00");
    fsyncs.put(at("03:12").toEpochMilli(), 40 * MILLI);

    assertThat(at0900())
        .isEqualTo(
            "No fsync took longer than the heartbeat interval of 100ms. The longest took 40"
                + "ms, around 03:10 UTC.");
  }

  @Test
  void reportsStartAndFrequencyOfOngoingStalls() {
    quick("00:00", "09:00");
    repeated("02:00", "09:00", Duration.ofMinutes(5), 1_400 * MILLI);

    assertThat(at0900())
        .isEqualTo(
            "Since 02:00 UTC, fsyncs took up to 1.4s, in each of 84 measured intervals of 5m.");
  }

  @Test
  void reportsHowOftenStallsRecur() {
    quick("00:00", "09:00");
    repeated("01:30", "09:00", Duration.ofHours(1), 450 * MILLI);

    assertThat(at0900()).isEqualTo("Since 01:30 UTC, fsyncs took up to 450ms, about every 60m.");
  }

  @Test
  void reportsThePastPeriodWithTheWorstStalls() {
    quick("00:00", "09:00");
    repeated("01:00", "01:20", Duration.ofMinutes(5), 900 * MILLI);
    fsyncs.put(at("05:01").toEpochMilli(), 300 * MILLI);

    assertThat(at0900())
        .isEqualTo(
            "From 01:00 to 01:20 UTC, fsyncs took up to 900ms, in each of 4 measured intervals"
                + " of 5m.");
  }

  @Test
  void saysStallsMayHaveStartedEarlierIfTheFirstIntervalAlreadyHasAStall() {
    quick("08:30", "09:00");
    repeated("08:30", "09:00", Duration.ofMinutes(10), 300 * MILLI);

    assertThat(at0900())
        .isEqualTo(
            "At least since 08:30 UTC, fsyncs took up to 300ms, in 3 of 6 measured"
                + " intervals of 5m.");
  }

  @Test
  void reportsTheTimeOfASingleSlowFdatasync() {
    quick("00:00", "09:00");
    fsyncs.put(at("05:01").toEpochMilli(), 300 * MILLI);

    assertThat(at0900()).isEqualTo("Between 05:00 and 05:05 UTC, an fsync took 300ms.");
  }

  /**
   * The bucket from 64ms to 128ms contains latencies both below and above the heartbeat interval.
   */
  @Test
  void reportsUncertaintyWhenHistogramBucketContainsTheHeartbeatInterval() {
    double[] bounds = {0.064, 0.128, 0.256, Double.POSITIVE_INFINITY};
    HeatmapRecorder members = new HeatmapRecorder(null, Duration.ofMinutes(5));

    members.add(at("02:12"), Tallies.rows(bounds, 9, 9, 9, 9), 40 * MILLI);
    assertThat(at0900(members))
        .isEqualTo(
            "No fsync took longer than the heartbeat interval of 100ms. The longest took about"
                + " 40ms, around 02:10 UTC.");

    members.add(at("03:12"), Tallies.rows(bounds, 8, 9, 9, 9), 128 * MILLI);
    assertThat(at0900(members))
        .isEqualTo(
            "No fsync certainly took longer than the heartbeat interval of 100ms. The longest"
                + " took about 128ms, around 03:10 UTC.");

    members.add(at("05:01"), Tallies.rows(bounds, 8, 8, 9, 9), 140 * MILLI);
    assertThat(at0900(members))
        .isEqualTo("Between 05:00 and 05:05 UTC, an fsync took about 140ms.");
  }
}
