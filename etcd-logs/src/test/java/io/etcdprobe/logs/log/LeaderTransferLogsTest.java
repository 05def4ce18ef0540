package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests real logs with two leader transfers. The first is a planned transfer at 08:53:58. The
 * second is at 08:54, away from a leader with a slow disk.
 */
class LeaderTransferLogsTest {

  private static final Path LOGS = Path.of("src/test/resources/io/etcdprobe/logs/log/moves");

  private static Explanation explain(String version, String members, Predicate<String> kept)
      throws IOException {
    EvidenceReader reader =
        new EvidenceReader(
            new EvidenceReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));
    for (String member : members.split(" ", -1)) {
      String log =
          Files.readAllLines(LOGS.resolve(version).resolve(member + ".log")).stream()
              .filter(kept)
              .collect(Collectors.joining("\n", "", "\n"));
      reader.read(new ByteArrayInputStream(log.getBytes(StandardCharsets.UTF_8)), member + ".log");
    }
    return reader.explain("test");
  }

  /**
   * Runs with all logs, with only the previous leader's log, and with only the new leader's log.
   */
  @ParameterizedTest
  @CsvSource({
    "3.4.23,m1 m2 m3",
    "3.4.23,m2",
    "3.4.23,m3",
    "3.5.30,m1 m2 m3",
    "3.5.30,m1",
    "3.5.30,m2"
  })
  void doesNotReportLeaderTransferAsIncident(String version, String members) throws IOException {
    Explanation explanation = explain(version, members, line -> line.contains("08:53:"));

    assertThat(explanation.incidents()).isEmpty();
    assertThat(explanation.planned())
        .extracting(Event::type)
        .containsExactly(EventType.LEADER_MOVED);
    assertThat(explanation.status()).isEqualTo(Explanation.Conclusion.QUIET);
  }

  @ParameterizedTest
  @CsvSource({"3.4.23,m3,m1", "3.5.30,m2,m3"})
  void blamesSlowDiskAndShowsLeaderTransfer(String version, String slow, String next)
      throws IOException {
    Explanation explanation = explain(version, "m1 m2 m3", line -> true);

    assertThat(explanation.incidents()).hasSize(1);
    Incident incident = explanation.incidents().getFirst();
    assertThat(incident.kind()).isEqualTo(Incident.Kind.SLOW);
    assertThat(incident.elections()).isZero();
    assertThat(incident.culprit().orElseThrow().member()).isEqualTo(slow);
    assertThat(incident.culprit().orElseThrow().cause()).isEqualTo(Cause.DISK_STALL);
    assertThat(incident.events())
        .filteredOn(event -> event.is(EventType.LEADER_MOVED))
        .extracting(event -> event.member() + " " + event.text())
        .containsExactly(slow + " moved the leadership to " + next + " on request");
  }

  /** The transfer request never reached the target, as happens when the leader's disk hangs. */
  @ParameterizedTest
  @ValueSource(strings = {"3.4.23", "3.5.30"})
  void countsElectionAfterIncompleteLeaderTransfer(String version) throws IOException {
    Explanation explanation =
        explain(
            version,
            "m1 m2 m3",
            line -> line.contains("08:53:") && !line.contains("received MsgTimeoutNow"));

    assertThat(explanation.incidents()).extracting(Incident::elections).containsExactly(1);
  }
}
