package io.etcdprobe.core.incident;

import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import java.util.List;
import java.util.Optional;

/**
 * What the logs would have shown around an incident without a cause, and do not.
 *
 * @param signs what is absent, such as {@code fsync over 1s}
 * @param members the members whose logs have lines from before and after the incident
 */
public record RuledOut(List<String> signs, List<String> members) {

  private record Kind(String text, List<EventType> types) {}

  private static final List<Kind> KINDS =
      List.of(
          new Kind("fsync over 1s", List.of(EventType.SLOW_FDATASYNC)),
          new Kind("late heartbeat", List.of(EventType.LATE_HEARTBEAT)),
          new Kind(
              "lost connection",
              List.of(
                  EventType.STREAM_LOST,
                  EventType.CONNECTION_CLOSED,
                  EventType.PEER_INACTIVE,
                  EventType.UNREACHABLE,
                  EventType.REFUSED)),
          new Kind(
              "restart",
              List.of(
                  EventType.STARTED, EventType.FAILED_START, EventType.STOPPED, EventType.DIED)));

  /** Returns nothing if no log covers the incident, or if its timeline is incomplete. */
  public static Optional<RuledOut> of(Incident incident, Explanation all) {
    TimeRange time = incident.time();
    List<Incident> near =
        all.incidents().stream()
            .filter(each -> each.time().gapNanos(time) <= Blame.RECOVERY.toNanos())
            .toList();
    List<String> members =
        all.members().stream()
            .filter(each -> each.logs(time.fromNanos() - 1) && each.logsAfter(time.toNanos() + 1))
            .map(MemberCoverage::member)
            .filter(each -> !each.equals(MemberCoverage.UNKNOWN))
            .toList();
    boolean restarted =
        all.restarts().stream()
            .anyMatch(each ->
                TimeRange.of(each.from(), each.to()).gapNanos(time) <= Blame.RECOVERY.toNanos());
    // The lines of planned work and those below the log's level are in no incident.
    if (members.isEmpty()
        || restarted
        || !all.planned().isEmpty()
        || !all.electionsKnown()
        || all.dropped() > 0
        || near.stream().anyMatch(each -> each.leftOut() > 0)) {
      return Optional.empty();
    }
    List<Event> seen = near.stream().flatMap(each -> each.events().stream()).toList();
    List<String> signs =
        KINDS.stream()
            .filter(kind -> seen.stream().noneMatch(each -> kind.types.contains(each.type())))
            .map(Kind::text)
            .toList();
    return signs.isEmpty() ? Optional.empty() : Optional.of(new RuledOut(signs, members));
  }
}
