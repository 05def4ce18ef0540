package io.etcdprobe.watch.explain.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.explain.Explanation;
import io.etcdprobe.core.explain.Explanation.Conclusion;
import io.etcdprobe.core.explain.event.EventType;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Test;

/** Tests missing scrapes. The members are scraped every 15s, at offsets of 5s from each other. */
class ScrapeGapTest {

  private static final long BEGIN = 1_797_000_000;

  /**
   * Generates the scrapes and returns their explanation.
   *
   * @param missing selects the scrapes to omit, by member and second
   */
  private static Explanation explained(BiPredicate<String, Integer> missing) {
    StringBuilder dump = new StringBuilder();
    List<String> members = List.of("a", "b", "c");
    for (String member : members) {
      int index = members.indexOf(member);
      for (int second = index * 5; second < 1200; second += 15) {
        if (!missing.test(member, second)) {
          long time = BEGIN + second;
          String labels = "instance=\"" + member + ":2379\"} ";
          dump.append("etcd_server_id{server_id=\"%d\",%s1 %d\n".formatted(index + 1, labels, time))
              .append("process_start_time_seconds{%s%d %d\n".formatted(labels, BEGIN - 600, time))
              .append(
                  "etcd_server_is_leader{%s%d %d\n".formatted(labels, index == 0 ? 1 : 0, time));
        }
      }
    }
    HistoryReader reader =
        new HistoryReader(
            new HistoryReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));
    reader.read(
        new ByteArrayInputStream((dump + "# EOF\n").getBytes(StandardCharsets.UTF_8)), "dump.om");
    return reader.explain("test");
  }

  @Test
  void blamesNobodyWhenPrometheusWasDown() {
    for (int length : new int[] {15, 40, 300}) {
      assertThat(explained((member, second) -> second >= 600 && second < 600 + length).status())
          .as("%ds", length)
          .isEqualTo(Conclusion.QUIET);
    }
  }

  @Test
  void reportsMemberThatMissedScrapesWhileOthersResponded() {
    for (int length : new int[] {15, 40, 300}) {
      Explanation explanation =
          explained(
              (member, second) -> member.equals("b") && second >= 600 && second < 600 + length);

      assertThat(explanation.incidents()).as("%ds", length).hasSize(1);
      assertThat(explanation.incidents().getFirst().course())
          .anySatisfy(trace -> {
            assertThat(trace.type()).isEqualTo(EventType.UNANSWERED);
            assertThat(trace.member()).startsWith("b");
          });
    }
  }
}
