package io.etcdprobe.export.report;

import io.etcdprobe.core.explain.Explanation;
import io.etcdprobe.core.explain.Explanation.Status;
import io.etcdprobe.core.explain.Incident;
import io.etcdprobe.core.explain.Incident.Culprit;
import io.etcdprobe.core.explain.event.Event;
import io.etcdprobe.core.explain.event.TimeRange;
import io.etcdprobe.core.explain.evidence.MemberCoverage;
import io.etcdprobe.core.explain.evidence.SourceFacts;
import io.etcdprobe.export.html.StatusStyle;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.json.ResultException;
import io.etcdprobe.export.json.ResultObject;
import io.etcdprobe.export.text.Quantity;
import io.etcdprobe.export.text.explain.IncidentSummary;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** The report chapter for a result of {@code etcd-probe explain}. */
public record ExplainChapter(Explanation result) implements Chapter {

  private static final int SHOWN_INCIDENTS = 10;

  static Chapter read(ResultObject result) throws ResultException {
    Explanation explanation = DocumentType.EXPLAIN.read(result);
    if (explanation.members().isEmpty()) {
      throw new ResultException("its sources contain no etcd logs or metrics");
    }
    return new ExplainChapter(explanation);
  }

  @Override
  public Headline headline() {
    StatusStyle look = StatusStyle.of(IncidentSummary.status(result));
    TimeRange time =
        result.incidents().isEmpty() ? result.time() : result.incidents().getFirst().time();
    return new Headline(
        look,
        look.word(),
        "what happened to",
        result.members().stream().map(MemberCoverage::member).collect(Collectors.joining(", ")),
        sentence(),
        Objects.requireNonNullElse(time.summary().from(), Instant.EPOCH));
  }

  private String sentence() {
    String summary = IncidentSummary.of(result);
    return result.status() == Status.EXPLAINED ? summary : Sentence.capital(summary);
  }

  /** Returns the worst incidents, oldest first. */
  public List<IncidentCard> incidents() {
    return result.incidents().stream()
        .sorted(Incident.WORST_FIRST)
        .limit(SHOWN_INCIDENTS)
        .sorted(Comparator.comparingLong(incident -> incident.time().fromNanos()))
        .map(incident -> new IncidentCard(result, incident))
        .toList();
  }

  @Override
  public String template() {
    return "report/explain.jte";
  }

  /** Returns the names of the sources that provided usable data, separated by commas. */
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

  @Override
  public void write(Markdown text) {
    for (IncidentCard card : incidents()) {
      Culprit culprit = card.culprit();
      if (culprit == null) {
        text.item(Markdown.text(card.title()) + ": cause unknown. " + Markdown.text(card.impact()));
        continue;
      }
      text.item(
          "%s: **%s**. %s What to do: %s"
              .formatted(
                  Markdown.text(card.title()),
                  Markdown.text(IncidentSummary.culprit(culprit)),
                  Markdown.text(card.impact()),
                  Markdown.text(culprit.advice())));
      for (Event event : card.evidence()) {
        text.item(
            "%s (%s)"
                .formatted(
                    Markdown.text(event.member() + " " + event.text()),
                    Markdown.code(event.origin().text())));
      }
    }
    text.paragraph("Made by etcd-probe " + Markdown.text(result.tool().version()) + ".");
  }
}
