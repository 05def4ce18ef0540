package io.etcdprobe.export.html;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.watch.heatmap.FindingTimes;
import io.etcdprobe.core.watch.heatmap.Heatmap;
import java.util.List;

/** What the colours, lines and numbers of a heat map mean, and what was measured. */
final class HeatmapLegend {

  /** Findings that are listed; the rest is counted. */
  private static final int MOST_FINDINGS = 8;

  private final Html html;
  private final Heatmap map;

  HeatmapLegend(Html html, Heatmap map) {
    this.html = html;
    this.map = map;
  }

  void render(List<FindingTimes> findings) {
    if (!findings.isEmpty()) {
      html.add("<ol class='marks'>");
      findings.stream().limit(MOST_FINDINGS).forEach(this::finding);
      html.add("</ol>");
    }
    if (findings.size() > MOST_FINDINGS) {
      html.add("<p>and {} more findings</p>", findings.size() - MOST_FINDINGS);
    }
    html.add(
        "<figcaption><ul class='key'><li><i class='s0'></i><i class='s1'></i><i class='s2'></i>"
            + "<i class='s3'></i> Share of the fdatasyncs of {} min: below 1 %, 10 %, 50 %, and"
            + " above</li>",
        map.interval().toMinutes());
    html.add(
        "<li><i class='late'></i> Longer than the heartbeat interval H, {}: a heartbeat can be"
            + " late</li>",
        LatencyText.of(map.timing().heartbeatNanos()));
    html.add(
        "<li><i class='risk'></i> Longer than (E-1)H, {}: a leader can be lost</li>",
        LatencyText.of(map.timing().leadershipAtRiskNanos()));
    html.add("<li><i class='gap'></i> Nothing measured</li></ul><p>");
    String directory = map.directory();
    if (directory == null) {
      html.add(
          "These are the fdatasyncs of etcd's WAL, from the metrics of all members. The metrics do"
              + " not resolve less than 1 ms.");
    } else {
      html.add("These are etcd-probe's own fdatasyncs in <code><bdi>{}</bdi></code>", directory);
      html.add(", not those of etcd.");
    }
    html.add(" Times are UTC.</p></figcaption>");
  }

  private void finding(FindingTimes finding) {
    html.add(
        "<li class='{}'><span><bdi>{}</bdi>: {}</span> {}</li>",
        StatusStyle.of(finding.severity()).style(),
        finding.member(),
        finding.cause().text(),
        finding.text());
  }
}
