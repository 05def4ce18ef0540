package io.etcdprobe.lab.score;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcdprobe.core.finding.Severity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WatchdogReportTest {

  @Test
  void parsesOnlyTheFieldsThatScoringNeeds() {
    WatchdogReport report =
        WatchdogReport.parse(
            """
            {"schema":"1","time":"2026-01-01T00:00:00Z","status":"warning",
             "cluster":{"id":"1","term":2,"leader":"m1","size":3,"quorum":2},
             "members":[{"name":"m1","term":7}],
             "findings":[{"member":"m1","cause":"disk-slow","severity":"warning",
                          "since":"2026-01-01T00:00:00Z","evidence":{"x":[1]},"advice":[]}],
             "later":{}}
            """);

    assertThat(report.status()).isEqualTo("warning");
    assertThat(report.findings())
        .containsExactly(new WatchdogReport.Finding("m1", "disk-slow", Severity.WARNING));
  }

  @Test
  void keepsFindingWithUnknownCause() {
    WatchdogReport report =
        WatchdogReport.parse(
            "{\"status\":\"ok\",\"findings\":[{\"member\":\"m9\",\"cause\":\"gremlins\","
                + "\"severity\":\"info\"}]}");

    assertThat(report.findings()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "null",
        "[]",
        "nonsense",
        "{\"status\":\"ok\"",
        "{\"status\":\"ok\"}",
        "{\"status\":\"fine\",\"findings\":[]}",
        "{\"status\":1,\"findings\":[]}",
        "{\"status\":\"ok\",\"findings\":{}}",
        "{\"status\":\"ok\",\"findings\":[null]}",
        "{\"status\":\"ok\",\"findings\":[{\"member\":\"m1\",\"cause\":\"quota\"}]}",
        "{\"status\":\"ok\",\"findings\":[{\"member\":\"\",\"cause\":\"quota\","
            + "\"severity\":\"info\"}]}",
        "{\"status\":\"ok\",\"findings\":[{\"member\":\"m1\",\"cause\":[],"
            + "\"severity\":\"info\"}]}",
        "{\"status\":\"ok\",\"findings\":[{\"member\":\"m1\",\"cause\":\"quota\","
            + "\"severity\":\"WARNING\"}]}",
      })
  void rejectsLineThatIsNotAValidReport(String line) {
    assertThatThrownBy(() -> WatchdogReport.parse(line))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void rejectsDeeplyNestedJsonWithoutStackOverflow() {
    assertThatThrownBy(() -> WatchdogReport.parse("[".repeat(1_000_000)))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
