package io.etcdprobe.logs.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Explanation.Conclusion;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.logs.metrics.ScrapedCluster.Series;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Test;

/** Tests missing scrapes. The members are scraped every 15s, at offsets of 5s from each other. */
class ScrapeGapTest {

  private static final long BEGIN = ScrapedCluster.BEGIN;

  /**
   * Generates the scrapes and returns their explanation.
   *
   * @param missing selects the scrapes to omit, by member and second
   */
  private static Explanation explained(BiPredicate<String, Integer> missing) {
    List<Series> all = new ArrayList<>();
    List<String> members = List.of("a", "b", "c");
    for (String member : members) {
      int index = members.indexOf(member);
      for (int second = index * 5; second < 1200; second += 15) {
        if (!missing.test(member, second)) {
          sample(all, member, "etcd_server_id", 1, second);
          sample(all, member, "process_start_time_seconds", BEGIN - 600.0, second);
          sample(all, member, "etcd_server_is_leader", index == 0 ? 1 : 0, second);
        }
      }
    }
    return ScriptedPrometheus.explain(BEGIN, all, (query, seconds) -> null);
  }

  private static void sample(
      List<Series> all, String member, String name, double value, int second) {
    Map<String, String> labels = new HashMap<>(Map.of("instance", member + ":2379"));
    if (name.equals("etcd_server_id")) {
      labels.put("server_id", member);
    }
    all.add(new Series(name, labels, Map.of(BEGIN + second, value)));
  }

  /**
   * Prometheus marks a failed scrape with NaN. Counting that as a scrape would suggest that the
   * process was still running.
   */
  @Test
  void doesNotCountNanSampleAsSuccessfulScrape() {
    List<Series> all = new ArrayList<>();
    for (int scrape = 0; scrape < 8; scrape++) {
      int time = 1 + 15 * scrape;
      // Leader a exits right after its third scrape and restarts at 63s.
      boolean gone = scrape == 3;
      if (scrape != 4) {
        double start = scrape < 4 ? BEGIN - 600.0 : BEGIN + 63.0;
        sample(all, "a", "etcd_server_id", gone ? Double.NaN : 1, time);
        sample(all, "a", "process_start_time_seconds", gone ? Double.NaN : start, time);
        sample(all, "a", "etcd_server_is_leader", gone ? Double.NaN : scrape < 3 ? 1 : 0, time);
      }
      for (String other : List.of("b", "c")) {
        boolean leads = other.equals("b") && scrape >= 3;
        sample(all, other, "etcd_server_id", 1, time - 1);
        sample(all, other, "process_start_time_seconds", BEGIN - 600.0, time - 1);
        sample(all, other, "etcd_server_is_leader", leads ? 1 : 0, time - 1);
        sample(all, other, "etcd_server_leader_changes_seen_total", scrape < 3 ? 1 : 2, time - 1);
      }
    }

    Explanation explanation = ScriptedPrometheus.explain(BEGIN, all, (query, seconds) -> null);

    assertThat(explanation.incidents()).hasSize(1);
    Culprit culprit = explanation.incidents().getFirst().culprit().orElseThrow();
    assertThat(culprit.member()).isEqualTo("a:2379");
    assertThat(culprit.cause()).isEqualTo(Cause.MEMBER_DOWN);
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
      assertThat(explanation.incidents().getFirst().events())
          .anySatisfy(trace -> {
            assertThat(trace.type()).isEqualTo(EventType.UNANSWERED);
            assertThat(trace.member()).startsWith("b");
          });
    }
  }
}
