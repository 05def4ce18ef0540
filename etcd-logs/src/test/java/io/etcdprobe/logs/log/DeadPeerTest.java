package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.event.EventType;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the metrics of three members that are scraped every 15s. One member is killed at minute 10
 * and is back at minute 15. While it is down, the other members keep recording the last round-trip
 * time that they measured to it.
 */
class DeadPeerTest {

  private static final long BEGIN = 1_797_000_000;
  private static final int KILLED = 600;
  private static final int BACK = 900;

  /**
   * Simulates a host that disappeared without closing its connections. The other members still
   * report it as an active peer.
   */
  private static final String STILL_ACTIVE = "etcd_network_active_peers 1";

  /**
   * The time, in seconds, at which one scrape of member b always fails, even if b is running. This
   * guarantees that every test has an incident.
   */
  private static final int MISSED = 660;

  /**
   * Generates the metrics and returns their explanation.
   *
   * @param killed true if member b is killed for a while. If false, its network link is slow during
   *     the same time
   * @param unreached the metric that the other members use to report that b is unreachable. If it
   *     is empty, they report nothing. If it is {@link #STILL_ACTIVE}, they still report b as
   *     active
   */
  private static Explanation explained(boolean killed, String unreached) {
    StringBuilder dump = new StringBuilder();
    List<String> members = List.of("a", "b", "c");
    for (String member : members) {
      int id = members.indexOf(member) + 1;
      for (int second = 0; second < 1200; second += 15) {
        boolean down = killed && second >= KILLED && second < BACK;
        if (id == 2 && (down || second == MISSED)) {
          continue;
        }
        String labels = "instance=\"%s:2379\"} ".formatted(member);
        long time = BEGIN + second;
        long start = BEGIN + (killed && id == 2 && second >= BACK ? BACK - 5 : -600);
        dump.append("etcd_server_id{server_id=\"%d\",%s1 %d\n".formatted(id, labels, time))
            .append("process_start_time_seconds{%s%d %d\n".formatted(labels, start, time))
            .append("etcd_server_is_leader{%s%d %d\n".formatted(labels, id == 1 ? 1 : 0, time));
        if (id != 2) {
          dump.append(roundTrips(labels, time, second, killed));
          if (unreached.contains("active_peers")) {
            int active = down && !unreached.equals(STILL_ACTIVE) ? 0 : 1;
            dump.append(
                "etcd_network_active_peers{Remote=\"2\",%s%d %d\n".formatted(labels, active, time));
          } else if (!unreached.isEmpty()) {
            int failures = killed ? Math.clamp(second - KILLED, 0, BACK - KILLED) : 0;
            dump.append("%s{To=\"2\",%s%d %d\n".formatted(unreached, labels, failures, time));
          }
        }
      }
    }
    EvidenceReader reader =
        new EvidenceReader(
            new EvidenceReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));
    Scrapes.serve(dump.toString(), reader);
    return reader.explain("test");
  }

  /**
   * Returns the round-trip time histogram. It gains two samples every 30s. While the peer is down,
   * it gains two samples every 5s.
   */
  private static String roundTrips(String labels, long time, int second, boolean killed) {
    int fast = 2 * (Math.min(second, KILLED) / 30) + 2 * (Math.max(0, second - BACK) / 30);
    int slow = 2 * (Math.clamp(second - KILLED, 0, BACK - KILLED) / (killed ? 5 : 30));
    String name = "etcd_network_peer_round_trip_time_seconds";
    String to = "{To=\"2\"," + labels;
    return "%s_bucket{To=\"2\",le=\"0.0512\",%s%d %d\n".formatted(name, labels, fast, time)
        + "%s_bucket{To=\"2\",le=\"0.2048\",%s%d %d\n".formatted(name, labels, fast + slow, time)
        + "%s_bucket{To=\"2\",le=\"+Inf\",%s%d %d\n".formatted(name, labels, fast + slow, time)
        + "%s_sum%s%s %d\n".formatted(name, to, 0.001 * fast + 0.15 * slow, time)
        + "%s_count%s%d %d\n".formatted(name, to, fast + slow, time);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "etcd_network_active_peers",
        STILL_ACTIVE,
        "etcd_network_peer_sent_failures_total",
        ""
      })
  void reportsMemberDownRatherThanSlowNetwork(String unreached) {
    Explanation explanation = explained(true, unreached);

    assertThat(explanation.incidents()).hasSize(1);
    Incident incident = explanation.incidents().getFirst();
    assertThat(incident.events())
        .extracting(trace -> trace.type())
        .doesNotContain(EventType.SLOW_ROUND_TRIP);
    assertThat(incident.culprit())
        .hasValueSatisfying(culprit -> {
          assertThat(culprit.member()).startsWith("b");
          assertThat(culprit.cause()).isEqualTo(Cause.MEMBER_DOWN);
        });
    assertThat(incident.suspects())
        .extracting(suspect -> suspect.cause())
        .doesNotContain(Cause.NETWORK_SLOW);
  }

  @Test
  void reportsSlowLinkToRunningPeer() {
    for (String page :
        List.of("etcd_network_active_peers", "etcd_network_peer_sent_failures_total", "")) {
      assertThat(explained(false, page).incidents())
          .as(page)
          .anySatisfy(incident ->
              assertThat(incident.events())
                  .extracting(trace -> trace.type())
                  .contains(EventType.SLOW_ROUND_TRIP));
    }
  }
}
