package io.etcdprobe.core.common.text;

import java.util.regex.Pattern;

/** Makes text from users, files and the network safe for one line of output. */
public final class OneLine {

  /** The number of code points at which {@link #brief} truncates text. */
  private static final int BRIEF = 160;

  private static final Pattern LINE_ENDS = Pattern.compile("(?<!\\s)\\s*[\\r\\n]\\s*");

  /**
   * Matches control and format characters, unpaired surrogates, and Unicode line and paragraph
   * separators.
   */
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

  /**
   * Matches the user and password of a URL. The password may contain an unescaped "/" or "@". The
   * pattern also accepts a single slash after the scheme. A URL looks like that after it was
   * mistaken for a file name.
   */
  private static final Pattern USER_INFO =
      Pattern.compile("(?<=\\w)(://?)[^\\s\"/:]{0,256}:[^\\s\"]{0,2048}@");

  private OneLine() {}

  /**
   * Returns the text as one printable line. A line break becomes a space, and any other unprintable
   * character becomes "?". The user and password of a URL become "...".
   */
  public static String of(String text) {
    String line =
        isPlain(text)
            ? text
            : UNPRINTABLE.matcher(LINE_ENDS.matcher(text.strip()).replaceAll(" ")).replaceAll("?");
    return line.indexOf('@') < 0 ? line : USER_INFO.matcher(line).replaceAll("$1...@");
  }

  /**
   * Returns whether the text is printable ASCII without leading or trailing spaces. This is true
   * for most names.
   */
  public static boolean isPlain(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) < ' ' || text.charAt(i) > '~') {
        return false;
      }
    }
    return text.isEmpty() || (text.charAt(0) != ' ' && text.charAt(text.length() - 1) != ' ');
  }

  /**
   * Returns the text as one printable line of {@link #prose}. The line is truncated so that it is
   * short enough for a name or a reason inside a message.
   */
  public static String brief(String text) {
    return cut(text, BRIEF);
  }

  /**
   * Returns the text as one printable line of {@link #prose}, truncated to the given length.
   *
   * @param maxCodePoints the maximum number of code points to keep, 1 or more. "..." is appended if
   *     the text was longer
   */
  public static String cut(String text, int maxCodePoints) {
    String line = prose(of(text));
    return line.codePointCount(0, line.length()) > maxCodePoints
        ? line.substring(0, line.offsetByCodePoints(0, maxCodePoints)) + "..."
        : line;
  }

  /**
   * Returns the text with apostrophes in place of backticks. Backticks mark the commands in log
   * lines and errors, so text from a member, a process or a log must not have any.
   */
  public static String prose(String text) {
    return text.replace('`', '\'');
  }
}
