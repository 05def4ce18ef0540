package io.etcdprobe.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.lab.SavedRun.Fit;
import io.etcdprobe.lab.scenario.ScenarioFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SavedRunTest {

  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir Path directory;

  /** Returns a run in which the disk of the leader, m3, is slow from 06:30:20 to 06:30:40. */
  private static SavedRun play(String leaderChanges) throws IOException {
    return new SavedRun(
        ScenarioFile.parse(
            """
            {"name": "slow", "description": "A slow disk.", "healthy": false, "load": "idle",
             "seconds": 60, "timeline": [],
             "truth": [{"member": "leader", "causes": ["disk-slow", "disk-stall"],
                        "from": 20, "to": 40, "may": false}]}
            """),
        JSON.readTree(
            """
            {"roles": {"leader": "m3", "follower": "m1"},
             "faults": [{"began": "2026-12-01T06:30:20Z", "ended": "2026-12-01T06:30:40Z",
                         "fromSecond": 20, "toSecond": 40}],
             "leaderChanges": [%s]}
            """
                .formatted(leaderChanges)));
  }

  @ParameterizedTest
  @CsvSource({
    "m3, disk-stall, RIGHT",
    "m3, cpu-starved, MEMBER",
    "m1, disk-stall, WRONG",
    "cluster, quota, WRONG"
  })
  void ratesWhetherReportedMemberAndCauseMatchInjectedFault(String member, String cause, Fit fit)
      throws IOException {
    assertThat(play("").fit(member, cause)).isEqualTo(fit);
  }

  /**
   * Warnings about slow requests are not evidence of a fault. etcd logs them for any request over
   * 100ms, even in healthy runs.
   */
  @ParameterizedTest
  @CsvSource({
    "warn, 06:30:25, slow fdatasync, true",
    "info, 06:30:25, compacted, false",
    "warn, 06:30:25, apply request took too long, false",
    "warn, 06:30:05, slow fdatasync, false",
    "error, 06:30:45, anything, true",
    "error, 06:30:55, anything, false"
  })
  void treatsOnlyRelevantLogLinesNearFaultTimeAsEvidenceOfFault(
      String level, String time, String message, boolean trace) throws IOException {
    Path log = directory.resolve("m1.log");
    Files.writeString(
        log,
        "{\"level\":\"%s\",\"ts\":\"2026-12-01T%sZ\",\"caller\":\"wal.go:1\",\"msg\":\"%s\"}\nno JSON\n"
            .formatted(level, time, message));

    assertThat(play("").leftTrace(List.of(log.toString()))).isEqualTo(trace);
  }

  @Test
  void countsLeaderChangeAsEvidenceOfFaultEvenWithoutWarningsInLog() throws IOException {
    assertThat(play("{\"second\": 22}").leftTrace(List.of())).isTrue();
    assertThat(play("{\"second\": -8}").leftTrace(List.of())).isFalse();
  }

  private static JsonNode incidentUntil(String end) throws IOException {
    return JSON.readTree(
        "{\"time\": {\"from\": \"2026-12-01T06:30:01Z\", \"to\": \"2026-12-01T%sZ\"}}"
            .formatted(end));
  }

  @Test
  void ignoresIncidentsThatEndBeforeFaultIsInjected() throws IOException {
    JsonNode before = incidentUntil("06:30:02");
    JsonNode during = incidentUntil("06:30:21");

    assertThat(play("").covers(before)).isFalse();
    assertThat(play("").covers(during)).isTrue();
  }
}
