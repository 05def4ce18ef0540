package io.etcdprobe.export.html;

import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.watch.history.ClusterHistory;

/**
 * The view model of {@code watch/recording.jte}, the status page of a replayed trace.
 *
 * @param description a description of the recording, in full sentences
 * @param history the latencies up to the time of the report
 */
public record RecordingPage(String description, WatchReport report, ClusterHistory history) {

  /** Renders the page, which must be served with {@link StatusPage#CONTENT_SECURITY_POLICY}. */
  public String render() {
    return Templates.render("watch/recording.jte", this);
  }

  /** Returns the style of the cluster's status. */
  public StatusStyle look() {
    return StatusStyle.of(report.status());
  }

  /** Returns the title for the browser's tab. */
  public String title() {
    return "Recording: " + Headline.of(report).title();
  }
}
