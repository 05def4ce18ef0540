package io.etcdprobe.core.incident.scoring;

import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.timeline.Restart;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Knows which log lines and metrics are a normal part of a restart. */
final class RestartEvents {

  private static final long SECOND = 1_000_000_000L;

  /** Peers probe each other every 5s, so they may still log errors this long after a start. */
  private static final long SETTLED_NANOS = 10 * SECOND;

  /** A member must open its database before it connects, which can take this long. */
  private static final long OPENING_NANOS = 60 * SECOND;

  private RestartEvents() {}

  /** Returns the events, which are in time order, without those of the restarts. */
  static List<Event> remove(List<Event> events, List<Restart> restarts) {
    EventTimeline timeline = new EventTimeline(events);
    Set<Event> replaced = Collections.newSetFromMap(new IdentityHashMap<>());
    replaced.addAll(reconnects(timeline));
    for (Restart restart : restarts) {
      TimeRange away = TimeRange.of(restart.from(), restart.to());
      // Some logs have only whole seconds.
      TimeRange time =
          new TimeRange(
              away.fromNanos() - SECOND,
              connected(restart.member(), away.toNanos(), timeline) + SECOND);
      timeline.within(time.fromNanos(), time.toNanos() + SETTLED_NANOS).stream()
          .filter(event -> isEffect(event, restart.member(), away, time))
          .forEach(replaced::add);
    }
    return IncidentEvents.where(events, event -> !replaced.contains(event));
  }

  /**
   * Returns whether an event is only a normal effect of a restart.
   *
   * @param away the time from the stop to the start
   * @param time the time until the member has connected to its peers again
   */
  private static boolean isEffect(Event event, String member, TimeRange away, TimeRange time) {
    boolean own = event.member().equals(member);
    boolean involved = own || event.peer().equals(member);
    boolean during = event.within(time.fromNanos(), time.toNanos());
    return switch (event.type()) {
      case STOPPED -> own && event.within(time.fromNanos(), away.fromNanos());
      case STARTED ->
          own && (event.origin().metrics() || time.overlaps(event.toNanos(), event.toNanos()));
      case LEADER_MOVED, UNANSWERED, REQUEST_WITHOUT_LEADER, SLOW_READ_INDEX -> own && during;
      case STREAM_LOST, CONNECTION_CLOSED, PEER_INACTIVE, HEARTBEAT_DROPPED, QUEUE_FULL ->
          involved && during;
      case PEER_OUT, UNREACHABLE, REFUSED -> involved;
      default -> false;
    };
  }

  /** Returns when a member first connected after its start. */
  private static long connected(String member, long start, EventTimeline timeline) {
    return timeline.within(start, start + OPENING_NANOS).stream()
        .filter(event -> event.is(EventType.PEER_ACTIVE))
        .filter(event -> event.member().equals(member) || event.peer().equals(member))
        .mapToLong(Event::toNanos)
        .findFirst()
        .orElse(start);
  }

  /** Returns the events of connections that a starting peer closed and opened again at once. */
  private static List<Event> reconnects(EventTimeline timeline) {
    return timeline.all().stream()
        .filter(event -> event.closedCleanly() && isReconnect(event, timeline))
        .flatMap(closed -> near(closed, timeline))
        .filter(event ->
            event.is(EventType.CONNECTION_CLOSED, EventType.PEER_INACTIVE, EventType.STREAM_LOST))
        .toList();
  }

  private static boolean isReconnect(Event closed, EventTimeline timeline) {
    List<Event> active =
        near(closed, timeline).filter(event -> event.is(EventType.PEER_ACTIVE)).toList();
    return active.stream().anyMatch(event -> event.fromNanos() < closed.fromNanos())
        && active.stream().anyMatch(event -> event.toNanos() > closed.toNanos());
  }

  /** Returns the events about the same connection within a second of an event. */
  private static Stream<Event> near(Event event, EventTimeline timeline) {
    return timeline.within(event.fromNanos() - SECOND, event.toNanos() + SECOND).stream()
        .filter(each -> each.member().equals(event.member()) && each.peer().equals(event.peer()));
  }
}
