package io.etcdprobe.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.lab.score.Expectation;
import io.etcdprobe.lab.score.PlayResult;
import io.etcdprobe.lab.score.Scoreboard;
import io.etcdprobe.lab.score.Scoring;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class ScoreboardTest {

  private static PlayResult play(String scenario, double detectSeconds, int falsely) {
    Expectation expected =
        new Expectation("m1", List.of(Cause.QUOTA), Severity.WARNING, true, 0, 1);
    OptionalDouble seconds =
        Double.isNaN(detectSeconds) ? OptionalDouble.empty() : OptionalDouble.of(detectSeconds);
    Scoring.Score score =
        new Scoring.Score(
            List.of(new Scoring.Detection(expected, seconds, seconds.isPresent(), false)),
            List.of(),
            java.util.Collections.nCopies(
                falsely, new Scoring.Blame("m1", "quota", Severity.WARNING, 1)),
            1800,
            1,
            OptionalDouble.empty(),
            60);
    return new PlayResult(
        scenario, 1, score, 0, Map.of(), List.of(), List.of(), List.of(), List.of());
  }

  @Test
  @SuppressWarnings("unchecked")
  void countsRunsPerScenarioAndInTotal() {
    Scoreboard board = new Scoreboard();
    board.add(play("a", 2, 1));
    board.add(play("a", Double.NaN, 0));
    board.add(play("b", 4, 0));
    board.add(PlayResult.failed("b", 2, "no disk"));

    List<Map<String, Object>> rows = (List<Map<String, Object>>) board.table().json().get("rows");

    assertThat(rows).hasSize(3);
    assertThat(rows.get(0))
        .containsEntry("scenario", "a")
        .containsEntry("plays", 2)
        .containsEntry("found", 1)
        .containsEntry("to find", 2)
        .containsEntry("false/h", 1.0);
    assertThat(rows.get(1)).containsEntry("failed", 1).containsEntry("found", 1);
    assertThat(rows.get(2))
        .containsEntry("scenario", "all")
        .containsEntry("plays", 4)
        .containsEntry("detect max s", 4.0)
        .containsEntry("leader changes", 3);
  }

  @Test
  void printsTableEvenWithoutRuns() {
    assertThat(new Scoreboard().table().text()).contains("all");
  }

  @Test
  void reportsWhyRunFailed() {
    assertThat(Scoreboard.line(PlayResult.failed("b", 2, "no disk"))).contains("no disk");
  }
}
