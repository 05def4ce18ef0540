package io.etcdprobe.lab.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.testing.Sweep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

@Sweep
class BacktestTest {

  @Test
  void givesThePublishedScoreOnTheRecordings() throws IOException {
    Score score = new Score(RecordedRun.readAll(Path.of("backtest")));

    assertThat(Files.readString(Path.of("results.md")))
        .contains(
            "| Method | Wrong in %d real runs |".formatted(score.runs().size()),
            "| the highest fsync p99 | %d |".formatted(score.wrong(Method.HIGHEST_P99)),
            "| the longest stall | %d |".formatted(score.wrong(Method.LONGEST_STALL)),
            "| `risk`, from a history | %d |".formatted(score.wrong(Method.HISTORY)),
            "| `risk`, from Prometheus | %d |".formatted(score.wrong(Method.PROMETHEUS)),
            "| `risk`, from counters | %d |".formatted(score.wrong(Method.COUNTERS)));
  }
}
