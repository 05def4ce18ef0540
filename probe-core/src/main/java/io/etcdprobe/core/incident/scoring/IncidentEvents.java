package io.etcdprobe.core.incident.scoring;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.incident.Incident.Kind;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The events of one incident. They can be looked up by the member that reported them, or by the
 * peer that they are about.
 */
class IncidentEvents {

  private static final int MAX_MEMBERS = 20;

  /**
   * Events within this time count as simultaneous. etcd closes a silent connection after 5s and
   * retries a peer every 5s.
   */
  static final long AT_ONCE_NANOS = 10_000_000_000L;

  private final List<Event> allEvents;
  private final Surroundings surroundings;
  private final Map<String, List<Event>> byMember;
  private final Map<String, List<Event>> byPeer;

  // These values are cached, because a long log has thousands of incidents and each reads them
  // hundreds of times.
  private final Set<EventType> present = EnumSet.noneOf(EventType.class);
  private final Set<String> members;
  private final long from;
  private final long to;

  /**
   * The known state of the cluster at the time of an incident.
   *
   * @param members the members whose logs or metrics were read
   * @param voters the number of members that the logs and metrics mention
   * @param neverStarted members that were added but showed no sign of life in any log or metric
   * @param joining members that had been added but connected only after the incident started
   * @param history events from before and after the incident
   * @param leader the leader before the incident; empty if unknown
   * @param time the time range of the incident. Later events cannot be its cause
   * @param missing the members without which there was no quorum; empty if it was kept
   */
  record Surroundings(
      List<MemberCoverage> members,
      int voters,
      Set<String> neverStarted,
      Set<String> joining,
      EventHistory history,
      String leader,
      TimeRange time,
      List<String> missing,
      Kind kind,
      ElectionTiming timing) {}

  IncidentEvents(List<Event> allEvents, Surroundings surroundings) {
    this.allEvents = allEvents;
    this.surroundings = surroundings;
    this.byMember = allEvents.stream().collect(Collectors.groupingBy(Event::member));
    this.byPeer = allEvents.stream().collect(Collectors.groupingBy(Event::peer));
    allEvents.forEach(event -> present.add(event.type()));
    this.members = members(surroundings.members, byPeer);
    this.from = allEvents.stream().mapToLong(Event::fromNanos).min().orElse(0);
    this.to = allEvents.stream().mapToLong(Event::toNanos).max().orElse(0);
  }

  List<Event> events() {
    return allEvents;
  }

  List<MemberCoverage> coverage() {
    return surroundings.members;
  }

  ElectionTiming timing() {
    return surroundings.timing;
  }

  Kind kind() {
    return surroundings.kind;
  }

  /** Returns whether any log or metric shows which member was the leader before the incident. */
  boolean leaderKnown() {
    return !surroundings.leader.isEmpty();
  }

  /** Returns the incident's events of the given types, from all logs and metrics. */
  List<Event> events(EventType... types) {
    return ofTypes(allEvents, types);
  }

  private List<Event> ofTypes(List<Event> events, EventType... types) {
    for (EventType type : types) {
      if (present.contains(type)) {
        return where(events, event -> event.is(types));
      }
    }
    return List.of();
  }

  /**
   * Returns the events that meet a condition. It uses a loop instead of a stream for speed. Each
   * incident needs hundreds of calls with short lists, and creating a stream took most of the time
   * of each call.
   */
  static List<Event> where(List<Event> events, Predicate<Event> condition) {
    if (events.isEmpty()) {
      return List.of();
    }
    List<Event> found = new ArrayList<>();
    for (Event event : events) {
      if (condition.test(event)) {
        found.add(event);
      }
    }
    return found;
  }

  /** Returns the earliest start time of the events, or {@link Long#MAX_VALUE} if there are none. */
  static long first(List<Event> events) {
    long first = Long.MAX_VALUE;
    for (Event event : events) {
      first = Math.min(first, event.fromNanos());
    }
    return first;
  }

  /** Returns the earliest end time of the events, or {@link Long#MAX_VALUE} if there are none. */
  static long firstEnd(List<Event> events) {
    long first = Long.MAX_VALUE;
    for (Event event : events) {
      first = Math.min(first, event.toNanos());
    }
    return first;
  }

  /** Returns the leader before the incident, or an empty string if unknown. */
  String leader() {
    return surroundings.leader;
  }

  /** Returns whether a member was the leader before the incident. */
  boolean led(String member) {
    return member.equals(surroundings.leader);
  }

  /**
   * Returns the members whose logs or metrics were read, plus the peers that are mentioned most
   * often. The size of the set is limited, because garbage input can mention thousands of peers.
   */
  Set<String> members() {
    return members;
  }

  private static Set<String> members(List<MemberCoverage> known, Map<String, List<Event>> byPeer) {
    Set<String> members = new LinkedHashSet<>();
    known.stream().limit(MAX_MEMBERS).forEach(covered -> members.add(covered.member()));
    byPeer.entrySet().stream()
        .filter(peer -> !peer.getKey().isEmpty())
        .sorted(
            Comparator.comparingInt(
                    (Map.Entry<String, List<Event>> peer) -> -peer.getValue().size())
                .thenComparing(Map.Entry::getKey))
        .limit(MAX_MEMBERS)
        .forEach(peer -> members.add(peer.getKey()));
    return Collections.unmodifiableSet(members);
  }

