package io.etcdprobe.core.incident.scoring;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Selects the signs of slowness that are serious enough to start an incident, even though the
 * leadership was not at risk.
 */
final class SlownessFilter {

  private static final double LONG_DEFRAGMENTATION_SECONDS = 5;

  /**
   * The duration at which a compaction counts as slow. Kubernetes compacts every five minutes,
   * which normally takes well under 1s.
   */
  static final double LONG_COMPACTION_SECONDS = 10;

  private static final long SECOND = 1_000_000_000L;
  private static final int MANY_REQUESTS = 5;
  private static final int STEADY_SECONDS = 30;
  private static final int REPEATED_HANDSHAKES = 3;
  private static final long RETRY_NANOS = 30_000_000_000L;

  private final ElectionTiming timing;
  private final boolean excerpt;
  private final boolean onlyKernel;
  private final Set<Event> often;

  /**
   * Creates a filter for the events of one cluster.
   *
   * @param events the events in time order
   * @param excerpt whether the input is only a few log lines about a problem. If so, even a single
   *     late heartbeat counts as a symptom
   */
  SlownessFilter(List<Event> events, ElectionTiming timing, boolean excerpt) {
    this.timing = timing;
    this.excerpt = excerpt;
    this.onlyKernel = events.stream().allMatch(event -> event.is(EventType.STORAGE_ERROR));
    this.often = often(events);
    often.addAll(
        recurring(
            events, timing.lateHeartbeatNanos(), MANY_REQUESTS, IncidentFinder.SLOW_GAP_NANOS));
    often.addAll(
        recurring(
            events,
            timing.election().toNanos() / 2,
            3 * MANY_REQUESTS,
            10 * IncidentFinder.SLOW_GAP_NANOS));
    often.addAll(
        recurring(events, timing.heartbeatNanos(), STEADY_SECONDS, IncidentFinder.SLOW_GAP_NANOS));
  }

  /**
   * Returns the late heartbeats that occurred many times on one member within a minute. They count
   * even if each heartbeat was only slightly late.
   */
  private static Set<Event> often(List<Event> events) {
    Set<Event> often = Collections.newSetFromMap(new IdentityHashMap<>());
    Map<String, Deque<Event>> recent = new HashMap<>();
    for (Event event : events) {
      if (event.type() == EventType.LATE_HEARTBEAT) {
        Deque<Event> minute = recent.computeIfAbsent(event.member(), member -> new ArrayDeque<>());
        minute.add(event);
        while (minute.getFirst().fromNanos() < event.fromNanos() - IncidentFinder.SLOW_GAP_NANOS) {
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

  /**
   * Returns the requests that count by their number. As in the live verdict, a request is slow from
   * two heartbeat intervals, and five of them are a warning. They must come in different seconds of
   * one minute, because one hiccup delays many requests at once. From half an election timeout,
   * fifteen in ten minutes count too. From one heartbeat interval, thirty in a minute do.
   */
  private static List<Event> recurring(
      List<Event> events, long slowNanos, int many, long withinNanos) {
    List<Event> recurring = new ArrayList<>();
    Map<String, Deque<Event>> recent = new HashMap<>();
    for (Event event : events) {
      if (ofRequests(event)
          && !event.origin().metrics()
          && event.atLeastSeconds() * 1e9 >= slowNanos) {
        Deque<Event> latest = recent.computeIfAbsent(event.member(), _ -> new ArrayDeque<>());
        if (latest.isEmpty()
            || event.fromNanos() / SECOND > latest.getLast().fromNanos() / SECOND) {
          latest.add(event);
        }
        if (latest.size() == many) {
          if (event.fromNanos() - latest.getFirst().fromNanos() <= withinNanos) {
            recurring.addAll(latest);
          }
          latest.removeFirst();
        }
      }
    }
    return recurring;
  }

  /** Returns whether an event reports slow requests, for any reason. */
  static boolean ofRequests(Event event) {
    return event.is(
        EventType.SLOW_REQUEST,
        EventType.SLOW_APPLY,
        EventType.SLOW_READ_INDEX,
        EventType.RAFT_WAIT);
  }

  /** Returns whether an event is a sign of slowness that can start an incident. */
  boolean isSymptom(Event event) {
    return switch (event.type()) {
      // A few slightly late heartbeats are harmless.
      case LATE_HEARTBEAT ->
          excerpt
              || often.contains(event)
              || event.atLeastSeconds() * 2e9 >= timing.leadershipAtRiskNanos();
      // Short defragmentations are ignored. If one delayed a client, a slow request event shows
      // that delay.
      case DEFRAGMENTATION -> event.atLeastSeconds() >= LONG_DEFRAGMENTATION_SECONDS;
      case COMPACTION -> event.atLeastSeconds() >= LONG_COMPACTION_SECONDS;
      // If etcd is working, the storage errors are probably about another disk.
      case STORAGE_ERROR -> excerpt || onlyKernel;
      default -> event.trouble() || often.contains(event);
    };
  }

  /**
   * Returns whether the only symptom is one read that etcd retried. etcd retries every 500ms, so
   * the read waited less than 1s, which is too short for an incident.
   */
  boolean onlyOneShortWait(List<Event> allEvents) {
    List<Event> signs = IncidentEvents.where(allEvents, this::isSymptom);
    return !excerpt
        && IncidentEvents.count(signs) == 1
        && signs.stream().allMatch(sign -> sign.is(EventType.SLOW_READ_INDEX))
        && signs.stream().anyMatch(sign -> sign.atLeastSeconds() < Event.NOTICEABLE_SECONDS);
  }

  /**
   * Returns the failed TLS handshakes that did not repeat. An etcd member would retry at least
   * every few seconds, so these handshakes came from an unrelated client.
   *
   * @param events the events in time order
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
