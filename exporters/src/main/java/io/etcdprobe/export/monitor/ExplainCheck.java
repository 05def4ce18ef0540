package io.etcdprobe.export.monitor;

import io.etcdprobe.core.explain.Explanation;
import io.etcdprobe.core.explain.Explanation.Blame;
import io.etcdprobe.core.explain.Incident;
import io.etcdprobe.export.text.Quantity;
import io.etcdprobe.export.text.explain.IncidentSummary;
import java.util.List;

/**
 * Converts an explanation of past incidents into a check result for a monitoring system. The result
 * names the member that caused the most incidents. It also contains the number of incidents and of
 * elections.
 */
final class ExplainCheck {

  private ExplainCheck() {}

  static CheckResult of(Explanation explanation) {
    List<Incident> incidents = explanation.incidents();
    String text =
        switch (explanation.status()) {
          case UNKNOWN, QUIET, OPEN -> IncidentSummary.of(explanation);
          case EXPLAINED -> blame(explanation.blames().getFirst(), incidents.size());
        };
    return new CheckResult(
        IncidentSummary.status(explanation),
        text,
        text,
        List.of(
            PerformanceData.number(
                "incidents",
                explanation.status() == Explanation.Conclusion.UNKNOWN
                    ? Double.NaN
                    : incidents.size()),
            PerformanceData.number("elections", elections(explanation))));
  }

  /**
   * Returns the number of elections. Returns NaN if the number cannot be known from the analyzed
   * logs and metrics.
   */
  private static double elections(Explanation explanation) {
    return explanation.electionsKnown() && explanation.status() != Explanation.Conclusion.UNKNOWN
        ? explanation.incidents().stream().mapToLong(Incident::elections).sum()
        : Double.NaN;
  }

  private static String blame(Blame blame, int incidents) {
    return blame.member()
        + " caused "
        + blame.incidents()
        + " of "
        + Quantity.count(incidents, "incident", "incidents")
        + ": "
        + blame.why()
        + " "
        + IncidentSummary.confidence(blame.confidence());
  }
}
