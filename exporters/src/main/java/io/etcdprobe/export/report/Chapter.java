package io.etcdprobe.export.report;

/**
 * Renders one result within a report. The report renders the headline, and the chapter renders
 * everything else, in both HTML and Markdown.
 */
public interface Chapter {

  Headline headline();

  /**
   * Returns the name of the template that renders the HTML after the headline. The template's
   * parameters are {@code chapter} and {@code id}, a prefix that makes its element IDs unique. Its
   * headings start at {@code h3}.
   */
  String template();

  /** Writes the content after the headline as Markdown, short enough to paste into a ticket. */
  void write(Markdown text);
}
