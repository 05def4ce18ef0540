package io.etcdprobe.core.incident.scoring;

import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.LineOrder;
import io.etcdprobe.core.incident.event.TimeRange;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds fdatasyncs that stalled on several members at the same time. Independent disks rarely stall
 * together, so these members share their storage or are under the same load.
 */
final class SharedDisks {

  private static final long SECOND = 1_000_000_000L;

  /**
   * Disk stalls this close to an incident also count as evidence for it. The reason is that shared
   * storage does not stall every member every time.
   */
  private static final long NEARBY_NANOS = 300 * SECOND;

  /**
   * The longest scrape interval at which metrics can still show that two disk stalls were
   * simultaneous.
   */
  private static final long LONGEST_SCRAPE_NANOS = 60 * SECOND;

  /**
   * The minimum disk delay that counts as a stall. Metrics also count shorter delays, which a busy
   * cluster has on all members.
   */
  private static final double STALL_SECONDS = 0.5;

  private final EventTimeline stalls;
  private final Set<Event> simultaneous = Collections.newSetFromMap(new IdentityHashMap<>());

  /**
   * Finds the disk stalls that happened on different members at the same time.
   *
   * @param events the events in time order
   */
  SharedDisks(List<Event> events) {
    this.stalls = new EventTimeline(IncidentEvents.where(events, SharedDisks::comparable));
    List<Event> running = new ArrayList<>();
    for (Event stall :
        stalls.all().stream().sorted(Comparator.comparingLong(Event::begunNanos)).toList()) {
      running.removeIf(earlier -> earlier.toNanos() <= stall.begunNanos());
      for (Event earlier : running) {
        if (together(earlier, stall)) {
          simultaneous.add(earlier);
          simultaneous.add(stall);
        }
      }
      running.add(stall);
    }
  }

  private static boolean comparable(Event event) {
    return event.type() == EventType.SLOW_FDATASYNC
        && event.atLeastSeconds() >= STALL_SECONDS
        && event.time().nanos() <= LONGEST_SCRAPE_NANOS
        && !LineOrder.is(event.fromNanos())
        && !event.member().equals(MemberCoverage.UNKNOWN);
  }

  /**
   * Returns whether two overlapping stalls are on different members and began or ended at about the
   * same time.
   */
  private static boolean together(Event one, Event other) {
    // Do not compare a member with itself. It can have one name in a log and another name in
    // metrics, so logs and metrics are not compared. It can also have different names in two copies
    // of its log.
    if (one.member().equals(other.member()) || one.origin().metrics() != other.origin().metrics()) {
      return false;
    }
    boolean copy = one.time().equals(other.time()) && one.begunNanos() == other.begunNanos();
    return one.origin().metrics()
        || (!copy
            && (Math.abs(one.begunNanos() - other.begunNanos()) <= SECOND
                || Math.abs(one.toNanos() - other.toNanos()) <= SECOND));
  }

  /**
   * Returns the disk stalls near an incident. Only members that stalled at the same time are
   * included. The list is empty if less than a third of all stalls were simultaneous. The reason is
   * that a constantly stalling disk overlaps with other disks by chance.
   */
  List<Event> around(TimeRange incident) {
    List<Event> all =
        stalls.within(incident.fromNanos() - NEARBY_NANOS, incident.toNanos() + NEARBY_NANOS);
    List<Event> shared = IncidentEvents.where(all, simultaneous::contains);
    Set<String> members = shared.stream().map(Event::member).collect(Collectors.toSet());
    return 3 * shared.size() >= all.size() && members.size() > 1
        ? IncidentEvents.where(all, stall -> members.contains(stall.member()))
        : List.of();
  }
}
