package io.etcdprobe.export.prometheus;

import io.etcdprobe.core.alert.Problem;
import io.etcdprobe.core.common.installation.Installation;
import io.etcdprobe.core.common.latency.ValueText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.risk.MemberRisk;
import io.etcdprobe.core.risk.RiskReport;
import io.etcdprobe.export.text.StepText;
import io.etcdprobe.export.text.risk.RiskRow;
import io.etcdprobe.export.text.risk.RiskSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Exports the ranking, and a problem for each member at risk. Each new text is a new series in
 * Prometheus, so a text is kept for an hour unless the concern changes. Thread-safe.
 */
final class RiskSeries {

  private static final Duration OLDEST_TEXT = Duration.ofHours(1);

  /**
   * A member at risk, as it was when its text was last renewed.
   *
   * @param since when this sidecar first found it at risk
   */
  private record Ticket(Instant since, MemberRisk member, RiskReport ranking) {}

  private Map<String, Ticket> tickets = Map.of();
  private @Nullable RiskReport latest;
  private Installation installation = Installation.UNKNOWN;

  synchronized void update(RiskReport ranking, Installation installed) {
    Map<String, Ticket> next = new HashMap<>();
    for (MemberRisk member : ranking.atRisk()) {
      Ticket kept =
          tickets.getOrDefault(member.name(), new Ticket(ranking.time(), member, ranking));
      boolean fresh =
          kept.member.concern() == member.concern()
              && kept.ranking.time().plus(OLDEST_TEXT).isAfter(ranking.time());
      next.put(member.name(), fresh ? kept : new Ticket(kept.since, member, ranking));
    }
    tickets = next;
    latest = ranking;
    installation = installed;
  }

  synchronized void put(MetricFamilies families, String clusterId) {
    if (latest == null || clusterId.isEmpty()) {
      return;
    }
    for (MemberRisk member : latest.members()) {
      MemberRisk.Recurring stalls = member.stalls();
      if (member.status() != Status.UNKNOWN) {
        families.put(
            MetricCatalog.MEMBER_RISK,
            stalls == null ? 0 : stalls.electionsPerDay(),
            LabelText.of(member.name()),
            member.concern() == null ? "none" : member.concern().key());
      }
    }
    for (Ticket ticket : tickets.values()) {
      families.put(
          MetricCatalog.PROBLEM,
          Math.max(0, Duration.between(ticket.since, latest.time()).toSeconds()),
          clusterId,
          Problem.Kind.AT_RISK.key(),
          LabelText.of(ticket.member.name()),
          "",
          OneLine.brief(new RiskSummary(ticket.ranking).atRisk(ticket.member)),
          LabelText.lines(evidence(ticket)),
          LabelText.lines(next(ticket.member)),
          "etcdatrisk");
    }
  }

  private static String evidence(Ticket ticket) {
    List<String> remarks = new RiskRow(ticket.member, ticket.ranking).remarks();
    return OneLine.of(
        "As of %s: %s%s"
            .formatted(
                ValueText.time(ticket.ranking.time()),
                new RiskSummary(ticket.ranking).data(),
                remarks.isEmpty() ? "" : " Also seen: " + String.join("; ", remarks) + "."));
  }

  private String next(MemberRisk member) {
    Step step =
        Step.run("See the ranking, and what to do", "sudo etcd-probe risk").on(member.name());
    return OneLine.of(StepText.line(installation.fit(List.of(step))));
  }
}
