package io.etcdprobe.export.html;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.watch.sidecar.SidecarSummary;
import org.jspecify.annotations.Nullable;

/**
 * The view model of {@code watch/summary.jte}, the status page for a remote reader without a login.
 *
 * @param summary the latest summary, or null before the first report
 * @param port the port of the sidecar's pages
 */
public record SummaryPage(@Nullable SidecarSummary summary, int port) {

  /** Renders the page. */
  public String render() {
    return Templates.render("watch/summary.jte", this);
  }

  /** Returns the style of the cluster's status. */
  public StatusStyle look() {
    return StatusStyle.of(summary == null ? Status.UNKNOWN : summary.status());
  }

  /** Returns the reason for the status. */
  public String headline() {
    return summary == null ? "Waiting for the first report" : summary.headline();
  }
}
