package io.etcdprobe.export.text;

import org.jline.utils.WCWidth;

/** Pads and shortens text by its width on a terminal, where a character takes 0 to 2 columns. */
public final class TextWidth {

  private TextWidth() {}

  /** Returns the width in columns of a text that has no control characters. */
  public static int of(String text) {
    return text.codePoints().map(TextWidth::of).sum();
  }

  private static int of(int codePoint) {
    return Math.max(0, WCWidth.wcwidth(codePoint));
  }

  /** Pads the text with trailing spaces to the given width. */
  public static String padded(String text, int columns) {
    return text + " ".repeat(Math.max(0, columns - of(text)));
  }

  /** Right-aligns the text in the given width, with at least one leading space. */
  public static String aligned(String text, int columns) {
    return " ".repeat(Math.max(1, columns - of(text))) + text;
  }

  /**
   * Returns how many chars fit into the given width, counted from the start of the text. The first
   * code point is always included, even if it is too wide.
   */
  public static int fitting(String text, int columns) {
    int at = Character.charCount(text.codePointAt(0));
    int used = of(text.codePointAt(0));
    while (at < text.length()) {
      int codePoint = text.codePointAt(at);
      used += of(codePoint);
      if (used > columns) {
        break;
      }
      at += Character.charCount(codePoint);
    }
    return at;
  }

  /**
   * Returns the text, truncated with an ellipsis if it is wider than the given number of columns.
   */
  public static String cut(String text, int columns) {
    return of(text) <= columns
        ? text
        : text.substring(0, fitting(text, columns - 1)).stripTrailing() + "…";
  }

  /**
   * Shortens a text that is too wide by removing its middle, because names usually differ at the
   * start or end.
   */
  public static String shortened(String text, int columns) {
    if (of(text) <= columns) {
      return text;
    }
    int head = fitting(text, columns / 2);
    int tail = head;
    int excess = of(text) - (columns - 1);
    while (excess > 0) {
      int codePoint = text.codePointAt(tail);
      excess -= of(codePoint);
      tail += Character.charCount(codePoint);
    }
    return text.substring(0, head) + "…" + text.substring(tail);
  }
}
