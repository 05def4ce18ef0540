package io.etcdprobe.export.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Contributor;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.FindingEvent;
import io.etcdprobe.core.finding.LoadSource;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.export.WatchReports;
import io.etcdprobe.testing.RecordBuilder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FindingEventTest {

  private static final ObjectMapper MAPPER = new ObjectMapper();

  private @Nullable WatchReport before;

  @Test
  void emitsEventsWhenFindingStartsChangesSeverityAndEnds() throws IOException {
    assertThat(kinds(at(0, Severity.WARNING))).containsExactly("began warning");
    assertThat(kinds(at(1, Severity.WARNING))).as("nothing changed").isEmpty();
    assertThat(kinds(at(2, Severity.CRITICAL))).containsExactly("worse critical");
    assertThat(kinds(at(3, Severity.INFO))).containsExactly("better info");
    assertThat(kinds(at(4))).containsExactly("ended info");
    assertThat(kinds(at(5))).isEmpty();
    assertThat(kinds(at(6, Severity.INFO))).containsExactly("began info");
  }

  @Test
  void emitsOneEventWhenAFindingBlamesANewProcess() throws IOException {
    WatchReport unknown = at(0, Severity.WARNING);
    Contributor backup =
        new Contributor(
            Contributor.Use.DISK_WRITES, "backup", 7, null, null, null, 31e6, 0.94, null, null);
    WatchReport known =
        unknown.withFindings(
            List.of(unknown.findings().getFirst().withCulprit(LoadSource.of(List.of(backup)))));

    assertThat(kinds(unknown)).containsExactly("began warning");
    JsonNode attributed = written(known).getFirst();
    assertThat(attributed.get("event").asText()).isEqualTo("attributed");
    assertThat(attributed.at("/culprit/contributors/0/process").asText()).isEqualTo("backup");
    assertThat(attributed.get("text").asText()).isEqualTo("slow");
    assertThat(kinds(known)).isEmpty();

    Contributor next = RecordBuilder.from(backup).with("process", "restore").build();
    Finding renamed = unknown.findings().getFirst().withCulprit(LoadSource.of(List.of(next)));
    assertThat(kinds(unknown.withFindings(List.of(renamed)))).containsExactly("attributed warning");
    assertThat(kinds(unknown)).as("a finding that no longer names a process").isEmpty();
  }

  @Test
  void eventIncludesPreviousSeverityAndDurationOfFinding() throws IOException {
    written(at(0, Severity.WARNING));

    JsonNode worse = written(at(2, Severity.CRITICAL)).getFirst();
    JsonNode ended = written(at(7)).getFirst();

    assertThat(worse.get("severity_before").asText()).isEqualTo("warning");
    assertThat(worse.get("duration_ns").asLong()).isEqualTo(12_000_000_000L);
    assertThat(worse.get("time").asText()).isEqualTo("2026-01-02T03:04:07.678Z");
    assertThat(ended.get("severity_before").isNull()).isTrue();
    assertThat(ended.get("duration_ns").asLong()).isEqualTo(17_000_000_000L);
  }

  @Test
  void usesHighestSeverityOfDuplicateFindings() throws IOException {
    assertThat(kinds(at(0, Severity.INFO, Severity.CRITICAL, Severity.WARNING)))
        .containsExactly("began critical");
  }

  @Test
  void eventsMatchSchemaEvenWithMaliciousMemberNames() throws IOException {
    List<JsonNode> lines = new ArrayList<>(written(WatchReports.hostile()));
    lines.addAll(written(WatchReports.troubled()));

    assertThat(lines).hasSize(WatchReports.hostile().findings().size() * 2 + 3);
    for (JsonNode line : lines) {
      assertThat(Schemas.of("event-v1").validate(line)).isEmpty();
    }
  }

  private List<String> kinds(WatchReport report) throws IOException {
    return written(report).stream()
        .map(line -> line.get("event").asText() + " " + line.get("severity").asText())
        .toList();
  }

  private List<JsonNode> written(WatchReport report) throws IOException {
    List<JsonNode> lines = new ArrayList<>();
    for (FindingEvent event : FindingEvent.between(before, report)) {
      lines.add(MAPPER.readTree(DocumentType.EVENT.line(event)));
    }
    before = report;
    return lines;
  }

  private static WatchReport at(int second, Severity... severities) {
    List<Finding> findings = new ArrayList<>();
    for (Severity severity : severities) {
      findings.add(
          new Finding(
              "m1",
              Cause.DISK_SLOW,
              severity,
              WatchReports.NOW.minusSeconds(10),
              "slow",
              List.of(),
              List.of()));
    }
    return WatchReports.report(
        WatchReports.NOW.plusSeconds(second),
        "m1",
        0,
        List.of(WatchReports.member("m1")),
        findings);
  }
}
