package io.etcdprobe.core.watch.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.LoadSource;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  @ParameterizedTest
  @CsvSource({"m3, 1, true", "m2, 1, false", "m3, 1.5, false"})
  void givesTheCulpritToWhatAnotherNodeSawOfTheSameStall(String member, double at, boolean same) {
    Finding own =
        WeekBuilder.finding("m3", Cause.DISK_STALL, 1, 1000 * WeekBuilder.MS)
            .withCulprit(LoadSource.of(List.of(WeekBuilder.BACKUP)));
    Finding outside = WeekBuilder.finding(member, Cause.DISK_STALL, at, 2000 * WeekBuilder.MS);

    History merged =
        History.merge(
                Stream.of(own, outside)
                    .map(found -> new WeekBuilder().watched(0, 2).incident(found).until(2))
                    .toList())
            .orElseThrow();

    assertThat(merged.records())
        .flatMap(HistoryRecord::findings)
        .filteredOn(each -> each.finding().contributors().contains(WeekBuilder.BACKUP))
        .hasSize(same ? 2 : 1);
  }

  @Test
  void countsEachIntervalOnce() {
    History merged = History.merge(List.of(with("m1", 0, 2), with("m3", 1, 3))).orElseThrow();

    assertThat(merged.intervals()).hasSameSizeAs(with("m1", 0, 3).intervals());
  }
}
