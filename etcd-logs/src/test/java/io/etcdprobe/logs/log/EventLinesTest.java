package io.etcdprobe.logs.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.common.json.Json;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.evidence.SourceFacts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a sidecar's events and the output of watch, in the forms in which users collect them. */
class EventLinesTest {

  private static final Path STORED = Path.of("..", "lab", "stored");

  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "%s",
        "Jan 09 15:50:00 node1 etcd-probe[17]: %s",
        "2027-01-09T15:50:00+0000 node1 etcd-probe[17]: %s",
        "[pod/etcd-node1/etcd-probe] 2027-01-09T15:50:00.1Z %s",
        "2027-01-09T15:50:00.1Z stdout F %s",
        "{\"log\":%2$s,\"stream\":\"stdout\",\"time\":\"2027-01-09T15:50:00.1Z\"}",
        "{\"SYSLOG_IDENTIFIER\":\"etcd-probe\",\"MESSAGE\":%2$s}"
      })
  void readsEventsBetweenOtherLines(String form) throws IOException {
    List<String> lines = new ArrayList<>(List.of("etcd-probe: listening on 127.0.0.1:9579"));
    for (String event : events()) {
      lines.add(form.formatted(event, Json.mapper().writeValueAsString(event)));
    }

    Explanation explanation = explain(write("sidecar.log", lines));

    assertPause(explanation);
    assertThat(explanation.sources())
        .singleElement()
        .returns(8L, SourceFacts::understood)
        .returns(null, SourceFacts::problem);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Jan 09 15:50:00 node1 sshd[17]: Invalid user ",
        "E0109 15:50:00.000000       1 status.go:71] bad request "
      })
  void ignoresEventsThatAnotherProgramQuotes(String prefix) throws IOException {
    Path file = write("journal", events().stream().map(each -> prefix + each).toList());

    assertThat(explain(file).incidents()).isEmpty();
  }

  @Test
  void joinsRotatedFilesInAnyOrder() throws IOException {
    Path older = write("events.jsonl.1", events().subList(0, 4));
    Path newer = write("events.jsonl", events().subList(4, 8));

    assertThat(explain(newer, older).incidents())
        .isNotEmpty()
        .isEqualTo(explain(write("all", events())).incidents());
  }

  @Test
  void takesTheSeverityBeforeTheFirstLine() throws IOException {
    assertThat(explain(write("tail", events().subList(7, 8))).incidents()).hasSize(1);
  }

  @Test
  void keepsAFindingOpenThatHasNoEnd() throws IOException {
    Incident cut = explain(write("head", events().subList(0, 3))).incidents().getFirst();
    Incident whole = explain(write("all", events())).incidents().getFirst();

    assertThat(cut.phase()).isEqualTo(Incident.Phase.ONGOING);
    assertThat(whole.phase()).isNotEqualTo(Incident.Phase.ONGOING);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a74b17a01/events.jsonl", "d28312567/watch.jsonl.gz"})
  void measuresThePauseOf14Seconds(String file) throws IOException {
    Incident pause = explain(STORED.resolve(file)).incidents().getFirst();

    assertThat(
            Objects.requireNonNull(pause.recorded()).findings().getFirst().finding().stallNanos()
                / 1e9)
        .isBetween(13.0, 15.5);
    assertThat(pause.harms())
        .filteredOn(each -> each.kind().outage())
        .singleElement()
        .satisfies(each ->
            assertThat(Duration.between(each.from(), each.to()).toSeconds()).isBetween(13L, 15L));
  }

  @Test
  void prefersTheHistoryOfTheSameIncident() throws IOException {
    Path history = STORED.resolve("a74b17a01/history.json");

    assertThat(explain(write("all", events()), history).incidents())
        .isEqualTo(explain(history).incidents());
  }

  @Test
  void readsTheDecisionsOfProtectionToo() throws IOException {
    List<String> decisions = Files.readAllLines(STORED.resolve("d28312567/protection.jsonl"));

    Explanation explanation =
        explain(write("all", Stream.concat(events().stream(), decisions.stream()).toList()));

    assertPause(explanation);
    assertThat(explanation.sources().getFirst().understood()).isEqualTo(8 + decisions.size());
    assertThat(explanation.incidents().getFirst().elections()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "1, 0"})
  void countsALeaderChangeUnlessALaterReportCallsItATransfer(int moves, int elections)
      throws IOException {
    String changed = healthy().replace("\"leader\":\"m1\"", "\"leader\":\"m2\"");
    String counted = changed.replace("\"leader_moves\":0", "\"leader_moves\":" + moves);

    Explanation explanation =
        explain(write("watch", List.of(at(0, healthy()), at(1, changed), at(9, counted))));

    assertThat(explanation.sources().getFirst().understood()).isEqualTo(3);
    assertThat(explanation.incidents().stream().mapToInt(Incident::elections).sum())
        .isEqualTo(elections);
  }

  @Test
  void callsOnlyReportsQuietBecauseEventsDoNotShowThatASidecarRan() throws IOException {
    Path reports = write("watch", List.of(at(0, healthy()), at(9, healthy())));
    Path note = write("events", events().subList(0, 1));

    assertThat(explain(reports).status()).isEqualTo(Explanation.Conclusion.QUIET);
    assertThat(explain(note).status()).isNotEqualTo(Explanation.Conclusion.QUIET);
  }

  @ParameterizedTest
  @CsvSource({
    "event/v1, event/v2, has 1 record from a newer etcd-probe",
    "file-system, cosmic-rays, has 1 record from a newer etcd-probe",
    "2027-01-09, +999999999-01-09, has 1 damaged record",
    "1380603821}, 13, has 1 damaged record"
  })
  void losesOnlyAnUnreadableLine(String from, String to, String problem) throws IOException {
    List<String> lines = new ArrayList<>(events());
    lines.set(0, lines.getFirst().replace(from, to));

    Explanation explanation = explain(write("events", lines));

    assertPause(explanation);
    assertThat(explanation.sources().getFirst().problem()).isEqualTo(problem);
  }

  private static void assertPause(Explanation explanation) {
    assertThat(explanation.incidents()).hasSize(1);
    assertThat(explanation.incidents().getFirst().culprit().orElseThrow())
        .returns("m1", Culprit::member)
        .returns(Cause.CPU_STARVED, Culprit::cause);
  }

  private static List<String> events() throws IOException {
    return Files.readAllLines(STORED.resolve("a74b17a01/events.jsonl"));
  }

  private static String healthy() throws IOException {
    Path file = STORED.resolve("d28312567/watch.jsonl.gz");
    try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList().get(1);
    }
  }

  private static String at(int second, String report) {
    Instant time = Instant.parse("2027-01-10T00:00:00Z").plusSeconds(second);
    return report.replaceFirst("\"time\":\"[^\"]*\"", "\"time\":\"" + time + "\"");
  }

  private Path write(String name, List<String> lines) throws IOException {
    return Files.write(directory.resolve(name), lines);
  }

  private static Explanation explain(Path... files) throws IOException {
    EvidenceReader reader =
        new EvidenceReader(
            new EvidenceReader.Given(ZoneOffset.UTC, Long.MIN_VALUE, Long.MAX_VALUE, null));
    reader.read(files);
    return reader.explain("test");
  }
}
