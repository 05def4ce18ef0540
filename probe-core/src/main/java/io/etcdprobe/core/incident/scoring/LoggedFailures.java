package io.etcdprobe.core.incident.scoring;

import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.incident.Claim;
import io.etcdprobe.core.incident.Confidence;
import io.etcdprobe.core.incident.Incident;
import io.etcdprobe.core.incident.Suspect;
import io.etcdprobe.core.incident.event.ErrorSign;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.Events;
import io.etcdprobe.core.incident.event.KnownError;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reports the lines that are a result by themselves: a risk, a failed task or a refused operation.
 * They get claims of their own, so that they neither explain a stall nor disappear behind one.
 */
final class LoggedFailures {

  /** A line this close to an error with a cause of its own is a detail of that error. */
  private static final long DETAIL_NANOS = 10_000_000_000L;

  /** etcd repeats some warnings only every ten minutes. */
  private static final long SAME_NANOS = 900_000_000_000L;

  private LoggedFailures() {}

  /** Returns one claim for each series of such lines among the events, which are in time order. */
  static List<Claim> claims(List<Event> events) {
    EventTimeline stated =
        new EventTimeline(IncidentEvents.where(events, each -> each.type().stated()));
    EventTimeline changes =
        new EventTimeline(
            IncidentEvents.where(
                events,
                each ->
                    each.is(
                        EventType.MEMBER_ADDED,
                        EventType.MEMBER_REMOVED,
                        EventType.MEMBER_PROMOTED)));
    List<List<Event>> all = new ArrayList<>();
    Map<List<Object>, List<Event>> latest = new HashMap<>();
    for (Event event : events) {
      if (event.is(EventType.FAILED) ? !isDetail(event, stated) : isFinalRefusal(event, changes)) {
        List<Object> key = List.of(subject(event), cause(event));
        List<Event> series = latest.get(key);
        if (series == null || event.fromNanos() - series.getLast().toNanos() > SAME_NANOS) {
          series = new ArrayList<>();
          latest.put(key, series);
          all.add(series);
        }
        series.add(event);
      }
    }
    return all.stream().map(LoggedFailures::claim).toList();
  }

  private static boolean isDetail(Event failure, EventTimeline stated) {
    return stated
        .within(failure.fromNanos() - DETAIL_NANOS, failure.toNanos() + DETAIL_NANOS)
        .stream()
        .anyMatch(each ->
            each.member().equals(failure.member())
                && !each.is(EventType.CLOCK_DIFFERENCE, EventType.CERTIFICATE_REFUSED));
  }

  /** Tools retry a membership change until it works, so a refusal counts only if none follows. */
  private static boolean isFinalRefusal(Event event, EventTimeline changes) {
    return event.is(EventType.CHANGE_REFUSED)
        && changes.within(event.toNanos(), event.toNanos() + SAME_NANOS).stream()
            .noneMatch(change -> mayBeRetry(change, event));
  }

  private static boolean mayBeRetry(Event change, Event refusal) {
    if (refusal.says(ErrorSign.PROMOTION)) {
      return change.is(EventType.MEMBER_PROMOTED);
    }
    if (refusal.says(ErrorSign.ADDITION)) {
      return change.is(EventType.MEMBER_ADDED);
    }
    return !refusal.says(ErrorSign.REMOVAL) || change.is(EventType.MEMBER_REMOVED);
  }

  private static Cause cause(Event event) {
    return event.is(EventType.CHANGE_REFUSED)
        ? Cause.CHANGE_REFUSED
        : event.error().map(KnownError::cause).orElse(Cause.OPERATION_FAILED);
  }

  /** The member that refuses a change or notices a difference need not be the faulty one. */
  private static String subject(Event event) {
    return switch (cause(event)) {
      case CHANGE_REFUSED, DATA_DIVERGED, OTHER_CLUSTER -> Finding.CLUSTER;
      default -> event.member();
    };
  }

  private static Claim claim(List<Event> series) {
    Event first = series.getFirst();
    List<Event> shown = Events.mostRelevant(series);
    return new Claim(
        first.time().and(series.getLast().time()),
        Incident.Kind.SLOW,
        0,
        List.of(new Suspect(subject(first), cause(first), Confidence.HIGH, Event.joined(series))),
        List.of(),
        null,
        shown,
        (int) (IncidentEvents.count(series) - IncidentEvents.count(shown)));
  }
}
