package io.etcdprobe.cli.common;

import io.etcdprobe.export.text.SpellingSuggestion;
import java.util.List;

/** Builds messages about a value that must come from a fixed list. */
public final class Choices {

  private Choices() {}

  /** Returns a list as a phrase: "text, json or nagios". */
  public static String phrase(List<String> choices) {
    int last = choices.size() - 1;
    return last == 0
        ? choices.getFirst()
        : String.join(", ", choices.subList(0, last)) + " or " + choices.get(last);
  }

  /**
   * Returns the error message for an invalid value. It suggests the closest choice, or lists all
   * choices if none is close.
   */
  public static String invalid(String value, List<String> choices) {
    String suggestion = SpellingSuggestion.suggestion(value, choices);
    return "invalid value '"
        + value
        + "'"
        + (suggestion.isEmpty() ? ". Use " + phrase(choices) + "." : suggestion);
  }
}