  /** Returns the events of the given types from a member's own logs and metrics. */
  List<Event> of(String member, EventType... types) {
    return ofTypes(all(member), types);
  }

  /** Returns the events of the given types that other members reported about a peer. */
  List<Event> about(String peer, EventType... types) {
    return ofTypes(byPeer.getOrDefault(peer, List.of()), types);
  }

  /** Returns the longest duration among the events in seconds, or 0 if none has a duration. */
  static double worst(List<Event> events) {
    double worst = 0;
    for (Event event : events) {
      worst = event.timed() ? Math.max(worst, event.atLeastSeconds()) : worst;
    }
    return worst;
  }

  /**
   * Returns how often the events occurred. Logs and metrics count the same occurrences, so this
   * returns the higher of their two counts instead of the sum.
   */
  static long count(List<Event> events) {
    long all = 0;
    long measured = 0;
    for (Event event : events) {
      all += event.count();
      measured += event.origin().metrics() ? event.count() : 0;
    }
    return Math.max(measured, all - measured);
  }

  /** Returns the events that started before the incident ended. */
  List<Event> inTime(List<Event> events) {
    long end = surroundings.time.toNanos();
    return where(events, event -> event.begunNanos() < end || event.toNanos() <= end);
  }

  static boolean around(Event event, long nanos, Event other) {
    return other.within(event.fromNanos() - nanos, event.toNanos() + nanos);
  }

  /** Returns whether all peers in these events were lost within a few seconds of each other. */
  static boolean atOnce(List<Event> lost) {
    if (lost.isEmpty()) {
      return true;
    }
    LongSummaryStatistics first =
        lost.stream()
            .collect(Collectors.toMap(Event::peer, Event::fromNanos, Math::min))
            .values()
            .stream()
            .mapToLong(Long::longValue)
            .summaryStatistics();
    return first.getMax() - first.getMin() <= AT_ONCE_NANOS;
  }

  /** Returns whether the events come from more than one member. */
  static boolean several(List<Event> events) {
    return events.size() > 1 && events.stream().map(Event::member).distinct().count() > 1;
  }

  /** Returns whether all events of the incident come from this member. */
  boolean onlySource(String member) {
    return allEvents.stream().allMatch(event -> event.member().equals(member));
  }

  /** Returns whether the logs of all members cover the incident. */
  boolean allLog() {
    return coverage().stream().allMatch(covered -> covered.logs(from));
  }

  boolean logs(String member) {
    return covered(member, coverage -> coverage.logs(from));
  }

  boolean measured(String member) {
    return covered(member, coverage -> coverage.measured(from, to));
  }

  /**
   * Returns whether the member's {@link MemberCoverage} meets a condition. The coverage says which
   * times the member's logs and metrics cover.
   */
  boolean covered(String member, Predicate<MemberCoverage> condition) {
    for (MemberCoverage coverage : coverage()) {
      if (coverage.member().equals(member) && condition.test(coverage)) {
        return true;
      }
    }
    return false;
  }

  long from() {
    return from;
  }

  long to() {
    return to;
  }

  static List<Event> logged(List<Event> events) {
    return where(events, event -> !event.origin().metrics());
  }

  /** Returns all events from a member's own logs and metrics. */
  List<Event> all(String member) {
    return byMember.getOrDefault(member, List.of());
  }

  /** Returns whether too few members were left to elect a leader. */
  boolean quorumLost() {
    return !surroundings.missing.isEmpty();
  }

  /** Returns the members without which there was no quorum. */
  List<String> missing() {
    return surroundings.missing;
  }

  /** Returns the start of the incident, in nanoseconds since the epoch. */
  long began() {
    return surroundings.time.fromNanos();
  }

  /** Returns the end of the incident, in nanoseconds since the epoch. */
  long ended() {
    return surroundings.time.toNanos();
  }

  /** Returns whether a member was added but showed no sign of life in any log or metric. */
  boolean neverStarted(String member) {
    return surroundings.neverStarted.contains(member);
  }

  /**
   * Returns whether a member lost some of its peers but not all of them. If so, the member's own
   * network worked.
   */
  boolean keptPeers(Set<String> lost) {
    return !lost.isEmpty() && lost.size() < surroundings.voters - 1;
  }

  /** Returns whether a member had been added and was not connected yet. */
  boolean joining(String member) {
    return surroundings.joining.contains(member);
  }

  /** Returns how many members the logs and metrics mention. */
  int voters() {
    return surroundings.voters;
  }

  TimeRange time() {
    return surroundings.time;
  }

  EventHistory history() {
    return surroundings.history;
  }

  /**
   * Returns whether any member had a different leader at the end of the incident than before it.
   */
  boolean leaderReplaced() {
    return kind() == Kind.LEADERSHIP
        && leaderKnown()
        && logged(events(EventType.LEADER_FOUND)).stream()
            .anyMatch(event -> event.within(began(), ended()) && !led(event.peer()));
  }
}
