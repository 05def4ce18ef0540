package io.etcdprobe.export.html;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A part of a sentence, for {@code watch/spans.jte}.
 *
 * @param anchor the target of a link within the page; otherwise empty
 */
public record Span(Kind kind, String text, String anchor) {

  /** How a span is shown. */
  public enum Kind {
    TEXT,
    CODE,
    /** A command on a line of its own, ready to be pasted. */
    COMMAND,
    LINK
  }

  private static final Pattern MARKUP = Pattern.compile("`([^`]+)`|\\[([^\\]]+)]\\(([^)]+)\\)");

  /** Splits a finding's advice. Text in backticks is a command if it follows a colon. */
  public static List<Span> ofAdvice(String advice) {
    List<Span> spans = new ArrayList<>();
    String[] parts = advice.split("`", -1);
    boolean command = false;
    for (int i = 0; i < parts.length; i++) {
      if (i % 2 == 1) {
        command = parts[i - 1].stripTrailing().endsWith(":") || (command && parts[i - 1].isBlank());
        spans.add(new Span(command ? Kind.COMMAND : Kind.CODE, parts[i], ""));
      } else {
        // The period after a command would stand alone at the start of the next line.
        spans.add(
            new Span(Kind.TEXT, command ? parts[i].replaceFirst("^[.,;]", "") : parts[i], ""));
      }
    }
    return spans;
  }

  /** Splits a line of Markdown. A link to another file becomes text, because that is not served. */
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
