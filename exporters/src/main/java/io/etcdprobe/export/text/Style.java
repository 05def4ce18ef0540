package io.etcdprobe.export.text;

import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.finding.Severity;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The colors, character set and width of text output.
 *
 * @param colour whether ANSI colors may be used
 * @param unicode whether the output character set has µ and block characters
 * @param width the page width in columns, 40 or more
 * @param verbose whether to also print statistics, sources and methods ({@code -v})
 * @param installation what the steps on the page are fitted to
 * @param looks does those next steps of an explanation that only look at this node
 */
public record Style(
    boolean colour,
    boolean unicode,
    int width,
    boolean verbose,
    Installation installation,
    UnaryOperator<List<Step>> looks) {

  /** Creates a style for a reader about whose machine nothing is known. */
  public Style(boolean colour, boolean unicode, int width, boolean verbose) {
    this(colour, unicode, width, verbose, Installation.UNKNOWN, UnaryOperator.identity());
  }

  /** Creates a style for the default, non-verbose output. */
  public Style(boolean colour, boolean unicode, int width) {
    this(colour, unicode, width, false);
  }

  /**
   * Validates the width.
   *
   * @throws IllegalArgumentException if the width is below 40
   */
  public Style {
    if (width < 40) {
      throw new IllegalArgumentException("the width must be at least 40 columns, but is " + width);
    }
  }

  /** Returns a copy whose steps are fitted to an installation. */
  public Style fittedTo(Installation other) {
    return new Style(colour, unicode, width, verbose, other, looks);
  }

  /** Returns a copy with other {@link #looks}. */
  public Style lookingWith(UnaryOperator<List<Step>> other) {
    return new Style(colour, unicode, width, verbose, installation, other);
  }

  public String heading(String text) {
    return paint("1", text);
  }

  /** Returns the text in reverse video, for bars and badges. */
  public String inverse(String text) {
    return paint("7", text);
  }

  public String faint(String text) {
    return paint("2", text);
  }

  public String status(Status status, String text) {
    return paint(
        switch (status) {
          case OK -> "32";
          case WARNING, UNKNOWN -> "33";
          case CRITICAL -> "31";
        },
        text);
  }

  public String severity(Severity severity, String text) {
    return paint(
        switch (severity) {
          case INFO -> "36";
          case WARNING -> "33";
          case CRITICAL -> "31";
        },
        text);
  }

  private String paint(String code, String text) {
    return colour ? "\u001b[" + code + "m" + text + "\u001b[0m" : text;
  }

  /** Replaces non-ASCII characters unless the output supports Unicode. */
  public String plain(String text) {
    return unicode
        ? text
        : text.replace('µ', 'u')
            .replace('─', '-')
            .replace('…', '.')
            .replaceAll("[^\\p{ASCII}]", "?");
  }
}
