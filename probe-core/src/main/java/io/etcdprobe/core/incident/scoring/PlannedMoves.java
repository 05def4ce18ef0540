package io.etcdprobe.core.incident.scoring;

import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds leadership transfers that were requested. Raft performs a transfer as an election, so
 * without this class, the log lines of a transfer would start an incident.
 *
 * <p>A leader that shuts down also transfers its leadership. The absence of that member may be an
 * incident, but the transfer does not count as an election.
 */
final class PlannedMoves {

  private static final long SECOND = 1_000_000_000L;

  /**
   * Reports of the same leadership transfer are at most this far apart. Their times differ because
   * some inputs have only whole seconds, and others use polling.
   */
  private static final long SAME_NANOS = 2 * SECOND;

  /**
   * The longest leadership transfer that counts as harmless. A longer transfer is reported, because
   * the cluster has no leader for too long.
   */
  private static final long LONGEST_NANOS = 3 * SECOND;

  /** A request that started this shortly before a transfer may be dropped by the old leader. */
  private static final long IN_FLIGHT_NANOS = SECOND / 10;

  /** A dropped request times out within this time. */
  private static final long TIMEOUT_NANOS = 15 * SECOND;

  private final EventTimeline timeline;
  private final List<MemberCoverage> members;
  private final Set<Event> replaced = Collections.newSetFromMap(new IdentityHashMap<>());
  private final List<Event> moves = new ArrayList<>();

  /** Maps each member to the most recent transfer in which it gave up the leadership. */
  private final Map<String, Event> latest = new HashMap<>();

  private PlannedMoves(List<Event> events, List<MemberCoverage> members) {
    this.timeline = new EventTimeline(events);
    this.members = members;
  }

  /**
   * Replaces the events of each requested leadership transfer with one {@link
   * EventType#LEADER_MOVED} event. Returns all events, sorted by start time.
   *
   * @param events the events, sorted by start time
   */
  static List<Event> replace(List<Event> events, List<MemberCoverage> members) {
    PlannedMoves found = new PlannedMoves(events, members);
    for (Event event : events) {
      if (event.is(EventType.HANDED_OVER) && !event.peer().isEmpty()) {
        found.consider(event, event.peer(), event.member());
      } else if (event.is(EventType.HANDING_OVER)) {
        found.consider(event, event.member(), event.peer());
      } else if (event.is(EventType.LEADER_LOST) && !event.origin().metrics()) {
        found.witnessed(event).ifPresent(to -> found.consider(event, event.peer(), to));
      }
    }
    found.replaceCounters();
    List<Event> result = new ArrayList<>(events);
    result.removeIf(found.replaced::contains);
    result.addAll(found.moves);
    result.sort(Comparator.comparingLong(Event::fromNanos));
    return result;
  }

  /**
   * Returns the new leader if a third member's log shows that the leadership was transferred.
   * Either the vote had no pre-vote, or the old leader shut down cleanly right after the vote. The
   * logs of the old and the new leader decide if they are available.
   */
  private Optional<String> witnessed(Event lost) {
    List<Event> near =
        IncidentEvents.where(
            timeline.within(lost.fromNanos() - SECOND, lost.toNanos() + SECOND),
            event -> event.member().equals(lost.member()));
    boolean shutDown =
        near.stream()
            .filter(event -> event.closedCleanly() && event.peer().equals(lost.peer()))
            .findFirst()
            .filter(closed -> closed.fromNanos() >= lost.fromNanos())
            .isPresent();
    return near.stream()
        .filter(event ->
            event.is(EventType.DIRECT_VOTE)
                || (shutDown
                    && event.is(EventType.LEADER_FOUND)
                    && event.fromNanos() >= lost.fromNanos()))
        .map(Event::peer)
        .findFirst()
        .filter(to -> !logs(to, lost) && !logs(lost.peer(), lost));
  }

  private boolean logs(String member, Event event) {
    return members.stream()
        .anyMatch(each -> each.member().equals(member) && each.logs(event.fromNanos()));
  }

