package io.etcdprobe.export.html;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.watch.heatmap.Heatmap;
import io.etcdprobe.core.watch.history.ClusterHistory;
import io.etcdprobe.core.watch.sidecar.SidecarReport;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The view model of {@code watch/status.jte}, the sidecar's status page. The page refreshes itself.
 *
 * @param report the latest report, or null before the first report
 * @param heatmap the fdatasync latencies of the last 24 hours, or null before the first report
 * @param history the latencies of the last few minutes
 * @param week the incidents and risks of the last week, or null before the first report
 * @param now the current time, used to compute the report's age
 * @param links the names of other pages, keyed by relative URL
 * @param peers the URLs of the other sidecars' status pages, keyed by member name
 */
public record StatusPage(
    @Nullable SidecarReport report,
    @Nullable Heatmap heatmap,
    ClusterHistory history,
    @Nullable Week week,
    Instant now,
    Map<String, String> links,
    Map<String, String> peers) {

  /** The interval at which the browser refreshes the page, in seconds. */
  public static final int REFRESH_SECONDS = 5;

  /**
   * The script that updates a page without a full reload. The page must contain exactly this text,
   * because the Content-Security-Policy lists the script's hash.
   */
  public static final String SCRIPT = StyleSheet.read(StatusPage.class, "refresh.js");

  /** A report that is older than this counts as stale. */
  private static final Duration STALE = Duration.ofSeconds(15);

  /** The page's CSS. */
  public static final StyleSheet STYLE = StyleSheet.live("status.css");

  /**
   * The {@code Content-Security-Policy} that the page must be served with. The policy lists the
   * hashes of the page's style sheet and script. It also allows the icon and requests to the page's
   * own server.
   */
  public static final String CONTENT_SECURITY_POLICY = STYLE.livePolicy();

  /** Renders the page. */
  public String render() {
    return Templates.render("watch/status.jte", this);
  }

  /** Returns the style of the cluster's status. */
  public StatusStyle look() {
    return StatusStyle.of(report == null ? Status.UNKNOWN : report.watch().status());
  }

  /** Returns the local member's name, or an empty string if it is unknown. */
  public String member() {
    return report == null ? "" : report.member();
  }

  /** Returns the title for the browser's tab. */
  public String title() {
    return look().word()
        + ": "
        + (report == null ? "Waiting for the first report" : Headline.of(report.watch()).title());
  }

  /** Returns the report's age, or zero if there is no report. */
  public Duration age() {
    return report == null ? Duration.ZERO : Duration.between(report.watch().time(), now);
  }

  /** Returns whether the report is too old to be current. */
  public boolean stale() {
    return age().compareTo(STALE) > 0;
  }
}
