package io.etcdprobe.cli.report;

import io.etcdprobe.export.report.Report;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/** The format of a report. The constant names are the values that the user types. */
public enum ReportFormat {
  /** An HTML page for a browser. */
  html,
  /** Markdown text for a ticket. */
  markdown;

  /** Returns the format that matches a file's extension, ignoring case. */
  public static Optional<ReportFormat> of(Path file) {
    String name = file.toString().toLowerCase(Locale.ROOT);
    if (name.endsWith(".html") || name.endsWith(".htm")) {
      return Optional.of(html);
    }
    return name.endsWith(".md") || name.endsWith(".markdown")
        ? Optional.of(markdown)
        : Optional.empty();
  }

  String extension() {
    return this == html ? "html" : "md";
  }

  /** Returns the report as UTF-8. */
  public byte[] render(Report report) {
    return (this == html ? report.html() : report.markdown()).getBytes(StandardCharsets.UTF_8);
  }
}
