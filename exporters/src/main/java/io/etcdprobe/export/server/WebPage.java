package io.etcdprobe.export.server;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The pages, in the order of the table in {@code docs/reference/listener.md}. */
enum WebPage {
  /** For people. */
  START("/", null),
  /** What to do about each finding and alert. */
  RUNBOOK("/runbook", "Runbook"),

  /** For Prometheus. */
  METRICS("/metrics", "Metrics"),
  /** Everything, for programs. */
  STATUS("/api/v1/status", "Status as JSON"),
  /** Findings, for programs. */
  FINDINGS("/api/v1/findings", "Findings as JSON"),
  /** The fdatasyncs of the last day, for programs. */
  HEATMAP("/api/v1/heatmap", "Heat map as JSON"),
  /** Whether the process is alive. */
  HEALTHY("/-/healthy", null),
  /** Whether there is a first report. */
  READY("/-/ready", null);

  private final String path;
  private final @Nullable String link;

  /**
   * @param link the name of the link on the page for people, or null if there is no link
   */
  WebPage(String path, @Nullable String link) {
    this.path = path;
    this.link = link;
  }

  String path() {
    return path;
  }

  /** The page at a path, or null if there is none. */
  static @Nullable WebPage at(@Nullable String path) {
    for (WebPage page : values()) {
      if (page.path.equals(path)) {
        return page;
      }
    }
    return null;
  }

  /** The links of the page for people: names by addresses, relative to that page. */
  static Map<String, String> links() {
    Map<String, String> links = new LinkedHashMap<>();
    for (WebPage page : values()) {
      if (page.link != null) {
        links.put(page.path.substring(1), page.link);
      }
    }
    return links;
  }
}