  private void consider(Event start, String from, String to) {
    Optional<Event> elected =
        timeline.within(start.fromNanos(), start.toNanos() + LONGEST_NANOS).stream()
            .filter(event -> !event.origin().metrics())
            .filter(event -> event.is(EventType.LEADER_FOUND) && event.peer().equals(to))
            .findFirst();
    if (elected.isEmpty()) {
      return;
    }
    List<Event> during =
        IncidentEvents.logged(timeline.within(start.fromNanos(), elected.get().toNanos()));
    if (contested(during, to)
        || (start.is(EventType.HANDING_OVER) && !votedAtOnce(start, during))) {
      return;
    }
    for (Event event :
        timeline.within(start.fromNanos() - SAME_NANOS, elected.get().toNanos() + SAME_NANOS)) {
      if (partOf(event, start, from, to)) {
        replaced.add(event);
      }
    }
    timeline.within(start.fromNanos(), start.toNanos() + TIMEOUT_NANOS).stream()
        .filter(event -> event.is(EventType.SLOW_REQUEST) && !event.origin().metrics())
        .filter(event -> event.begunNanos() >= start.fromNanos() - IN_FLIGHT_NANOS)
        .filter(event -> event.begunNanos() <= elected.get().toNanos())
        .forEach(replaced::add);
    Event move =
        new Event(
            EventType.LEADER_MOVED, from, to, start.time(), 1, null, start.origin(), List.of());
    Event before = latest.put(from, move);
    if (before == null
        || !before.peer().equals(to)
        || move.fromNanos() - before.toNanos() > LONGEST_NANOS) {
      moves.add(move);
    }
  }

  /**
   * Returns whether a regular election chose the leader, because the leadership transfer did not
   * succeed in time.
   */
  private static boolean contested(List<Event> during, String to) {
    List<Event> campaigns = IncidentEvents.where(during, event -> event.is(EventType.CAMPAIGN));
    return IncidentEvents.count(campaigns) > 1
        || campaigns.stream().anyMatch(event -> !event.member().equals(to))
        || during.stream()
            .anyMatch(event ->
                event.is(EventType.QUORUM_INACTIVE, EventType.HIGHER_TERM, EventType.VOTE_IGNORED));
  }

  /**
   * Returns whether the logs show that a leadership transfer worked. If the log of the new leader
   * is available, that log decides. Otherwise, the old leader's log must show that it gave up its
   * leadership. This is enough, because a leader steps down for a vote request only during a
   * transfer.
   */
  private boolean votedAtOnce(Event start, List<Event> during) {
    boolean targetAsked =
        during.stream()
            .anyMatch(
                event -> event.is(EventType.HANDED_OVER) && event.member().equals(start.peer()));
    return targetAsked
        || (!logs(start.peer(), start)
            && timeline.within(start.fromNanos(), start.toNanos() + LONGEST_NANOS).stream()
                .anyMatch(event ->
                    event.is(EventType.LEADER_LOST)
                        && event.member().equals(start.member())
                        && event.peer().equals(start.member())));
  }

  private static boolean partOf(Event event, Event start, String from, String to) {
    return switch (event.type()) {
      case HANDING_OVER -> event.member().equals(from) && event.peer().equals(to);
      case HANDED_OVER, CAMPAIGN, BECAME_LEADER -> event.member().equals(to);
      case LEADER_LOST -> event.peer().equals(from);
      // Requests that are in flight during the transfer are delayed or find no leader.
      case REQUEST_WITHOUT_LEADER, SLOW_READ_INDEX ->
          !event.origin().metrics() && event.fromNanos() >= start.fromNanos();
      default -> false;
    };
  }

  /**
   * Removes an event from the leader-change metric if requested leadership transfers explain all
   * the changes that the event counts.
   */
  private void replaceCounters() {
    EventTimeline moved = new EventTimeline(moves);
    for (Event event : timeline.all()) {
      if (event.is(EventType.LEADER_CHANGE)
          && event.count() <= moved.within(event.fromNanos() - SECOND, event.toNanos()).size()) {
        replaced.add(event);
      }
    }
  }
}
