package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.Suspect;
import io.etcdprobe.core.incident.evidence.CountedWarning;
import io.etcdprobe.logs.catalog.LogMessage;
import io.etcdprobe.logs.catalog.LogMessage.Kind;
import io.etcdprobe.logs.catalog.MessageCatalog;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Adds each message of the catalog to a healthy log, and checks that its class decides the status.
 */
class MessagesTest {

  private static final Instant START = Instant.parse("2026-12-01T06:30:00Z");
  private static final String ID = "8e9e05c52164694d";

  static String zap(int second, String level, String message, String fields) {
    return "{\"level\":\"%s\",\"ts\":\"%s\",\"caller\":\"etcdserver/x.go:1\",\"msg\":\"%s\"%s}\n"
        .formatted(level, START.plusSeconds(second), message, fields);
  }

  private static Explanation inHealthyLog(int times, IntFunction<String> line) {
    IntFunction<String> compacted =
        at -> zap(at, "info", "finished scheduled compaction", ",\"took\":\"1ms\"");
    return Answer.explained(
        compacted.apply(0)
            + IntStream.rangeClosed(1, times)
                .mapToObj(i -> line.apply(10 * i))
                .collect(Collectors.joining())
            + compacted.apply(300));
  }

  private static Status status(LogMessage row, int times) {
    return inHealthyLog(
            times,
            at ->
                zap(
                    at,
                    "warn",
                    String.join(ID, row.parts()),
                    ",\"error\":\"" + row.condition() + "\""))
        .verdict();
  }

  /** Leaves out the messages with quotes, which only capnslog writes. */
  private static List<LogMessage> rows(Kind kind) {
    return MessageCatalog.messages().stream()
        .filter(row -> row.kind() == kind && !row.hasReader() && !row.text().contains("\""))
        .toList();
  }

  @ParameterizedTest
  @EnumSource(names = {"REFUSED", "RISK", "HARM", "EXIT"})
  void oneSeriousLineIsAResult(Kind kind) {
    assertThat(rows(kind))
        .isNotEmpty()
        .filteredOn(row -> !Set.of(Status.WARNING, Status.CRITICAL).contains(status(row, 1)))
        .map(LogMessage::text)
        .isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"HARMLESS", "CLIENT"})
  void harmlessLinesStayOkHoweverOftenTheyCome(Kind kind) {
    assertThat(rows(kind))
        .isNotEmpty()
        .filteredOn(row -> status(row, 6) != Status.OK)
        .map(LogMessage::text)
        .isEmpty();
  }

  @Test
  void aSymptomRulesOutOkOnlyIfItKeepsComing() {
    assertThat(rows(Kind.SYMPTOM))
        .isNotEmpty()
        .filteredOn(row -> status(row, 2) != Status.OK || status(row, 6) != Status.WARNING)
        .map(LogMessage::text)
        .isEmpty();
  }

  @Test
  void rowsAreUniqueAndComplete() {
    assertThat(MessageCatalog.messages())
        .map(row -> List.of(row.parts(), row.condition()))
        .doesNotHaveDuplicates();
    MessageCatalog.messages()
        .forEach(row -> {
          assertThat(row.meaning()).matches("[^%]{10,120}\\.");
          assertThat(row.parts().getFirst())
              .as("the index needs four characters")
              .matches("|.{4,}");
          assertThat(row.rule().event() != null)
              .isEqualTo(row.rule().reader().name().matches("EVENT|QUOTE|ERROR|TOOK|PEER|SENDER"));
        });
  }

  @ParameterizedTest
  @CsvSource({"warn,2,OK", "warn,6,UNKNOWN", "error,1,UNKNOWN"})
  void countsAnUnknownMessageWhateverItsValues(String level, int times, Status status) {
    Explanation said =
        inHealthyLog(times, at -> zap(at, level, "shard cache " + at + " is stale", ""));

    assertThat(said.verdict()).isEqualTo(status);
    assertThat(said.sources().getFirst().warnings())
        .map(CountedWarning::count)
        .containsExactly((long) times);
  }

  @Test
  void theErrorInALineGivesTheCause() {
    Explanation said =
        inHealthyLog(
            1,
            at ->
                zap(
                    at,
                    "warn",
                    "failed to write a snap file",
                    ",\"error\":\"write 1.snap: no space left on device\""));

    assertThat(said.blames()).map(Explanation.Blame::cause).containsExactly(Cause.DISK_FULL);
  }

  @Test
  void aRiskNeitherHidesAStallNorVanishesBehindIt() {
    Explanation said =
        inHealthyLog(
            9,
            at ->
                at == 50
                    ? zap(at, "warn", "slow fdatasync", ",\"took\":\"2s\"")
                    : zap(at, "warn", "80% of file descriptors are used", ""));

    assertThat(
            said.incidents().stream()
                .sorted(Incident.ORDER)
                .flatMap(each -> each.suspects().stream()))
        .map(Suspect::cause)
        .startsWith(Cause.DISK_STALL)
        .contains(Cause.OPEN_FILES);
  }

  @Test
  void aFatalErrorRanksAboveTheSlowWritesBeforeIt() {
    String slow = ",\"took\":\"4s\"";
    String log =
        IntStream.range(1, 9)
                .mapToObj(i -> zap(5 * i, "warn", "slow fdatasync", slow))
                .collect(Collectors.joining())
            + zap(
                41,
                "fatal",
                "failed to save Raft hard state and entries",
                ",\"error\":\"input/output error\"");

    assertThat(Answer.of(log)).endsWith(": disk-error");
  }

  @ParameterizedTest
  @CsvSource({"promote member,OK", "saved snapshot,WARNING", "added member,WARNING"})
  void aRefusedChangeCountsUnlessOneSucceedsAfterIt(String then, Status status) {
    Explanation said =
        inHealthyLog(
            2,
            at ->
                at == 10
                    ? zap(
                        at,
                        "warn",
                        "rejecting member promote request; not enough healthy members",
                        "")
                    : zap(at, "info", then, ""));

    assertThat(said.verdict()).isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource({"12ms,25,OK", "150ms,25,OK", "400ms,4,OK", "400ms,5,WARNING", "1.1s,1,WARNING"})
  void slowRequestsCountByTheirNumber(String took, int times, Status status) {
    Explanation said =
        inHealthyLog(
            times,
            at ->
                zap(
                    at,
                    "warn",
                    "apply request took too long",
                    ",\"took\":\"" + took + "\",\"prefix\":\"read-only range \""));

    assertThat(said.verdict()).isEqualTo(status);
  }

  @Test
  void doesNotCallAReadOnlyMountAnIoError() {
    Explanation said =
        Answer.explained(
            zap(
                0,
                "fatal",
                "discovery failed",
                ",\"error\":\"cannot access data directory: open /var/lib/etcd/.touch: read-only"
                    + " file system\""));

    assertThat(said.blames().getFirst().why()).isEqualTo(Headline.READ_ONLY);
  }
}
