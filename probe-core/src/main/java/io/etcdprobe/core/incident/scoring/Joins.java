package io.etcdprobe.core.incident.scoring;

import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the members that joined the cluster. A member is added before it starts, so its peers
 * cannot reach it for a while. The first member of a cluster also has no quorum until the second
 * one runs. Both situations are normal if they end soon.
 */
final class Joins {

  private static final long SECOND = 1_000_000_000L;

  /** The time that a new member may take to connect. */
  private static final long ORDINARY_NANOS = 120 * SECOND;

  /**
   * The time that a cluster's second member may take to connect. Later members get more time. The
   * limit is shorter here because the cluster has no quorum until the second member connects.
   */
  private static final long SECOND_MEMBER_NANOS = 30 * SECOND;

  /**
   * Errors within this time after a new member connects still belong to its join. Peers probe each
   * other every 5s, so they may still log errors shortly after connecting.
   */
  static final long SETTLED_NANOS = 10 * SECOND;

  /**
   * The time after startup in which a member replays old membership changes. A member that is
   * logged as added in this time is not new.
   */
  static final long REPLAY_NANOS = 10 * SECOND;

  /** Maps each new member to the event that added it. The entries are in time order. */
  private final Map<String, Event> added = new LinkedHashMap<>();

  /** The time at which each new member first connected, in nanoseconds since the epoch. */
  private final Map<String, Long> connected = new HashMap<>();

  private final List<Event> events;

  /**
   * Finds the members that were added to the cluster.
   *
   * @param events the events in time order
   */
  Joins(List<Event> events, List<MemberCoverage> members) {
    this.events = events;
    Set<String> seen = new HashSet<>();
    Map<String, Long> starts = new HashMap<>();
    for (Event event : events) {
      switch (event.type()) {
        case STARTED -> starts.put(event.member(), event.toNanos());
        case PEER_ACTIVE -> connect(event.peer(), event);
        case LEADER_FOUND -> connect(event.member(), event);
        case MEMBER_ADDED -> {
          boolean replayed =
              starts.getOrDefault(event.member(), Long.MIN_VALUE)
                  > event.fromNanos() - REPLAY_NANOS;
          if (!replayed && !seen.contains(event.peer()) && !ranBefore(event, members)) {
            added.put(event.peer(), event);
          }
        }
        default -> {
          // Other events are unrelated to joins.
        }
      }
      seen.add(event.member());
      seen.add(event.peer());
    }
  }

  private void connect(String member, Event event) {
    if (added.containsKey(member)) {
      connected.putIfAbsent(member, event.toNanos());
    }
  }

  private static boolean ranBefore(Event added, List<MemberCoverage> members) {
    return members.stream()
        .anyMatch(each ->
            each.member().equals(added.peer())
                && each.time().fromNanos() < added.fromNanos() - SETTLED_NANOS);
  }

  /** Returns whether a member was added to a running cluster. */
  boolean added(String member) {
    return added.containsKey(member);
  }

  /** Returns the members that were already added at the given time, but connected only later. */
  Set<String> pending(long at) {
    return added.keySet().stream()
        .filter(member -> at < connected.getOrDefault(member, Long.MIN_VALUE))
        .collect(Collectors.toSet());
  }

  /**
   * Replaces the events of each normal join with one {@link EventType#JOINED} event. Returns all
   * events in time order.
   *
   * @param voters the number of members that the logs and metrics mention
   */
  List<Event> replace(int voters) {
    if (connected.isEmpty()) {
      return events;
    }
    EventTimeline timeline = new EventTimeline(events);
    Set<Event> replaced = Collections.newSetFromMap(new IdentityHashMap<>());
    List<Event> result = new ArrayList<>();
    int before = voters - added.size();
    for (Event addition : added.values()) {
      String member = addition.peer();
      boolean second = before++ == 1;
      Long end = connected.get(member);
      if (end == null || end - addition.toNanos() > ORDINARY_NANOS) {
        continue;
      }
      TimeRange time = new TimeRange(addition.fromNanos(), end);
      List<Event> during = timeline.within(time.fromNanos(), end + SETTLED_NANOS);
      boolean leaderless = second && during.stream().anyMatch(each -> each.type().ofLeadership());
      long elected = leaderless ? elected(during, end) : Long.MIN_VALUE;
      if (failed(member, during) || elected > time.fromNanos() + SECOND_MEMBER_NANOS) {
        continue;
      }
      during.stream()
          .filter(each -> missed(member, each) || waitedForQuorum(each, elected))
          .forEach(replaced::add);
      during.stream().filter(each -> caughtUp(member, each, during)).forEach(replaced::add);
      double seconds = time.nanos() / SECOND;
      result.add(
          Event.of(EventType.JOINED, member, "", end, end, 1, seconds, seconds, addition.origin()));
    }
    events.stream().filter(event -> !replaced.contains(event)).forEach(result::add);
    result.sort(Comparator.comparingLong(Event::fromNanos));
    return result;
  }

  /**
   * Returns the first time that a leader was found after the new member connected. Returns {@code
   * Long.MAX_VALUE} if no leader was found.
   */
  private static long elected(List<Event> during, long connected) {
    return IncidentEvents.firstEnd(
        IncidentEvents.where(
            during,
            event -> event.is(EventType.LEADER_FOUND) && event.toNanos() >= connected - SECOND));
  }

  /**
   * Returns whether an event belongs to the snapshot that a new member needs. kubeadm tries to
   * promote the member until it has one. To apply it, the member reconnects to all its peers.
   */
  private static boolean caughtUp(String member, Event event, List<Event> during) {
    return during.stream()
        .filter(each -> each.is(EventType.SNAPSHOT_RECEIVED) && each.member().equals(member))
        .anyMatch(snapshot ->
            event.is(EventType.CHANGE_REFUSED)
                ? event.fromNanos() <= snapshot.toNanos() + SECOND
                : event.is(
                        EventType.STREAM_LOST, EventType.CONNECTION_CLOSED, EventType.PEER_INACTIVE)
                    && (event.member().equals(member) || event.peer().equals(member))
                    && event.within(snapshot.fromNanos(), snapshot.toNanos() + 2 * SECOND));
  }

  private static boolean failed(String member, List<Event> during) {
    return during.stream()
        .anyMatch(event ->
            event.member().equals(member)
                && event.is(EventType.DIED, EventType.STOPPED, EventType.OUT_OF_MEMORY));
  }

  /** Returns whether an event only shows that the new member was not connected yet. */
  static boolean missed(String member, Event event) {
    return switch (event.type()) {
      case STARTED, NOT_PUBLISHED, CAMPAIGN, REQUEST_WITHOUT_LEADER, SLOW_READ_INDEX ->
          event.member().equals(member);
      case UNREACHABLE, REFUSED, PEER_OUT, PEER_INACTIVE, HEARTBEAT_DROPPED, UNKNOWN_PEER ->
          event.peer().equals(member);
      default -> false;
    };
  }

  /** Returns whether an event only shows that there was no leader before the given time. */
  static boolean waitedForQuorum(Event event, long elected) {
    return event.type().ofLeadership()
        ? event.fromNanos() <= elected
        : event.is(
                EventType.REQUEST_WITHOUT_LEADER, EventType.SLOW_READ_INDEX, EventType.SLOW_REQUEST)
            && event.fromNanos() - SECOND <= elected;
  }
}
