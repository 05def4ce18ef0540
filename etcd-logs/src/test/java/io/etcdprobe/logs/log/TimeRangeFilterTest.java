package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Explanation.Conclusion;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which data {@code --from} and {@code --to} exclude. */
class TimeRangeFilterTest {

  private static final Path LOGS =
      Path.of("src", "test", "resources", "io", "etcdprobe", "logs", "log", "3.5.30");

  private static EvidenceReader reader(String from, String to) {
    return new EvidenceReader(
        new EvidenceReader.Given(ZoneOffset.UTC, nanos(from), nanos(to), null));
  }

  private static long nanos(String time) {
    return Instant.parse(time).getEpochSecond() * 1_000_000_000L;
  }

  @Test
  void identifiesMembersFromLinesBeforeTheRequestedTimeRange() throws IOException {
    EvidenceReader reader = reader("2026-12-18T19:32:20Z", "2026-12-18T20:00:00Z");
    reader.read(LOGS);

    Explanation explanation = reader.explain("test");

    assertThat(explanation.members())
        .extracting(MemberCoverage::member)
        .containsExactlyInAnyOrder("m1", "m2", "m3");
    assertThat(explanation.time().fromNanos()).isEqualTo(nanos("2026-12-18T19:32:20Z"));
    assertThat(explanation.incidents()).hasSize(1);
    assertThat(explanation.incidents().getFirst().culprit()).map(Culprit::member).hasValue("m3");
  }

  @Test
  void reportsUnknownWhenRequestedTimeRangeHasNoLines() throws IOException {
    EvidenceReader reader = reader("2026-12-25T00:00:00Z", "2026-12-25T01:00:00Z");
    reader.read(LOGS);

    Explanation explanation = reader.explain("test");

    assertThat(explanation.members()).isEmpty();
    assertThat(explanation.status()).isEqualTo(Conclusion.UNKNOWN);
  }

  @Test
  void listsMemberWhoseLogEndsJustBeforeTheRequestedTimeRange() {
    EvidenceReader reader = reader("2026-12-18T19:00:00Z", "2026-12-18T20:00:00Z");
    String line = "2026-12-18 %s.000000 I | raft: raft.node: %s elected leader a1 at term 2\n";
    reader.read(
        new ByteArrayInputStream(line.formatted("18:59:58", "b2").getBytes(StandardCharsets.UTF_8)),
        "m2.log");
    reader.read(
        new ByteArrayInputStream(line.formatted("18:30:00", "c3").getBytes(StandardCharsets.UTF_8)),
        "m3.log");

    Explanation explanation = reader.explain("test");

    assertThat(explanation.members()).hasSize(1);
    assertThat(explanation.status()).isEqualTo(Conclusion.UNKNOWN);
  }

  /**
   * The log has client errors from before the requested time range, and one from inside the range.
   */
  @Test
  void reportsOnlyClientErrorsInTheRequestedTimeRange() {
    EvidenceReader reader = reader("2026-12-18T19:00:00Z", "2026-12-18T20:00:00Z");
    String complaint = "%s dial tcp 10.0.0.%d:2379: connect: connection refused\n";
    String log =
        complaint.formatted("2026-12-18T18:32:31Z", 1)
            + complaint.formatted("W1218 18:40:31.000001 1 clientconn.go:1]", 3)
            + complaint.formatted("2026-12-18T19:32:31Z", 2);
    reader.read(new ByteArrayInputStream(log.getBytes(StandardCharsets.UTF_8)), "k3s.log");

    assertThat(reader.explain("test").unknown())
        .endsWith("a client could not reach 10.0.0.2:2379: connection refused (k3s.log:3)");
  }

  /**
   * The log covers only five minutes, which is too little for a requested time range of several
   * hours.
   */
  @Test
  void reportsUnknownWhenLogsDoNotCoverTheRequestedTimeRange() {
    String healthy =
        "2026-12-18 22:00:00.000001 I | mvcc: finished scheduled compaction at 7 (took 1ms)\n"
            + "2026-12-18 22:05:00.000001 I | mvcc: finished scheduled compaction at 9 (took"
            + " 1ms)\n";

    assertThat(status(healthy, "2026-12-18T22:00:00Z", "2026-12-18T22:30:00Z"))
        .isEqualTo(Conclusion.QUIET);
    assertThat(status(healthy, "2026-12-18T22:00:00Z", "2026-12-19T06:00:00Z"))
        .isEqualTo(Conclusion.UNKNOWN);
    assertThat(status(healthy, "2026-12-18T20:00:00Z", "2026-12-18T22:30:00Z"))
        .isEqualTo(Conclusion.UNKNOWN);
  }

  private static Conclusion status(String log, String from, String to) {
    EvidenceReader reader = reader(from, to);
    reader.read(new ByteArrayInputStream(log.getBytes(StandardCharsets.UTF_8)), "m1.log");
    return reader.explain("test").status();
  }

  @Test
  void doesNotMistakeRestartAtStartOfTimeRangeForANewCluster() {
    EvidenceReader reader = reader("2026-12-18T06:00:00Z", "2026-12-18T07:00:00Z");
    for (String member : List.of("m1", "m2", "m3")) {
      reader.read(
          new ByteArrayInputStream(
              (line("2026-12-18T01:00:00.000Z", member)
                      + line("2026-12-18T06:00:05.000Z", member)
                      + line("2026-12-18T06:30:00.000Z", member).replace("starting an", "after an"))
                  .getBytes(StandardCharsets.UTF_8)),
          member + ".log");
    }

    Explanation explanation = reader.explain("test");

    assertThat(explanation.incidents()).hasSize(1);
    assertThat(explanation.incidents().getFirst().culprit())
        .map(Culprit::cause)
        .hasValue(Cause.DOWN_TOGETHER);
  }

  private static String line(String time, String member) {
    return "{\"level\":\"info\",\"ts\":\""
        + time
        + "\",\"caller\":\"embed/etcd.go:323\",\"msg\":\"starting an etcd server\",\"name\":\""
        + member
        + "\"}\n";
  }
}
