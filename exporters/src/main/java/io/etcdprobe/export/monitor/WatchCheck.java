package io.etcdprobe.export.monitor;

import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.export.text.CulpritText;
import io.etcdprobe.export.text.FindingImpactText;
import io.etcdprobe.export.text.Quantity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Converts a watch report into a check result for a monitoring system. The result contains the
 * worst finding and its advice. It also contains the titles of the other findings, and member
 * metrics for graphs.
 */
record WatchCheck(WatchReport report) {

  /** The latencies that are graphed for each member, identified by their keys in the report. */
  private static final List<String> LATENCIES = List.of("put", "linearizable-read", "fsync-p99");

  CheckResult result() {
    Headline headline = Headline.of(report);
    Finding lead = headline.finding().orElse(null);
    if (lead == null) {
      String text = report.status() == Status.UNKNOWN ? unknown(headline) : healthy(headline);
      return new CheckResult(report.status(), text, text, performanceData());
    }
    String brief = headline.title() + " - " + CulpritText.detail(lead);
    String text =
        Stream.of(
                brief + ".",
                FindingImpactText.of(lead, report),
                MonitorLine.advice(lead.advice()),
                others(lead))
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(" "));
    return new CheckResult(report.status(), brief, text, performanceData());
  }

  private String healthy(Headline headline) {
    WatchReport.Cluster cluster = report.cluster();
    // The user may have limited the report to the local member. In that case, the title names only
    // this member.
    String title =
        report.known() == 1 && report.respondingCount() == 1
            ? report.members().getFirst().name() + " is healthy"
            : headline.title();
    long unseen = report.members().stream().filter(MemberReport::diskUnseen).count();
    return title
        + (cluster.leader().isEmpty()
            ? "; no leader is known"
            : "; " + cluster.leader() + " leads in term " + cluster.term())
        + (unseen == 0
            ? ""
            : "; " + Quantity.count(unseen, "disk is", "disks are") + " not visible");
  }

  /**
   * Returns the reason why the status is unknown. If no member responds, the reason is the first
   * member's error.
   */
  private String unknown(Headline headline) {
    if (report.provisional()
        || report.members().stream().anyMatch(member -> member.latency().containsKey("status"))) {
      return headline.title();
    }
    for (MemberReport member : report.members()) {
      Map<String, String> errors = member.errors();
      if (!errors.isEmpty()) {
        // A member counts as "reachable" even if only its metrics endpoint responds. Such a member
        // may still fail to serve gRPC requests.
        return member.name()
            + (member.reachable() ? " does not respond over gRPC: " : " does not respond: ")
            + errors.getOrDefault("status", errors.values().iterator().next());
      }
    }
    return headline.title();
  }

  private String others(Finding lead) {
    String others =
        report.findings().stream()
            .filter(finding -> finding.severity() != Severity.INFO && !finding.equals(lead))
            .map(finding -> Headline.title(finding) + " (" + finding.severity().key() + ")")
            .collect(Collectors.joining(", "));
    return others.isEmpty() ? "" : "Also " + others;
  }

  private List<PerformanceData> performanceData() {
    List<PerformanceData> performanceData = new ArrayList<>();
    performanceData.add(PerformanceData.number("critical", count(Severity.CRITICAL)));
    performanceData.add(PerformanceData.number("warning", count(Severity.WARNING)));
    performanceData.add(
        PerformanceData.number(
            "term", report.cluster().term() == 0 ? Double.NaN : report.cluster().term()));
    performanceData.add(PerformanceData.number("leader_changes", report.cluster().leaderChanges()));
    report.members().stream()
        .sorted(Comparator.comparing(MemberReport::name))
        .forEach(member -> {
          for (String source : LATENCIES) {
            Long nanos = member.latency().get(source);
            performanceData.add(
                PerformanceData.time(
                    member.name() + "_" + source.replace('-', '_'),
                    nanos == null ? Double.NaN : nanos));
          }
        });
    return performanceData;
  }

  private long count(Severity severity) {
    return report.findings().stream().filter(finding -> finding.severity() == severity).count();
  }
}
