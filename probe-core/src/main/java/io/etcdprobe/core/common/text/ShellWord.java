package io.etcdprobe.core.common.text;

import java.util.regex.Pattern;

/** Makes text from a cluster safe to paste into a shell as one word. */
public final class ShellWord {
  private static final Pattern PLAIN = Pattern.compile("[\\w.:/@+-]+");

  private ShellWord() {}

  /**
   * Returns the text, in single quotes if needed. Quotes, backticks and backslashes become {@code
   * ?}. So does a leading dash, which would turn the word into an option.
   */
  public static String of(String text) {
    String word = OneLine.of(text).replaceAll("^-|['`\\\\]", "?");
    return PLAIN.matcher(word).matches() ? word : "'" + word + "'";
  }
}
