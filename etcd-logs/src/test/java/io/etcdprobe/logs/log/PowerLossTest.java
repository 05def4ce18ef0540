package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Explanation;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests a power loss, where the log stops without a final line and continues after the host
 * restarts.
 */
class PowerLossTest {

  private static final String EARLIER =
      line("09:00:00.000", "restarting local member", "local-member-id", "c3c3c3c3c3c3c3c3")
          + line("09:59:58.000", "finished scheduled compaction", "took", "1ms");
  private static final String LATER =
      line("10:04:00.000", "Running: ", "args", "etcd")
          + line("10:04:00.100", "starting an etcd server", "name", "c")
          + line("10:04:01.000", "restarting local member", "local-member-id", "c3c3c3c3c3c3c3c3")
          + line("10:20:00.000", "finished scheduled compaction", "took", "1ms");

  private static String line(String time, String message, String field, String value) {
    return "{\"level\":\"info\",\"ts\":\"2026-12-18T%sZ\",\"caller\":\"etcdserver/b.go:1\",\"msg\":\"%s\",\"%s\":\"%s\"}\n"
        .formatted(time, message, field, value);
  }

  /** Explains the given files of member c, together with the logs of two healthy peers. */
  private static Explanation explained(List<String> files, List<String> texts) {
    EvidenceReader reader =
        new EvidenceReader(
            new EvidenceReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));
    for (String other : List.of("a1a1a1a1a1a1a1a1", "b2b2b2b2b2b2b2b2")) {
      read(
          reader,
          other + ".log",
          line("09:00:00.000", "restarting local member", "local-member-id", other)
              + line(
                  "10:00:05.000",
                  "lost TCP streaming connection with remote peer",
                  "remote-peer-id",
                  "c3c3c3c3c3c3c3c3")
              + line("10:20:00.000", "finished scheduled compaction", "took", "1ms"));
    }
    for (int i = 0; i < files.size(); i++) {
      read(reader, files.get(i), texts.get(i));
    }
    return reader.explain("test");
  }

  private static void read(EvidenceReader reader, String name, String text) {
    reader.read(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), name);
  }

  @Test
  void reportsMemberDownAfterPowerLoss() {
    for (Explanation explanation :
        List.of(
            explained(List.of("c.log"), List.of(EARLIER + LATER)),
            explained(List.of("c.log"), List.of(EARLIER)),
            explained(
                List.of("pods/etcd-c/etcd/current.log", "pods/etcd-c/etcd/previous.log"),
                List.of(LATER, EARLIER)))) {
      assertThat(explanation.incidents())
          .isNotEmpty()
          .allSatisfy(incident ->
              assertThat(incident.culprit())
                  .hasValueSatisfying(culprit -> {
                    assertThat(culprit.member()).contains("c");
                    assertThat(culprit.cause()).isEqualTo(Cause.MEMBER_DOWN);
                  }));
    }
  }
}
