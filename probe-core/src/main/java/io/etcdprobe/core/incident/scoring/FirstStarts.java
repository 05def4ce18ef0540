package io.etcdprobe.core.incident.scoring;

import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.common.text.WordList;
import io.etcdprobe.core.finding.Cause;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.Event.Origin;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.KnownError;
import io.etcdprobe.core.incident.evidence.MemberCoverage;
import io.etcdprobe.core.incident.evidence.UnreadMember;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Judges the first start of members. In a new cluster, each member waits until its peers are
 * installed too. That is an incident only if the wait does not end.
 */
final class FirstStarts {

  private static final long SECOND = 1_000_000_000L;

  /** The time in which all members of a new cluster are expected to start. */
  private static final long INSTALL_NANOS = 600 * SECOND;

  /** The longest time from a process's first log line to the creation of its WAL. */
  private static final long OPENING_NANOS = 30 * SECOND;

  private static final KnownError UNREACHABLE =
      new KnownError(
          Cause.JOIN_FAILED,
          "% waits for its first quorum, and cannot connect to these peers.",
          List.of(
              Step.of(
                  "Start etcd on them if it is not running. Otherwise, allow the peer port between"
                      + " all members in the firewalls, and check the addresses in"
                      + " --initial-cluster and --listen-peer-urls.")));

  private final List<Event> starts;

  /**
   * Selects the starts with which a member's log begins.
   *
   * @param empty the starts with an empty data directory
   */
  FirstStarts(List<Event> empty, List<MemberCoverage> members) {
    this.starts =
        IncidentEvents.where(
            empty,
            start ->
                members.stream()
                    .filter(each -> each.member().equals(start.member()))
                    .noneMatch(each -> each.logs(start.fromNanos() - OPENING_NANOS)));
  }

  /** Returns the events of a normal wait for the first leader and for each peer. */
  Set<Event> waiting(List<Event> events) {
    Set<Event> waiting = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Event start : starts) {
      List<Event> own = after(start, events, start.toNanos() + INSTALL_NANOS);
      long elected = IncidentEvents.firstEnd(ofType(own, EventType.LEADER_FOUND));
      if (elected == Long.MAX_VALUE || !ofType(own, EventType.DATA_LOST).isEmpty()) {
        continue;
      }
      for (Event event : own) {
        if ((event.is(EventType.STARTED) ? event.toNanos() : event.fromNanos()) <= elected
            && (Joins.missed(start.member(), event) || Joins.waitedForQuorum(event, elected))) {
          waiting.add(event);
        }
      }
      Set<String> connected = new HashSet<>();
      for (Event active : ofType(own, EventType.PEER_ACTIVE)) {
        if (connected.add(active.peer())) {
          own.stream()
              .filter(event -> event.peer().equals(active.peer()))
              .filter(event -> Joins.missed(active.peer(), event))
              .filter(event -> event.fromNanos() <= active.toNanos() + settling(event))
              .forEach(waiting::add);
        }
      }
    }
    return waiting;
  }

  /** Returns how long etcd's health probe may still log an old error about a connected peer. */
  private static long settling(Event event) {
    return event.is(EventType.UNREACHABLE, EventType.REFUSED) ? Joins.SETTLED_NANOS : 0;
  }

  /**
   * Adds an {@link EventType#NO_FIRST_QUORUM} event for each member that still waits for its peers.
   * The event replaces the member's start and its failed connections.
   *
   * @param others the members without a log. The log of a peer says more about why it is missing
   */
  List<Event> withFailures(List<Event> events, List<UnreadMember> others) {
    List<Event> result = new ArrayList<>(events);
    for (Event start : starts) {
      List<Event> own = after(start, events, Long.MAX_VALUE);
      failure(own, others)
          .ifPresent(failure -> {
            result.removeAll(
                Set.copyOf(
                    ofType(own, EventType.STARTED, EventType.UNREACHABLE, EventType.REFUSED)));
            result.add(failure);
            result.sort(Comparator.comparingLong(Event::fromNanos));
          });
    }
    return result;
  }

  private static Optional<Event> failure(List<Event> own, List<UnreadMember> others) {
    List<Event> failed = ofType(own, EventType.UNREACHABLE);
    List<String> peers =
        others.stream()
            .filter(peer -> failed.stream().anyMatch(event -> event.peer().equals(peer.name())))
            .filter(peer ->
                ofType(own, EventType.PEER_ACTIVE).stream()
                    .noneMatch(event -> event.peer().equals(peer.name())))
            .map(UnreadMember::place)
            .sorted()
            .toList();
    if (peers.isEmpty()
        || failed.stream().allMatch(Event::lookupFailed)
        || own.stream().anyMatch(each -> each.is(EventType.LEADER_FOUND) || each.type().stated())) {
      return Optional.empty();
    }
    Event all = Event.sum(failed);
    String error = ofType(own, EventType.REFUSED).isEmpty() ? all.quote() : "connection refused";
    String quote = "cannot reach " + WordList.of(peers) + (error.isEmpty() ? "" : ": " + error);
    Origin origin =
        new Origin(all.origin().source(), all.origin().line(), null, quote, UNREACHABLE);
    return Optional.of(
        new Event(
            EventType.NO_FIRST_QUORUM, all.member(), null, all.time(), 1, null, origin, List.of()));
  }

  /** Returns the events in a member's log from its start until the given time. */
  private static List<Event> after(Event start, List<Event> events, long until) {
    return IncidentEvents.where(
        IncidentEvents.logged(events),
        event -> event.member().equals(start.member()) && event.fromNanos() <= until);
  }

  private static List<Event> ofType(List<Event> events, EventType... types) {
    return IncidentEvents.where(events, event -> event.is(types));
  }
}
