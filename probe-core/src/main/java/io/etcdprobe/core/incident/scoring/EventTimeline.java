package io.etcdprobe.core.incident.scoring;

import io.etcdprobe.core.incident.event.Event;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;

/** A time-ordered list of events with fast lookup by time range. */
final class EventTimeline {

  private final List<Event> events;

  /** For each index, the latest end time of all events up to and including that index. */
  private final long[] ends;

  /**
   * Creates a timeline.
   *
   * @param events the events, sorted by start time
   */
  EventTimeline(List<Event> events) {
    this.events = List.copyOf(events);
    this.ends = events.stream().mapToLong(Event::toNanos).toArray();
    Arrays.parallelPrefix(ends, Math::max);
  }

  List<Event> all() {
    return events;
  }

  /** Returns the events that may have happened between the two times. */
  List<Event> within(long from, long to) {
    int first = first(ends.length, index -> ends[index] >= from);
    int end = first(ends.length, index -> events.get(index).fromNanos() > to);
    return first >= end
        ? List.of()
        : events.subList(first, end).stream().filter(event -> event.toNanos() >= from).toList();
  }

  /**
   * Returns the first index that meets a condition, or {@code size} if none does. This is a binary
   * search, so the condition must also hold for all later indexes.
   */
  static int first(int size, IntPredicate condition) {
    int low = 0;
    int high = size;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (condition.test(middle)) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }
}
