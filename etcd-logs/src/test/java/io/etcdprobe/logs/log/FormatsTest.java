package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Confidence;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the same log lines as different tools wrap them. */
class FormatsTest {

  private static final Path FORMATS =
      Path.of("src", "test", "resources", "io", "etcdprobe", "logs", "log", "formats");

  static Explanation explained(byte[] file) {
    return explained(List.of(file), "the-file");
  }

  static Explanation explained(List<byte[]> files, String name) {
    EvidenceReader reader =
        new EvidenceReader(
            new EvidenceReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));
    for (int i = 0; i < files.size(); i++) {
      reader.read(
          new ByteArrayInputStream(files.get(i)), files.size() == 1 ? name : name + (i + 1));
    }
    return reader.explain("test");
  }

  static byte[] read(String format) throws IOException {
    return Files.readAllBytes(FORMATS.resolve(format));
  }

  static byte[] bytes(List<String> lines) {
    return (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8);
  }

  /** Returns the events of all incidents, without member names. */
  static List<String> events(Explanation explanation) {
    return explanation.incidents().stream()
        .flatMap(incident ->
            incident.events().stream()
                .map(event -> event.type() + " " + event.count() + " " + event.atLeastSeconds()))
        .sorted()
        .toList();
  }

  static List<String> suspects(Explanation explanation) {
    return explanation.incidents().stream()
        .flatMap(incident -> incident.suspects().stream())
        .map(suspect ->
            "%s %s %s %s"
                .formatted(
                    suspect.member(),
                    suspect.cause(),
                    suspect.confidence(),
                    suspect.evidence().stream()
                        .map(event -> event.type() + " " + event.count())
                        .toList()))
        .toList();
  }

  /** Returns etcd's original lines, extracted from Docker's JSON records. */
  private static List<String> plain() throws IOException {
    List<String> lines = new ArrayList<>();
    for (String line : Files.readAllLines(FORMATS.resolve("docker-json-file.log"))) {
      try (JsonParser json = new JsonFactory().createParser(line)) {
        json.nextToken();
        json.nextToken();
        lines.add(String.valueOf(json.nextTextValue()).strip());
      }
    }
    return lines;
  }

  private static List<String> capnslog() throws IOException {
    Pattern header = Pattern.compile("<30>1 (\\S{10})T(\\S{15})Z m2 etcd 1033 - - (.*)");
    return Files.readAllLines(FORMATS.resolve("rsyslog-rfc5424-capnslog.log")).stream()
        .map(header::matcher)
        .filter(Matcher::matches)
        .map(line -> line.group(1) + " " + line.group(2) + " W | x: " + line.group(3))
        .toList();
  }

  /**
   * If no field or line prefix in the export names the member, the result identifies the member by
   * its ID.
   */
  @ParameterizedTest
  @CsvSource({
    "cloudwatch-tail.log, etcd-m1",
    "docker-json-file.log, 141adac8",
    "fluentbit-merged.json, etcd-m1",
    "journalctl-o-json-message-first.json, m1",
    "journalctl-o-json-message-last.json, m1",
    "powershell-redirect-utf16.log, 141adac8"
  })
  void findsSameEventsAsInPlainLog(String format, String member) throws IOException {
    Explanation plain = explained(bytes(plain()));
    Explanation exported = explained(read(format));

    assertThat(events(exported)).isEqualTo(events(plain)).isNotEmpty();
    assertThat(exported.sources().getFirst().understood()).isEqualTo(12);
    Culprit culprit = exported.incidents().getFirst().culprit().orElseThrow();
    assertThat(culprit.member()).isEqualTo(member);
    assertThat(culprit.cause()).isEqualTo(Cause.DISK_STALL);
    assertThat(culprit.confidence()).isEqualTo(Confidence.MEDIUM);
  }

  /** Before etcd 3.4, the timestamp comes from the journal and etcd writes only the message. */
  @ParameterizedTest
  @CsvSource({
    "journalctl-o-json-capnslog.json, m1",
    "journalctl-o-short-full-capnslog.log, m2",
    "rsyslog-rfc5424-capnslog.log, m2",
    "var-log-messages-no-pid-capnslog.log, m2"
  })
  void findsSameEventsAsInPlainCapnslogLog(String format, String member) throws IOException {
    Explanation exported = explained(read(format));

    assertThat(events(exported)).isEqualTo(events(explained(bytes(capnslog())))).isNotEmpty();
    Culprit culprit = exported.incidents().getFirst().culprit().orElseThrow();
    assertThat(culprit.member()).isEqualTo(member);
    assertThat(culprit.cause()).isEqualTo(Cause.DISK_STALL);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "members-kubectl-prefix.log",
        "members-logcli-newest-first.log",
        "members-stern.log"
      })
  void assignsEachLineToTheMemberThatWroteIt(String format) throws IOException {
    List<String> all = Files.readAllLines(FORMATS.resolve("members-stern.log"));
    List<byte[]> apart =
        Stream.of("etcd-m1 ", "etcd-m2 ", "etcd-m3 ")
            .map(member ->
                bytes(
                    all.stream()
                        .filter(line -> line.startsWith(member))
                        .map(line -> line.substring(line.indexOf('{')))
                        .toList()))
            .toList();
    Explanation plain = explained(apart, "etcd-m");

    Explanation exported = explained(read(format));

    assertThat(exported.members())
        .extracting(MemberCoverage::member)
        .containsExactlyInAnyOrder("etcd-m1", "etcd-m2", "etcd-m3");
    assertThat(suspects(exported)).isEqualTo(suspects(plain)).isNotEmpty();
    assertThat(events(exported)).isEqualTo(events(plain));
    assertThat(exported.incidents().getFirst().events())
        .filteredOn(event -> event.type() == EventType.SLOW_FDATASYNC)
        .extracting(Event::member)
        .containsExactly("etcd-m3");
  }

  /** Different ways to format the fields of a JSON record. */
  private enum Layout {
    LINES((one, other) -> one + "," + other, "{%s}\n"),
    SPACES((one, other) -> one + " , " + other, "{ %s }\n"),
    BEHIND_A_PREFIX((one, other) -> one + "," + other, "2022-08-30T09:19:17Z etcd-m1 {%s}\n");

    private final BinaryOperator<String> join;
    private final String record;

    Layout(BinaryOperator<String> join, String record) {
      this.join = join;
      this.record = record;
    }
  }

  @ParameterizedTest
  @EnumSource(Layout.class)
  void readsFieldsInAnyOrder(Layout layout) throws IOException {
    Random random = new Random(43);
    List<String> expected = events(explained(bytes(plain())));
    for (String format :
        List.of(
            "docker-json-file.log",
            "fluentbit-merged.json",
            "journalctl-o-json-message-first.json",
            "plain")) {
      List<String> records =
          format.equals("plain") ? plain() : Files.readAllLines(FORMATS.resolve(format));
      for (int round = 0; round < 5; round++) {
        StringBuilder all = new StringBuilder();
        for (String record : records) {
          List<String> fields = fields(record);
          Collections.shuffle(fields, random);
          all.append(layout.record.formatted(fields.stream().reduce(layout.join).orElseThrow()));
        }

        Explanation explanation = explained(all.toString().getBytes(StandardCharsets.UTF_8));

        assertThat(events(explanation)).as("%s", all).isEqualTo(expected);
      }
    }
  }

  /** Returns the source text of each field in a JSON object. */
  private static List<String> fields(String record) throws IOException {
    List<String> fields = new ArrayList<>();
    try (JsonParser json = new JsonFactory().createParser(record)) {
      json.nextToken();
      while (json.nextToken() == JsonToken.FIELD_NAME) {
        int from = (int) json.currentTokenLocation().getCharOffset();
        json.nextToken();
        json.skipChildren();
        json.finishToken();
        fields.add(record.substring(from, (int) json.currentLocation().getCharOffset()));
      }
    }
    return fields;
  }

  /** The ways in which terminals and mail clients wrap long lines. */
  private enum Wrap {
    TERMINAL_80(line -> line.replaceAll("(.{80})(?=.)", "$1\n")),
    TERMINAL_132(line -> line.replaceAll("(.{132})(?=.)", "$1\n")),
    MAIL(line -> line.replaceAll("(?=.{73})(.{1,72}|\\S+) ", "$1\n")),
    QUOTED_MAIL(line -> "> " + line.replaceAll("(?=.{71})(.{1,70}|\\S+) ", "$1\n> "));

    private final UnaryOperator<String> wrap;

    Wrap(UnaryOperator<String> wrap) {
      this.wrap = wrap;
    }
  }

  @ParameterizedTest
  @EnumSource(Wrap.class)
  void isNeverOkForWrappedLines(Wrap wrap) throws IOException {
    String worked = "2022-08-30 09:00:00.123456 I | mvcc: finished scheduled compaction\n";
    String request =
        "2022-08-30 09:10:00.123456 W | etcdserver: read-only range request \"key:\\\"/a\\\" \""
            + " with result \"range_response_count:1 size:5\" took too long (150ms) to execute";
    for (String line : List.of(plain().getFirst(), request)) {
      Explanation explanation = Answer.explained(worked + wrap.wrap.apply(line) + "\n");

      assertThat(explanation.status()).isNotEqualTo(Explanation.Conclusion.QUIET);
      assertThat(explanation.sources().getFirst().problem()).contains("wrapped or cut off");
    }
  }

  @Test
  void isNeverOkForJoinedLinesOrIndentedJsonInATicket() {
    String worked = "2022-08-30 09:00:00.123456 I | mvcc: finished scheduled compaction";
    String stall = "2022-08-30 09:10:00.123456 W | wal: sync duration of 9s, expected less than 1s";

    assertThat(Answer.of(worked + "\n")).isEqualTo("QUIET");
    assertThat(Answer.of(worked + stall + "\n")).isEqualTo("UNKNOWN");
    assertThat(Answer.of(worked + "\n{\n  \"msg\": \"slow fdatasync\"\n}\n")).isEqualTo("UNKNOWN");
  }
}
