package io.etcdprobe.export.html;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.ProcessExit;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.timeline.Harm;
import io.etcdprobe.core.watch.history.RecordedFinding;
import io.etcdprobe.export.text.StepText;
import io.etcdprobe.export.text.explain.IncidentSummary;
import io.etcdprobe.export.text.watch.HistoryText;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The view model of an incident in the sidecar's history.
 *
 * @param id names it in the URL
 * @param trace the file with its trace; null if there is none
 * @param now the current time
 */
public record WeekEntry(String id, Incident incident, @Nullable Path trace, Instant now) {
  static final String QUERY = "incident=";

  /** Returns the style of the status. Short stalls and harmless restarts are notes. */
  public StatusStyle look() {
    return counts() || ongoing()
        ? StatusStyle.of(incident.status())
        : StatusStyle.of(Severity.INFO);
  }

  /** Returns whether this is only a short stall. */
  public boolean minor() {
    return incident.status() == Status.OK;
  }

  /** Returns whether this is an incident, and not a risk, a short stall or a harmless restart. */
  public boolean counts() {
    return !minor() && !incident.onlyRestart() && !incident.risk();
  }

  /** Returns what kind of entry this is. */
  public String label() {
    return counts() ? "Incident" : minor() ? "Short stall" : incident.risk() ? "Risk" : "Restart";
  }

  /** Returns whether it goes on. */
  public boolean ongoing() {
    return incident.phase() == Incident.Phase.ONGOING;
  }

  /** Returns whether the sidecar stopped watching before it ended. */
  public boolean cut() {
    return !ongoing() && incident.recorded() != null && !incident.recorded().ended();
  }

  /** Returns any outage, and then the member and the reason, such as {@code m1: disk stalls}. */
  public String title() {
    if (incident.crashOrRestart()) {
      return IncidentSummary.absence(incident);
    }
    Harm harm = incident.harm();
    Finding main = incident.main().map(RecordedFinding::finding).orElse(null);
    if (harm != null && harm.kind().outage()) {
      boolean said =
          main == null
              || main.cause().ofOutage()
              || (main.cause() == Cause.MEMBER_DOWN
                  && harm.is(Harm.Kind.NO_QUORUM)
                  && ProcessExit.of(main).isEmpty());
      return incident.harmText(name -> name)
          + IncidentSummary.whileOut(incident.alreadyOut())
          + IncidentSummary.successiveFaults(incident, name -> name)
              .map(faults -> ". " + faults)
              .orElse(main == null || said ? "" : ". " + Headline.title(main));
    }
    return main != null && (harm == null || main.member().equals(incident.member()))
        ? Headline.title(main)
        : harm == null
            ? "The quorum may have been lost"
            : IncidentSummary.unexplained(harm, incident.member());
  }

  /** Returns the time, the length and the culprit. */
  public String facts() {
    TimeRange time = incident.time();
    return incident
        .main()
        .filter(_ -> !incident.onlyRestart())
        .map(main -> incident.longestStall().orElse(main).withLoadOf(main))
        .map(each ->
            HistoryText.facts(new RecordedFinding(each.finding(), time.from(), time.to()), now))
        .orElse("at " + HistoryText.time(time.from(), now));
  }

  /** Returns whether and when the incident ended, such as {@code 3h ago}. */
  public String state() {
    String ago = LatencyText.span(Duration.between(incident.time().to(), now)) + " ago";
    return ongoing() ? "ongoing" : cut() ? "last seen " + ago + ", end not seen" : ago;
  }

  /** Returns the time and the length of a finding, and the time of its longest stall. */
  public String when(RecordedFinding recorded) {
    boolean later = recorded.longestStallAt().isAfter(recorded.from().plusSeconds(10));
    return HistoryText.when(recorded, now)
        + (later
            ? ", the longest at about " + HistoryText.time(recorded.longestStallAt(), now)
            : "");
  }

  String query() {
    return QUERY + id;
  }

  /** Returns the relative URL that opens the incident. */
  public String link() {
    return "?" + query() + "#incident";
  }

  /** Returns a sentence about each leader change, without a final period. */
  public List<String> leaderChanges() {
    return incident.events().stream()
        .filter(event -> event.is(EventType.LEADER_MOVED, EventType.BECAME_LEADER))
        .map(event ->
            (event.is(EventType.LEADER_MOVED)
                    ? event.member() + " handed the leadership to " + event.peer()
                    : event.peer() + " lost the leadership to " + event.member())
                + " at "
                + HistoryText.time(event.time().from(), now))
        .toList();
  }

  /** Returns the command that replays the trace, or "" if there is no trace. */
  public String replay() {
    return trace == null
        ? ""
        : StepText.command(List.of("sudo", "etcd-probe", "watch", "--replay", trace.toString()));
  }
}
