package io.etcdprobe.export.text.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.etcdprobe.core.disk.compare.Comparison;
import io.etcdprobe.export.Comparisons;
import io.etcdprobe.export.Golden;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.TextWidth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CompareTextTest {

  @Test
  void matchesGoldenFiles() {
    Style plain = new Style(false, true, 80);
    Comparison tooShort = Comparisons.tooShort();
    Golden.assertFitsScreen(text(tooShort, plain));
    Golden.assertFitsScreen(text(Comparisons.stalling(), plain));
    Golden.assertFitsScreen(text(Comparisons.three(), plain));
    assertAll(
        () -> Golden.assertMatches("compare-too-short.txt", text(tooShort, plain)),
        () -> Golden.assertMatches("compare-worse.txt", text(Comparisons.stalling(), plain)),
        () ->
            Golden.assertMatches(
                "compare-worse-verbose.txt",
                text(Comparisons.stalling(), new Style(false, true, 80, true))));
  }

  @Test
  void ranksAVerySlowDiskDespiteItsFewSamples() {
    assertThat(Comparisons.hopeless().summary()).startsWith("fast.json ranks first");
  }

  @ParameterizedTest
  @ValueSource(ints = {40, 60, 80, 120})
  void fitsPageWidthAndRemovesControlCharacters(int width) {
    String text = text(Comparisons.three(), new Style(false, true, width));

    assertThat(text).doesNotContainPattern("[\\p{Cntrl}&&[^\\n]]|\u202e").contains("ranks");
    assertThat(text.lines()).allMatch(line -> TextWidth.of(line) <= width);
    assertThat(text(Comparisons.three(), new Style(false, true, width, true)).lines())
        .allMatch(line -> TextWidth.of(line) <= width);
    assertThat(text(Comparisons.three(), new Style(true, false, width, true)))
        .doesNotContain("\u001b[2J");
  }

  @ParameterizedTest
  @CsvSource({
    "nvme-before-change.json, nvme-behind-change.json, nvme-before nvme-behind",
    "a/result-of-a-disk.json, b/result-of-a-disk.json, a b",
    "run1.json, a-long-name-of-run11.json, run1 a-long-…f-run11",
    "cluster-1-etcd-disk1, cluster-2-etcd-disk1, cluster-1 cluster-2",
    "20260102T03Z0000001, 20260102T04Z0000001, 20260102T03Z0000001 20260102T04Z0000001",
  })
  void givesEachComparedFileAUniqueName(String first, String second, String names) {
    assertThat(text(Comparisons.named(first, second), new Style(false, true, 80)).lines())
        .filteredOn(line -> line.matches("[12]  .*"))
        .map(line -> line.split(" +", -1)[1])
        .containsExactly(names.split(" ", -1));
  }

  private static String text(Comparison comparison, Style style) {
    StringBuilder out = new StringBuilder();
    CompareText.render(comparison, style, out);
    return out.toString();
  }
}
