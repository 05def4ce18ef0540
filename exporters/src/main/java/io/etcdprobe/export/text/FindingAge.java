package io.etcdprobe.export.text;

import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.OngoingIncident;
import io.etcdprobe.core.finding.WatchReport;
import java.time.Duration;

/** Gives the age that is shown with a finding. */
public final class FindingAge {

  private FindingAge() {}

  /**
   * Returns the age of the incident that a finding of the report stands for, or else the finding's
   * own. A rule confirms its finding only some seconds after the incident began.
   */
  public static Duration of(Finding finding, WatchReport report) {
    return Duration.between(
        report.incidents().stream()
            .filter(each -> standsFor(finding, each, report))
            .map(OngoingIncident::since)
            .findFirst()
            .orElse(finding.since()),
        report.time());
  }

  /** The member's first finding stands for an incident without a cause. It states the harm. */
  private static boolean standsFor(Finding finding, OngoingIncident incident, WatchReport report) {
    return report.findings().stream()
        .filter(each -> each.member().equals(incident.member()))
        .filter(each -> incident.cause() == null || each.cause() == incident.cause())
        .limit(1)
        .anyMatch(finding::isSameAs);
  }
}
