package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.incident.Explanation;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Tests logs of members that run with {@code --log-level=warn}. These logs do not show elections.
 */
class LogLevelTest {

  private static final Path LOGS =
      Path.of("src", "test", "resources", "io", "etcdprobe", "logs", "log", "3.5.30");

  private static Explanation explained(Predicate<String> written) throws IOException {
    EvidenceReader reader =
        new EvidenceReader(
            new EvidenceReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));
    for (String member : new String[] {"m1", "m2", "m3"}) {
      String text =
          Files.readAllLines(LOGS.resolve(member + ".log")).stream()
              .filter(written)
              .collect(Collectors.joining("\n"));
      reader.read(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), member + ".log");
    }
    return reader.explain("test");
  }

  @Test
  void reportsElectionsAsUnknownWhenLogHasNoInfoLevelLines() throws IOException {
    assertThat(explained(line -> true).electionsKnown()).isTrue();
    assertThat(explained(line -> !line.startsWith("{\"level\":\"info\"")).electionsKnown())
        .isFalse();
  }
}
