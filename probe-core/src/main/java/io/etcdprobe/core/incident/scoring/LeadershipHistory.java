package io.etcdprobe.core.incident.scoring;

import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The sequence of leaders, as far as the logs and metrics show it. */
final class LeadershipHistory {

  /** The leadership events, sorted by end time. */
  private final List<Event> leadershipEvents;

  /** For each entry in {@code leadershipEvents}, the name of the leader after that event. */
  private final String[] after;

  /**
   * The events that show a gap in a member's log. In such an event, the member reports that it lost
   * leader B, although the last leader in its log was A.
   */
  private final Set<Event> afterGap = Collections.newSetFromMap(new IdentityHashMap<>());

  private final long gapNanos;

  /**
   * Builds the history from all events.
   *
   * @param gapNanos how long after the start of an incident to look for its log lines
   */
  LeadershipHistory(List<Event> events, long gapNanos) {
    this.gapNanos = gapNanos;
    this.leadershipEvents =
        events.stream()
            .filter(event -> event.type().ofLeadership() || event.type() == EventType.LEADER_FOUND)
            .sorted(
                Comparator.comparingLong(Event::toNanos)
                    .thenComparing(Event::type, EventType.MOST_RELEVANT_FIRST))
            .toList();
    this.after = new String[leadershipEvents.size()];
    String leader = "";
    Map<String, String> followed = new HashMap<>();
    for (int i = 0; i < after.length; i++) {
      Event event = leadershipEvents.get(i);
      if (event.is(EventType.LEADER_FOUND)) {
        followed.put(event.member(), event.peer());
      } else if (event.is(EventType.LEADER_LOST)
          && !event.peer().isEmpty()
          && !followed.getOrDefault(event.member(), event.peer()).equals(event.peer())) {
        afterGap.add(event);
      }
      leader =
          switch (event.type()) {
            case BECAME_LEADER -> event.member();
            case LEADER_FOUND -> event.peer();
            default -> leader;
          };
      after[i] = leader;
    }
  }

  /** Returns the leader at the start of an incident, or an empty string if unknown. */
  String before(long at) {
    int next =
        EventTimeline.first(after.length, index -> leadershipEvents.get(index).toNanos() >= at);
    int first = next;
    while (first < after.length && !leadershipEvents.get(first).type().ofLeadership()) {
      first++;
    }
    for (int i = first;
        i < after.length && leadershipEvents.get(i).fromNanos() <= at + gapNanos;
        i++) {
      Event event = leadershipEvents.get(i);
      if (afterGap.contains(event)) {
        return event.peer();
      }
      if (event.is(EventType.LEADER_LOST, EventType.LEADER_FOUND)) {
        break;
      }
    }
    String leader = first == 0 ? "" : after[first - 1];
    return leader.isEmpty() ? lost(next, at) : leader;
  }

  /**
   * Returns the name of the lost leader, as the members reported it during the incident. Returns an
   * empty string if no member reported one.
   */
  private String lost(int next, long at) {
    for (int i = next;
        i < after.length && leadershipEvents.get(i).fromNanos() <= at + gapNanos;
        i++) {
      Event event = leadershipEvents.get(i);
      if (event.type() == EventType.LEADER_LOST && !event.peer().isEmpty()) {
        return event.peer();
      }
    }
    return "";
  }

  /**
   * Returns the LEADER_LOST events that are only late reports of an earlier election. The log line
   * "changed leader from A to B" reports both the loss of A and the new leader B. If another member
   * was already following B, the election happened before that line.
   *
   * @param events the events in time order
   */
  static Set<Event> lateLeaderLosses(List<Event> events) {
    Set<Event> old = Collections.newSetFromMap(new IdentityHashMap<>());
    Map<String, Event> losses = new HashMap<>();
    String leader = "";
    for (Event event : events) {
      switch (event.type()) {
        case LEADER_LOST -> losses.put(event.member(), event);
        case BECAME_LEADER -> leader = event.member();
        case LEADER_FOUND -> {
          Event lost = losses.remove(event.member());
          if (lost != null && lost.origin().equals(event.origin()) && event.peer().equals(leader)) {
            old.add(lost);
          }
          leader = event.peer();
        }
        default -> {}
      }
    }
    return old;
  }
}
