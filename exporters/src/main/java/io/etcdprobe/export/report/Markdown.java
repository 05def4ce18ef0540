package io.etcdprobe.export.report;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Writes Markdown as GitHub renders it. The methods that write take text that is Markdown already;
 * {@link #text} and {@link #code} make it of anything else.
 */
public final class Markdown {

  /** Control characters old and new, changes of direction, halves of pairs, line ends. */
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

  /** What can begin markup, an entity or a formula within a line. */
  private static final Pattern SPECIAL = Pattern.compile("[\\\\`*_\\[\\]<>|~&$]");

  /**
   * What GitHub makes a link of or notifies somebody about: an address, a name after an at sign,
   * the number of an issue. A space without width keeps it from that.
   */
  private static final Pattern CALLING = Pattern.compile("(?i)(@|#(?=\\d)|:(?=//)|www(?=\\.))");

  private static final Pattern BACKTICKS = Pattern.compile("`+");
  private static final Pattern BARE_PIPE = Pattern.compile("(?<!\\\\)\\|");

  private final StringBuilder out = new StringBuilder();
  private boolean listing;

  /** Any text, so that a reader sees it as it is. */
  static String text(String text) {
    String special = SPECIAL.matcher(printable(text)).replaceAll("\\\\$0");
    return CALLING.matcher(special).replaceAll("$1\u200b");
  }

  /** A name, a path or a command, in the letters of code. Nothing in it means anything. */
  static String code(String text) {
    String content = printable(text);
    if (content.isBlank()) {
      return "(empty)";
    }
    String fence = fence(content, 1);
    String gap = content.startsWith("`") || content.endsWith("`") ? " " : "";
    return fence + gap + content + gap + fence;
  }

  /** Backticks that end nothing within the text. */
  private static String fence(String content, int least) {
    int longest = least - 1;
    for (Matcher run = BACKTICKS.matcher(content); run.find(); ) {
      longest = Math.max(longest, run.end() - run.start());
    }
    return "`".repeat(longest + 1);
  }

  private static String printable(String text) {
    return UNPRINTABLE.matcher(text.strip()).replaceAll("\ufffd");
  }

  Markdown heading(String markdown) {
    return paragraph("### " + markdown);
  }

  Markdown paragraph(String markdown) {
    apart();
    out.append(markdown).append('\n');
    return this;
  }

  /**
   * Writes labeled advice, with its commands in backticks as code. Writes nothing if it is empty.
   */
  Markdown advice(String label, String advice) {
    if (advice.isEmpty()) {
      return this;
    }
    return paragraph("**" + label + ":** " + withCommands(advice));
  }

  /** Escapes advice, and keeps its commands in backticks as code. */
  static String withCommands(String advice) {
    String[] parts = advice.split("`", -1);
    return IntStream.range(0, parts.length)
        .filter(i -> !parts[i].isBlank())
        .mapToObj(i -> i % 2 == 1 ? code(parts[i]) : text(parts[i]))
        .collect(Collectors.joining(" "));
  }

  /** An item of a list. Items that follow each other are one list. */
  Markdown item(String markdown) {
    if (!listing) {
      apart();
    }
    listing = true;
    out.append("- ").append(markdown).append('\n');
    return this;
  }

  /** Lines that can be copied. */
  Markdown block(String text) {
    String content = printable(text);
    String fence = fence(content, 3);
    return paragraph(fence + "sh\n" + content + "\n" + fence);
  }

  /** Begins a table. */
  Markdown table(String... titles) {
    apart();
    String[] rule = titles.clone();
    Arrays.fill(rule, "---");
    return row(titles).row(rule);
  }

  Markdown row(String... cells) {
    out.append('|');
    for (String cell : cells) {
      out.append(' ').append(BARE_PIPE.matcher(cell).replaceAll("\\\\|")).append(" |");
    }
    out.append('\n');
    return this;
  }

  private void apart() {
    listing = false;
    if (!out.isEmpty()) {
      out.append('\n');
    }
  }

  @Override
  public String toString() {
    return out.toString();
  }
}
