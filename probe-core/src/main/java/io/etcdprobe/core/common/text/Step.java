package io.etcdprobe.core.common.text;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One thing that the user should do.
 *
 * @param text the instruction. It has no final punctuation if a command follows
 * @param command the words of the command, without shell quotes; empty if there is none. A word
 *     that is a shell operator, such as a pipe, joins two commands
 */
public record Step(String text, List<String> command) {

  /** The only words that a shell may interpret. All other words are literal. */
  public static final Set<String> OPERATORS = Set.of("|", "&&", ";", "</dev/null", "2>/dev/null");

  private static final Pattern WORD = Pattern.compile("'([^']*)'|;|[^ ;]+");

  public Step {
    command = List.copyOf(command);
  }

  /** Creates a step without a command, from full sentences. */
  public static Step of(String text) {
    return new Step(text, List.of());
  }

  /** Creates a step with a command, which is written as for {@link #words}. */
  public static Step run(String text, String constant) {
    return of(text).words(constant);
  }

  /** Returns the steps of both lists, in order. */
  public static List<Step> concat(List<Step> first, List<Step> then) {
    return Stream.concat(first.stream(), then.stream()).toList();
  }

  /**
   * Appends fixed words to the command. Use {@link #value} for text from outside the program.
   *
   * @param constant words separated by spaces. A word that has spaces is in single quotes
   */
  public Step words(String constant) {
    return append(
        WORD.matcher(constant)
            .results()
            .map(word -> Objects.requireNonNullElse(word.group(1), word.group())));
  }

  /**
   * Appends untrusted text, such as a member's name, as one word that is neither an option nor an
   * operator. Quotes and backslashes become {@code ?}, because shells differ in how they escape
   * them.
   */
  public Step value(String untrusted) {
    String word = OneLine.of(untrusted).replaceAll("^-|['`\\\\]", "?");
    return append(Stream.of(OPERATORS.contains(word) ? "?" : word));
  }

  private Step append(Stream<String> words) {
    return new Step(text, Stream.concat(command.stream(), words).toList());
  }

  /** Returns whether this step helps to move the clients or the leadership away from a member. */
  public boolean protectsClients() {
    return Stream.of("can-stop", "REJECT", "move-leader").anyMatch(command::contains);
  }

  /** Returns whether the command starts with this program. */
  public boolean runs(String program) {
    return !command.isEmpty() && command.getFirst().equals(program);
  }
}
