package io.etcdprobe.export.report;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.incident.Culprit;
import io.etcdprobe.core.incident.Explanation;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.Suspect;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.export.text.explain.ImpactText;
import io.etcdprobe.export.text.explain.IncidentSummary;
import io.etcdprobe.export.text.explain.TimeText;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Provides the data for the template {@code report/incident.jte}, which shows one incident from a
 * result of {@code etcd-probe explain}.
 */
public record IncidentCard(Explanation result, Incident incident) {

  private static final int SHOWN_EVIDENCE = 5;
  private static final int SHOWN_EVENTS = 20;

  private static final TimeText TIMES = new TimeText(ZoneId.of("UTC"));

  /** Returns the incident's start, duration and impact. */
  public String title() {
    Harm outage = incident.noQuorum().orElse(null);
    double nanos = incident.timeWithStalls().nanos();
    return TIMES.day(incident.timeWithStalls().fromNanos())
        + " UTC"
        + (nanos == 0 ? "" : ", " + LatencyText.of(nanos))
        + (outage != null
            ? ", " + IncidentSummary.withoutQuorum(outage)
            : IncidentSummary.effect(incident).map(effect -> ", " + effect).orElse(""));
  }

  /** Describes the incident's impact on the cluster and its clients, in full sentences. */
  public String impact() {
    return String.join(" ", new ImpactText(result, incident).sentences());
  }

  /**
   * Returns the member that caused the incident. Returns null if the logs and metrics do not show
   * which member it was.
   */
  public @Nullable Culprit culprit() {
    return incident.culprit().orElse(null);
  }

  /** Returns the first few events that show which member caused the incident. */
  public List<Event> evidence() {
    Culprit culprit = culprit();
    return culprit == null ? List.of() : culprit.evidence().stream().limit(SHOWN_EVIDENCE).toList();
  }

  /**
   * Returns the other possible causes of the incident. The cause that the report blames is not
   * included.
   */
  public List<Suspect> otherSuspects() {
    Culprit culprit = culprit();
    return incident.suspects().stream()
        .filter(suspect -> culprit == null || !culprit.is(suspect))
        .toList();
  }

  /**
   * Returns a label such as "Less likely" for one of the {@link #otherSuspects}. The label says how
   * likely it is that this suspect caused the incident.
   */
  public String likelihood(Suspect suspect) {
    if (culprit() == null) {
      return "Possible";
    }
    return suspect.confidence() != null ? "Also" : "Less likely";
  }

  /** Returns the events for the incident's timeline. */
  public List<Event> events() {
    return IncidentSummary.events(incident.events(), SHOWN_EVENTS);
  }

  /** Counts the events that the timeline omits. */
  public int omittedEvents() {
    return incident.events().size() - events().size() + incident.leftOut();
  }

  /** Formats an event's time in UTC. */
  public static String time(Event event) {
    return TIMES.of(event);
  }
}
