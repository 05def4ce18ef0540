package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.MemberLog;
import io.etcdprobe.core.incident.Suspect;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.timeline.Harm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the explanation of various failures when only one member's log is available. The cluster
 * has three members. The first five logs are from etcd 3.7.1, and the others from 3.4.23 and
 * 3.5.30.
 */
class OneMembersLogTest {

  private static final Path LOGS =
      Path.of("src", "test", "resources", "io", "etcdprobe", "logs", "log", "one-log");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          healthy                | QUIET
          leader-killed          | EXPLAINED m1: member-down
          leader-paused          | OPEN nobody, ask m1
          follower-restarted     | QUIET
          two-of-three-stopped   | EXPLAINED m1: member-down, no quorum without m1 and m3
          restarted-alone        | EXPLAINED m2: member-down, no quorum without m2 and m3
          leader-slow            | OPEN nobody, ask m3
          leader-cut-off         | EXPLAINED m3: network-partition
          peer-cut-off           | OPEN nobody, ask m1
          follower-paused        | OPEN nobody, ask m1
          follower-back          | EXPLAINED nobody, ask m2 m2: higher-term
          follower-replaced      | QUIET
          member-never-started   | EXPLAINED d30b0b6d: not-started
          all-restarted          | QUIET
          installed-one-by-one   | QUIET
          installed-one-by-one-3.4 | QUIET
          others-moved-leader    | QUIET
          rolling-restart-3.4    | QUIET
          leader-removed         | QUIET
          replaced-on-same-node  | QUIET
          removed                | EXPLAINED 23284278: member-removed
          firewall-at-install    | EXPLAINED node1: join-failed
          new-address            | EXPLAINED node3: address-mismatch
          disk-slow              | EXPLAINED m3: disk-stall or cpu-starved
          """)
  void namesCulpritOrAsksForMissingLog(String log, String answer) throws IOException {
    assertThat(Answer.of(List.of(LOGS.resolve(log + ".log"))).replace('\n', ' ')).isEqualTo(answer);
  }

  @Test
  void namesThePeersAndPortThatANewMemberCannotReach() throws IOException {
    String log = Files.readString(LOGS.resolve("firewall-at-install.log"));

    assertThat(Answer.explained(log).incidents().getFirst().culprit().orElseThrow().evidence())
        .extracting(Event::quote)
        .containsExactly(
            "cannot reach node2 (192.0.2.2:2380) and node3 (192.0.2.3:2380): no route to host");
  }

  @Test
  void findsTheReasonForAnExitThatFollowsAnUnexplainedElection() throws IOException {
    String text = Files.readString(LOGS.resolve("exit-after-election.log"));

    assertThat(new MemberLog("m2", Answer.explained(text), null, "").exit())
        .map(Culprit::cause)
        .contains(Cause.DISK_FULL);
  }

  @Test
  void showsThatAPeerRunsOnlyWhileItsCertificateIsBeingRejected() throws IOException {
    String text = Files.readString(LOGS.resolve("peer-on-new-address.log"));
    MemberLog log = new MemberLog("node1", Answer.explained(text), null, "");
    Instant end = log.time().orElseThrow().to();

    assertThat(log.rejects("node3", end)).isTrue();
    assertThat(log.rejects("node2", end)).isFalse();
    assertThat(log.rejects("node3", end.plusSeconds(60))).isFalse();
  }

  /**
   * The disk of leader m3 stalled, but m3's log is missing. The test truncates m2's log after its
   * first line, then after its second line, and so on.
   */
  @Test
  void doesNotBlameFollowerWhenALogIsTruncated(@TempDir Path directory) throws IOException {
    Path logs = LOGS.resolveSibling("3.5.30");
    List<String> lines = Files.readAllLines(logs.resolve("m2.log"));

    for (int kept = 1; kept <= lines.size(); kept++) {
      Path truncated = Files.write(directory.resolve("m2.log"), lines.subList(0, kept));

      assertThat(Answer.of(List.of(logs.resolve("m1.log"), truncated)))
          .as("with %d lines of m2", kept)
          .doesNotContain("m1:", "m2:");
    }
  }

  @ParameterizedTest
  @CsvSource({"paused-as-leader, ''", "removed-after-restarts, m3"})
  void suspectsNoHealthyPeerOrNetwork(String log, String suspects) throws IOException {
    List<Incident> incidents =
        Answer.explained(Files.readString(LOGS.resolve(log + ".log"))).incidents();

    assertThat(incidents).hasSize(1);
    assertThat(incidents.getFirst().harm().kind()).isNotEqualTo(Harm.Kind.NO_QUORUM);
    assertThat(incidents.getFirst().suspects())
        .extracting(Suspect::member)
        .isEqualTo(suspects.isEmpty() ? List.of() : List.of(suspects));
  }
}
