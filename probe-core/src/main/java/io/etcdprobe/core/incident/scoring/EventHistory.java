package io.etcdprobe.core.incident.scoring;

import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.TimeRange;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Provides context from before and after an incident to help find its cause. */
final class EventHistory {

  private static final long MINUTE = 60_000_000_000L;

  /** Connections that drop this close to an incident may have the same cause as the incident. */
  private static final long NEARBY_NANOS = 15 * MINUTE;

  /**
   * The minimum number of dropped connections that counts as evidence. Fewer may be a coincidence.
   */
  private static final int REPEATED = 3;

  private final SharedDisks sharedDisks;
  private final Set<String> slowDisks;
  private final EventTimeline drops;
  private final List<Event> joins;

  /**
   * Indexes all events.
   *
   * @param events the events in time order
   */
  EventHistory(List<Event> events) {
    this.sharedDisks = new SharedDisks(events);
    this.slowDisks =
        events.stream()
            .filter(event -> event.type() == EventType.SLOW_FDATASYNC)
            .map(Event::member)
            .collect(Collectors.toSet());
    this.joins = IncidentEvents.where(events, event -> event.is(EventType.JOINED));
    this.drops =
        new EventTimeline(
            IncidentEvents.where(
                events,
                event ->
                    event.is(
                        EventType.PEER_INACTIVE, EventType.CONNECTION_CLOSED, EventType.REFUSED)));
  }

  /**
   * Returns the disk stalls near an incident. Only members whose disks stalled at the same time are
   * included.
   */
  List<Event> sharedStalls(TimeRange incident) {
    return sharedDisks.around(incident);
  }

  /** Returns whether a member had a slow fdatasync at any time. */
  boolean slowDisk(String member) {
    return slowDisks.contains(member);
  }

  /**
   * Returns a member's repeated connection drops near an incident. The drops count only if they
   * involve different peers, and none of those peers exited. The member is then the only thing that
   * the connections have in common.
   */
  List<Event> repeatedDrops(String member, TimeRange incident) {
    List<Event> own =
        IncidentEvents.where(
            drops.within(incident.fromNanos() - NEARBY_NANOS, incident.toNanos() + NEARBY_NANOS),
            event -> event.member().equals(member));
    boolean repeated =
        own.stream().allMatch(event -> event.is(EventType.PEER_INACTIVE))
            && own.stream().map(Event::peer).distinct().count() > 1
            && own.stream().map(event -> event.fromNanos() / MINUTE).distinct().count() >= REPEATED;
    return repeated ? own : List.of();
  }

  /** Returns whether a member joined the cluster only after a time range. */
  boolean joinedAfter(String member, TimeRange time) {
    return joins.stream()
        .anyMatch(join -> join.member().equals(member) && join.begunNanos() > time.toNanos());
  }
}
