package io.etcdprobe.examples.lab.trace;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.examples.lab.scenario.Scenario;
import io.etcdprobe.examples.lab.scenario.ScenarioFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Replays every recorded trace. See {@code docs/traces.md}. */
class CorpusTest {

  private static final Path TRACES = Path.of("lab/traces");
  private static final String REWRITE = "if the change is right, run examples/lab/replay --rewrite";

  private static List<TraceCase> cases;
  private static List<Outcome> outcomes;

  @BeforeAll
  static void replay() throws IOException {
    cases = TraceCase.in(TRACES);
    outcomes = Corpus.replay(cases);
  }

  @TestFactory
  Stream<DynamicTest> findingsAreAsExpected() {
    return IntStream.range(0, cases.size())
        .mapToObj(i ->
            DynamicTest.dynamicTest(
                cases.get(i).name(), () -> check(cases.get(i), outcomes.get(i))));
  }

  private static void check(TraceCase trace, Outcome outcome) throws IOException {
    if (trace.expected() == null) {
      assertThat(outcome.mistakes()).as("mistakes in the new trace %s", trace).isEmpty();
    } else {
      assertThat(outcome.text()).as("%s; %s", trace, REWRITE).isEqualTo(trace.expected());
    }
  }

  @Test
  void theScoreboardIsCurrent() {
    assertThat(TRACES.resolveSibling("scoreboard.md"))
        .as(REWRITE)
        .hasContent(Corpus.scoreboard(outcomes));
  }

  @Test
  void theControlPlanePageIsCurrent() {
    assertThat(TRACES.resolveSibling("control-plane.md"))
        .as(REWRITE)
        .hasContent(ControlPlanePage.of(outcomes));
  }

  @Test
  void everyScenarioHasATrace() throws IOException {
    assertThat(cases.stream().map(trace -> trace.name().replaceFirst("\\..*", "")))
        .as("record it with examples/lab/run --scenario NAME --traces examples/lab/traces")
        .containsAll(
            ScenarioFile.readAll(Path.of("lab/scenarios")).stream().map(Scenario::name).toList());
  }

  @Test
  void everyThresholdHasBeenHalvedAndDoubled() throws IOException {
    String source = Files.readString(Path.of("..").resolve(Sensitivity.THRESHOLDS));
    List<String> rows =
        Sensitivity.THRESHOLD.matcher(source).results().map(Sensitivity::rowStart).toList();

    assertThat(rows).hasSize(Thresholds.class.getFields().length);
    assertThat(Path.of("..").resolve(Sensitivity.PAGE))
        .content()
        .as("run examples/lab/replay --thresholds NAME")
        .contains(rows);
  }
}
