package io.etcdprobe.core.incident.event;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Stores events in limited memory. The events may cover any length of time and arrive in any order.
 *
 * <p>Identical events that are close in time are merged. The merged event keeps their count, their
 * first and last time, and their longest duration. When the store is full, it also merges events
 * that are further apart. It starts with the most frequent kind of event. This class is not
 * thread-safe.
 */
public final class EventStore {

  /**
   * The maximum number of stored events. This many events are enough for one month of an unhealthy
   * cluster, and they use about 25 MB. Each group of slow requests in an event counts as an extra
   * event.
   */
  static final int MAX_EVENTS = 100_000;

  /**
   * The maximum number of distinct combinations of event type, member, peer and origin (log or
   * metric). Even a cluster of 20 members stays below it, so only invalid input exceeds it.
   */
  static final int MAX_KINDS = 10_000;

  private static final long FINE_NANOS = 100_000_000;
  private static final long COARSE_NANOS = 1_000_000_000;

  /** The maximum number of events to buffer before merging them. */
  private static final int BATCH = 1024;

  /**
   * Only events with the same key are merged. Events from logs are never merged with events from
   * metrics, because the same event would then be counted twice.
   */
  private record Kind(EventType type, String member, @Nullable String about, boolean metrics) {

    private boolean includes(Event event) {
      return type == event.type()
          && member.equals(event.member())
          && Objects.equals(about, event.about())
          && metrics == event.origin().metrics();
    }
  }

  /**
   * The events that have the same {@link Kind}. Time is divided into spans of equal length, and
   * events that start in the same span are merged.
   */
  private final class Joined {
    private final Kind kind;

    /**
     * The most recent events, which are not merged yet. They all start in the same time span.
     * Merging them in one step is cheaper than merging them one by one.
     */
    private final List<Event> batch = new ArrayList<>();

    private long batchSpan;
    private long width;
    private Map<Long, Event> events = new LinkedHashMap<>();
    private int size;

    private Joined(Kind kind) {
      this.kind = kind;
      this.width = kind.type.frequent() ? COARSE_NANOS : FINE_NANOS;
    }

    private void add(Event event) {
      long span = Math.floorDiv(event.fromNanos(), width);
      if (span != batchSpan || batch.size() == BATCH) {
        flush();
      }
      batchSpan = span;
      batch.add(event);
    }

    private void flush() {
      if (batch.isEmpty()) {
        return;
      }
      Event before = events.get(batchSpan);
      if (before != null) {
        batch.addFirst(before);
      }
      Event joined = Event.sum(batch);
      batch.clear();
      events.put(batchSpan, joined);
      grow(size(joined) - (before == null ? 0 : size(before)));
    }

    private void grow(int by) {
      size += by;
      kept += by;
    }

    /**
     * Returns how much an event counts toward the store's size limit. The event counts as 1, and
     * each of its groups of slow requests adds 1.
     */
    private static int size(Event event) {
      return 1 + event.requests().size();
    }

    private void widen() {
      flush();
      int before = size;
      while (size > before / 2 && width < Long.MAX_VALUE / 4) {
        width = widthFor(before / 2);
        Map<Long, Event> finer = events;
        events = new LinkedHashMap<>();
        grow(-size);
        finer.values().forEach(this::add);
        flush();
      }
    }

    /**
     * Returns a new, larger length for the time spans. Events that start in the same span are
     * merged. The length is doubled until the events fall into at most {@code maxSpans} spans. This
     * method only counts the spans, which is much cheaper than merging the events after every
     * doubling.
     */
    private long widthFor(int maxSpans) {
      long[] spans = events.keySet().stream().mapToLong(Long::longValue).sorted().toArray();
      int shift = 1;
      while (distinct(spans, shift) > maxSpans && (width << shift) < Long.MAX_VALUE / 4) {
        shift++;
      }
      return width << shift;
    }

    /**
     * Counts how many time spans contain events if the length of a span is doubled {@code shift}
     * times. The {@code spans} array must be sorted.
     */
    private static int distinct(long[] spans, int shift) {
      int count = 0;
      for (int i = 0; i < spans.length; i++) {
        count += i == 0 || (spans[i] >> shift) != (spans[i - 1] >> shift) ? 1 : 0;
      }
      return count;
    }
  }

  private final Map<Kind, Joined> kinds = new LinkedHashMap<>();

