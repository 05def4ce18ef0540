package io.etcdprobe.core.incident.event;

import io.etcdprobe.core.finding.Cause;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Selects from lists of events. */
public final class Events {

  /** The most events in an incident's timeline, which is more than anyone will read. */
  private static final int MAX_TIMELINE_EVENTS = 400;

  /** The time within which a process logs the errors of one exit. */
  private static final long EXIT_NANOS = 1_000_000_000L;

  private Events() {}

  /**
   * Removes an event that comes from metrics if a log has an event in the same period. The log's
   * time is more precise, because metrics show only the scrape interval.
   */
  public static List<Event> timed(List<Event> events) {
    NavigableSet<Long> logged = new TreeSet<>();
    events.stream()
        .filter(event -> !event.origin().metrics())
        .forEach(event -> logged.add(event.fromNanos()));
    return events.stream()
        .filter(event ->
            !event.origin().metrics()
                || logged.subSet(event.fromNanos(), true, event.toNanos(), true).isEmpty())
        .toList();
  }

  /** Returns the most relevant events that fit into an incident's timeline, in time order. */
  public static List<Event> mostRelevant(List<Event> all) {
    List<Event> leadership = all.stream().filter(event -> event.type().ofLeadership()).toList();
    Set<Event> vague = new HashSet<>(where(leadership, event -> event.origin().metrics()));
    if (!vague.isEmpty()) {
      timed(leadership).forEach(vague::remove);
    }
    List<Event> allEvents = all.stream().filter(event -> !vague.contains(event)).toList();
    if (allEvents.size() <= MAX_TIMELINE_EVENTS) {
      return allEvents;
    }
    return Event.sample(Event.folded(allEvents, MAX_TIMELINE_EVENTS / 10), MAX_TIMELINE_EVENTS);
  }

  /**
   * Leaves out the exits with another known error than the latest exit. Someone who repairs a
   * member meets one error after another, and only the last is still there. An exit without a
   * reason does not show that the last error is gone.
   *
   * @param events events in time order
   */
  public static List<Event> withoutEarlierErrors(List<Event> events) {
    List<Event> known =
        where(
            events,
            event ->
                event.is(EventType.DIED)
                    && event.error().filter(each -> each.cause() != Cause.MEMBER_DOWN).isPresent());
    if (known.isEmpty()) {
      return events;
    }
    // One exit can log several errors, and the first of them is the reason.
    long from = known.getLast().fromNanos() - EXIT_NANOS;
    Optional<KnownError> latest =
        known.stream().filter(event -> event.toNanos() >= from).findFirst().flatMap(Event::error);
    return where(
        events,
        event ->
            !event.is(EventType.DIED)
                || event.toNanos() >= from
                || event.error().isEmpty()
                || event.error().equals(latest));
  }

  private static List<Event> where(List<Event> events, Predicate<Event> wanted) {
    return events.stream().filter(wanted).toList();
  }
}
