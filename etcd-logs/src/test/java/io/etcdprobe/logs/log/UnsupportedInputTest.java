package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Explanation.Conclusion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests unknown exports of log stores and series of metrics, which get advice and never an OK. */
class UnsupportedInputTest {

  private static final Path LOGS = Path.of("src/test/resources/io/etcdprobe/logs/log");
  private static final String PAGE =
      "HTTP/1.1 200 OK\r\nDate: Tue, 01 Dec 2026 06:30:00 GMT\r\n\r\netcd_server_has_leader 1\n";

  private static Explanation explained(Path path) throws IOException {
    EvidenceReader reader =
        new EvidenceReader(
            new EvidenceReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));
    reader.read(path);
    return reader.explain("test");
  }

  @ParameterizedTest
  @CsvSource({
    "otlp-attributes.json, cannot be read",
    "gcloud.yaml, cannot be read",
    "splunk.xml, cannot be read",
    "only-messages.xml, cannot be read",
    "prometheus-query_range.json, --prometheus URL",
    "tsdb-dump.txt, --prometheus URL"
  })
  void refusesExportInOneLine(String file, String advice, @TempDir Path directory)
      throws IOException {
    Path export = LOGS.resolve("exports").resolve(file);
    assertThatThrownBy(() -> explained(export))
        .isInstanceOf(UnsupportedInputException.class)
        .hasMessageStartingWith(export.toString())
        .hasMessageContaining(advice)
        .hasMessageNotContaining("\n");

    Files.copy(LOGS.resolve("one-log/healthy.log"), directory.resolve("m1.log"));
    assertThat(explained(directory).status()).isEqualTo(Conclusion.QUIET);
    Files.copy(export, directory.resolve(file));
    Explanation mixed = explained(directory);
    assertThat(mixed.status()).isEqualTo(Conclusion.UNKNOWN);
    assertThat(mixed.sources().getLast().problem()).contains(file, advice);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        PAGE + PAGE,
        "etcd_server_has_leader 1\netcd_server_has_leader 1\n",
        "etcd_server_has_leader{pod=\"a\"} 1 1797000000\n"
            + "etcd_server_has_leader{pod=\"a\"} 1 1797000015\n"
      })
  void refusesSeriesOfMetricsPages(String pages) {
    assertThatThrownBy(() -> Answer.of(pages))
        .isInstanceOf(UnsupportedInputException.class)
        .hasMessageContaining("Pass one /metrics page per file");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "jq-pretty.json",
        "stackdriver-jsonPayload.json",
        "loki-query-api.json",
        "kibana.csv"
      })
  void isNotOkIfAnExportFollowsALongHealthyLog(String file) throws IOException {
    String healthy =
        Files.readString(LOGS.resolve("one-log/healthy.log")) + "other\n".repeat(20_000);
    String export = Files.readString(LOGS.resolve("exports").resolve(file));
    assertThat(Answer.explained(healthy).status()).isEqualTo(Conclusion.QUIET);

    Explanation explanation = Answer.explained(healthy + export);

    assertThat(explanation.status()).isNotEqualTo(Conclusion.QUIET);
    assertThat(explanation.sources().getFirst().problem()).contains("cannot be read");
  }

  @Test
  void isNotOkIfMessagesAreAtTheEndOfAVeryLongLine() throws IOException {
    String log = Files.readString(LOGS.resolve("one-log/healthy.log")) + "other ".repeat(100_000);
    String export = Files.readString(LOGS.resolve("exports/otlp-attributes.json"));

    assertThat(Answer.explained(log).status()).isEqualTo(Conclusion.QUIET);
    assertThat(Answer.explained(log + export).status()).isEqualTo(Conclusion.UNKNOWN);
  }

  @Test
  void isNotOkIfAFileCannotBeUnpacked(@TempDir Path directory) throws IOException {
    Files.copy(LOGS.resolve("one-log/healthy.log"), directory.resolve("m1.log"));
    Files.writeString(directory.resolve("m2.log.bz2"), "BZh9");

    assertThat(explained(directory).status()).isEqualTo(Conclusion.UNKNOWN);
  }

  @Test
  void readsOnePageButIsNotOk() {
    Explanation explanation = Answer.explained(PAGE);

    assertThat(explanation.totals()).hasSize(1);
    assertThat(explanation.status()).isEqualTo(Conclusion.UNKNOWN);
  }
}
