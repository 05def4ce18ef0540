package io.etcdprobe.export.server;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The HTTP endpoints, in the same order as the table in {@code docs/reference/listener.md}. */
enum WebPage {
  /** The HTML status page. */
  START("/", null),
  /** The runbook, which explains how to handle each finding and alert. */
  RUNBOOK("/runbook", "Runbook"),

  /** The Prometheus metrics. */
  METRICS("/metrics", "Metrics"),
  /** The full status as JSON. */
  STATUS("/api/v1/status", "Status as JSON"),
  /** The current findings as JSON. */
  FINDINGS("/api/v1/findings", "Findings as JSON"),
  /** The fdatasync heat map of the last 24 hours as JSON. */
  HEATMAP("/api/v1/heatmap", "Heat map as JSON"),
  /** The incidents and latencies of the last week as JSON. */
  HISTORY("/api/v1/history", "History as JSON"),
  /** The status and the open problems as JSON, with nothing that the metrics don't have. */
  SUMMARY("/api/v1/summary", null),
  /** The liveness check, which succeeds while the process is running. */
  HEALTHY("/-/healthy", null),
  /** The readiness check, which succeeds once the first report exists. */
  READY("/-/ready", null);

  private final String path;
  private final @Nullable String link;

  /**
   * Defines an endpoint.
   *
   * @param link the text of the link on the status page, or null if the status page does not link
   *     to this endpoint
   */
  WebPage(String path, @Nullable String link) {
    this.path = path;
    this.link = link;
  }

  String path() {
    return path;
  }

  /** Returns the endpoint with the given path, or null if there is none. */
  static @Nullable WebPage at(@Nullable String path) {
    for (WebPage page : values()) {
      if (page.path.equals(path)) {
        return page;
      }
    }
    return null;
  }

  /** Returns the links for the status page, as a map from relative URL to link text. */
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
