package io.etcdprobe.export.report;

import io.etcdprobe.export.html.Html;
import io.etcdprobe.export.html.StatusStyle;
import io.etcdprobe.export.html.StyleSheet;
import io.etcdprobe.export.json.ResultException;
import io.etcdprobe.export.json.ResultObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Results that are handed on to somebody who was not there: verdicts first, then what they rest on.
 *
 * <p>The HTML is one file. It loads nothing, needs no script, and its own policy forbids both.
 * Everything in it that is not ours is escaped.
 */
public final class Report {

  private static final StyleSheet STYLE = StyleSheet.of(Report.class, "report.css");

  /** A result and the file that it came from. */
  private record Part(String source, Chapter chapter) {}

  private final List<Part> parts = new ArrayList<>();

  /**
   * Adds a result.
   *
   * @param source the name of its file, which often shows which machine it is about
   * @throws ResultException if a report cannot show it
   */
  public Report add(String source, ResultObject result) throws ResultException {
    parts.add(new Part(source, Kind.read(result)));
    return this;
  }

  /** When the latest of the results began. */
  public Instant latest() {
    return parts.stream()
        .map(part -> part.chapter.headline().start())
        .max(Comparator.naturalOrder())
        .orElse(Instant.EPOCH);
  }

  /** Returns the report as a page. */
  public String html() {
    Html html = new Html();
    html.begin(title(), look(), STYLE, "Content-Security-Policy", STYLE.policy());
    html.add(
        "<header><h1>etcd-probe report</h1>"
            + "<p class='muted'>Will this take the etcd control plane down?</p></header><main>\n");
    if (parts.size() > 1) {
      overview(html);
    }
    for (int i = 0; i < parts.size(); i++) {
      part(html, parts.get(i), "r" + (i + 1));
    }
    html.add(
        "</main><footer class='muted'><p>etcd keeps the state of a Kubernetes cluster. It confirms"
            + " a change only when most of its members have it on disk, so a slow disk or a bad"
            + " path between them stops the whole cluster. etcd-probe measures both the way etcd"
            + " uses them.</p></footer>");
    return html.end().toString();
  }

  private String title() {
    Headline first = parts.getFirst().chapter.headline();
    return parts.size() > 1
        ? "etcd-probe: " + parts.size() + " results"
        : first.word() + ": " + first.subject() + " " + first.name();
  }

  private StatusStyle look() {
    return parts.size() > 1 ? StatusStyle.INFO : parts.getFirst().chapter.headline().look();
  }

  private void overview(Html html) {
    html.add("<ol class='card overview'>");
    for (int i = 0; i < parts.size(); i++) {
      Headline headline = parts.get(i).chapter.headline();
      html.add(
          "<li class='{}'><span class='badge'>{} {}</span>",
          headline.look().style(),
          headline.look().sign(),
          headline.word());
      html.add(
          "<span><a href='#r{}'>{} <bdi>{}</bdi></a><span"
              + " class='under'><bdi>{}</bdi></span></span>",
          i + 1,
          headline.subject(),
          headline.name(),
          parts.get(i).source);
      html.add("<span><bdi>{}</bdi></span></li>\n", headline.sentence());
    }
    html.add("</ol>\n");
  }

  private static void part(Html html, Part part, String id) {
    Headline headline = part.chapter.headline();
    html.add("<article class='result' aria-labelledby='{}'>\n", id);
    html.add("<div class='banner {}'>", headline.look().style());
    html.add("<span class='sign' aria-hidden='true'>{}</span>", headline.look().sign());
    html.add("<div><h2 id='{}'><span class='word'>{}:</span> ", id, headline.word());
    html.add(
        "<span class='subject'>{} <bdi>{}</bdi></span></h2>", headline.subject(), headline.name());
    html.add("<p class='sentence'><bdi>{}</bdi>.</p>", headline.sentence());
    html.add(
        "<p class='muted'>Began {}; from <bdi>{}</bdi></p></div></div>\n",
        headline.start(),
        part.source);
    part.chapter.write(html, id);
    html.add("</article>\n");
  }

  /** Returns the report as Markdown, as GitHub renders it. */
  public String markdown() {
    Markdown text = new Markdown();
    for (Part part : parts) {
      Headline headline = part.chapter.headline();
      text.heading(
          headline.look().sign()
              + " "
              + headline.word()
              + ": "
              + headline.subject()
              + " "
              + Markdown.code(headline.name()));
      text.paragraph("**" + Markdown.text(headline.sentence()) + "**");
      part.chapter.write(text);
      text.paragraph("Began " + headline.start() + "; from " + Markdown.code(part.source) + ".");
    }
    return text.toString();
  }
}
