package io.etcdprobe.export.html;

import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.ProbeState;
import java.util.List;

/** The low-rate probe's latencies, with the limits of the cluster's timing. */
record DiskCard(Html html, DiskProbeReport probe, ElectionTiming timing) {

  void render() {
    html.add("<section aria-labelledby='disk'><h2 id='disk'>Disk</h2>\n<div class='card'>");
    state();
    if (!probe.latency().fsync().isEmpty()) {
      html.add("<div class='columns'>");
      new LatencyPicture(html).render(probe.latency().fsync(), timing);
      html.add("<div>");
      figures();
      stalls();
      html.add("</div></div>");
    }
    html.add("</div></section>\n");
  }

  private void state() {
    html.add("<p><span class='badge {}'>{}</span>", look(probe.state()).style(), word());
    if (probe.state() == ProbeState.OFF) {
      html.add(" The disk is not sampled.</p>");
    } else {
      if (!probe.directory().isEmpty()) {
        html.add(
            " A write and fdatasync in <code>{}</code> every {}.",
            probe.directory(),
            LatencyText.of(probe.intervalNanos()));
      }
      html.add("</p>");
      if (!probe.reason().isEmpty()) {
        html.add("<p class='muted'><bdi>{}</bdi></p>", probe.reason());
      }
    }
    if (probe.underWayNanos() > timing.heartbeatNanos()) {
      html.add(
          "<p class='hangs'>A sample has been under way for {}.</p>",
          LatencyText.of(probe.underWayNanos()));
    }
  }

  private String word() {
    return switch (probe.state()) {
      case STARTING -> "starting";
      case RUNNING -> "sampling";
      case BACKING_OFF -> "backing off";
      case OFF -> "off";
      case FAILED -> "failed";
    };
  }

  private static StatusStyle look(ProbeState state) {
    return switch (state) {
      case RUNNING -> StatusStyle.GOOD;
      case STARTING, OFF -> StatusStyle.UNKNOWN;
      case BACKING_OFF -> StatusStyle.WARNING;
      case FAILED -> StatusStyle.CRITICAL;
    };
  }

  private void figures() {
    html.add("<table class='figures'><caption>Last five minutes</caption><thead><tr><td></td>");
    for (String title : List.of("p50", "p99", "Longest")) {
      html.add("<th scope='col' class='number'>{}</th>", title);
    }
    html.add("</tr></thead><tbody>");
    row("fdatasync", probe.latency().fsync());
    row("write", probe.latency().write());
    html.add("</tbody></table>\n");
  }

  private void row(String name, LatencyProfile profile) {
    html.add("<tr><th scope='row'>{}</th>", name);
    for (long nanos :
        new long[] {profile.quantileNanos(0.5), profile.quantileNanos(0.99), profile.maxNanos()}) {
      html.add("<td class='number'>{}</td>", profile.isEmpty() ? "\u2013" : LatencyText.of(nanos));
    }
    html.add("</tr>");
  }

  private void stalls() {
    if (probe.lastStalls().isEmpty()) {
      html.add(
          "<p class='muted'>No stall beyond the heartbeat interval of {} since the start.</p>",
          LatencyText.of(timing.heartbeatNanos()));
    } else {
      StallTable.render(html, "Last stalls", probe.lastStalls(), timing);
    }
  }
}
