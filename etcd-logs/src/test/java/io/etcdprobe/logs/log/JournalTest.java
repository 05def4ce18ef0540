package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.Explanation;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests etcd 3.4 logs under systemd, where etcd omits its own timestamp and package name. */
class JournalTest {

  private static final Path LOGS =
      Path.of("src", "test", "resources", "io", "etcdprobe", "logs", "log", "3.4.23");

  private static final Pattern CAPNSLOG =
      Pattern.compile("2026-12-18 (\\S{8})\\.\\d+ \\w \\| [^:]+: (.*)");

  private static Explanation explained(String begin) throws IOException {
    EvidenceReader reader =
        new EvidenceReader(
            new EvidenceReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));
    for (String member : List.of("a", "b", "c")) {
      StringBuilder text = new StringBuilder("-- Logs begin at Fri 2026-12-18. --\n");
      for (String line : Files.readAllLines(LOGS.resolve(member + ".log"))) {
        Matcher capnslog = CAPNSLOG.matcher(line);
        if (capnslog.matches()) {
          text.append(begin.formatted(capnslog.group(1)))
              .append(" host-%s etcd[14786]: %s\n".formatted(member, capnslog.group(2)));
        } else if (line.startsWith("raft2026/12/18 ")) {
          text.append(begin.formatted(line.substring(15, 23)))
              .append(" host-%s etcd[14786]: %s\n".formatted(member, line));
        }
      }
      reader.read(
          new ByteArrayInputStream(text.toString().getBytes(StandardCharsets.UTF_8)),
          member + ".txt");
    }
    return reader.explain("test");
  }

  @Test
  void readsLinesWithOnlyJournalTimestamp() throws IOException {
    for (String begin : List.of("Dec 18 %s", "2026-12-18T%s+0000")) {
      Explanation explanation = explained(begin);

      assertThat(explanation.members()).as(begin).hasSize(3);
      assertThat(explanation.incidents()).as(begin).isNotEmpty();
      Culprit culprit = explanation.incidents().getFirst().culprit().orElseThrow();
      assertThat(culprit.member()).isEqualTo("c");
      assertThat(culprit.cause()).isEqualTo(Cause.DISK_STALL);
    }
  }

  @Test
  void assumesMostRecentYearForTimestampWithoutYear() throws IOException {
    long now = Instant.now().getEpochSecond();

    assertThat(explained("Dec 18 %s").time().fromNanos() / 1_000_000_000L)
        .isBetween(now - 367 * 86_400L, now + 86_400);
  }
}
