package io.etcdprobe.cli.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.logs.log.EvidenceReader;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The member's log runs from 06:00 to 06:10. */
class NodeKernelTest {
  private static final String LINE =
      "{\"level\":\"%s\",\"ts\":\"2026-12-01T06:%s:00.000Z\",\"caller\":\"etcdmain/etcd.go:1\",%s}\n";

  private static Explanation log(boolean endsWithError) {
    String text =
        LINE.formatted("info", "00", "\"msg\":\"starting an etcd server\",\"name\":\"m1\"")
            + LINE.formatted("info", "00", "\"msg\":\"ready to serve client requests\"")
            + (endsWithError
                ? LINE.formatted(
                    "fatal",
                    "10",
                    "\"msg\":\"failed to save Raft hard state and entries\","
                        + "\"error\":\"write wal: no space left on device\"")
                : LINE.formatted("info", "10", "\"msg\":\"saved snapshot\""));
    EvidenceReader reader =
        new EvidenceReader(
            new EvidenceReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));
    reader.read(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), "m1.log");
    return reader.explain("");
  }

  @ParameterizedTest
  @CsvSource(
      useHeadersInDisplayName = true,
      textBlock =
          """
          kill,  running, logged an error, blamed
          06:30, false,   false,           true
          06:30, true,    false,           false
          06:30, false,   true,            false
          06:05, false,   false,           false
          05:30, false,   false,           false
          """)
  void blamesAKillOnlyIfTheMemberEndedThenWithoutAnotherReason(
      String kill, boolean running, boolean endsWithError, boolean blamed) {
    Instant time = Instant.parse("2026-12-01T" + kill + ":00Z");

    assertThat(NodeKernel.showsIn(log(endsWithError), running, time)).isEqualTo(blamed);
  }
}
