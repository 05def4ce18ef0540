package io.etcdprobe.lab.trace;

import io.etcdprobe.lab.score.Scoring;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Replays all recorded traces in a directory. From the results, generates the scoreboard, a page
 * that shows how well the faults were detected.
 */
public final class Corpus {

  private Corpus() {}

  /** Replays the traces in parallel, and returns their outcomes in the same order. */
  public static List<Outcome> replay(List<TraceCase> cases) throws IOException {
    try {
      return cases.parallelStream().map(Corpus::replay).toList();
    } catch (UncheckedIOException unreadable) {
      throw unreadable.getCause();
    }
  }

  private static Outcome replay(TraceCase each) {
    try {
      return each.replay();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /**
   * Returns a Markdown page that shows, for each scenario, how many faults were detected and how
   * many findings were incorrect.
   */
  public static String scoreboard(List<Outcome> outcomes) {
    Map<String, List<Outcome>> byScenario = new TreeMap<>();
    for (Outcome outcome : outcomes) {
      // Remove the run number from the name, so that repeated runs share one row.
      byScenario
          .computeIfAbsent(
              outcome.name().replaceFirst("\\.\\d+$", "").replaceFirst("\\.", " on "),
              first -> new ArrayList<>())
          .add(outcome);
    }
    StringBuilder text =
        new StringBuilder(
            """
            # Scoreboard

            `lab/run replay --rewrite` generates this page from the traces in [traces/](traces), and a test
            checks that its score is current. It includes every [kept run](scenarios.md#results). [scenarios.md](scenarios.md#how-it-is-scored) explains
            the columns.

            | scenario | runs | found | exact | less specific | wrong | false | median detection | quiet time |
            |---|---:|---:|---:|---:|---:|---:|---:|---:|
            """);
    text.append(row("**all**", outcomes));
    byScenario.forEach((scenario, runs) -> text.append(row(scenario, runs)));
    text.append("\n## Mistakes\n\n");
    for (Outcome outcome : outcomes) {
      if (!outcome.mistakes().isEmpty()) {
        text.append(
            "- [%1$s](traces/%1$s.txt): %2$s\n"
                .formatted(outcome.name(), String.join(", ", outcome.mistakes())));
      }
    }
    text.append(
        "\n## Less specific\n\nThese faults were reported as `unresponsive`, without a cause.\n\n");
    for (Outcome outcome : outcomes) {
      if (outcome.score().detections().stream().anyMatch(Scoring.Detection::lessSpecific)) {
        text.append("- [%1$s](traces/%1$s.txt)\n".formatted(outcome.name()));
      }
    }
    return text.toString();
  }

  private static String row(String label, List<Outcome> outcomes) {
    List<Scoring.Score> scores = outcomes.stream().map(Outcome::score).toList();
    List<Scoring.Detection> wanted =
        scores.stream().flatMap(score -> score.detections().stream()).toList();
    double[] seconds =
        wanted.stream()
            .flatMapToDouble(detection -> detection.seconds().stream())
            .sorted()
            .toArray();
    return String.format(
        Locale.ROOT,
        "| %s | %d | %d/%d | %d | %d | %d | %d | %s | %.0fs |\n",
        label,
        scores.size(),
        seconds.length,
        wanted.size(),
        wanted.stream().filter(Scoring.Detection::exact).count(),
        wanted.stream().filter(Scoring.Detection::lessSpecific).count(),
        scores.stream().mapToInt(score -> score.wrong().size()).sum(),
        scores.stream().mapToInt(score -> score.falsely().size()).sum(),
        seconds.length == 0
            ? ""
            : String.format(Locale.ROOT, "%.1fs", seconds[(seconds.length - 1) / 2]),
        scores.stream().mapToDouble(Scoring.Score::quietSeconds).sum());
  }
}
