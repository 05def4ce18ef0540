package io.etcdprobe.core.explain.scoring;

import io.etcdprobe.core.common.quorum.Majority;
import io.etcdprobe.core.explain.event.Event;
import io.etcdprobe.core.explain.event.Event.Origin;
import io.etcdprobe.core.explain.event.EventType;
import io.etcdprobe.core.explain.evidence.MemberCoverage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds restarts that did no harm. In a rolling restart, members are shut down cleanly once, and
 * each only after the previous one has started again. If a member's own log does not show its
 * shutdown, the logs of its peers do.
 *
 * <p>Repeated restarts remain an incident, and so does a single restart that follows a problem. The
 * kubelet sends the same signal when a liveness probe fails.
 */
final class RollingRestarts {

  private static final long SECOND = 1_000_000_000L;

  /**
   * The longest time that a member may be down during a rolling restart. It is long enough for a
   * reboot of the node.
   */
  static final long DOWN_NANOS = 600 * SECOND;

  /** The longest time between the start of one member and the stop of the next. */
  private static final long PAUSE_NANOS = 3600 * SECOND;

  /**
   * Errors within this time after a member's start still belong to its restart. Peers probe each
   * other every 5s, so they may still log errors shortly after the start.
   */
  private static final long SETTLED_NANOS = 10 * SECOND;

  /** A problem within this time before a member was stopped may be the reason for the stop. */
  private static final long LIVENESS_NANOS = 60 * SECOND;

  /**
   * The stop of a member and its next start.
   *
   * @param stop the signal, or the first connection that the member closed
   * @param start the start of the new process, or its first connection to a peer
   * @param connected the time of the first connection to a peer, in nanoseconds since the epoch
   */
  private record Restart(String member, Event stop, Event start, long connected) {

    /** Returns the first moment of the restart. Some logs have only whole seconds. */
    long from() {
      return stop.fromNanos() - SECOND;
    }

    /** Returns the time by which the new process has connected to its peers. */
    long to() {
      return connected + SECOND;
    }

    /** Returns whether an event is only a normal effect of this member's restart. */
    boolean explains(Event event) {
      boolean own = event.member().equals(member());
      boolean involved = own || event.peer().equals(member());
      boolean recent = event.within(from(), connected + SETTLED_NANOS);
      return switch (event.type()) {
        case STOPPED -> event.equals(stop);
        case STARTED -> event.equals(start) || (own && recent && event.origin().metrics());
        case LEADER_MOVED, UNANSWERED, REQUEST_WITHOUT_LEADER, SLOW_READ_INDEX ->
            own && event.within(from(), to());
        case STREAM_LOST, CONNECTION_CLOSED, PEER_INACTIVE, HEARTBEAT_DROPPED, QUEUE_FULL ->
            involved && event.within(from(), to());
        case PEER_OUT, UNREACHABLE, REFUSED -> involved && recent;
        default -> false;
      };
    }

    /** Returns one summary event, which replaces all events of this restart. */
    Event summary() {
      long at = stop.toNanos();
      double seconds = (double) (start.toNanos() - at) / SECOND;
      Origin origin = new Origin(stop.origin().source(), stop.origin().line(), null, null);
      return Event.of(EventType.RESTARTED, member(), "", at, at, 1, seconds, seconds, origin);
    }
  }

  private final EventTimeline timeline;
  private final List<Event> controlPlane;

  /** All restarts, in the order of their stops. */
  private final List<Restart> restarts;

  private RollingRestarts(
      List<Event> events, List<MemberCoverage> members, List<Event> controlPlane) {
    this.timeline = new EventTimeline(events);
    this.controlPlane = controlPlane;
    this.restarts = restarts(timeline, members);
  }

  /**
   * Finds harmless rolling restarts, and replaces the events of each member's restart with one
   * {@link EventType#RESTARTED} event. Returns all events in time order.
   *
   * @param events the members' events, in time order
   * @param members the members whose logs or metrics were read
   * @param controlPlane the events of API servers and controllers
   * @param voters the number of members that the logs and metrics mention
   */
  static List<Event> replace(
      List<Event> events, List<MemberCoverage> members, List<Event> controlPlane, int voters) {
    if (voters < 2) {
      return events;
    }
    RollingRestarts all = new RollingRestarts(events, members, controlPlane);
    Set<Event> replaced = Collections.newSetFromMap(new IdentityHashMap<>());
    replaced.addAll(all.reconnects());
    List<Event> result = new ArrayList<>();
    for (Restart each : all.planned(voters)) {
      replaced.addAll(
          IncidentEvents.where(
              all.timeline.within(each.from(), each.to() + SETTLED_NANOS), each::explains));
      result.add(each.summary());
    }
    events.stream().filter(event -> !replaced.contains(event)).forEach(result::add);
    result.sort(Comparator.comparingLong(Event::fromNanos));
    return result;
  }

  /** Returns the events of connections that a starting peer closed and opened again at once. */
  private List<Event> reconnects() {
    return timeline.all().stream()
        .filter(event -> event.closedCleanly() && isReconnect(event, timeline))
        .flatMap(closed -> near(closed, timeline))
        .filter(event ->
            event.is(EventType.CONNECTION_CLOSED, EventType.PEER_INACTIVE, EventType.STREAM_LOST))
        .toList();
  }

  private static boolean isReconnect(Event closed, EventTimeline timeline) {
    List<Event> active =
        near(closed, timeline).filter(event -> event.is(EventType.PEER_ACTIVE)).toList();
    return active.stream().anyMatch(event -> event.fromNanos() < closed.fromNanos())
        && active.stream().anyMatch(event -> event.toNanos() > closed.toNanos());
  }

