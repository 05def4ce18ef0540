package io.etcdprobe.export.text.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.disk.compare.Comparison;
import io.etcdprobe.export.Comparisons;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.TextWidth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CompareTextTest {

  @Test
  void shouldReadLikeThis() {
    assertThat(text(Comparisons.stalling(), new Style(false, true, 80)))
        .isEqualTo(
            """
            rank  run          verdict       measured
               1  before.json  pass          /var/lib/etcd: ext4 on nvme0n1 (Samsung SSD
                                             990), 60s
               2  after.json   fail          /var/lib/etcd: ext4 on nvme0n1 (Samsung SSD
                                             990), 60s

                              before.json  after.json   ratio             95%  difference
            data at risk               no         yes       -                -  worse
            long stalls/min             0           1       -     over 0.00503  not shown
            stalls/min                  0           2       -      over 0.0761  not shown
            fdatasync p99          500µs       80ms     160       160 to 160  worse
            write in a burst       504µs     9.77ms    19.4     19.2 to 19.5  worse
            fdatasync p50          500µs        1ms    2.00     2.00 to 2.00  worse
            bbolt commit p50         2ms        2ms    1.00     1.00 to 1.00  not shown

            before.json is better than after.json: after.json can lose what etcd confirmed
            """);
  }

  @ParameterizedTest
  @ValueSource(ints = {40, 60, 80, 120})
  void shouldFitThePageAndLetNobodyMoveTheCursor(int width) {
    String text = text(Comparisons.three(), new Style(false, true, width));

    assertThat(text).doesNotContainPattern("[\\p{Cntrl}&&[^\\n]]|\u202e").contains("better");
    assertThat(text.lines()).allMatch(line -> TextWidth.of(line) <= width);
    assertThat(text(Comparisons.three(), new Style(true, false, width)))
        .doesNotContain("\u001b[2J");
  }

  @ParameterizedTest
  @CsvSource({
    "nvme-before-change.json, nvme-behind-change.json, nvme-before nvme-behind",
    "a/result-of-a-disk.json, b/result-of-a-disk.json, a b",
    "run1.json, a-long-name-of-run11.json, run1 a-lon…run11",
    "20260102T030405Z0001.json, 20260102T030406Z0001.json, file 1 file 2",
  })
  void shouldHeadEachColumnWithAnotherName(String first, String second, String headings) {
    assertThat(text(Comparisons.named(first, second), new Style(false, true, 80)).lines())
        .filteredOn(line -> line.contains("ratio"))
        .singleElement()
        .asString()
        .satisfies(
            line -> assertThat(line.replaceAll(" +", " ")).startsWith(" " + headings + " ratio"));
  }

  private static String text(Comparison comparison, Style style) {
    StringBuilder out = new StringBuilder();
    CompareText.render(comparison, style, out);
    return out.toString();
  }
}
