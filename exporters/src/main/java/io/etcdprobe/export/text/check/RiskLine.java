package io.etcdprobe.export.text.check;

import io.etcdprobe.core.check.CheckReport;
import io.etcdprobe.core.check.CheckReport.Item;
import io.etcdprobe.core.check.PastReport;
import io.etcdprobe.core.check.Topic;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.risk.Measurements;
import io.etcdprobe.core.risk.MemberRisk;
import io.etcdprobe.core.risk.RiskReport;
import io.etcdprobe.core.risk.RiskSteps;
import io.etcdprobe.export.text.risk.RiskRow;
import io.etcdprobe.export.text.risk.RiskSummary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** What {@code check} says about the ranking of the members. */
public record RiskLine(RiskReport ranking) {

  /**
   * Returns a result with one more row, unless there is too little data. If nothing else is wrong,
   * the first of its members at risk also gives the headline and the steps.
   */
  public CheckReport addTo(CheckReport report) {
    PastReport past = Objects.requireNonNull(report.earlier());
    List<MemberRisk> atRisk =
        ranking.atRisk().stream()
            .filter(each -> past.risks().contains(new PastReport.Risk(each.name())))
            .toList();
    if (atRisk.isEmpty()) {
      return report.withRows(withoutWarning().stream().toList());
    }
    MemberRisk first = atRisk.getFirst();
    String title = new RiskSummary(ranking).atRisk(first);
    boolean leads = report.lead() == CheckReport.Lead.RISK;
    List<String> parts = new ArrayList<>(List.of(leads ? first.name() + " is at risk" : title));
    parts.addAll(leads ? new RiskRow(first, ranking).remarks() : List.of());
    if (atRisk.size() > 1 && !ranking.sharedStorage()) {
      parts.add(
          "also at risk: " + WordList.of(atRisk.stream().skip(1).map(MemberRisk::name).toList()));
    }
    CheckReport shown =
        report.withRows(List.of(new Item(Topic.RISK, Status.WARNING, String.join("; ", parts))));
    return !leads
        ? shown
        : shown.withLead(
            title + (past.present() == Status.OK ? "" : ". " + report.headline()),
            first.concern() == MemberRisk.Concern.LONG_STALLS
                ? "A leader that stalls for about the election timeout loses the leadership, and"
                    + " writes wait meanwhile."
                : "",
            Step.concat(
                RiskSteps.fix(first, ranking.sharedStorage()),
                List.of(Step.run("See the ranking and the trend", "sudo etcd-probe risk"))));
  }

  /**
   * Counters give a row without a status, because their stalls may be long over. Other rows have
   * each member's counts, so it only says what they show together.
   */
  private Optional<Item> withoutWarning() {
    if (ranking.source() == Measurements.Source.COUNTERS) {
      return Optional.of(
              new Item(
                  Topic.RISK,
                  null,
                  "no history, but the disks of all members have stalled or been slow since their"
                      + " start, which suggests shared storage"))
          .filter(_ -> ranking.sharedStorage() && ranking.status() == Status.WARNING);
    }
    return ranking.members().stream()
        .filter(_ -> ranking.status() == Status.OK)
        .map(MemberRisk::watched)
        .min(Comparator.naturalOrder())
        .map(watched ->
            new Item(
                Topic.RISK,
                Status.OK,
                "no member is at risk, from " + LatencyText.span(watched) + " of history"));
  }
}
