package io.etcdprobe.export.report;

import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Explanation.Conclusion;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import io.etcdprobe.core.incident.evidence.SourceFacts;
import io.etcdprobe.export.html.StatusStyle;
import io.etcdprobe.export.text.Quantity;
import io.etcdprobe.export.text.explain.IncidentSummary;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** The report chapter for a result of {@code etcd-probe explain}. */
public record ExplainChapter(Explanation result) implements Chapter {

  private static final int SHOWN_INCIDENTS = 10;

  @Override
  public ResultSummary headline() {
    StatusStyle look = StatusStyle.of(result.verdict());
    TimeRange time =
        result.incidents().isEmpty() ? result.time() : result.incidents().getFirst().time();
    return new ResultSummary(
        look,
        look.word(),
        "what happened to",
        result.members().isEmpty()
            ? "etcd"
            : result.members().stream()
                .map(MemberCoverage::member)
                .collect(Collectors.joining(", ")),
        sentence(),
        Objects.requireNonNullElse(time.summary().from(), Instant.EPOCH));
  }

  private String sentence() {
    String summary = IncidentSummary.of(result);
    return result.status() == Conclusion.EXPLAINED ? summary : Sentence.capital(summary);
  }

  /** Returns the most important incidents, the leading one first. */
  public List<IncidentCard> incidents() {
    return result.incidents().stream()
        .sorted(Incident.ORDER)
        .limit(SHOWN_INCIDENTS)
        .map(incident -> new IncidentCard(result, incident))
        .toList();
  }

  @Override
  public String template() {
    return "report/explain.jte";
  }

  /**
   * Returns the names of the inputs, such as log files, that contained usable data. The names are
   * separated by commas.
   */
  public String sources() {
    return result.sources().stream()
        .filter(SourceFacts::useful)
        .map(SourceFacts::name)
        .collect(Collectors.joining(", "));
  }

  /** Returns the heading for {@link #incidents}. */
  public String incidentsHeading() {
    int all = result.incidents().size();
    return all > SHOWN_INCIDENTS
        ? "The worst " + SHOWN_INCIDENTS + " of " + all + " incidents"
        : Quantity.count(all, "incident", "incidents");
  }
}
