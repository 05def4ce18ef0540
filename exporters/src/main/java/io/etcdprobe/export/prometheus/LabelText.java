package io.etcdprobe.export.prometheus;

import java.util.stream.Collectors;

/**
 * Converts a name from outside etcd-probe, such as a member name, into a safe Prometheus label
 * value. Replaces characters that are unprintable or that Prometheus may reject. Truncates the name
 * to 200 characters. Quotes, backslashes and newlines are kept because the Prometheus text format
 * escapes them.
 */
final class LabelText {

  private static final int MAX_CHARACTERS = 200;
  private static final int MAX_LINE = 1000;
  private static final char REPLACEMENT = '\ufffd';

  private LabelText() {}

  static String of(String name) {
    if (name.length() <= MAX_CHARACTERS && isPlain(name)) {
      return name;
    }
    StringBuilder text = new StringBuilder();
    name.codePoints().limit(MAX_CHARACTERS).forEach(point -> append(text, point));
    return text.toString();
  }

  /**
   * Converts lines of our own text. A line that is too long is left out, because a part of a
   * command may do something else.
   */
  static String lines(String lines) {
    StringBuilder text = new StringBuilder();
    lines
        .lines()
        .filter(line -> line.length() <= MAX_LINE)
        .collect(Collectors.joining("\n"))
        .codePoints()
        .forEach(point -> append(text, point));
    return text.toString();
  }

  private static boolean isPlain(String name) {
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      if (c < ' ' || c >= 0x7f) {
        return false;
      }
    }
    return true;
  }

  private static void append(StringBuilder text, int point) {
    boolean half = point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE;
    if (point != '\n' && (half || Character.isISOControl(point))) {
      text.append(REPLACEMENT);
    } else {
      text.appendCodePoint(point);
    }
  }
}
