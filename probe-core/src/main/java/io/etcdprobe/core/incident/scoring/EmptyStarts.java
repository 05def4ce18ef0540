package io.etcdprobe.core.incident.scoring;

import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.LineOrder;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds members that restarted with an empty data directory. etcd logs no error for this if it
 * cannot reach a quorum at startup.
 *
 * <p>Other starts without data are harmless. A member that was removed and added again has a new
 * ID, so it has not run before. A restored member starts with data.
 */
final class EmptyStarts {

  /**
   * A start of a member with an empty data directory. It also holds the last time at which the
   * member was working before this start.
   */
  private record Return(Event start, long workedNanos) {}

  private EmptyStarts() {}

  /**
   * Finds the starts with an empty data directory that show data loss, and replaces them with
   * {@link EventType#DATA_LOST}. All other starts with an empty data directory are removed.
   *
   * <p>Such a start shows data loss in two cases. In the first case, a peer still has its data and
   * connects to the member. In the second case, most members are without their data at the same
   * time.
   *
   * @param events the events in time order
   * @param voters the number of members that the logs and metrics mention
   */
  static List<Event> replace(List<Event> events, List<MemberCoverage> members, int voters) {
    List<Event> result = new ArrayList<>(events);
    Map<String, Long> worked = new HashMap<>();
    Map<String, Long> emptied = new HashMap<>();
    Map<String, Return> returns = new HashMap<>();
    // The members that started without their data and have not had a leader since.
    Map<String, Event> empty = new HashMap<>();
    long recreated = Long.MIN_VALUE;
    Set<Event> lost = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Event event : byLatestTime(events)) {
      switch (event.type()) {
        case LEADER_FOUND, BECAME_LEADER, COMPACTION, SLOW_APPLY -> {
          worked.put(event.member(), event.toNanos());
          empty.remove(event.member());
        }
        case STARTED_EMPTY -> {
          emptied.put(event.member(), event.fromNanos());
          Long before = worked.get(event.member());
          if (before != null && before < event.fromNanos()) {
            worked.remove(event.member());
            returns.put(event.member(), new Return(event, before));
            empty.put(event.member(), event);
            if (Majority.reached(empty.size(), voters)) {
              recreated = event.fromNanos();
            }
            if (before < recreated) {
              lost.addAll(empty.values());
            }
          }
        }
        case PEER_ACTIVE -> {
          Return back = returns.get(event.peer());
          if (back != null
              && emptied.getOrDefault(event.member(), Long.MIN_VALUE) < back.workedNanos
              && loggedBefore(members, event.member(), back.workedNanos)) {
            lost.add(back.start);
            returns.remove(event.peer());
          }
        }
        default -> {}
      }
    }
    result.replaceAll(event -> lost.contains(event) ? lost(event) : event);
    result.removeIf(event -> event.type() == EventType.STARTED_EMPTY);
    return result;
  }

  /**
   * Returns the log events that have a timestamp, sorted by the end of their time range. In etcd
   * 3.4, Raft's log lines have only whole seconds. If events were sorted by the start of the range,
   * a new member could seem to have a leader before it started.
   */
  private static List<Event> byLatestTime(List<Event> events) {
    if (events.stream().noneMatch(event -> event.type() == EventType.STARTED_EMPTY)) {
      return List.of();
    }
    return events.stream()
        .filter(event -> !event.origin().metrics() && !LineOrder.is(event.fromNanos()))
        .sorted(Comparator.comparingLong(Event::toNanos))
        .toList();
  }

  /** Returns whether a peer's log starts early enough to show that the peer kept its data. */
  private static boolean loggedBefore(List<MemberCoverage> members, String peer, long nanos) {
    return members.stream()
        .anyMatch(each -> each.member().equals(peer) && each.time().fromNanos() <= nanos);
  }

  private static Event lost(Event start) {
    return new Event(
        EventType.DATA_LOST,
        start.member(),
        null,
        start.time(),
        1,
        null,
        start.origin(),
        List.of());
  }
}
