package io.etcdprobe.core.incident.scoring;

import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.incident.event.ErrorSign;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.scoring.IncidentEvents.Surroundings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Determines which members' processes exited around an incident, and how their peers noticed it.
 */
class ProcessEvidence extends IncidentEvents {

  /** After a pause, a process needs at most this long to notice what happened in the meantime. */
  static final long WAKING_NANOS = 1_000_000_000L;

  /**
   * The maximum time between a stopping leader's leadership transfer and the closing of its
   * connections. A leader that is asked to stop transfers its leadership first.
   */
  private static final long HANDOVER_NANOS = 1_000_000_000L;

  /** Running members reconnect to each other within this time. */
  private static final long AWAY_NANOS = 5_000_000_000L;

  private final Map<String, Boolean> exited = new HashMap<>();
  private @Nullable Set<String> absentFollowers;

  ProcessEvidence(List<Event> allEvents, Surroundings surroundings) {
    super(allEvents, surroundings);
  }

  /** Returns whether the member's process exited before or during the incident. */
  boolean ended(String member) {
    return exited.computeIfAbsent(member, this::showsExit);
  }

  private boolean showsExit(String member) {
    return !own(member, EventType.STOPPED, EventType.DIED, EventType.STARTED).isEmpty()
        || !refused(member).isEmpty()
        || !closedBy(member).isEmpty()
        || !gone(member).isEmpty();
  }

  /**
   * Returns the events in which peers lost this member, if the member's own log stops at the same
   * time. The log may continue after a restart. This detects a host that lost power, which writes
   * no final log line. A healthy member logs nothing either, so one peer's report counts only if
   * the quorum was lost without this member.
   */
  List<Event> gone(String member) {
    List<Event> lostBy = inTime(lostBy(member));
    long first = first(lostBy);
    return !lostBy.isEmpty()
            && covered(member, coverage -> coverage.endsBefore(first))
            && (several(lostBy)
                || (voters() == 2
                    && lostBy.stream().anyMatch(each -> each.is(EventType.CONNECTION_CLOSED)))
                || missing().contains(member))
        ? lostBy
        : List.of();
  }

  /**
   * Finds a period in which no member was running, and returns the start events that ended it.
   * Returns an empty list if there was no such period.
   *
   * <p>A start event's time range begins at the last log line of the previous process. So if the
   * ranges of all members overlap, no member logged anything at that time. A running member would
   * have logged a line when a peer left or returned.
   */
  List<Event> downTogether() {
    List<Event> starts = logged(inTime(events(EventType.STARTED)));
    if (voters() < 2 || !several(starts)) {
      return List.of();
    }
    for (Event first : starts) {
      long at = first.toNanos();
      List<Event> down = where(starts, each -> each.fromNanos() < at && each.toNanos() >= at);
      if (fromAllMembers(down)) {
        return down;
      }
    }
    return List.of();
  }

  /**
   * Returns whether all members reported these events, as far as the logs show. The events must
   * come from a majority of the cluster, and from every member whose log was read.
   */
  boolean fromAllMembers(List<Event> events) {
    if (events.isEmpty()) {
      return false;
    }
    Set<String> members = events.stream().map(Event::member).collect(Collectors.toSet());
    return Majority.reached(members.size(), voters())
        && coverage().stream()
            .filter(each -> each.logsAfter(began()))
            .allMatch(each -> members.contains(each.member()));
  }

  /** Returns the followers that had exited, or were already unreachable when the incident began. */
  Set<String> absentFollowers() {
    if (absentFollowers == null) {
      absentFollowers =
          members().stream()
              .filter(member -> leaderKnown() && !led(member))
              .filter(member -> ended(member) || unreachableBefore(member))
              .collect(Collectors.toSet());
    }
    return absentFollowers;
  }

  private boolean unreachableBefore(String member) {
    return about(member, EventType.UNREACHABLE, EventType.PEER_OUT, EventType.HEARTBEAT_DROPPED)
        .stream()
        .anyMatch(lost -> lost.toNanos() < began() - AWAY_NANOS && lasted(lost));
  }

  /**
   * Returns whether the quorum depended on this member. When enough followers are absent, the
   * leader needs every remaining member, and steps down if any of them is slow.
   */
  boolean inBareQuorum(String member) {
    Set<String> absent = absentFollowers();
    return !absent.isEmpty()
        && !absent.contains(member)
        && voters() - absent.size() == Majority.of(voters());
  }

