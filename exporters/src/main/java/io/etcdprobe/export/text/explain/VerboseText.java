package io.etcdprobe.export.text.explain;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventText;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import io.etcdprobe.core.incident.evidence.SourceFacts;
import io.etcdprobe.core.incident.evidence.UnreadMember;
import io.etcdprobe.export.text.CulpritText;
import io.etcdprobe.export.text.Page;
import io.etcdprobe.export.text.Quantity;
import io.etcdprobe.export.text.TextWidth;
import java.util.List;

/**
 * Prints the sections that {@code -v} adds. They show timelines, the remaining incidents, and the
 * logs and metrics that were read.
 */
record VerboseText(Explanation explanation, Page page, TimeText times) {

  private static final int DETAILED_INCIDENTS = 3;
  private static final int REPEATS = 5;
  private static final int SOURCES = 20;

  /** The same label width that {@code Page} uses. */
  private static final int LABEL_COLUMNS = 15;

  void write() {
    List<Incident> worst =
        explanation.incidents().stream().sorted(Incident.ORDER).limit(DETAILED_INCIDENTS).toList();
    worst.stream().limit(1).forEach(this::timeline);
    worst.stream().skip(1).forEach(this::details);
    incidents();
    sources();
    members();
  }

  private void details(Incident incident) {
    ScreenLayout layout = new ScreenLayout(page);
    IncidentText text = new IncidentText(explanation, incident, layout, times);
    page.blank();
    page.heading("next worst incident");
    ScreenLayout.row("verdict").accept(page, text.verdict());
    text.addRows();
    layout.blank();
    text.addFooter();
    layout.write();
    if (!incident.events().isEmpty()) {
      timeline(incident);
    }
  }

  private void timeline(Incident incident) {
    List<Event> shown =
        IncidentSummary.events(Event.folded(incident.events(), REPEATS), Integer.MAX_VALUE);
    page.blank();
    page.heading("timeline");
    for (Event event : shown) {
      // A measured reason can contradict the name of its cause, as SIGSTOP does "CPU starved".
      page.labelled(
          times.of(event),
          IncidentSummary.finding(incident, event)
              .filter(each -> each.reason() != null)
              .map(CulpritText::title)
              .orElseGet(() -> event.member() + " " + EventText.of(event)));
    }
    if (incident.leftOut() > 0) {
      page.labelled("", "and " + incident.leftOut() + " more");
    }
  }

  private void incidents() {
    List<Incident> all = explanation.incidents();
    if (all.size() < 2) {
      return;
    }
    page.blank();
    page.heading("all " + all.size() + " incidents (select one with --from and --to)");
    for (Incident each : all) {
      String when = times.day(each.time().fromNanos());
      page.labelled(
          page.style().faint(when),
          when.length(),
          each.culprit()
                  .map(blamed -> IncidentSummary.culprit(each, blamed))
                  .orElse("cause unknown")
              + IncidentSummary.effect(each).map(effect -> ", " + effect).orElse(""),
          when.length() + 1);
    }
  }

  private void sources() {
    page.blank();
    page.heading("what was read");
    long useful = explanation.sources().stream().filter(SourceFacts::useful).count();
    for (SourceFacts source : explanation.sources()) {
      if (useful <= SOURCES || source.problem() != null) {
        page.labelled(source.kind().key(), source(source));
      }
    }
    if (useful > SOURCES) {
      page.labelled("", Quantity.count(useful, "source", "sources") + " in all");
    }
    explanation.history().watched().stream()
        .limit(SOURCES)
        .forEach(each -> page.labelled("watched", times.span(each)));
    if (explanation.zoneAssumed()) {
      page.labelled(
          "note",
          "some lines have no time zone, so "
              + times.zone()
              + " was assumed (change it with --timezone)");
    }
    if (!explanation.electionsKnown() && !explanation.members().isEmpty()) {
      page.labelled("note", ExplainText.ELECTIONS_UNKNOWN);
    }
    if (explanation.dropped() > 0) {
      page.labelled("note", ExplainText.dropped(explanation));
    }
  }

  private static String source(SourceFacts source) {
    String read =
        switch (source.kind()) {
          case LOG ->
              source.understood() == 0
                  ? ": no etcd messages in " + Quantity.count(source.lines(), "line", "lines")
                  : ": " + Quantity.count(source.understood(), "line", "lines") + " from etcd";
          case METRICS -> ": " + Quantity.count(source.lines(), "scrape", "scrapes");
          case HISTORY -> ": " + Quantity.count(source.understood(), "record", "records");
          case OTHER -> "";
        };
    return source.name()
        + read
        + (source.problem() == null ? "" : (read.isEmpty() ? " " : "; ") + source.problem());
  }

  private void members() {
    if (explanation.members().isEmpty()) {
      return;
    }
    page.blank();
    page.heading("members");
    for (MemberCoverage member : explanation.members()) {
      String name = TextWidth.shortened(page.style().plain(Page.printable(member.member())), 30);
      page.labelled(
          page.style().faint(name),
          TextWidth.of(name),
          times.span(member.time()) + "; " + known(member),
          Math.max(LABEL_COLUMNS, TextWidth.of(name) + 1));
    }
    for (UnreadMember other : explanation.others()) {
      page.labelled(
          other.name(),
          "no logs or metrics" + (other.address() == null ? "" : "; " + other.address()));
    }
    page.labelled(
        "timing",
        "heartbeat interval %s, election timeout %s%s"
            .formatted(
                LatencyText.of(explanation.timing().heartbeatNanos()),
                LatencyText.of(explanation.timing().election().toNanos()),
                explanation.timingKnown() ? "" : " (assumed, not in the sources)"));
  }

  private static String known(MemberCoverage member) {
    if (member.metrics() == null) {
      return "log";
    }
    return (member.log() == null ? "" : "log, ")
        + (member.metrics().time().nanos() == 0
            ? "metrics, one scrape"
            : "metrics every " + LatencyText.of(member.metrics().stepNanos()));
  }
}
