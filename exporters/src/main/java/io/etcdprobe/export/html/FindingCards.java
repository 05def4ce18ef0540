package io.etcdprobe.export.html;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.finding.WatchStatus;
import io.etcdprobe.export.text.Quantity;
import java.time.Duration;
import java.util.Locale;

/** The findings, worst first: start, evidence and advice. */
final class FindingCards {

  private static final double LARGEST_PLAIN = 1e15;

  private FindingCards() {}

  static void render(Html html, WatchReport watch) {
    html.add("<section aria-labelledby='findings'><h2 id='findings'>Findings</h2>\n");
    if (watch.findings().isEmpty()) {
      html.add(
          "<p class='card quiet'>{}</p>",
          watch.status() == WatchStatus.UNKNOWN
              ? "Unknown: " + watch.whyUnknown() + "."
              : "Nothing is wrong.");
    }
    watch.findings().forEach(finding -> card(html, finding, watch));
    html.add("</section>\n");
  }

  private static void card(Html html, Finding finding, WatchReport watch) {
    StatusStyle look = StatusStyle.of(finding.severity());
    html.add(
        "<article class='card finding {}'><h3><span class='badge'>{}</span> <bdi>{}</bdi>: {}</h3>",
        look.style(),
        look.word(),
        finding.member(),
        finding.cause().text());
    html.add("<p><bdi>{}</bdi></p>", finding.text());
    if (!finding.advice().isEmpty()) {
      html.add("<p class='advice'><strong>What to do: </strong>");
      html.add("<bdi>{}</bdi></p>", finding.advice());
    }
    Duration age = Duration.between(finding.since(), watch.time());
    html.add("<p class='muted'>For {}, since {}</p>", Quantity.span(age), finding.since());
    if (!finding.evidence().isEmpty()) {
      html.add("<dl class='evidence'>");
      for (Evidence figure : finding.evidence()) {
        html.add("<div><dt><bdi>{}</bdi></dt><dd><b>{}</b>", name(figure), value(figure));
        html.add("<span class='under'><bdi>{}</bdi></span></dd></div>", figure.source());
      }
      html.add("</dl>");
    }
    html.add("</article>\n");
  }

  /** The figure's key without the unit; the unit is printed after the number. */
  private static String name(Evidence figure) {
    return figure.key().replaceFirst("_(seconds|bytes|ratio)$", "").replace('_', ' ');
  }

  private static String value(Evidence figure) {
    double value = figure.value();
    if (!Double.isFinite(value)) {
      return "unknown";
    }
    if (figure.key().endsWith("_seconds") && value >= 0) {
      return LatencyText.of(value * 1e9);
    }
    if (figure.key().endsWith("_bytes") && value >= 0) {
      return Quantity.bytes((long) value);
    }
    if (figure.key().endsWith("_ratio")) {
      return Quantity.percent(value);
    }
    if (value == Math.rint(value) && Math.abs(value) < LARGEST_PLAIN) {
      return MachineCards.grouped((long) value);
    }
    return Math.abs(value) < LARGEST_PLAIN
        ? LatencyText.significant(value)
        : String.format(Locale.ROOT, "%.3g", value);
  }
}
