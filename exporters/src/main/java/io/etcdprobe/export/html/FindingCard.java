package io.etcdprobe.export.html;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.finding.Evidence;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.export.text.Quantity;
import java.util.Locale;

/** The view model of one finding in {@code watch/findings.jte}. */
public record FindingCard(Finding finding) {

  private static final double LARGEST_PLAIN = 1e15;

  /** Returns the style of the finding's severity. */
  public StatusStyle look() {
    return StatusStyle.of(finding.severity());
  }

  /** Returns the title, which names the finding's member and cause. */
  public String title() {
    return Headline.title(finding);
  }

  /**
   * Returns the ID of the finding's HTML element. The ID stays the same for as long as the finding
   * is reported.
   */
  public String id() {
    return finding.cause().key() + "-" + Integer.toHexString(finding.member().hashCode());
  }

  /** Returns the relative URL of the cause's runbook entry. */
  public String runbook() {
    return "runbook#" + finding.cause().key();
  }

  /**
   * Returns the display name of a measurement that is shown as evidence for the finding. The name
   * is the measurement's key without a unit suffix such as {@code _seconds}. The unit is shown with
   * the value instead.
   */
  public static String name(Evidence evidence) {
    return evidence.key().replaceFirst("_(seconds|bytes|ratio)$", "").replace('_', ' ');
  }

  /**
   * Formats a measurement that is shown as evidence for the finding. The end of the measurement's
   * key, such as {@code _seconds}, determines the unit.
   */
  public static String value(Evidence evidence) {
    double value = evidence.value();
    if (!Double.isFinite(value)) {
      return "unknown";
    }
    if (evidence.key().endsWith("_seconds") && value >= 0) {
      return LatencyText.of(value * 1e9);
    }
    if (evidence.key().endsWith("_bytes") && value >= 0) {
      return Quantity.bytes((long) value);
    }
    if (evidence.key().endsWith("_ratio")) {
      return Quantity.percent(value);
    }
    if (value == Math.rint(value) && Math.abs(value) < LARGEST_PLAIN) {
      return Formats.grouped((long) value);
    }
    return Math.abs(value) < LARGEST_PLAIN
        ? LatencyText.significant(value)
        : String.format(Locale.ROOT, "%.3g", value);
  }
}
