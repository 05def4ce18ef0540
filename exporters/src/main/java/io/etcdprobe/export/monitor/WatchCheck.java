package io.etcdprobe.export.monitor;

import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.finding.WatchReport;
import io.etcdprobe.core.finding.WatchStatus;
import io.etcdprobe.export.text.watch.ReachabilityText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A cluster for monitoring systems: the worst finding with its advice, the names of the others, and
 * what a person would graph of the members.
 */
record WatchCheck(WatchReport report) {

  /** What is graphed of a member, by its name in the report. */
  private static final List<String> LATENCIES = List.of("put", "linearizable-read", "fsync-p99");

  CheckResult result() {
    List<Finding> wrong =
        report.findings().stream().filter(finding -> finding.severity() != Severity.INFO).toList();
    if (report.status() == WatchStatus.UNKNOWN) {
      String reason = unseen();
      return new CheckResult(report.status(), reason, reason, figures());
    }
    if (wrong.isEmpty()) {
      String healthy =
          oneOfSeveral() ? availability() + "; " + leader() : leader() + "; " + availability();
      return new CheckResult(report.status(), healthy, healthy, figures());
    }
    Finding worst = wrong.getFirst();
    return new CheckResult(
        report.status(),
        identity(worst) + ": " + worst.text(),
        identity(worst)
            + ": "
            + worst.text()
            + (worst.impact().isEmpty() ? "" : ". " + worst.impact().replaceFirst("\\.$", ""))
            + (worst.advice().isEmpty() ? "" : ". What to do: " + worst.advice())
            + others(wrong.subList(1, wrong.size())),
        figures());
  }

  /** Whether the report is about one member of a larger cluster ({@link WatchReport#of}). */
  private boolean oneOfSeveral() {
    return report.known() == 1 && report.cluster().size() > 1;
  }

  private String availability() {
    return oneOfSeveral() && report.answering() == 1
        ? report.members().getFirst().name() + " answers" + ReachabilityText.disks(report)
        : ReachabilityText.of(report);
  }

  private String leader() {
    return report.cluster().leader().isEmpty()
        ? "no leader is known"
        : report.cluster().leader() + " is the leader in term " + report.cluster().term();
  }

  /**
   * Which members do not answer, and why: the reason is on one line with the first member's name.
   */
  private String unseen() {
    if (report.members().isEmpty()) {
      return "the member has not answered yet";
    }
    if (report.members().stream().anyMatch(member -> member.latency().containsKey("status"))) {
      return report.whyUnknown() + "; " + availability();
    }
    for (MemberReport member : report.members()) {
      Map<String, String> troubles = new TreeMap<>(member.troubles());
      if (!troubles.isEmpty()) {
        // Metrics alone do not show that a member takes requests.
        return (report.answering() > 0 ? "no answer over gRPC from " : "cannot see ")
            + member.name()
            + ": "
            + troubles.getOrDefault("status", troubles.values().iterator().next())
            + "; "
            + availability();
      }
    }
    return "nothing is known yet; " + availability();
  }

  private static String others(List<Finding> others) {
    return others.isEmpty()
        ? ""
        : ". Also: "
            + others.stream()
                .map(finding -> identity(finding) + " (" + finding.severity().key() + ")")
                .collect(Collectors.joining(", "));
  }

  private static String identity(Finding finding) {
    return finding.member().equals(Finding.CLUSTER)
        ? finding.cause().text()
        : finding.member() + " " + finding.cause().text();
  }

  private List<PerformanceData> figures() {
    List<PerformanceData> figures = new ArrayList<>();
    figures.add(PerformanceData.number("critical", count(Severity.CRITICAL)));
    figures.add(PerformanceData.number("warning", count(Severity.WARNING)));
    figures.add(
        PerformanceData.number(
            "term", report.cluster().term() == 0 ? Double.NaN : report.cluster().term()));
    figures.add(PerformanceData.number("leader_changes", report.cluster().leaderChanges()));
    report.members().stream()
        .sorted(Comparator.comparing(MemberReport::name))
        .forEach(member -> {
          for (String source : LATENCIES) {
            Long nanos = member.latency().get(source);
            figures.add(
                PerformanceData.time(
                    member.name() + "_" + source.replace('-', '_'),
                    nanos == null ? Double.NaN : nanos));
          }
        });
    return figures;
  }

  private long count(Severity severity) {
    return report.findings().stream().filter(finding -> finding.severity() == severity).count();
  }
}
