package io.etcdprobe.export.text;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.Step;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Writes lines to a page of fixed width. Text is wrapped and never truncated, and a word wider than
 * the page is split. Control characters in external text (device models, paths, process names) are
 * replaced.
 */
public record Page(Appendable out, Style style) {

  private static final int LABEL_COLUMNS = 15;
  private static final int FOOTER_COLUMNS = 8;

  /** Matches a number and its byte unit, which must stay on the same line. */
  private static final Pattern NUMBER_AND_UNIT = Pattern.compile("(\\d) ([kMGTP]?B)(?![\\w/])");

  /**
   * Matches control characters, text direction marks, unpaired surrogates, and line and paragraph
   * separators.
   */
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

  public void blank() {
    raw("");
  }

  public void heading(String text) {
    raw(style.heading(style.plain(text)));
  }

  /** Writes a line unchanged, including its colors. The caller must ensure that it fits. */
  public void raw(String line) {
    try {
      out.append(line).append('\n');
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Writes the first line of a result: the status word, then the subject and the reason. */
  public void verdict(Status status, String reason) {
    String word = status.name();
    beside(style.status(status, word), word.length(), 2, reason);
  }

  /** Writes a labeled part of a result's footer, such as {@code Impact}, unless it is empty. */
  public void footer(String label, String text) {
    footer(label, text.isBlank() ? List.of() : List.of(Step.of(text)));
  }

  /** Writes labeled steps. Commands get lines of their own, so that they can be pasted. */
  public void footer(String label, List<Step> steps) {
    String margin = style.heading(label) + " ".repeat(Math.max(1, FOOTER_COLUMNS - label.length()));
    int width = style.width() - FOOTER_COLUMNS;
    for (Step step : StepText.paragraphs(style.installation().fit(steps))) {
      List<String> lines = wrap(clean(step.text()), width);
      if (!step.command().isEmpty()) {
        lines.addAll(command(step.command(), width));
      }
      for (String line : lines) {
        raw(margin + line);
        margin = " ".repeat(FOOTER_COLUMNS);
      }
    }
  }

  /**
   * Wraps a long command with backslashes, preferably after {@code &&}. A word is never split, even
   * if it does not fit.
   */
  private List<String> command(List<String> command, int width) {
    List<String> lines = new ArrayList<>();
    String line = " ";
    boolean fits = TextWidth.of("  " + StepText.command(command)) <= width;
    for (String quoted : StepText.quoted(command)) {
      String word = style.plain(quoted);
      if ((!fits && line.endsWith(" &&"))
          || (!line.isBlank() && TextWidth.of(line + " " + word + " \\") > width)) {
        lines.add(line + " \\");
        line = "   ";
      }
      line += " " + word;
    }
    lines.add(line);
    return lines;
  }

  /** Writes wrapped text without indentation. */
  public void text(String text) {
    for (String line : wrap(clean(text), style.width())) {
      raw(line);
    }
  }

  /** Writes a label with text next to it. The text is wrapped in its own column. */
  public void labelled(String label, String text) {
    labelled(style.faint(label), label.length(), text, LABEL_COLUMNS);
  }

  /** Works like {@link #labelled(String, String)}, but takes a label that is already colored. */
  public void labelled(String styledPrefix, int labelLength, String text, int column) {
    int indent = column + 2;
    List<String> lines = wrap(clean(text), style.width() - indent);
    raw("  " + styledPrefix + " ".repeat(Math.max(1, column - labelLength)) + lines.getFirst());
    for (String line : lines.subList(1, lines.size())) {
      raw(" ".repeat(indent) + line);
    }
  }

  /**
   * Writes text next to a colored prefix of the given width. The text is wrapped in its own column.
   */
  public void beside(String styledPrefix, int columns, int gap, String text) {
    int indent = columns + gap;
    List<String> lines = wrap(clean(text), style.width() - indent);
    raw(styledPrefix + " ".repeat(gap) + lines.getFirst());
    for (String line : lines.subList(1, lines.size())) {
      raw(" ".repeat(indent) + line);
    }
  }

  /** Writes indented, dimmed text that gives details for the text above it. */
  public void indented(int indent, String text) {
    for (String line : wrap(clean(text), style.width() - indent)) {
      raw(" ".repeat(indent) + style.faint(line));
    }
  }

  /** Writes a colored prefix followed by text. Continuation lines are not indented. */
  public void prefixed(String styledPrefix, int length, String text) {
    List<String> lines = wrap("x".repeat(length) + clean(text), style.width());
    raw(styledPrefix + lines.getFirst().substring(length));
    for (String line : lines.subList(1, lines.size())) {
      raw(line);
    }
  }

  private String clean(String text) {
    return NUMBER_AND_UNIT.matcher(style.plain(printable(text))).replaceAll("$1\u00a0$2");
  }

  /** Returns the text with every control character replaced by "?". */
  public static String printable(String text) {
    return UNPRINTABLE.matcher(text).replaceAll("?");
  }

  /** Breaks a text into lines of at most {@code width} columns. */
  public static List<String> wrap(String text, int width) {
    List<String> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder();
    int used = 0;
    for (String word : text.split(" ", -1)) {
      String rest = word;
      if (!line.isEmpty() && used + 1 + TextWidth.of(rest) > width) {
        lines.add(line.toString());
        line.setLength(0);
        used = 0;
      }
      if (!line.isEmpty()) {
        line.append(' ');
        used++;
      }
      while (TextWidth.of(rest) > width) {
        int fits = TextWidth.fitting(rest, width);
        lines.add(rest.substring(0, fits));
        rest = rest.substring(fits);
      }
      line.append(rest);
      used += TextWidth.of(rest);
    }
    lines.add(line.toString());
    lines.replaceAll(wrapped -> wrapped.replace('\u00a0', ' '));
    return lines;
  }
}
