package io.etcdprobe.export.html;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A piece of inline text, rendered by {@code watch/spans.jte}.
 *
 * @param anchor the link's target on the same page. It is empty if this text is not a link.
 */
public record Span(Kind kind, String text, String anchor) {

  /** The display style of a span. */
  public enum Kind {
    TEXT,
    CODE,

    LINK
  }

  private static final Pattern MARKUP = Pattern.compile("`([^`]+)`|\\[([^\\]]+)]\\(([^)]+)\\)");

  /**
   * Splits a line of Markdown into pieces of plain text, code and links. A link to another file
   * becomes plain text, because the HTTP server does not serve that file.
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
