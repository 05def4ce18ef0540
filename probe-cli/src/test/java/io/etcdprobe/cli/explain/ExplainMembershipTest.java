package io.etcdprobe.cli.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.export.text.Style;
import io.etcdprobe.export.text.explain.ExplainText;
import io.etcdprobe.logs.log.EvidenceReader;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class ExplainMembershipTest {

  private static final String LOG =
      """
      2026-12-01 06:00:00.000000 I | raft: raft.node: 8211f1d0f64f3269 elected leader 8211f1d0f64f3269 at term 2
      2026-12-01 06:30:00.000000 I | etcdserver/membership: added member 91bc3c398fb3c146 [http://192.0.2.2:2380] to cluster ef37ad9dc622a7c4
      2026-12-01 06:30:01.500000 W | raft: 8211f1d0f64f3269 stepped down to follower since quorum is not active
      2026-12-01 06:30:03.000000 I | raft: 8211f1d0f64f3269 is starting a new election at term 2
      2026-12-01 06:30:05.000000 W | rafthttp: health check for peer 91bc3c398fb3c146 could not connect: dial tcp 192.0.2.2:2380: connect: connection refused
      2026-12-01 06:30:07.000000 I | rafthttp: peer 91bc3c398fb3c146 became active
      2026-12-01 06:30:07.400000 I | raft: raft.node: 8211f1d0f64f3269 elected leader 8211f1d0f64f3269 at term 5
      """;

  private static String campaign(int second) {
    return "2026-12-01 06:30:%d.000000 I | raft: 8211f1d0f64f3269 is starting a new election at term 2\n"
        .formatted(second);
  }

  private static String voteRequest(String peer) {
    return "2026-12-01 06:30:10.000000 I | raft: 8211f1d0f64f3269 [logterm: 2, index: 9] sent MsgVote request to %s at term 3\n"
        .formatted(peer);
  }

  private static String explain(String log) {
    return explain(log, new Style(false, true, 100));
  }

  private static String explain(String log, Style style) {
    EvidenceReader reader =
        new EvidenceReader(
            new EvidenceReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));
    reader.read(new ByteArrayInputStream(log.getBytes(StandardCharsets.UTF_8)), "m1.log");
    Explanation explanation = reader.explain("test");
    StringBuilder text = new StringBuilder();

    ExplainText.render(explanation, style, ZoneOffset.UTC, text);

    return text.toString();
  }

  @Test
  void reportsOkAndNoIncidentWhenANewMemberJoins() {
    assertThat(explain(LOG))
        .startsWith("OK")
        .contains("2026-12-01 06:30:07: 91bc3c39 joined the cluster, 7s after it was added");
  }

  @Test
  void showsRestartAtItsActualTimeInFullTimeline() {
    StringBuilder log = new StringBuilder(LOG.lines().findFirst().orElseThrow() + "\n");
    for (int second = 10; second < 50; second += 2) {
      log.append(campaign(second));
    }
    log.append(
        "2026-12-01 06:30:55.000000 I | etcdserver: starting server... [version: 3.4.23, cluster"
            + " version: 3.4]\n");

    assertThat(explain(log.toString(), new Style(false, true, 100, true)))
        .containsPattern("06:30:55.000 +\\S+ started\n")
        .doesNotContainPattern("and \\d+ more");
  }

  @Test
  void advisesGettingTheLogsOfBothPeersWhenTheInputHasNeither() {
    String log = campaign(10) + voteRequest("91bc3c398fb3c146") + voteRequest("fd422379fda50e48");

    assertThat(explain(log)).contains("Get the logs of 91bc3c39 and fd422379 from that minute.");
  }

  @Test
  void advisesStartingTheStoppedMembersToRestoreQuorum() {
    String refused =
        "2026-12-01 06:30:09.000000 W | rafthttp: health check for peer %s could not connect: dial"
            + " tcp 192.0.2.%d:2380: connect: connection refused\n";
    String log =
        refused.formatted("91bc3c398fb3c146", 2)
            + refused.formatted("fd422379fda50e48", 3)
            + campaign(10)
            + campaign(14);

    assertThat(explain(log)).containsPattern("Next +Start etcd on \\w+ and \\w+ to restore");
  }

  @Test
  void reportsNoLeaderWhenTheLogShowsAnElectionWithoutAWinner() {
    assertThat(explain(LOG.lines().toList().get(3) + "\n"))
        .startsWith("CRITICAL")
        .contains("found a leader.");
  }
}
