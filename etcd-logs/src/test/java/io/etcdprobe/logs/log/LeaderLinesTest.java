package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Incident;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how single log lines about leader changes and heartbeats are interpreted. */
class LeaderLinesTest {

  private static final String A = "8211f1d0f64f3269";
  private static final String B = "91bc3c398fb3c146";

  private static String changed(String time) {
    return "2026-12-01 %s.000000 I | raft: raft.node: %s changed leader from %s to %s at term 8\n"
        .formatted(time, A, A, B);
  }

  private static String sync(String time, String took) {
    return "2026-12-01 %s.000000 W | wal: sync duration of %s, expected less than 1s\n"
        .formatted(time, took);
  }

  @Test
  void countsAChangedLeaderAsAnElection() {
    List<Incident> incidents =
        Answer.explained(changed("06:30:01") + sync("06:30:02", "2.5s")).incidents();

    assertThat(incidents).extracting(Incident::elections).containsExactly(1);
    assertThat(incidents.getFirst().culprit().orElseThrow().cause()).isEqualTo(Cause.DISK_STALL);
  }

  @Test
  void doesNotCountAnElectionAgainWhenAMemberLearnsOfItLater(@TempDir Path directory)
      throws IOException {
    String elected = "2026-12-01 06:30:01.000000 I | raft: " + B + " became leader at term 8\n";

    assertThat(
            Answer.of(
                    List.of(
                        Files.writeString(directory.resolve("a.log"), changed("06:35:00")),
                        Files.writeString(directory.resolve("b.log"), elected)))
                .lines())
        .as("the status and one incident")
        .hasSize(2);
  }

  @Test
  void blamesPreviousLeaderForSlowFdatasyncThatIsLoggedInTheNextFile(@TempDir Path directory)
      throws IOException {
    List<Path> pieces =
        List.of(
            Files.writeString(directory.resolve("paste1.log"), changed("06:30:05")),
            Files.writeString(directory.resolve("paste2.log"), sync("06:31:15", "1m15s")));

    assertThat(Answer.of(pieces)).isEqualTo("EXPLAINED\n8211f1d0: disk-stall");
  }

  @Test
  void blamesInactivePeerWhenHeartbeatsToItAreDropped() {
    String line =
        """
        {"level":"warn","ts":"2026-12-01T06:30:01.1Z","caller":"rafthttp/peer.go:267",\
        "msg":"dropped internal Raft message since sending buffer is full (overloaded network)",\
        "message-type":"MsgHeartbeat","local-member-id":"%s","remote-peer-id":"%s",\
        "remote-peer-active":false}
        """;

    assertThat(Answer.of(line.formatted(A, B)))
        .isEqualTo("EXPLAINED\n91bc3c39: network-partition or member-down");
  }
}
