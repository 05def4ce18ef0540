package io.etcdprobe.core.incident;

import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The requests that etcd logged as slow, but that are not serious enough to be an incident.
 *
 * @param requests the number of slow requests
 * @param longestNanos the duration of the slowest request
 */
public record ShortDelays(long requests, long longestNanos) {

  /** Sums up the slow requests that come from logs. Returns null if there are none. */
  public static @Nullable ShortDelays of(List<Event> events) {
    List<Event> slow =
        events.stream()
            .filter(event -> event.is(EventType.SLOW_REQUEST, EventType.SLOW_APPLY))
            .filter(event -> event.timed() && !event.origin().metrics())
            .toList();
    double longest = slow.stream().mapToDouble(Event::atLeastSeconds).max().orElse(0);
    return slow.isEmpty()
        ? null
        : new ShortDelays(slow.stream().mapToLong(Event::count).sum(), Math.round(longest * 1e9));
  }
}
