package io.etcdprobe.core.common.text;

import java.util.regex.Pattern;

/** Makes text from a cluster safe to paste into a shell as one word. */
public final class ShellWord {
  private static final Pattern PLAIN = Pattern.compile("[\\w.:/@+-]+");

  private ShellWord() {}

  /** Returns the text, in single quotes if needed. Quotes and backticks in it become {@code ?}. */
  public static String of(String text) {
    return PLAIN.matcher(text).matches()
        ? text
        : "'" + OneLine.of(text).replaceAll("['`]", "?") + "'";
  }
}
