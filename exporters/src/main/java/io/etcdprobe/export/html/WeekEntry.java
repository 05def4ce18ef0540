package io.etcdprobe.export.html;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.limit.Status;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Headline;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.history.LeaderChange;
import io.etcdprobe.core.watch.history.RecordedFinding;
import io.etcdprobe.core.watch.history.RecordedIncident;
import io.etcdprobe.export.text.StepText;
import io.etcdprobe.export.text.watch.HistoryText;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The view model of an incident in the sidecar's history.
 *
 * @param ongoing whether one of its findings is in the present report
 * @param trace the file with its trace; null if there is none
 * @param now the current time
 */
public record WeekEntry(
    RecordedIncident incident, boolean ongoing, @Nullable Path trace, Instant now) {
  static final String QUERY = "incident=";

  /** Returns the style of the worst severity. A member that came back may only have restarted. */
  public StatusStyle look() {
    return incident.ended() && incident.mayBePlanned()
        ? StatusStyle.of(Status.UNKNOWN)
        : StatusStyle.of(incident.severity());
  }

  /** Returns whether this is only a short stall. */
  public boolean minor() {
    return incident.severity() == Severity.INFO;
  }

  /** Returns any outage, and then the member and the reason, such as {@code m1: disk stalls}. */
  public String title() {
    Finding main = incident.main().finding();
    return incident
        .harm()
        .filter(harm -> harm.kind().outage())
        .map(harm -> harm.text() + (main.cause().ofOutage() ? "" : ". " + Headline.title(main)))
        .orElse(Headline.title(main));
  }

  /** Returns the time, the length and the culprit of the main finding. */
  public String facts() {
    return HistoryText.facts(incident.main(), now);
  }

  /** Returns whether and when the incident ended, such as {@code 3h ago}. */
  public String state() {
    String ago = LatencyText.span(Duration.between(incident.to(), now)) + " ago";
    return ongoing ? "ongoing" : incident.ended() ? ago : "last seen " + ago + ", end not seen";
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
    return QUERY + incident.id();
  }

  /** Returns the relative URL that opens the incident. */
  public String link() {
    return "?" + query() + "#incident";
  }

  /** Returns a sentence about a leader change, without a final period. */
  public String text(LeaderChange change) {
    return (change.planned()
            ? "%s handed the leadership to %s at %s"
            : "%s lost the leadership to %s at %s")
        .formatted(change.from(), change.to(), HistoryText.time(change.time(), now));
  }

  /** Returns the command that replays the trace, or "" if there is no trace. */
  public String replay() {
    return trace == null
        ? ""
        : StepText.command(List.of("sudo", "etcd-probe", "watch", "--replay", trace.toString()));
  }
}
