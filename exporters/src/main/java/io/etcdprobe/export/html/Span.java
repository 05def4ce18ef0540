package io.etcdprobe.export.html;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A piece of inline text, rendered by {@code watch/spans.jte}.
 *
 * @param anchor the target of a link within the page, or empty if the span is not a link
 */
public record Span(Kind kind, String text, String anchor) {

  /** The display style of a span. */
  public enum Kind {
    TEXT,
    CODE,
    /** A command on a line of its own, ready to be pasted. */
    COMMAND,
    LINK
  }

  private static final Pattern MARKUP = Pattern.compile("`([^`]+)`|\\[([^\\]]+)]\\(([^)]+)\\)");

  /**
   * Splits a finding's advice into spans. Text in backticks is treated as a command if it follows a
   * colon.
   */
  public static List<Span> ofAdvice(String advice) {
    List<Span> spans = new ArrayList<>();
    String[] parts = advice.split("`", -1);
    boolean command = false;
    for (int i = 0; i < parts.length; i++) {
      if (i % 2 == 1) {
        command = parts[i - 1].stripTrailing().endsWith(":") || (command && parts[i - 1].isBlank());
        spans.add(new Span(command ? Kind.COMMAND : Kind.CODE, parts[i], ""));
      } else {
        // Drop punctuation after a command, because it would appear alone at the start of the next
        // line.
        spans.add(
            new Span(Kind.TEXT, command ? parts[i].replaceFirst("^[.,;]", "") : parts[i], ""));
      }
    }
    return spans;
  }

  /**
   * Splits a line of Markdown into spans. Links to other files become plain text because those
   * files are not served.
   */
  static List<Span> ofMarkdown(String line) {
    List<Span> spans = new ArrayList<>();
    Matcher markup = MARKUP.matcher(line);
    int end = 0;
    while (markup.find()) {
      spans.add(new Span(Kind.TEXT, line.substring(end, markup.start()), ""));
      if (markup.group(1) != null) {
        spans.add(new Span(Kind.CODE, markup.group(1), ""));
      } else if (markup.group(3).startsWith("#")) {
        spans.add(new Span(Kind.LINK, markup.group(2), markup.group(3)));
      } else {
        spans.addAll(ofMarkdown(markup.group(2)));
      }
      end = markup.end();
    }
    spans.add(new Span(Kind.TEXT, line.substring(end), ""));
    return spans;
  }
}
