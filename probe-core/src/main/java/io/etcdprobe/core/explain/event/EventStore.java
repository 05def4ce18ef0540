package io.etcdprobe.core.explain.event;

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
 * All events of a time, however long and in whatever order they come. Equal events that are close
 * together are kept as one with their number, the first and the last time, and the worst duration.
 * If there are too many, those that are near each other are joined more coarsely: first the kind
 * that has the most. So its memory is bounded. Use from one thread.
 */
public final class EventStore {

  /**
   * Enough for a month of a troubled cluster, and about 25 MB. Each group of slow requests in an
   * event counts as one more.
   */
  static final int MAX_EVENTS = 100_000;

  /** More kinds than 20 members can have with each other. More come from garbage only. */
  static final int MAX_KINDS = 10_000;

  private static final long FINE_NANOS = 100_000_000;
  private static final long COARSE_NANOS = 1_000_000_000;

  /** So many events wait at most until they are joined. */
  private static final int BATCH = 1024;

  /** Logs and metrics count the same events, so their events are kept apart. */
  private record Kind(EventType type, String member, @Nullable String about, boolean metrics) {

    private boolean includes(Event event) {
      return type == event.type()
          && member.equals(event.member())
          && Objects.equals(about, event.about())
          && metrics == event.origin().metrics();
    }
  }

  /** The events of one kind. Those that began in the same span of time are one. */
  private final class Joined {
    private final Kind kind;

    /** The latest events, all of one span. To join them at once is cheaper than one by one. */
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

    /** An event needs more memory with what its requests read or wrote. */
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
     * Returns the next width, doubled as often as needed to leave at most this many spans. Counting
     * spans is much cheaper than joining the events at every width on the way.
     */
    private long widthFor(int maxSpans) {
      long[] spans = events.keySet().stream().mapToLong(Long::longValue).sorted().toArray();
      int shift = 1;
      while (distinct(spans, shift) > maxSpans && (width << shift) < Long.MAX_VALUE / 4) {
        shift++;
      }
      return width << shift;
    }

    /** Counts the different values of sorted spans at a width that is doubled so many times. */
    private static int distinct(long[] spans, int shift) {
      int count = 0;
      for (int i = 0; i < spans.length; i++) {
        count += i == 0 || (spans[i] >> shift) != (spans[i - 1] >> shift) ? 1 : 0;
      }
      return count;
    }
  }

  private final Map<Kind, Joined> kinds = new LinkedHashMap<>();

  /** The kind of the last event of each type. Only these have a batch. */
  private final Map<EventType, Joined> latest = new EnumMap<>(EventType.class);

  /** The result of {@link #events}, until the next event is added. */
  private @Nullable List<Event> sorted;

  private final int maxEvents;
  private int kept;
  private long dropped;

  /** Creates an empty store. */
  public EventStore() {
    this(MAX_EVENTS);
  }

  private EventStore(int maxEvents) {
    this.maxEvents = maxEvents;
  }

  /** Returns an empty store that shares the usual memory with others, {@code stores} in all. */
  public static EventStore oneOf(int stores) {
    return new EventStore(MAX_EVENTS / stores);
  }

  /** Moves all events of another store into this one, and leaves the other empty. */
  public void moveFrom(EventStore other) {
    other.events().forEach(this::add);
    dropped += other.dropped;
    other.kinds.clear();
    other.latest.clear();
    other.sorted = null;
    other.kept = 0;
    other.dropped = 0;
  }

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
    if (kept > maxEvents) {
      Collections.max(kinds.values(), Comparator.comparingInt(joined -> joined.size)).widen();
    }
  }

  /** How many events were not kept because there were too many kinds. */
  public long dropped() {
    return dropped;
  }

  /**
   * Returns the same events with other names of members. An event that several files of one member
   * have counts once, because bundles often contain a log twice.
   *
   * @param names returns an empty name for a member whose events are left out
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
   * @param change must keep the type, the members, the time and the requests of the event
   */
  public EventStore replaceAll(UnaryOperator<Event> change) {
    latest.values().forEach(Joined::flush);
    kinds.values().forEach(joined -> joined.events.replaceAll((_, event) -> change.apply(event)));
    sorted = null;
    return this;
  }

  /** All events, the earliest first. */
  public List<Event> events() {
    if (sorted == null) {
      sorted = List.copyOf(sort());
    }
    return sorted;
  }

  private List<Event> sort() {
    latest.values().forEach(Joined::flush);
    makeRoom();
    List<Event> events = new ArrayList<>();
    kinds.values().forEach(joined -> events.addAll(joined.events.values()));
    Comparator<Event> ties =
        Comparator.comparingLong(Event::toNanos)
            .thenComparing(Event::type)
            .thenComparing(Event::member)
            .thenComparing(Event::peer);
    events.sort((one, other) ->
        one.fromNanos() == other.fromNanos()
            ? ties.compare(one, other)
            : Long.compare(one.fromNanos(), other.fromNanos()));
    return events;
  }
}