  /** Returns the events about the same connection within a second of an event. */
  private static Stream<Event> near(Event event, EventTimeline timeline) {
    return timeline.within(event.fromNanos() - SECOND, event.toNanos() + SECOND).stream()
        .filter(each -> each.member().equals(event.member()) && each.peer().equals(event.peer()));
  }

  /**
   * Returns the harmless restarts of each series that has them for most members, or has no others.
   */
  private List<Restart> planned(int voters) {
    List<Restart> planned = new ArrayList<>();
    int first = 0;
    for (int end = 1; end <= restarts.size(); end++) {
      if (end == restarts.size()
          || restarts.get(end).from() - restarts.get(end - 1).to() > PAUSE_NANOS) {
        List<Restart> series = restarts.subList(first, end);
        if (series.stream().map(Restart::member).distinct().count() == series.size()) {
          List<Restart> harmless = series.stream().filter(each -> harmless(each, series)).toList();
          boolean calm =
              harmless.size() == series.size() && series.stream().noneMatch(this::ailing);
          planned.addAll(calm || Majority.reached(harmless.size(), voters) ? harmless : List.of());
        }
        first = end;
      }
    }
    return planned;
  }

  /** Returns whether a member was slow or had an error shortly before it was stopped. */
  private boolean ailing(Restart restart) {
    return timeline.within(restart.from() - LIVENESS_NANOS, restart.from()).stream()
        .filter(event -> event.member().equals(restart.member()) && event.trouble())
        .anyMatch(event ->
            event.type().stated()
                || SlownessFilter.ofRequests(event)
                || event.is(EventType.SLOW_FDATASYNC, EventType.REQUEST_WITHOUT_LEADER));
  }

  /**
   * Returns whether nothing else went wrong while a member was down.
   *
   * @param series this restart and the ones around it, which may explain an event too
   */
  private boolean harmless(Restart restart, List<Restart> series) {
    boolean overlaps =
        series.stream()
            .filter(other -> !other.equals(restart))
            .anyMatch(other ->
                other.stop.fromNanos() < restart.start.toNanos()
                    && restart.stop.fromNanos() < other.start.toNanos());
    boolean otherTrouble =
        timeline.within(restart.from(), restart.to()).stream()
            .filter(Event::trouble)
            // The time range of a later start reaches back to the member's previous log line.
            .filter(event -> !event.is(EventType.STARTED) || event.toNanos() <= restart.to())
            .anyMatch(event -> series.stream().noneMatch(each -> each.explains(event)));
    boolean clientsHurt =
        controlPlane.stream()
            .filter(event -> event.within(restart.from(), restart.to() + SETTLED_NANOS))
            .anyMatch(event ->
                event.is(
                    EventType.LEASE_LOST,
                    EventType.API_REQUEST_FAILED,
                    EventType.API_REQUEST_TIMED_OUT));
    return !overlaps && !otherTrouble && !clientsHurt;
  }

  /**
   * Returns the restarts, sorted by the time at which the member stopped. In a restart, a member
   * shuts down cleanly and starts again soon afterward.
   */
  private static List<Restart> restarts(EventTimeline timeline, List<MemberCoverage> members) {
    List<Restart> restarts = new ArrayList<>();
    Map<String, Event> stops = new HashMap<>();
    List<Event> ordered =
        IncidentEvents.logged(timeline.all()).stream()
            .filter(event ->
                event.is(EventType.STOPPED, EventType.STARTED, EventType.PEER_ACTIVE)
                    || (event.closedCleanly() && showsShutdown(event, timeline, members)))
            .sorted(Comparator.comparingLong(Event::toNanos))
            .toList();
    for (Event event : ordered) {
      String member = event.peer().isEmpty() ? event.member() : event.peer();
      Event stop = stops.get(member);
      if (event.is(EventType.STOPPED)) {
        stops.put(member, event);
      } else if (event.is(EventType.CONNECTION_CLOSED)) {
        if (!stops.containsKey(event.member())) {
          stops.putIfAbsent(member, event);
        }
      } else if (stop != null && (event.is(EventType.STARTED) || !stop.is(EventType.STOPPED))) {
        stops.remove(member);
        if (event.toNanos() - stop.fromNanos() <= DOWN_NANOS) {
          restarts.add(new Restart(member, stop, event, connected(member, event, timeline)));
        }
      }
    }
    restarts.sort(Comparator.comparingLong(Restart::from));
    return restarts;
  }

  /** Returns whether a peer whose own log is missing stayed away after it closed a connection. */
  private static boolean showsShutdown(
      Event closed, EventTimeline timeline, List<MemberCoverage> members) {
    return members.stream()
            .noneMatch(each -> each.member().equals(closed.peer()) && each.logs(closed.fromNanos()))
        && near(closed, timeline).anyMatch(event -> event.is(EventType.PEER_INACTIVE))
        && !isReconnect(closed, timeline);
  }

  /** Returns when a member first connected after its start. It must open its database first. */
  private static long connected(String member, Event start, EventTimeline timeline) {
    return timeline.within(start.toNanos(), start.toNanos() + LIVENESS_NANOS).stream()
        .filter(event -> event.is(EventType.PEER_ACTIVE))
        .filter(event -> event.member().equals(member) || event.peer().equals(member))
        .mapToLong(Event::toNanos)
        .findFirst()
        .orElse(start.toNanos());
  }
}
