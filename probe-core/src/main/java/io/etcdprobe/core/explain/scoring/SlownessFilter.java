package io.etcdprobe.core.explain.scoring;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.explain.event.Event;
import io.etcdprobe.core.explain.event.EventType;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The events that make an incident in which the leadership was not at stake. */
final class SlownessFilter {

  private static final double LONG_DEFRAGMENTATION_SECONDS = 5;

  /**
   * Kubernetes has etcd compact the changes of five minutes, which takes far less than a second.
   */
  static final double LONG_COMPACTION_SECONDS = 10;

  private static final int REPEATED_HANDSHAKES = 3;
  private static final long RETRY_NANOS = 30_000_000_000L;

  private final ElectionTiming timing;
  private final boolean excerpt;
  private final boolean onlyKernel;
  private final Set<Event> often;

  /**
   * @param events in order of time
   * @param excerpt whether the sources are a few lines about trouble: then single heartbeats that
   *     were late count, too
   */
  SlownessFilter(List<Event> events, ElectionTiming timing, boolean excerpt) {
    this.timing = timing;
    this.excerpt = excerpt;
    this.onlyKernel = events.stream().allMatch(event -> event.is(EventType.STORAGE_ERROR));
    this.often = often(events);
  }

  /** Late heartbeats of members that had many within a minute, however little late each one was. */
  private static Set<Event> often(List<Event> events) {
    Set<Event> often = Collections.newSetFromMap(new IdentityHashMap<>());
    Map<String, Deque<Event>> recent = new HashMap<>();
    for (Event event : events) {
      if (event.type() == EventType.LATE_HEARTBEAT) {
        Deque<Event> minute = recent.computeIfAbsent(event.member(), member -> new ArrayDeque<>());
        minute.add(event);
        while (minute.getFirst().fromNanos() < event.fromNanos() - IncidentJudge.SLOW_GAP_NANOS) {
          minute.removeFirst();
        }
        if (minute.stream().mapToLong(Event::count).sum() >= IncidentEvidence.MANY_HEARTBEATS) {
          often.addAll(minute);
          minute.clear();
          minute.add(event);
        }
      }
    }
    return often;
  }

  /** Whether an event is of requests that took long, for whatever reason. */
  static boolean ofRequests(Event event) {
    return event.is(EventType.SLOW_REQUEST, EventType.SLOW_APPLY, EventType.SLOW_READ_INDEX);
  }

  /** Whether an event is such a type. */
  boolean contain(Event event) {
    return switch (event.type()) {
      // A few that were a little late endanger nothing.
      case LATE_HEARTBEAT ->
          excerpt
              || often.contains(event)
              || event.atLeastSeconds() * 2e9 >= timing.leadershipAtRiskNanos();
      // If anybody waited for a shorter one, a slow request shows it.
      case DEFRAGMENTATION -> event.atLeastSeconds() >= LONG_DEFRAGMENTATION_SECONDS;
      case COMPACTION -> event.atLeastSeconds() >= LONG_COMPACTION_SECONDS;
      // Programs that add members try again until it works, and some clients never will.
      case CHANGE_REFUSED, DISTRUSTED -> excerpt;
      // Beside a working etcd, they are probably about another disk.
      case STORAGE_ERROR -> excerpt || onlyKernel;
      default -> event.trouble();
    };
  }

  /**
   * Returns whether the only sign of trouble is one read that etcd retried. It retries every 500ms,
   * so the read waited for less than a second, and such a request is no incident either.
   */
  boolean onlyOneShortWait(List<Event> course) {
    List<Event> signs = IncidentEvents.where(course, this::contain);
    return !excerpt
        && IncidentEvents.count(signs) == 1
        && signs.stream().allMatch(sign -> sign.is(EventType.SLOW_READ_INDEX))
        && signs.stream().anyMatch(sign -> sign.atLeastSeconds() < Event.FELT_SECONDS);
  }

  /**
   * Returns the failed TLS handshakes that did not repeat. A member retries every few seconds at
   * least, so these came from a stray client.
   *
   * @param events in order of time
   */
  static Set<Event> strayHandshakes(List<Event> events) {
    List<Event> failed =
        IncidentEvents.where(events, event -> event.type() == EventType.CERTIFICATE_REFUSED);
    EventTimeline timeline = new EventTimeline(failed);
    Set<Event> stray = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Event event : failed) {
      List<Event> near =
          timeline.within(event.fromNanos() - RETRY_NANOS, event.toNanos() + RETRY_NANOS);
      if (IncidentEvents.count(near) < REPEATED_HANDSHAKES) {
        stray.add(event);
      }
    }
    return stray;
  }
}
