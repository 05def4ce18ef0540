package io.etcdprobe.export.report;

import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.core.disk.DiskReport;
import io.etcdprobe.export.html.Html;
import io.etcdprobe.export.text.Quantity;
import java.util.List;

/** The figures behind the pictures, a row for each part of the way to disk. */
final class PhaseTable {

  private static final double[] QUANTILES = {0.5, 0.99, 0.999};
  private static final String TOO_FEW = "\u2013";

  private PhaseTable() {}

  static void render(Html html, DiskReport report) {
    html.add(
        "<table class='figures phases'><caption>In figures; {} where there are too few samples to"
            + " estimate it</caption><thead><tr><td></td>",
        TOO_FEW);
    for (String title : List.of("50 %", "99 %", "99.9 %", "Longest")) {
      html.add("<th scope='col' class='number'>{}</th>", title);
    }
    html.add("</tr></thead><tbody>");
    for (Phase phase : Phase.values()) {
      LatencyProfile profile = report.latency(phase);
      if (!profile.isEmpty()) {
        row(html, name(phase), profile);
      }
    }
    html.add("</tbody></table>\n");
  }

  private static void row(Html html, String name, LatencyProfile profile) {
    String times = Quantity.count(profile.count(), "time", "times");
    html.add("<tr><th scope='row'>{}<span class='under'>{}</span></th>", name, times);
    for (double quantile : QUANTILES) {
      html.add(
          "<td class='number'>{}</td>",
          PercentilePicture.carry(profile.count(), quantile)
              ? LatencyText.of(profile.quantileNanos(quantile))
              : TOO_FEW);
    }
    html.add("<td class='number'>{}</td></tr>", LatencyText.of(profile.maxNanos()));
  }

  private static String name(Phase phase) {
    return switch (phase) {
      case WRITE -> "write";
      case WAL_FSYNC -> "fdatasync";
      case WAL_FSYNC_RESPONSE -> "whole proposal";
      case SEGMENT_CUT -> "segment cut";
      case BACKEND_COMMIT -> "database commit";
    };
  }
}