  /**
   * Maps each event type to the group that most recently received an event of that type. Only these
   * groups have events that are not merged yet.
   */
  private final Map<EventType, Joined> latest = new EnumMap<>(EventType.class);

  /** The cached result of {@link #events}, which is cleared when an event is added. */
  private @Nullable List<Event> sorted;

  private int kept;
  private long dropped;

  /** Adds an event. */
  public void add(Event event) {
    sorted = null;
    Joined joined = latest.get(event.type());
    if (joined == null || !joined.kind.includes(event)) {
      Kind kind = new Kind(event.type(), event.member(), event.about(), event.origin().metrics());
      if (kinds.size() == MAX_KINDS && !kinds.containsKey(kind)) {
        dropped++;
        return;
      }
      if (joined != null) {
        joined.flush();
      }
      joined = kinds.computeIfAbsent(kind, Joined::new);
      latest.put(event.type(), joined);
    }
    joined.add(event);
    makeRoom();
  }

  private void makeRoom() {
    if (kept > MAX_EVENTS) {
      Collections.max(kinds.values(), Comparator.comparingInt(joined -> joined.size)).widen();
    }
  }

  /**
   * Returns the number of events dropped because the store already had {@link #MAX_KINDS} different
   * kinds of event.
   */
  public long dropped() {
    return dropped;
  }

  /**
   * Returns a store with the same events and renamed members. If an event appears in several files
   * of the same member, it is counted once, because support bundles often contain a log twice.
   *
   * @param names maps a member to its new name. If the new name is empty, the member's events are
   *     dropped
   */
  public EventStore named(UnaryOperator<String> names) {
    EventStore named = new EventStore();
    List<Event> sameTime = new ArrayList<>();
    for (Event each : events()) {
      Event event = each.named(names);
      if (!sameTime.isEmpty() && !sameTime.getFirst().time().equals(event.time())) {
        sameTime.clear();
      }
      boolean copy = !sameTime.isEmpty() && sameTime.stream().anyMatch(event::copyOf);
      if (!event.member().isEmpty() && !copy) {
        sameTime.add(event);
        named.add(event);
      }
    }
    named.dropped += dropped;
    return named;
  }

  /**
   * Replaces each event in place, and returns this store.
   *
   * @param change the function that returns the new event. It must not change the event's type,
   *     members, time or requests
   */
  public EventStore replaceAll(UnaryOperator<Event> change) {
    latest.values().forEach(Joined::flush);
    kinds.values().forEach(joined -> joined.events.replaceAll((_, event) -> change.apply(event)));
    sorted = null;
    return this;
  }

  /** Returns all events, oldest first. */
  public List<Event> events() {
    if (sorted == null) {
      sorted = List.copyOf(sort());
    }
    return sorted;
  }

  /**
   * Orders events with the same timestamp. A delay comes before the election that it causes, and
   * one line can report both the lost and the new leader. A process must start before it can exit.
   */
  private static int stage(EventType type) {
    return switch (type) {
      case SLOW_FDATASYNC, SLOW_COMMIT, LATE_HEARTBEAT -> 0;
      case CAMPAIGN -> 1;
      case BECAME_LEADER, HANDED_OVER, HANDING_OVER, LEADER_MOVED, DIRECT_VOTE -> 2;
      case LEADER_LOST -> 3;
      case LEADER_FOUND -> 4;
      case PEER_ACTIVE, STARTED -> 6;
      case RESTORED, REVISION_BUMPED, STARTED_EMPTY, DATA_LOST, STOPPED -> 7;
      case DIED, FAILED -> 8;
      default -> 5;
    };
  }

  private List<Event> sort() {
    latest.values().forEach(Joined::flush);
    makeRoom();
    List<Event> events = new ArrayList<>();
    kinds.values().forEach(joined -> events.addAll(joined.events.values()));
    Comparator<Event> ties =
        Comparator.comparingLong(Event::toNanos)
            .thenComparingInt(event -> stage(event.type()))
            .thenComparing(event -> event.type().name())
            .thenComparing(Event::member)
            .thenComparing(Event::peer);
    events.sort((one, other) ->
        one.fromNanos() == other.fromNanos()
            ? ties.compare(one, other)
            : Long.compare(one.fromNanos(), other.fromNanos()));
    return events;
  }
}
