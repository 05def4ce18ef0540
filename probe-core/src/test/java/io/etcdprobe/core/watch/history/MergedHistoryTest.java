package io.etcdprobe.core.watch.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import java.util.List;
import org.junit.jupiter.api.Test;

class MergedHistoryTest {

  private static History with(String member, double from, double to) {
    return new WeekBuilder()
        .watched(from, to)
        .incident(WeekBuilder.finding(member, Cause.DISK_STALL, from + 0.5, 1500 * WeekBuilder.MS))
        .until(to);
  }

  @Test
  void keepsWhatEachSidecarFoundOnItsOwnNode() {
    History merged = History.merge(List.of(with("m1", 0, 2), with("m3", 1, 2))).orElseThrow();

    assertThat(merged.records())
        .flatMap(HistoryRecord::findings)
        .extracting(each -> each.finding().member())
        .containsExactlyInAnyOrder("m1", "m3");
  }

  @Test
  void countsEachIntervalOnce() {
    History merged = History.merge(List.of(with("m1", 0, 2), with("m3", 1, 3))).orElseThrow();

    assertThat(merged.intervals()).hasSameSizeAs(with("m1", 0, 3).intervals());
  }
}
