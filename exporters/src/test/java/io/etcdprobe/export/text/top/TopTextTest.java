package io.etcdprobe.export.text.top;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.attribution.keys.KeyWrites;
import io.etcdprobe.core.attribution.keys.MemberLoad;
import io.etcdprobe.core.attribution.keys.TopReport;
import io.etcdprobe.core.common.json.Tool;
import io.etcdprobe.core.member.ClientLoad;
import io.etcdprobe.core.watch.space.StoredData;
import io.etcdprobe.core.watch.space.StoredGroup;
import io.etcdprobe.export.Golden;
import io.etcdprobe.export.text.Style;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TopTextTest {

  private static final long PERIOD = 3_000_000_000L;

  private static String text(KeyWrites writes) {
    List<StoredGroup> groups =
        IntStream.range(0, 30)
            .mapToObj(i -> new StoredGroup("kind" + i + "/*", null, 100, true, 1_000_000, false))
            .toList();
    ClientLoad load = new ClientLoad(0.5, Map.of("Txn", 41.0, "Range", 120.0), 2e6, 1e5, 40, 12, 0);
    return new TopText(
            new TopReport(
                Tool.version("1"),
                Instant.EPOCH,
                "https://10.0.0.1:2379",
                "",
                null,
                new StoredData(9, 3000, 3000, true, 30_000_000, 40_000_000, "/registry", groups),
                writes,
                List.of(new MemberLoad("https://10.0.0.1:2379", load)),
                List.of()))
        .text(new Style(false, true, 80));
  }

  @Test
  void showsStoredKeysWrittenKeysAndTheLoadOnOneScreen() {
    String text =
        text(
            KeyWrites.of(
                PERIOD,
                123,
                true,
                Map.of("/registry/configmaps/shop/report", 90L, "/registry/secrets/shop/db", 30L)));

    Golden.assertMatches("top.txt", text);
    Golden.assertFitsScreen(text);
  }

  @Test
  void saysWhyMostWritesAreMissing() {
    assertThat(text(KeyWrites.of(PERIOD, 900, false, Map.of("/a", 3L)))).contains("--scan-time");
    assertThat(text(KeyWrites.of(PERIOD, 900, true, Map.of("/a", 3L)))).contains("deleted");
  }

  @Test
  void marksAPrefixWhoseBusiestKeyHasItsOwnRow() {
    Map<String, Long> puts = Map.of("/a/hot", 90L, "/a/1", 3L, "/a/2", 3L);

    assertThat(text(KeyWrites.of(PERIOD, 96, true, puts)))
        .contains("/a/hot\n", "/a/* (other keys)");
  }

  @Test
  void printsNoTableOfWritesWithoutRows() {
    assertThat(text(KeyWrites.of(PERIOD, 900, true, Map.of())))
        .contains("300 writes/s")
        .doesNotContain("WRITES/S");
  }
}
