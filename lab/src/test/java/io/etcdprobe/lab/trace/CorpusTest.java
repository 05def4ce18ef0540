package io.etcdprobe.lab.trace;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.watch.Thresholds;
import io.etcdprobe.export.text.FindingImpactText;
import io.etcdprobe.export.text.StepText;
import io.etcdprobe.lab.scenario.Scenario;
import io.etcdprobe.lab.scenario.ScenarioFile;
import io.etcdprobe.testing.Sweep;
import io.etcdprobe.testing.Sweeps;
import io.etcdprobe.watch.trace.Replay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replays every recorded trace. See {@code docs/development/traces.md}. */
class CorpusTest {

  private static final Path TRACES = Path.of("traces");
  private static final String REWRITE = "if the change is right, run lab/run replay --rewrite";

  /**
   * The maximum length of a finding's text, in characters. Most texts fit on two lines of 60
   * columns, but a text with several extra details may need a third line.
   */
  private static final int LONGEST_TEXT = 170;

  private static final Pattern JARGON =
      Pattern.compile(
          "\\b2?[HE]\\b|processor|control group|folder|fdatasync|\\banswer|\\bpace\\b|sent again");

  private static List<TraceCase> cases;
  private static List<Outcome> outcomes;

  @BeforeAll
  static void replay() throws IOException {
    cases = Sweeps.sample(TraceCase.in(TRACES), 8);
    outcomes = Corpus.replay(cases);
  }

  @TestFactory
  Stream<DynamicTest> makesOnlyTheKnownMistakes() {
    return IntStream.range(0, cases.size())
        .mapToObj(i ->
            DynamicTest.dynamicTest(
                cases.get(i).name(), () -> check(cases.get(i), outcomes.get(i))));
  }

  private static void check(TraceCase trace, Outcome outcome) throws IOException {
    assertThat(outcome.mistakes())
        .as("the mistakes in %s; %s", trace, REWRITE)
        .containsExactlyInAnyOrderElementsOf(trace.knownMistakes());
  }

  @Sweep
  @Test
  void findingsAreShortAndInPlainEnglish() {
    assertThat(outcomes.stream().flatMap(outcome -> outcome.examples().stream()))
        .hasSizeGreaterThan(100)
        .allSatisfy(found -> {
          assertThat(found.text())
              .hasSizeLessThanOrEqualTo(LONGEST_TEXT)
              .matches("[^A-Z`][^`]*[^.`]|CPU .*")
              .doesNotContain(";");
          assertThat(StepText.line(found.advice()))
              .as("sentences, with each command in backticks after a colon")
              .matches("[A-Z][^`]*(: `[^`]+`[^`]*)*")
              .matches(".*[.`]");
          assertThat(
                  found.text()
                      + " "
                      + FindingImpactText.of(found)
                      + " "
                      + StepText.line(found.advice()))
              .doesNotContainPattern(JARGON);
        });
  }

  /**
   * A report shows an fsync latency for each member. This value must be at least as high as the
   * latency in the member's disk finding.
   *
   * <p>This test would fail if the report showed the p99 of the last few minutes. A slow disk
   * completes very few fsyncs, so that p99 would still look healthy.
   */
  @ParameterizedTest
  @ValueSource(strings = {"slow-leader-disk-1000ms", "leader-stall-1500ms", "disk-hangs-follower"})
  void reportsAtMostOneDiskFindingPerMemberAndShowsAConsistentFsyncLatency(String scenario)
      throws IOException {
    int checked = 0;
    try (Replay replay = new Replay(TRACES.resolve(scenario + ".3.5.30.1.trace.xz"))) {
      for (Replay.Step step = replay.next(); step != null; step = replay.next()) {
        for (MemberReport member : step.report().members()) {
          List<Finding> disk =
              step.report().of(member.name()).findings().stream()
                  .filter(found ->
                      found.cause() == Cause.DISK_SLOW || found.cause() == Cause.DISK_STALL)
                  .toList();
          assertThat(disk).hasSizeLessThan(2);
          for (Evidence number :
              disk.isEmpty() ? List.<Evidence>of() : disk.getFirst().evidence()) {
            if (number.key().matches("(mean_fsync|longest_fsync|hanging)_seconds")) {
              assertThat(member.latency().get(MemberReport.DISK))
                  .isGreaterThanOrEqualTo(Math.round(number.value() * 1e9));
              checked++;
            }
          }
        }
      }
    }
    assertThat(checked).isPositive();
  }

  @Test
  void protectOptionTransfersLeadershipOnlyFromFaultyToHealthyMember() {
    assertThat(outcomes)
        .allSatisfy(outcome -> assertThat(outcome.wrongMoves()).as(outcome.name()).isEmpty());
  }

  @Sweep
  @Test
  void protectOptionTransfersLeadershipInEveryKubernetesTraceWithSlowLeader() {
    assertThat(outcomes)
        .filteredOn(outcome -> outcome.name().startsWith("kubernetes-slow-leader-"))
        .isNotEmpty()
        .allSatisfy(outcome -> assertThat(outcome.moves()).as(outcome.name()).isNotEmpty());
  }

  @Sweep
  @Test
  void scoreboardHasTheCurrentScore() throws IOException {
    String saved = Files.readString(TRACES.resolveSibling("scoreboard.md"));

    assertThat(withoutTimes(Corpus.scoreboard(outcomes)))
        .as(REWRITE)
        .isEqualTo(withoutTimes(saved));
  }

  private static String withoutTimes(String table) {
    return table.replaceAll("\\| -?[0-9.]+s ", "| ");
  }

  @Sweep
  @Test
  void controlPlanePageHasTheCurrentScore() {
    String page = ControlPlanePage.of(outcomes);

    assertThat(TRACES.resolveSibling("control-plane.md"))
        .content()
        .as(REWRITE)
        .startsWith(page.substring(0, page.indexOf(ControlPlanePage.TABLE)));
  }

  @Test
  void everyScenarioHasATrace() throws IOException {
    assertThat(TraceCase.in(TRACES).stream().map(trace -> trace.name().replaceFirst("\\..*", "")))
        .as("record it with lab/run scenario NAME --traces lab/traces")
        .containsAll(
            ScenarioFile.readAll(Path.of("scenarios")).stream().map(Scenario::name).toList());
  }

  @Test
  void thresholdsPageHasARowForEveryThreshold() throws IOException {
    String source = Files.readString(Path.of("..").resolve(Sensitivity.THRESHOLDS));
    List<String> rows =
        Sensitivity.THRESHOLD.matcher(source).results().map(Sensitivity::rowStart).toList();

    assertThat(rows).hasSize(Thresholds.class.getFields().length);
    assertThat(Path.of("..").resolve(Sensitivity.PAGE))
        .content()
        .as("run lab/run replay --thresholds NAME")
        .contains(rows);
  }
}
