package io.etcdprobe.core.incident.scoring;

import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.evidence.MemberDirectory;
import io.etcdprobe.core.timeline.Restart;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the members that were removed on request. Their connections close and they exit, which is
 * not an incident. A removed member that starts again with its old data is an incident.
 */
final class Removals {

  private static final long SECOND = 1_000_000_000L;

  /** A removed member exits within this time. */
  private static final long EXIT_NANOS = 3 * SECOND;

  /** The longest time between the exit of a member and the start of its successor. */
  private static final long REINSTALL_NANOS = 24 * 3600 * SECOND;

  private final EventTimeline timeline;
  private final Set<Event> replaced = Collections.newSetFromMap(new IdentityHashMap<>());

  private Removals(List<Event> events) {
    this.timeline = new EventTimeline(events);
  }

  /**
   * Replaces the events of each removal with one {@link EventType#LEFT} event. Returns all events
   * in time order.
   *
   * @param events the events in time order
   * @param empty the starts with an empty data directory
   */
  static List<Event> replace(List<Event> events, List<Event> empty) {
    Removals removals = new Removals(events);
    List<Event> result = new ArrayList<>();
    Set<String> removed = new HashSet<>();
    for (Event event : events) {
      // The removed member's own log cannot show whether the rest of the cluster is well.
      if (event.is(EventType.MEMBER_REMOVED) && !event.peer().equals(event.member())) {
        boolean replayed = removals.replayed(event);
        removals.leave(event.peer(), event.toNanos(), replayed ? event.member() : "");
        if (!replayed && removed.add(event.peer())) {
          result.add(left(event.peer(), event));
        }
      }
    }
    for (Event start : empty) {
      Optional<Event> end = removals.predecessor(start);
      end.ifPresent(exit -> removals.succeed(exit, start));
      end.filter(exit -> removed.add(exit.member()))
          .ifPresent(exit -> result.add(left(exit.member(), exit)));
    }
    events.stream().filter(event -> !removals.replaced.contains(event)).forEach(result::add);
    result.sort(Comparator.comparingLong(Event::fromNanos));
    return result;
  }

  private static Event left(String member, Event shown) {
    return new Event(
        EventType.LEFT, member, null, shown.time(), 1, null, shown.origin(), List.of());
  }

  /** Returns whether a member that just started may only be repeating an old removal. */
  private boolean replayed(Event removal) {
    return timeline.within(removal.fromNanos() - Joins.REPLAY_NANOS, removal.toNanos()).stream()
        .anyMatch(event -> event.is(EventType.STARTED) && event.member().equals(removal.member()));
  }

  /**
   * Replaces the normal effects of a removal, and those of a clean shutdown before it.
   *
   * @param only the only member whose events are replaced; empty for all members
   */
  private void leave(String member, long at, String only) {
    long from = shutDown(member, at) - SECOND;
    for (Event event : timeline.within(from, at + EXIT_NANOS)) {
      if ((only.isEmpty() || event.member().equals(only)) && isEffect(event, member)) {
        replaced.add(event);
      }
    }
    // A removed leader does not transfer its leadership, so the others hold an election.
    List<Event> after = timeline.within(at - SECOND, at + Joins.SETTLED_NANOS);
    if (after.stream()
        .anyMatch(event -> event.is(EventType.LEADER_LOST) && event.peer().equals(member))) {
      after.stream()
          .filter(event -> event.is(EventType.LEADER_FOUND) && !event.peer().equals(member))
          .findFirst()
          .ifPresent(elected ->
              replaced.addAll(
                  IncidentEvents.where(
                      after,
                      event ->
                          Joins.waitedForQuorum(event, elected.toNanos() + SECOND)
                              || (event.is(EventType.SLOW_REQUEST)
                                  && event.begunNanos() >= at - SECOND
                                  && event.begunNanos() <= elected.toNanos()))));
    }
  }

  /** Returns when a member shut down cleanly before its removal, or the time of the removal. */
  private long shutDown(String member, long removed) {
    long stopped = removed;
    for (Event event : timeline.within(removed - Restart.LONGEST.toNanos(), removed)) {
      boolean about = event.peer().equals(member);
      boolean own = event.member().equals(member);
      if ((own && event.is(EventType.STOPPED)) || (about && event.closedCleanly())) {
        stopped = Math.min(stopped, event.fromNanos());
      } else if ((about || own) && event.is(EventType.PEER_ACTIVE)) {
        stopped = removed;
      }
    }
    return stopped;
  }

  private static boolean isEffect(Event event, String member) {
    boolean own = event.member().equals(member);
    return switch (event.type()) {
      case STOPPED, UNANSWERED, REQUEST_WITHOUT_LEADER, SLOW_READ_INDEX, LEADER_LOST, CAMPAIGN ->
          own;
      case STREAM_LOST,
          CONNECTION_CLOSED,
          PEER_INACTIVE,
          PEER_OUT,
          UNREACHABLE,
          REFUSED,
          HEARTBEAT_DROPPED,
          QUEUE_FULL,
          REMOVED ->
          own || event.peer().equals(member);
      default -> false;
    };
  }

  /**
   * Returns the last exit of the member that a new member replaced on the same node. The new member
   * must have joined the others, because it may have started a cluster of its own instead.
   */
  private Optional<Event> predecessor(Event start) {
    boolean joined =
        timeline.within(start.fromNanos(), start.toNanos() + Restart.LONGEST.toNanos()).stream()
            .filter(event -> event.member().equals(start.member()))
            .anyMatch(
                event -> event.is(EventType.LEADER_FOUND) && !event.peer().equals(start.member()));
    if (!joined) {
      return Optional.empty();
    }
    return timeline
        .within(start.fromNanos() - REINSTALL_NANOS, start.fromNanos())
        .reversed()
        .stream()
        .filter(event -> event.peer().isEmpty())
        .filter(event -> event.is(EventType.STOPPED, EventType.REMOVED))
        .filter(event -> MemberDirectory.shareName(event.member(), start.member()))
        .findFirst();
  }

  /** Replaces the exit of a replaced member, and the start of its successor. */
  private void succeed(Event exit, Event start) {
    leave(exit.member(), exit.toNanos(), exit.member());
    // A process logs its start before its ID, so the start may be attributed to the old member.
    timeline.within(start.fromNanos() - Joins.REPLAY_NANOS, start.toNanos() + SECOND).stream()
        .filter(event -> event.is(EventType.STARTED) && event.member().equals(exit.member()))
        .forEach(replaced::add);
  }
}
