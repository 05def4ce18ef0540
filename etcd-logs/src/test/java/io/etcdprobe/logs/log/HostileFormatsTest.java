package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import io.etcdprobe.testing.Sweep;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests truncated, damaged and invalid logs. */
class HostileFormatsTest {

  private static final Path FORMATS =
      Path.of("src", "test", "resources", "io", "etcdprobe", "logs", "log", "formats");

  private static final String STALL =
      "{\"level\":\"warn\",\"ts\":\"2026-12-01T06:30:00.1Z\",\"caller\":\"wal/wal.go:1\","
          + "\"msg\":\"slow fdatasync\",\"took\":\"3.5s\"}";

  static List<Path> formats() throws IOException {
    try (Stream<Path> files = Files.list(FORMATS)) {
      return files.sorted().toList();
    }
  }

  /** A truncated file may show fewer members, but never additional ones. */
  @ParameterizedTest
  @MethodSource("formats")
  void findsNoExtraMembersInTruncatedFile(Path format) throws IOException {
    byte[] whole = Files.readAllBytes(format);
    List<String> all = names(FormatsTest.explained(whole));
    Random random = new Random(7);
    for (int cut = 0; cut < 10; cut++) {
      int length = random.nextInt(whole.length);

      Explanation explanation = FormatsTest.explained(Arrays.copyOf(whole, length));

      assertThat(all).as("the first %s bytes", length).containsAll(names(explanation));
    }
  }

  /**
   * Returns the names of the members that logged events. Members that are known only by an ID or a
   * placeholder are skipped.
   */
  private static List<String> names(Explanation explanation) {
    return explanation.incidents().stream()
        .map(Incident::events)
        .flatMap(List::stream)
        .map(Event::member)
        .filter(member -> !member.matches("this member|the member in the-file|[0-9a-f]{8}"))
        .filter(member -> !member.equals(MemberCoverage.UNKNOWN))
        .distinct()
        .toList();
  }

  @ParameterizedTest
  @MethodSource("formats")
  void toleratesDamagedBytes(Path format) throws IOException {
    byte[] whole = Files.readAllBytes(format);
    Random random = new Random(8);
    for (int round = 0; round < 8; round++) {
      byte[] damaged = whole.clone();
      for (int i = 0; i < 20; i++) {
        damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
      }

      assertThat(FormatsTest.explained(damaged).sources()).hasSize(1);
    }
  }

  @Sweep
  @ParameterizedTest
  @ValueSource(
      strings = {
        "[",
        "{\"a\":",
        "[{\"log\":\"",
        "message\n\"",
        "{\"message\":[1,",
        "a,message\n\"\"\"",
        "{\n",
        "> {\n"
      })
  void toleratesHugeJsonOrCsvRecordThatNeverEnds(String begin) {
    String endless = begin + begin.repeat(300_000) + "x".repeat(3_000_000);

    Explanation explanation = FormatsTest.explained(endless.getBytes(StandardCharsets.UTF_8));

    assertThat(explanation.incidents()).isEmpty();
  }

  /** An oversized record from another program must not hide the etcd lines after it. */
  @Test
  void findsLineAfterOversizedRecord() {
    String wrapped = "{\"log\":\"" + STALL.replace("\"", "\\\"") + "\"}\n";

    Explanation explanation =
        FormatsTest.explained(
            ("{\"log\":\"" + "x".repeat(2_000_000) + "\"}\n" + wrapped)
                .getBytes(StandardCharsets.UTF_8));

    assertThat(explanation.incidents()).hasSize(1);
  }

  /** Without {@code --all}, {@code journalctl -o json} replaces long messages with null. */
  @Test
  void reportsOmittedLongLines() {
    String log =
        "{\"MESSAGE\":null,\"_HOSTNAME\":\"m1\",\"_COMM\":\"etcd\"}\n"
            + "{\"_HOSTNAME\":\"m1\",\"_COMM\":\"etcd\",\"MESSAGE\":\""
            + STALL.replace("\"", "\\\"")
            + "\"}\n";

    Explanation explanation = FormatsTest.explained(log.getBytes(StandardCharsets.UTF_8));

    assertThat(explanation.incidents()).hasSize(1);
    assertThat(explanation.sources().getFirst().problem())
        .isEqualTo("lacks 1 long line, which journalctl writes only with --all");
  }

  /**
   * Journald writes a line with control characters as a byte array, and truncates lines at 48 KiB.
   */
  @Test
  void readsJournaldByteArraysAndTruncatedLines() {
    StringBuilder bytes = new StringBuilder();
    STALL.chars().forEach(one -> bytes.append(bytes.isEmpty() ? "" : ",").append(one));
    String cut = STALL.replace("}", ",\"request\":\"" + "x".repeat(48 << 10)).replace("\"", "\\\"");
    for (String message : List.of("[" + bytes + "]", "\"" + cut + "\"")) {
      String log = "{\"_HOSTNAME\":\"m1\",\"MESSAGE\":" + message + ",\"_COMM\":\"etcd\"}\n";

      Explanation explanation = FormatsTest.explained(log.getBytes(StandardCharsets.UTF_8));

      assertThat(explanation.incidents().getFirst().culprit().orElseThrow().member())
          .isEqualTo("m1");
    }
  }
}
