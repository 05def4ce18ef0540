package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.watch.compress.Archives;
import io.etcdprobe.watch.compress.Decompression;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A log gives the same result in each form in which people save it, or says why it cannot. */
class SavedFormsTest {

  private static final Path LOGS = Path.of("src/test/resources/io/etcdprobe/logs/log");
  private static final String START = "Nov 30 15:10:55 m1 etcd[7]: etcd Version: 3.4.23\n";
  private static final String STALL =
      " m1 etcd[7]: sync duration of 3.0002s, expected less than 1s\n";
  private static final String STALLED = "m1: disk-stall";
  private static final String ZAP_STALL =
      "{\"level\":\"warn\",\"ts\":\"2026-12-01T15:09:25.072Z\",\"caller\":\"wal/wal.go:805\","
          + "\"msg\":\"slow fdatasync\",\"took\":\"3.0001s\",\"expected-duration\":\"1s\"}";

  @ParameterizedTest
  @ValueSource(strings = {"Dec 01", "Dez 01", "déc. 01", "dic  1", "дек 01", "12月 01"})
  void readsTheMonthsOfOtherLocales(String day) {
    Explanation read = Answer.explained(START + day + " 03:11:15" + STALL);

    assertThat(Answer.text(read)).contains(STALLED);
    assertThat(read.incidents().getFirst().time().to().toString()).contains("-12-01T03:11:15");
  }

  @ParameterizedTest
  @ValueSource(strings = {"joulu 01 03:11:15", "Xyz 01 03:11:15", "[  546.915566]"})
  void isNotOkIfTheTimeOfALineCannotBeRead(String time) throws IOException {
    String healthy = Files.readString(LOGS.resolve("one-log/healthy.log"));
    String other = " m1 etcd[7]: a message that no release has had\n";

    Explanation read = Answer.explained(healthy + time + other);

    assertThat(Answer.explained(healthy).status()).isEqualTo(Explanation.Conclusion.QUIET);
    assertThat(read.status()).isEqualTo(Explanation.Conclusion.UNKNOWN);
    assertThat(read.sources().getFirst().problem())
        .contains("time cannot be read (line " + (healthy.lines().count() + 1));
  }

  @ParameterizedTest
  @CsvSource({
    "16:11:15 CET, false",
    "10:11:15 EST, false",
    "18:11:15 +03, false",
    "15:11:15 CST, true"
  })
  void readsTheNameOfAZoneUnlessItHasSeveralMeanings(String time, boolean assumed) {
    Explanation read = Answer.explained("Tue 2026-12-01 " + time + STALL);

    assertThat(read.incidents().getFirst().time().to())
        .isBetween(Instant.parse("2026-12-01T15:11:15Z"), Instant.parse("2026-12-01T15:11:16Z"));
    assertThat(read.zoneAssumed()).isEqualTo(assumed);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void ignoresColorsAtAnyPlace(long seed) {
    Random random = new Random(seed);
    for (String log : List.of(ZAP_STALL, START + "Nov 30 15:11:15" + STALL)) {
      String colored =
          log.chars()
              .mapToObj(each -> (random.nextInt(9) == 0 ? "\033[01;31m\033[K" : "") + (char) each)
              .collect(Collectors.joining());

      assertThat(Answer.of(colored)).isEqualTo(Answer.of(log)).contains("disk-stall");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {60_000, 270_000, 600_000})
  void readsTheLineAfterAVeryLongOne(int length) {
    assertThat(Answer.of("x".repeat(length) + "\n" + ZAP_STALL)).isEqualTo(Answer.of(ZAP_STALL));
  }

  @Test
  void refusesWhatUnpacksToFarMoreLinesThanALogHas(@TempDir Path directory) throws IOException {
    Path bomb = directory.resolve("etcd.log.gz");
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(bomb))) {
      out.write("\n".repeat(3_000_000).getBytes(StandardCharsets.UTF_8));
    }

    assertThatThrownBy(() -> Answer.of(List.of(bomb)))
        .isInstanceOf(UnsupportedInputException.class)
        .hasMessageContaining("10 lines for each byte");
  }

