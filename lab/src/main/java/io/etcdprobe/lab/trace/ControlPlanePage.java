package io.etcdprobe.lab.trace;

import io.etcdprobe.lab.score.ClientImpact;
import io.etcdprobe.lab.score.ImpactVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Generates {@code control-plane.md}, which compares findings and alerts with the impact on
 * Kubernetes clients.
 */
final class ControlPlanePage {

  private static final String HEAD =
      """
      # Findings and their impact on Kubernetes

      `lab/run replay --rewrite` generates this page from the traces in [traces/](traces), and a test
      checks that its score is current. It includes every [kept run](scenarios.md#results) on [a real control plane](scenarios.md#a-kubernetes-control-plane).

      A run has **damage** if a controller lost its lease, or if more than 5% of the writes sent during the
      fault failed. A critical finding with the right cause is then **due** before the first lost lease or failed
      write, or within 3s if the damage came sooner. The right causes are the `must` lines of the ground truth.

      """;

  /** The head of the table of runs, which follows the score. */
  static final String TABLE =
      """

      Times are seconds since the fault began. Writes are those sent during the fault, and reads those of the
      whole run. A LIST that misses an acknowledged write counts as failed.

      The last column has the alerts of the etcd mixin. **A pending alert notifies nobody.** It fires only after
      its `for` time, which is 1 to 20 minutes, so a short fault can make it pending at most. A negative
      time means that it was pending before the fault.

      | run | failed writes | longest write | failed reads | leases lost | first warning | first right critical | criterion | mistakes | etcd mixin |
      |---|---|---:|---|---|---|---|---|---|---|
      """;

  private ControlPlanePage() {}

  /** Returns the page as Markdown. Skips runs that had no Kubernetes control plane. */
  static String of(List<Outcome> outcomes) {
    StringBuilder rows = new StringBuilder();
    List<ImpactVerdict> verdicts = new ArrayList<>();
    for (Outcome outcome : outcomes) {
      if (outcome.verdict() != null) {
        verdicts.add(outcome.verdict());
        rows.append(row(outcome, outcome.verdict()));
      }
    }
    return HEAD + summary(verdicts) + TABLE + rows;
  }

  private static String summary(List<ImpactVerdict> verdicts) {
    List<ImpactVerdict> damaged =
        verdicts.stream().filter(each -> each.dueAfterNanos().isPresent()).toList();
    return """
    | | runs |
    |---|---:|
    | recorded | %d |
    | with damage | %d |
    | with damage, and etcd-probe was critical in time | %d |
    | with damage, and etcd-probe was **late or missed it** | %d |
    | with damage, and Prometheus evaluated the mixin | %d |
    | with damage, and an alert became pending after the fault began | %d |
    | with damage, and an alert fired | %d |
    """
        .formatted(
            verdicts.size(),
            damaged.size(),
            count(damaged, each -> !each.missed()),
            count(damaged, ImpactVerdict::missed),
            count(damaged, each -> each.impact().alerts() != null),
            count(damaged, each -> alerted(each.impact(), "pending")),
            count(damaged, each -> alerted(each.impact(), "firing")));
  }

  private static long count(List<ImpactVerdict> verdicts, Predicate<ImpactVerdict> wanted) {
    return verdicts.stream().filter(wanted).count();
  }

  private static boolean alerted(ClientImpact impact, String state) {
    return impact.alerts() != null
        && impact.alerts().stream()
            .anyMatch(
                alert -> alert.state().equals(state) && alert.atNanos() >= impact.faultFromNanos());
  }

  private static String row(Outcome outcome, ImpactVerdict verdict) {
    ClientImpact impact = verdict.impact();
    return "| "
        + String.join(
            " | ",
            "[%s](traces/%s.txt)"
                .formatted(outcome.name().replaceFirst("^kubernetes-", ""), outcome.name()),
            failed(impact, impact.writesInFault()),
            GroundTruth.seconds(impact.writesInFault().longestNanos()) + "s",
            failed(impact, impact.reads()),
            impact.lostLeases().stream()
                .map(lost -> since(impact, lost.atNanos()) + " " + lost.controller())
                .collect(Collectors.joining("<br>")),
            timedFinding(impact, verdict.warning()),
            timedFinding(impact, verdict.critical()),
            criterion(verdict),
            String.join("<br>", outcome.mistakes()),
            alerts(impact))
        + " |\n";
  }

  private static String failed(ClientImpact impact, ClientImpact.Requests requests) {
    return requests.failed()
        + " of "
        + requests.sent()
        + (requests.firstFailure() == null
            ? ""
            : ", from " + since(impact, requests.firstFailure().failedNanos()));
  }

  private static String timedFinding(
      ClientImpact impact, ImpactVerdict.@Nullable Said timedFinding) {
    return timedFinding == null
        ? "none"
        : String.join(
            " ",
            since(impact, timedFinding.atNanos()),
            timedFinding.finding().member(),
            timedFinding.finding().cause());
  }

  private static String criterion(ImpactVerdict verdict) {
    OptionalLong due = verdict.dueAfterNanos();
    return due.isEmpty()
        ? "no damage"
        : "%s, due at %ss"
            .formatted(
                verdict.missed() ? "**MISSED**" : "met", GroundTruth.seconds(due.getAsLong()));
  }

  private static String alerts(ClientImpact impact) {
    if (impact.alerts() == null) {
      return "not evaluated";
    }
    return impact.alerts().isEmpty()
        ? "none"
        : impact.alerts().stream()
            .map(alert ->
                "%s %s %s (%s)"
                    .formatted(
                        since(impact, alert.atNanos()),
                        alert.state(),
                        alert.name(),
                        alert.severity()))
            .collect(Collectors.joining("<br>"));
  }

  private static String since(ClientImpact impact, long nanos) {
    return GroundTruth.seconds(nanos - impact.faultFromNanos()) + "s";
  }
}
