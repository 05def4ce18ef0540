package io.etcdprobe.lab.trace;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Implements {@code lab/run replay}, in the root of the repository. It has its own main method, so
 * that it compiles without the rest of the lab.
 */
@Command(
    name = "lab/run replay",
    description = "Replays the traces, and shows the findings that differ from the expected ones.")
@SuppressWarnings("SystemOut") // This command writes its output to the console.
public final class ReplayCommand implements Callable<Integer> {

  static final Path TRACES = Path.of("lab/traces");

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "show this help")
  boolean help;

  @Option(names = "--rewrite", description = "accept them, and update the scoreboards")
  boolean rewrite;

  @Option(
      names = "--thresholds",
      arity = "0..*",
      paramLabel = "NAME",
      description = "halve and double thresholds, and update docs/development/thresholds.md")
  @Nullable List<String> thresholds;

  private ReplayCommand() {}

  /** Exits with 1 if findings differ and were not rewritten, and with 3 if a file is unusable. */
  public static void main(String[] arguments) {
    System.exit(new CommandLine(new ReplayCommand()).execute(arguments));
  }

  @Override
  public Integer call() {
    try {
      if (thresholds != null) {
        Sensitivity.run(thresholds, System.out);
        return 0;
      }
      return replay() || rewrite ? 0 : 1;
    } catch (IOException failed) {
      System.err.println("lab: " + failed.getMessage());
      return 3;
    }
  }

  private boolean replay() throws IOException {
    List<TraceCase> cases = TraceCase.in(TRACES);
    List<Outcome> outcomes = Corpus.replay(cases);
    int changed = 0;
    for (int i = 0; i < cases.size(); i++) {
      String expected = cases.get(i).expected();
      String actual = outcomes.get(i).text();
      if (!actual.equals(expected)) {
        changed++;
        System.out.println(
            cases.get(i).textFile() + (expected == null ? " has no expected findings yet" : ""));
        printMissing("-", Objects.requireNonNullElse(expected, ""), actual);
        printMissing("+", actual, Objects.requireNonNullElse(expected, ""));
        if (rewrite) {
          cases.get(i).expect(outcomes.get(i));
        }
      }
    }
    if (rewrite) {
      Files.writeString(TRACES.resolveSibling("scoreboard.md"), Corpus.scoreboard(outcomes));
      Files.writeString(TRACES.resolveSibling("control-plane.md"), ControlPlanePage.of(outcomes));
    }
    System.out.printf(
        "%d traces replayed, %d %s%n",
        cases.size(),
        changed,
        rewrite
            ? "rewritten"
            : changed == 0 ? "changed" : "changed. If that is right, run lab/run replay --rewrite");
    return changed == 0;
  }

  /** Prints the lines of {@code text} that do not appear in {@code other}. */
  private static void printMissing(String sign, String text, String other) {
    List<String> lines = other.lines().toList();
    text.lines()
        .filter(line -> !lines.contains(line))
        .forEach(line -> System.out.println("  " + sign + " " + line));
  }
}