  @Test
  void readsWhatPowerShellHasAppended(@TempDir Path directory) throws IOException {
    Path log = Files.copy(LOGS.resolve("one-log/healthy.log"), directory.resolve("m1.log"));
    Files.write(
        log,
        ("\uFEFF" + ZAP_STALL + "\r\n").getBytes(StandardCharsets.UTF_16LE),
        StandardOpenOption.APPEND);

    assertThat(Answer.of(List.of(log))).contains("disk-stall");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "azure-log-analytics.csv",
        "cloudwatch-insights.csv",
        "kibana.csv",
        "log-analytics.tsv",
        "zap-columns.csv",
        "jq-pretty.json",
        "only-messages.json",
        "stackdriver-jsonPayload.json",
        "loki-query-api.json"
      })
  void readsTheExportOfALogStore(String file) throws IOException {
    Explanation read = Answer.explained(List.of(LOGS.resolve("exports").resolve(file)));

    assertThat(read.sources()).allMatch(each -> each.problem() == null && each.understood() > 0);
    assertThat(read.incidents()).isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"Time,Line\n1,", "sep=;\r\nTime;Line\r\n1;", "Logs\n\n\"Time\"\t\"_raw\"\n1\t"})
  void readsATableThatASpreadsheetHasSaved(String start) {
    String table = start + '"' + ZAP_STALL.replace("\"", "\"\"") + "\"\r\n";

    assertThat(Answer.of(table)).isEqualTo(Answer.of(ZAP_STALL));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "@timestamp,host.name,message\n\"Dec 1, 2026 @ 15:11:15.027\",m7,\"%s\"\n",
        "Date,Host,Content\n2026-12-01T15:11:15Z,m7,\"%s\"\n",
        "{\"events\": [{\"logStreamName\": \"m7\", \"timestamp\": 1796137875000, \"message\":"
            + " \"%s\"}]}",
        "{\"results\": [[{\"field\": \"@timestamp\", \"value\": \"2026-12-01 15:11:15.000\"},"
            + " {\"field\": \"@logStream\", \"value\": \"m7\"}, {\"field\": \"@message\","
            + " \"value\": \"%s\"}]]}"
      })
  void takesTheTimeAndTheMemberOfAJournalsMessageFromTheExport(String form) {
    Explanation read =
        Answer.explained(form.replace("%s", "sync duration of 3s, expected less than 1s"));

    assertThat(Answer.text(read)).contains("m7: disk-stall");
    assertThat(read.incidents().getFirst().time().to().toString())
        .startsWith("2026-12-01T15:11:15");
  }

  @Test
  void takesTheMemberFromTheLabelsOfLoki() throws IOException {
    Map<String, Object> stream = new TreeMap<>();
    stream.put("stream", Map.of("pod", "etcd-m7"));
    stream.put("values", List.of(List.of("1796137765072000000", ZAP_STALL)));
    String response = Json.mapper().writeValueAsString(Map.of("result", List.of(stream)));

    assertThat(Answer.of(response)).contains("m7: disk-stall");
    assertThat(Answer.explained(response.substring(0, response.length() - 2)).sources())
        .anyMatch(each -> String.valueOf(each.problem()).contains("truncated or damaged"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"fatal msg=\"%s\"", "error msg=\"Shutdown request received: \\\"%s\\\"\""})
  void readsWhyK3sEnded(String form) {
    String error =
        "etcd cluster join failed: duplicate node name found, please use a unique name for this"
            + " node";

    assertThat(
            Answer.of(
                "Mar 10 09:30:19 m2 k3s[7]: time=\"2026-03-10T09:30:19Z\" level="
                    + form.replace("%s", error)))
        .contains("m2: join-failed");
  }

  static List<Path> faults() throws IOException {
    try (Stream<Path> files = Files.list(LOGS.resolve("faults"))) {
      return files.filter(each -> each.toString().endsWith(".tar.gz")).sorted().toList();
    }
  }

  /** etcd 3.7 has the ID and the operation of a trace in fields (pkg/traceutil/trace.go). */
  @ParameterizedTest
  @MethodSource("faults")
  void readsTheTracesOfEtcd37(Path archive, @TempDir Path directory) throws IOException {
    List<Path> recorded = new ArrayList<>();
    List<Path> newer = new ArrayList<>();
    Files.createDirectories(directory.resolve("new"));
    try (BufferedInputStream in =
        Decompression.open(Files.newInputStream(archive), Decompression.XZ_DEFAULT_KIB)) {
      Archives.readTar(
          in,
          (name, content) -> {
            try {
              String log = new String(content.readAllBytes(), StandardCharsets.UTF_8);
              String changed =
                  log.replaceAll(
                          "\"msg\":\"trace\\[(\\d+)] (\\w+)\"",
                          "\"msg\":\"trace\",\"trace_id\":$1,\"operation\":\"$2\"")
                      .replaceAll("\"trace\\[\\d+] '", "\"'");
              String file = name.replace('/', '-');
              recorded.add(Files.writeString(directory.resolve(file), log));
              newer.add(Files.writeString(directory.resolve("new").resolve(file), changed));
            } catch (IOException failed) {
              throw new UncheckedIOException(failed);
            }
          });
    }

    assertThat(newer).isNotEmpty();
    assertThat(Answer.of(newer)).isEqualTo(Answer.of(recorded));
  }
}
