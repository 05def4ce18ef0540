package io.etcdprobe.cli.report;

import io.etcdprobe.export.report.Report;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;

/** The format of a report. The names are what the user types. */
public enum ReportFormat {
  /** A page for a browser. */
  html,
  /** A text for a ticket. */
  markdown;

  /** Returns the format that a file's extension names, in any case. */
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
