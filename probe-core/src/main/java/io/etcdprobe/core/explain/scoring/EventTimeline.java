package io.etcdprobe.core.explain.scoring;

import io.etcdprobe.core.explain.event.Event;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;

/** Events in order of time, to be asked for those of a short time out of a long one. */
final class EventTimeline {

  private final List<Event> events;

  /** The latest end of each event and those before it. */
  private final long[] ends;

  /**
   * @param events in the order of their beginnings
   */
  EventTimeline(List<Event> events) {
    this.events = List.copyOf(events);
    this.ends = events.stream().mapToLong(Event::toNanos).toArray();
    Arrays.parallelPrefix(ends, Math::max);
  }

  List<Event> all() {
    return events;
  }

  /** The events that may have happened between the two times. */
  List<Event> within(long from, long to) {
    int first = first(ends.length, index -> ends[index] >= from);
    int behind = first(ends.length, index -> events.get(index).fromNanos() > to);
    return first >= behind
        ? List.of()
        : events.subList(first, behind).stream().filter(event -> event.toNanos() >= from).toList();
  }

  /**
   * The first index for which a condition holds; the size if there is none. If it holds for an
   * index, it must for all later ones.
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
