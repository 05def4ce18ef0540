package io.etcdprobe.core.watch.history;

import static io.etcdprobe.core.watch.history.WeekBuilder.MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecordedStallsTest {

  private final WeekBuilder week = new WeekBuilder().watched(0, 4);

  @Test
  void doesNotDateAnFsyncBeforeTheSlowDiskThatItWasAPartOf() {
    week.counted("m3", 1.05, 2930 * MS)
        .incident(WeekBuilder.finding("m3", Cause.DISK_SLOW, 1.05, 0));

    assertThat(week.until(2).stalls(History.WEEK, 500 * MS))
        .extracting(RecordedStall::at)
        .containsExactly(WeekBuilder.at(1.05));
  }

  @Test
  void countsAStallOnceIfAFindingAndTheHistogramBothShowIt() {
    assertThat(week.stall("m2", 3.01, 700 * MS).until(4).stalls(History.WEEK, 200 * MS))
        .singleElement()
        .returns(WeekBuilder.at(3.01), RecordedStall::at);
  }

  @Test
  void keepsTheCountsOfAnOldIntervalOnlyIfItHasAStall() {
    List<Long> counts = List.of(5L, 3L);

    assertThat(new Fsyncs(8, MS, 90 * MS, counts).withoutCounts().counts()).isEmpty();
    assertThat(new Fsyncs(8, MS, 200 * MS, counts).withoutCounts().counts()).isEqualTo(counts);
  }
}
