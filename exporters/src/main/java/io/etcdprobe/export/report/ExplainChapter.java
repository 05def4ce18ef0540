package io.etcdprobe.export.report;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.explain.Explanation;
import io.etcdprobe.core.explain.Explanation.Status;
import io.etcdprobe.core.explain.Incident;
import io.etcdprobe.core.explain.Incident.Culprit;
import io.etcdprobe.core.explain.LeaderOutage;
import io.etcdprobe.core.explain.Suspect;
import io.etcdprobe.core.explain.event.Event;
import io.etcdprobe.core.explain.event.TimeRange;
import io.etcdprobe.core.explain.evidence.MemberCoverage;
import io.etcdprobe.core.explain.evidence.SourceFacts;
import io.etcdprobe.export.html.Html;
import io.etcdprobe.export.html.StatusStyle;
import io.etcdprobe.export.json.DocumentType;
import io.etcdprobe.export.json.ResultException;
import io.etcdprobe.export.json.ResultObject;
import io.etcdprobe.export.text.Quantity;
import io.etcdprobe.export.text.explain.IncidentSummary;
import io.etcdprobe.export.text.explain.TimeText;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** A result of {@code etcd-probe explain}. */
record ExplainChapter(Explanation result) implements Chapter {

  private static final int SHOWN_INCIDENTS = 10;
  private static final int SHOWN_EVIDENCE = 5;
  private static final int SHOWN_COURSE = 20;

  private static final TimeText TIMES = new TimeText(ZoneId.of("UTC"));

  static Chapter read(ResultObject result) throws ResultException {
    Explanation explanation = DocumentType.EXPLAIN.read(result);
    if (explanation.members().isEmpty()) {
      throw new ResultException("its sources contain nothing of etcd");
    }
    return new ExplainChapter(explanation);
  }

  @Override
  public Headline headline() {
    StatusStyle look =
        switch (result.status()) {
          case QUIET -> StatusStyle.GOOD;
          case EXPLAINED -> StatusStyle.CRITICAL;
          case OPEN -> StatusStyle.WARNING;
          case UNKNOWN -> StatusStyle.UNKNOWN;
        };
    TimeRange time =
        result.incidents().isEmpty() ? result.time() : result.incidents().getFirst().time();
    return new Headline(
        look,
        Sentence.capital(result.status().key()),
        "what happened to",
        result.members().stream().map(MemberCoverage::member).collect(Collectors.joining(", ")),
        sentence(),
        Objects.requireNonNullElse(time.summary().from(), Instant.EPOCH));
  }

  private String sentence() {
    String summary = IncidentSummary.of(result);
    return result.status() == Status.EXPLAINED ? summary : Sentence.capital(summary);
  }

  private List<Incident> shown() {
    return result.incidents().stream()
        .sorted(Incident.WORST_FIRST)
        .limit(SHOWN_INCIDENTS)
        .sorted(Comparator.comparingLong(incident -> incident.time().fromNanos()))
        .toList();
  }

  @Override
  public void write(Html html, String id) {
    String sources =
        result.sources().stream()
            .filter(SourceFacts::useful)
            .map(SourceFacts::name)
            .collect(Collectors.joining(", "));
    html.add("<p class='lead'>Read from <bdi>{}</bdi>.</p>", sources);
    int all = result.incidents().size();
    if (all > 0) {
      String title =
          all > SHOWN_INCIDENTS
              ? "The worst " + SHOWN_INCIDENTS + " of " + all + " incidents"
              : Quantity.count(all, "incident", "incidents");
      html.add("<section aria-labelledby='{}-incidents'>", id);
      html.add("<h3 id='{}-incidents'>{}</h3>\n", id, title);
      shown().forEach(incident -> incident(html, incident));
      html.add("</section>\n");
    }
    html.add("<p class='muted note'>Made by etcd-probe {}.</p>", result.tool().version());
  }

  private void incident(Html html, Incident incident) {
    Culprit culprit = incident.culprit().orElse(null);
    StatusStyle look = culprit == null ? StatusStyle.UNKNOWN : StatusStyle.CRITICAL;
    html.add("<div class='card finding {}'><h4><bdi>{}</bdi></h4>", look.style(), title(incident));
    if (culprit == null) {
      html.add("<p>Nobody can be named: the sources do not show enough.</p>");
    } else {
      html.add(
          "<p><span class='badge'><bdi>{}</bdi>, {} sure</span> <bdi>{}</bdi></p>",
          culprit.member(),
          IncidentSummary.percent(culprit.confidence()),
          Sentence.of(culprit.why()));
      html.add("<ul>");
      for (Event event : culprit.evidence().stream().limit(SHOWN_EVIDENCE).toList()) {
        html.add("<li><bdi>{} {}</bdi> ", event.member(), event.text());
        html.add("<span class='muted'>(<bdi>{}</bdi>)</span></li>", event.origin().text());
      }
      html.add("</ul><p><strong>What to do: </strong><bdi>{}</bdi></p>", culprit.advice());
    }
    for (Suspect suspect : incident.suspects()) {
      if (culprit == null || !culprit.is(suspect)) {
        boolean also = suspect.confidence() >= Incident.NAMED;
        html.add(
            "<p>{}: <bdi>{}</bdi>.</p>",
            culprit == null ? "Possible" : also ? "Also" : "Less likely",
            IncidentSummary.suspect(suspect.member(), suspect.cause(), suspect.confidence()));
      }
    }
    for (String missing : incident.missing()) {
      html.add("<p class='muted'>Surer with <bdi>{}</bdi>.</p>", missing);
    }
    incident.experience().ifPresent(usual -> html.add("<p class='muted'>{}</p>", usual));
    incident
        .clients()
        .forEach(client -> html.add("<p>The client <bdi>{}</bdi>.</p>", client.text()));
    course(html, incident);
    html.add("</div>\n");
  }

  private static void course(Html html, Incident incident) {
    if (incident.course().isEmpty()) {
      return;
    }
    List<Event> shown = IncidentSummary.course(incident.course(), SHOWN_COURSE);
    int left = incident.course().size() - shown.size() + incident.leftOut();
    html.add(
        "<table class='figures'><caption>What happened, in UTC{}</caption><tbody>",
        left > 0 ? "; " + left + " more are not shown" : "");
    for (Event event : shown) {
      html.add("<tr><th scope='row'>{}</th>", TIMES.of(event));
      html.add("<td><bdi>{} {}</bdi></td></tr>", event.member(), event.text());
    }
    html.add("</tbody></table>");
  }

  /** When it was, how long, and what it cost. */
  private String title(Incident incident) {
    LeaderOutage outage = incident.outage();
    double nanos = incident.time().nanos();
    return TIMES.day(incident.time().fromNanos())
        + " UTC"
        + (nanos == 0 ? "" : ", " + LatencyText.of(nanos))
        + ", "
        + (outage != null && outage.quorumLost()
            ? IncidentSummary.withoutQuorum(outage)
            : IncidentSummary.impact(result, incident));
  }

  @Override
  public void write(Markdown text) {
    for (Incident incident : shown()) {
      Culprit culprit = incident.culprit().orElse(null);
      if (culprit == null) {
        text.item(Markdown.text(title(incident)) + ": nobody can be named");
        continue;
      }
      text.item(
          "%s: **%s**. What to do: %s"
              .formatted(
                  Markdown.text(title(incident)),
                  Markdown.text(IncidentSummary.culprit(culprit)),
                  Markdown.text(culprit.advice())));
      for (Event event : culprit.evidence().stream().limit(SHOWN_EVIDENCE).toList()) {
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
