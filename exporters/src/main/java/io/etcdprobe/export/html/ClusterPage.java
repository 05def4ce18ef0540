package io.etcdprobe.export.html;

import io.etcdprobe.core.watch.fleet.ClusterState;
import io.etcdprobe.core.watch.heatmap.Heatmap;
import io.etcdprobe.core.watch.history.ClusterHistory;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The view model of {@code watch/cluster.jte}, the page of one cluster in a fleet.
 *
 * @param heatmap the members' fdatasync latencies over the last 24 hours, or null if the cluster is
 *     not monitored yet
 * @param history the latencies of the last few minutes
 * @param now the current time, used to compute the report's age
 */
public record ClusterPage(
    ClusterState cluster, @Nullable Heatmap heatmap, ClusterHistory history, Instant now) {

  /** The {@code Content-Security-Policy} that the page must be served with. */
  public static final String CONTENT_SECURITY_POLICY = StatusPage.CONTENT_SECURITY_POLICY;

  /** Renders the page. */
  public String render() {
    return Templates.render("watch/cluster.jte", this);
  }

  /** Returns the style of the cluster's status. */
  public StatusStyle look() {
    return StatusStyle.of(cluster.status());
  }

  /** Returns the title for the browser's tab. */
  public String title() {
    return look().word() + ": " + cluster.name() + ", " + new ClusterRow(cluster).headline();
  }
}
