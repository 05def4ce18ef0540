package io.etcdprobe.export.report;

import gg.jte.Content;
import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.export.html.StatusStyle;
import io.etcdprobe.export.html.StyleSheet;
import io.etcdprobe.export.html.Templates;
import io.etcdprobe.export.json.ResultException;
import io.etcdprobe.export.json.ResultObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Results that are handed on to somebody who was not there: verdicts first, then what they rest on.
 *
 * <p>The HTML is one file. It loads nothing, needs no script, and its own policy forbids both.
 * Everything in it that is not ours is escaped.
 */
public final class Report {

  /** The page's CSS. */
  public static final StyleSheet STYLE = StyleSheet.of(Report.class, "report.css");

  /**
   * A result in the report.
   *
   * @param id its id in the page
   * @param source the name of its file
   */
  public record Part(String id, String source, Chapter chapter) {

    /** Returns the result's verdict. */
    public Headline headline() {
      return chapter.headline();
    }

    /** Returns the HTML after the headline. */
    public Content body() {
      return Templates.include(chapter.template(), Map.of("chapter", chapter, "id", id));
    }
  }

  private final List<Part> parts = new ArrayList<>();

  /**
   * Adds a result.
   *
   * @param source the name of its file, which often shows which machine it is about
   * @throws ResultException if a report cannot show it
   */
  public Report add(String source, ResultObject result) throws ResultException {
    parts.add(new Part("r" + (parts.size() + 1), source, Kind.read(result)));
    return this;
  }

  /** Adds the result of a check that has just run. */
  public Report add(CheckReport check) {
    parts.add(new Part("r" + (parts.size() + 1), "etcd-probe check", new CheckChapter(check)));
    return this;
  }

  /** When the latest of the results began. */
  public Instant latest() {
    return parts.stream()
        .map(part -> part.headline().start())
        .max(Comparator.naturalOrder())
        .orElse(Instant.EPOCH);
  }

  /** Returns the report as a page. */
  public String html() {
    return Templates.render("report/report.jte", this);
  }

  /** Returns the results in the order in which they were added. */
  public List<Part> parts() {
    return List.copyOf(parts);
  }

  /** Returns the title for the browser's tab. */
  public String title() {
    Headline first = parts.getFirst().headline();
    return parts.size() > 1
        ? "etcd-probe: " + parts.size() + " results"
        : first.word() + ": " + first.subject() + " " + first.name();
  }

  /** Returns the style of the icon in the browser's tab. */
  public StatusStyle look() {
    return parts.size() > 1 ? StatusStyle.INFO : parts.getFirst().headline().look();
  }

  /** Returns the report as Markdown, as GitHub renders it. */
  public String markdown() {
    Markdown text = new Markdown();
    for (Part part : parts) {
      Headline headline = part.headline();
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
      text.paragraph(
          "Data from " + headline.start() + ", source " + Markdown.code(part.source) + ".");
    }
    return text.toString();
  }
}