  /** Returns the log events in which other members lost this member. */
  List<Event> lostBy(String member) {
    return logged(
        about(
            member,
            EventType.STREAM_LOST,
            EventType.CONNECTION_CLOSED,
            EventType.PEER_INACTIVE,
            EventType.UNREACHABLE));
  }

  /**
   * Returns the member's own events of the given types, such as exits and starts. An event is left
   * out if the member recovered from it before the incident started. The member counts as recovered
   * when it has a leader again.
   */
  List<Event> own(String member, EventType... types) {
    List<Event> led = of(member, EventType.LEADER_FOUND, EventType.BECAME_LEADER);
    return where(
        inTime(of(member, types)),
        event ->
            led.stream()
                .noneMatch(each -> each.fromNanos() > event.toNanos() && each.toNanos() < began()));
  }

  /**
   * Returns the events in which the member's host refused connections because no process was
   * listening. A later TLS handshake with the member shows that it was running after all.
   */
  List<Event> refused(String member) {
    return where(
        inTime(about(member, EventType.REFUSED)),
        refused ->
            lasted(refused)
                && same(refused, EventType.CERTIFICATE_REFUSED)
                    .noneMatch(handshake -> handshake.toNanos() > refused.toNanos()));
  }

  /**
   * Returns the events in which peers saw this member close its connections. This indicates that
   * the member's process exited. A process that exits on its own closes its connections cleanly.
   *
   * <p>Sometimes one member logs that all its peers aborted their connections at once. The peers
   * may all have died. But it is also possible that the logging member was paused until the peers
   * gave up. So such an event counts only if the peer stayed unreachable.
   */
  List<Event> closedBy(String member) {
    boolean ran =
        logs(member)
            && of(member, EventType.STOPPED, EventType.DIED, EventType.STARTED).isEmpty()
            && gone(member).isEmpty();
    long late = led(member) ? HANDOVER_NANOS : 0;
    return ran
        ? List.of()
        : where(
            about(member, EventType.CONNECTION_CLOSED),
            closed ->
                closed.fromNanos() < ended() + late
                    && !wasLost(closed)
                    && !wasRemoved(closed)
                    && lasted(closed)
                    && (!closed.says(ErrorSign.ABRUPT_CLOSE)
                        || stayedAway(closed)
                        || !othersClosedToo(closed)));
  }

  /**
   * Returns whether another peer closed its connection to the same member at about the same time.
   */
  private boolean othersClosedToo(Event closed) {
    return of(closed.member(), EventType.CONNECTION_CLOSED).stream()
        .anyMatch(
            other -> !other.peer().equals(closed.peer()) && around(closed, WAKING_NANOS, other));
  }

  /** Returns the events of the given types that have the same member and peer as {@code event}. */
  private Stream<Event> same(Event event, EventType... types) {
    return of(event.member(), types).stream().filter(other -> other.peer().equals(event.peer()));
  }

  /**
   * Returns whether the peer was still unreachable more than 5s after the connection closed. A
   * member that was only paused reconnects within that time.
   */
  private boolean stayedAway(Event closed) {
    return same(closed, EventType.UNREACHABLE, EventType.REFUSED)
        .anyMatch(lost -> lost.toNanos() > closed.toNanos() + AWAY_NANOS);
  }

  /**
   * Returns whether the peer was already lost before it closed this connection. If so, the peer has
   * come back and is only closing its old connections.
   */
  private boolean wasLost(Event closed) {
    return same(closed, EventType.STREAM_LOST, EventType.PEER_INACTIVE)
        .anyMatch(lost -> lost.toNanos() < closed.fromNanos() - WAKING_NANOS);
  }

  /** Returns whether the peer closed the connection because the reporting member was removed. */
  private boolean wasRemoved(Event closed) {
    return of(closed.member(), EventType.REMOVED).stream()
        .anyMatch(removed -> removed.peer().isEmpty() && around(closed, WAKING_NANOS, removed));
  }

  /** Returns whether the peer was still missing when the incident began. */
  private boolean lasted(Event lost) {
    return same(lost, EventType.PEER_ACTIVE)
        .noneMatch(back -> back.fromNanos() > lost.toNanos() && back.toNanos() < began());
  }
}
