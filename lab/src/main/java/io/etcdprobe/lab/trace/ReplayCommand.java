package io.etcdprobe.lab.trace;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * Implements the {@code lab/replay} command. It must run in the root directory of the repository.
 */
@SuppressWarnings("SystemOut") // This command writes its output to the console.
public final class ReplayCommand {

  static final Path TRACES = Path.of("lab/traces");

  private ReplayCommand() {}

  /**
   * Runs the command. The exit code is:
   *
   * <ul>
   *   <li>0 if the findings match the expected findings, or if {@code --rewrite} saved them
   *   <li>1 if the findings differ from the expected findings
   *   <li>3 if an error occurred
   * </ul>
   */
  public static void main(String[] arguments) {
    try {
      switch (arguments.length == 0 ? "" : arguments[0]) {
        case "" -> System.exit(replay(false) ? 0 : 1);
        case "--rewrite" -> replay(true);
        case "--thresholds" ->
            Sensitivity.run(List.of(arguments).subList(1, arguments.length), System.out);
        default -> throw new IOException("unknown option " + arguments[0] + ". See --help");
      }
    } catch (IOException failed) {
      System.err.println("replay: " + failed.getMessage());
      System.exit(3);
    }
  }

  private static boolean replay(boolean rewrite) throws IOException {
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
            : changed == 0 ? "changed" : "changed. If that is right, run lab/replay --rewrite");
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
