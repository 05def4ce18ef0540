package io.etcdprobe.export.text;

import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.common.text.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats steps. This is the only class that quotes their commands for a shell. */
public final class StepText {

  private static final Pattern PLAIN = Pattern.compile("[\\w@%+=:,./-]+");
  private static final Pattern NAME = Pattern.compile("[\\w-]+=");

  private static final Set<String> OPENING = Set.of("$(", "\"$(");
  private static final Set<String> CLOSING = Set.of(";", ")", ")\"");

  private StepText() {}

  /**
   * Joins steps into paragraphs. Each ends with a colon and a command, except that the last one may
   * have no command.
   */
  public static List<Step> paragraphs(List<Step> steps) {
    List<Step> paragraphs = new ArrayList<>();
    List<String> texts = new ArrayList<>();
    for (Step step : steps) {
      texts.add(step.text());
      if (!step.command().isEmpty()) {
        String end = step.node() == null ? ":" : " (on " + step.node().text() + "):";
        paragraphs.add(new Step(String.join(" ", texts) + end, step.command()));
        texts.clear();
      }
    }
    if (!texts.isEmpty()) {
      paragraphs.add(Step.of(String.join(" ", texts)));
    }
    return paragraphs;
  }

  /** Returns the steps on one line, for logs. Only commands are in backticks. */
  public static String line(List<Step> steps) {
    return paragraphs(steps).stream()
        .map(step ->
            OneLine.prose(step.text())
                + (step.command().isEmpty() ? "" : " `" + command(step.command()) + "`"))
        .collect(Collectors.joining(". "));
  }

  /** Returns a problem, which has no final period, and its steps on one line. */
  public static String line(String problem, List<Step> steps) {
    return steps.isEmpty() ? problem : problem + ". " + line(steps);
  }

  /** Returns a command that can be pasted into a shell. */
  public static String command(List<String> words) {
    return String.join(" ", quoted(words));
  }

  /** Quotes the words of a command. A line may be broken between any two of the results. */
  static List<String> quoted(List<String> words) {
    List<String> quoted = new ArrayList<>();
    boolean opened = false;
    for (String word : words) {
      boolean attached = opened || (CLOSING.contains(word) && !quoted.isEmpty());
      quoted.add((attached ? quoted.removeLast() : "") + quoted(Page.printable(word)));
      opened = OPENING.contains(word);
    }
    return quoted;
  }

  private static String quoted(String word) {
    if (PLAIN.matcher(word).matches() || Step.OPERATORS.contains(word)) {
      return word;
    }
    Matcher name = NAME.matcher(word);
    int value = name.lookingAt() ? name.end() : 0;
    // In a log line, a backtick would look like the end of the command.
    return word.substring(0, value)
        + "'"
        + word.substring(value).replace("'", "'\\''").replace("`", "'$'\\x60''")
        + "'";
  }
}
