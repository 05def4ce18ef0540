package io.etcdprobe.export.text.explain;

import io.etcdprobe.core.explain.Explanation;
import io.etcdprobe.core.explain.Incident;
import io.etcdprobe.core.explain.Incident.Culprit;
import io.etcdprobe.core.explain.LeaderOutage;
import io.etcdprobe.core.explain.Suspect;
import io.etcdprobe.core.explain.event.Event;
import io.etcdprobe.core.explain.event.EventText;
import io.etcdprobe.core.explain.event.LineOrder;
import io.etcdprobe.core.explain.evidence.UnreadMember;
import io.etcdprobe.export.text.Page;
import java.util.List;

/** One incident at length: its culprit, the evidence, and its course. */
record IncidentText(Explanation explanation, Page page, TimeText times) {

  private static final int EVIDENCE = 5;
  private static final int BRIEF_EVIDENCE = 3;
  private static final int COURSE = 14;

  /** As wide as the labels of a page. */
  private static final int LABEL_COLUMNS = 15;

  void write(Incident incident) {
    page.heading(
        times.zoned(incident.time()) + ": " + IncidentSummary.impact(explanation, incident));
    incident.culprit().ifPresentOrElse(culprit -> culprit(incident, culprit), () -> open(incident));
    incident.clients().forEach(client -> page.labelled("client", client.text()));
    if (page.style().verbose()) {
      timeline(incident);
    }
    incident
        .culprit()
        .ifPresent(culprit -> {
          page.blank();
          page.footer("Next", culprit.advice());
        });
    page.blank();
  }

  private void timeline(Incident incident) {
    List<Event> course = incident.course();
    int left = incident.leftOut();
    page.raw("  " + page.style().faint("timeline"));
    List<Event> shown = IncidentSummary.course(course, COURSE);
    for (Event event : shown) {
      String when = times.of(event);
      page.labelled(
          page.style().faint(when),
          when.length(),
          event.member() + " " + EventText.of(event),
          LABEL_COLUMNS);
    }
    if (shown.size() < course.size() || left > 0) {
      page.labelled("", "and " + (course.size() - shown.size() + left) + " more");
    }
  }

  private void culprit(Incident incident, Culprit culprit) {
    page.labelled(
        "culprit",
        "%s, %s sure: %s"
            .formatted(
                culprit.member(), IncidentSummary.percent(culprit.confidence()), culprit.why()));
    outage(incident);
    evidence(culprit.evidence());

    for (Suspect other : incident.suspects()) {
      if (!culprit.is(other)) {
        boolean also = other.confidence() >= Incident.NAMED;
        page.labelled(also ? "also" : "less likely", suspect(other));
      }
    }
    missing(incident);
  }

  private void open(Incident incident) {
    page.labelled("culprit", "unknown (not enough evidence)");
    outage(incident);
    for (Suspect suspect : incident.suspects()) {
      page.labelled("possible", suspect(suspect));
      evidence(suspect.evidence());
    }
    missing(incident);
    incident.experience().ifPresent(usual -> page.labelled("hint", usual));
  }

  /** Which members lost which leader when, and which were missing for a quorum. */
  private void outage(Incident incident) {
    LeaderOutage outage = incident.outage();
    if (outage == null) {
      return;
    }
    long from = outage.time().fromNanos();
    String end = outage.ended() ? " to " + times.second(outage.time().toNanos()) : " on";
    String time = LineOrder.is(from) ? "temporarily" : "from " + times.second(from) + end;
    if (outage.quorumLost()) {
      page.labelled(
          "quorum",
          "lost %s: %s could not reach %s (%d members)"
              .formatted(
                  time, outage.member(), String.join(" and ", outage.out()), outage.voters()));
    } else if (outage.leader() != null && !outage.leader().equals(outage.member())) {
      page.labelled(
          "leader",
          outage.member() + " had no leader " + time + ", after it lost " + place(outage.leader()));
    }
  }

  private String place(String member) {
    return explanation.others().stream()
        .filter(other -> other.name().equals(member))
        .map(UnreadMember::place)
        .findFirst()
        .orElse(member);
  }

  private static String suspect(Suspect suspect) {
    return IncidentSummary.suspect(suspect.member(), suspect.cause(), suspect.confidence());
  }

  private void evidence(List<Event> evidence) {
    int most = page.style().verbose() ? EVIDENCE : BRIEF_EVIDENCE;
    for (Event event : evidence.subList(0, Math.min(most, evidence.size()))) {
      page.labelled("evidence", event.member() + " " + event.text() + " (" + where(event) + ")");
    }
    if (evidence.size() > most) {
      page.labelled("", "and " + (evidence.size() - most) + " more");
    }
  }

  /** Where it stands: of several the worst. */
  private static String where(Event event) {
    boolean several = event.count() > 1 && !event.origin().metrics();
    return event.origin().text() + (several ? event.timed() ? ", slowest" : ", example" : "");
  }

  private void missing(Incident incident) {
    for (String missing : incident.missing()) {
      page.labelled("missing", missing);
    }
  }
}
