package io.etcdprobe.lab.campaign;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.etcdprobe.cli.Main;
import io.etcdprobe.testing.Generated;
import io.etcdprobe.testing.Sweeps;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Replays every recorded {@code check} and {@code can-stop}. See {@code lab/campaign.md}. */
class RecordingsTest {

  private static final Path RECORDINGS = Path.of("recordings");

  @AutoClose
  private final ExecutorService workers =
      Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());

  private record Run(String out, String err, int exit) {}

  /** The replays of one command, in the recorded format and as JSON. */
  private record Replay(Answer live, Future<Run> screen, Future<Run> json) {

    Answer answer() throws ExecutionException, InterruptedException, IOException {
      JsonNode result = new ObjectMapper().readTree(json.get().out());
      assertThat(json.get().exit()).as("the exit status with JSON").isEqualTo(screen.get().exit());
      return new Answer(
          live.command(),
          live.from(),
          live.to(),
          json.get().exit(),
          Answer.status(result),
          Answer.claims(result),
          screen.get().out() + (result.isMissingNode() ? screen.get().err() : ""));
    }
  }

  @TestFactory
  List<DynamicContainer> replays() throws IOException {
    List<DynamicContainer> cases = new ArrayList<>();
    for (RecordedCase recorded : Sweeps.sample(RecordedCase.in(RECORDINGS), 4)) {
      RecordedCase.Truth truth = recorded.truth();
      List<Replay> replays =
          Stream.of(truth.seen().check(), truth.seen().second())
              .filter(Answer::replayable)
              .map(live ->
                  new Replay(live, start(recorded, live), start(recorded, live, "--format=json")))
              .toList();
      List<DynamicTest> tests = new ArrayList<>();
      tests.add(
          DynamicTest.dynamicTest(
              "has only the known violations", () -> judge(recorded, truth, replays)));
      for (Replay replay : replays) {
        tests.add(
            DynamicTest.dynamicTest(
                replay.live().command() + " prints the golden file",
                () -> compare(recorded, replay)));
      }
      cases.add(DynamicContainer.dynamicContainer(recorded.name(), tests));
    }
    return cases;
  }

  @Test
  void everyCaseOfTheBaselineIsRecorded() throws IOException {
    assertThat(Baseline.cases()).extracting(Case::name).doesNotHaveDuplicates();
    assertThat(RecordedCase.in(RECORDINGS))
        .extracting(RecordedCase::name)
        .as("record it with lab/run record lab/recordings")
        .containsAll(Baseline.cases().stream().map(Case::name).toList());
  }

  private static void judge(RecordedCase recorded, RecordedCase.Truth truth, List<Replay> replays)
      throws Exception {
    Answer second = replays.size() > 1 ? replays.getLast().answer() : truth.seen().second();
    Observation replayed = truth.seen().withAnswers(replays.getFirst().answer(), second);
    List<String> marks =
        Oracle.judge(truth.drawn(), replayed).stream().map(RecordedCase::mark).toList();

    assertThat(marks.stream().filter(mark -> !truth.known().contains(mark)))
        .as("new violations of the truth in %s", recorded.truthFile())
        .isEmpty();
    assertThat(truth.known().stream().filter(mark -> !marks.contains(mark)))
        .as("these violations are fixed, so remove their lines from %s", recorded.truthFile())
        .isEmpty();
  }

  private static void compare(RecordedCase recorded, Replay replay) throws Exception {
    Run run = replay.screen().get();
    assertThat(run.err())
        .as("the recording must hold all that the command reads")
        .doesNotContain(recorded.trace(replay.live().command()).toString());
    Generated.assertFile(
        recorded.goldenFile(replay.live().command()), RecordedCase.golden(run.out(), run.exit()));
  }

  /** Starts a replay in the background, so that all CPUs are used. */
  private Future<Run> start(RecordedCase recorded, Answer live, String... options) {
    String[] words =
        Stream.concat(
                Stream.of(live.command(), "--replay=" + recorded.trace(live.command())),
                Stream.of(options))
            .toArray(String[]::new);
    return workers.submit(() -> {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      ByteArrayOutputStream err = new ByteArrayOutputStream();
      int exit =
          Main.run(words, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
      return new Run(out.toString(UTF_8), err.toString(UTF_8), exit);
    });
  }
}
