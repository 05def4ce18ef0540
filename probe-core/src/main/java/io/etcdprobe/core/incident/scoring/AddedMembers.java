package io.etcdprobe.core.incident.scoring;

import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Analyzes the members that were added to the cluster during the period that the logs and metrics
 * cover.
 */
final class AddedMembers {

  private AddedMembers() {}

  /**
   * Returns the added members that showed no sign of life after they were added.
   *
   * @param members the members whose logs or metrics were read
   */
  static Set<String> neverStarted(List<Event> events, List<MemberCoverage> members) {
    Set<String> removed =
        events.stream()
            .filter(event -> event.is(EventType.MEMBER_REMOVED))
            .map(Event::peer)
            .collect(Collectors.toSet());
    Map<String, Long> added = new HashMap<>();
    for (Event event : events) {
      if (event.type() == EventType.MEMBER_ADDED) {
        // A new member logs all earlier additions again, so only a removal voids a sign of life.
        long since = removed.contains(event.peer()) ? event.fromNanos() : Long.MIN_VALUE;
        added.merge(event.peer(), since, Math::max);
      }
    }
    Set<String> silent = new HashSet<>(added.keySet());
    members.forEach(member -> silent.remove(member.member()));
    for (Event event : events) {
      boolean heard =
          switch (event.type()) {
            case MEMBER_ADDED,
                MEMBER_REMOVED,
                PEER_OUT,
                UNREACHABLE,
                REFUSED,
                QUEUE_FULL,
                HEARTBEAT_DROPPED,
                SNAPSHOT_FAILED ->
                false;
            default -> true;
          };
      if (heard && event.toNanos() >= added.getOrDefault(event.peer(), Long.MAX_VALUE)) {
        silent.remove(event.peer());
      }
    }
    return silent;
  }
}
