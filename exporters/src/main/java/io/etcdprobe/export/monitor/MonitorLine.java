package io.etcdprobe.export.monitor;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.export.text.StepText;
import java.io.PrintStream;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Prints check results as single lines for monitoring systems. Monitoring systems run commands
 * without a locale, so only ASCII output is safe. Other characters, which may occur in names, are
 * replaced.
 */
public final class MonitorLine {

  /**
   * The number of bytes after which node-problem-detector truncates a message (max_output_length).
   */
  static final int SHORT = 80;

  private static final String CUT = "...";

  private MonitorLine() {}

  /**
   * Prints a result as {@code STATUS: text | performance data} for Nagios, Icinga and compatible
   * systems. The format follows the Monitoring Plugins guidelines.
   */
  public static void plugin(CheckResult result, PrintStream out) {
    String figures =
        result.figures().stream().map(PerformanceData::toString).collect(Collectors.joining(" "));
    out.println(
        statusPrefix(result) + plain(result.text()) + (figures.isEmpty() ? "" : " | " + figures));
  }

  /** Prints a result of at most {@value #SHORT} characters for node-problem-detector. */
  public static void brief(CheckResult result, PrintStream out) {
    String line = statusPrefix(result) + plain(result.brief());
    if (line.length() > SHORT) {
      // Truncate at a space, because a partial word or number could be misread as a different one.
      int blank = line.lastIndexOf(' ', SHORT - CUT.length());
      line = line.substring(0, blank > SHORT / 2 ? blank : SHORT - CUT.length()) + CUT;
    }
    out.println(line);
  }

  /**
   * Formats advice for a result. It leaves out commands with a {@code |}, which can't be printed.
   */
  static String advice(List<Step> steps) {
    return StepText.line(
        steps.stream()
            .map(step ->
                step.command().stream().anyMatch(word -> word.contains("|"))
                    ? Step.of(step.text() + " (run without --format to see the command).")
                    : step)
            .toList());
  }

  private static String statusPrefix(CheckResult result) {
    return result.status() + ": ";
  }

  /**
   * Converts text to a single ASCII line. Replaces {@code |}, because that character starts the
   * performance data.
   */
  private static String plain(String text) {
    return text.replace('µ', 'u')
        .replace("±", "+-")
        .replace('|', '/')
        .replaceAll("\\s+", " ")
        .replaceAll("[^ -~]", "?")
        .strip();
  }
}
