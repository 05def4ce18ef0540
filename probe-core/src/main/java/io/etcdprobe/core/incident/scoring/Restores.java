package io.etcdprobe.core.incident.scoring;

import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.incident.event.ErrorSign;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.LineOrder;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which snapshot restores moved the cluster's revision back. A restore is harmless in three
 * cases. The revision was bumped, or only one member was restored and it catches up with its
 * leader, or the snapshot was used to create a new cluster.
 *
 * @param events the members' events, oldest first
 * @param controlPlane the events of API servers and controllers
 * @param members the members whose logs or metrics were read
 * @param voters the number of members that the logs and metrics mention
 */
record Restores(
    List<Event> events, List<Event> controlPlane, List<MemberCoverage> members, int voters) {

  /**
   * If two members are restored within this time of each other, that counts as one restore of the
   * cluster. The time is long because operators restore members by hand, one at a time.
   */
  private static final long GAP_NANOS = 600_000_000_000L;

  /** The maximum time between a process's first log line and its startup message. */
  private static final long OPENING_NANOS = 10_000_000_000L;

  /** The maximum time between a restore and its revision bump, which etcd logs on the next line. */
  private static final long BUMP_NANOS = 1_000_000_000L;

  /**
   * Returns the harmless {@link EventType#RESTORED} events. A restore counts as harmless if nothing
   * shows that the cluster's revision went back.
   */
  Set<Event> harmless() {
    Set<Event> harmless = new HashSet<>();
    List<Event> bumps = IncidentEvents.where(events, each -> each.is(EventType.REVISION_BUMPED));
    List<List<Event>> restores = new ArrayList<>();
    for (Event event : IncidentEvents.where(events, each -> each.is(EventType.RESTORED))) {
      if (bumped(event, bumps)) {
        harmless.add(event);
        continue;
      }
      if (restores.isEmpty()
          || event.fromNanos() - restores.getLast().getLast().toNanos() > GAP_NANOS) {
        restores.add(new ArrayList<>());
      }
      restores.getLast().add(event);
    }
    for (List<Event> restore : restores) {
      boolean wentBack =
          clientWasAhead(restore) || (tookOver(restore) && ranBefore(restore.getFirst()));
      if (!wentBack) {
        harmless.addAll(restore);
      }
    }
    return harmless;
  }

  private static boolean bumped(Event restored, List<Event> bumps) {
    return bumps.stream()
        .filter(event -> event.member().equals(restored.member()))
        .anyMatch(event -> event.within(restored.fromNanos(), restored.toNanos() + BUMP_NANOS));
  }

  /**
   * Returns whether an API server requested a revision that etcd no longer had, soon after the
   * restore.
   */
  private boolean clientWasAhead(List<Event> restore) {
    return controlPlane.stream()
        .anyMatch(event -> soonAfter(restore, event) && event.says(ErrorSign.FUTURE_REVISION));
  }

  /**
   * Returns whether the restored members took over the cluster. This is the case if they form a
   * majority, or if their first leader is also a restored member.
   */
  private boolean tookOver(List<Event> restore) {
    Set<String> restored = restore.stream().map(Event::member).collect(Collectors.toSet());
    return Majority.reached(restored.size(), voters)
        || events.stream()
            .filter(event -> event.is(EventType.LEADER_FOUND) && soonAfter(restore, event))
            .filter(event -> restored.contains(event.member()))
            .limit(1)
            .anyMatch(event -> restored.contains(event.peer()));
  }

  private boolean ranBefore(Event restored) {
    long started =
        events.stream()
            .filter(event -> event.is(EventType.STARTED))
            .filter(event -> event.within(restored.fromNanos() - GAP_NANOS, restored.toNanos()))
            .filter(event -> event.member().equals(restored.member()))
            .mapToLong(Event::toNanos)
            .filter(at -> at <= restored.toNanos())
            .max()
            .orElse(restored.fromNanos());
    boolean exited =
        events.stream()
            .anyMatch(event ->
                event.is(EventType.STOPPED, EventType.CONNECTION_CLOSED)
                    && event.toNanos() < started);
    return exited
        || members.stream()
            .mapToLong(member -> member.time().fromNanos())
            .anyMatch(from -> !LineOrder.is(from) && from < started - OPENING_NANOS);
  }

  private static boolean soonAfter(List<Event> restore, Event event) {
    return event.within(restore.getFirst().fromNanos(), restore.getLast().toNanos() + GAP_NANOS);
  }
}
