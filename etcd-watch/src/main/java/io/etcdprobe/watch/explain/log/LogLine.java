package io.etcdprobe.watch.explain.log;

import io.etcdprobe.core.attribution.keys.SlowRequestGroup;
import io.etcdprobe.core.explain.event.Event.Origin;
import io.etcdprobe.core.explain.event.EventType;
import java.util.List;
import java.util.Optional;

/**
 * An etcd log line and the member that wrote it.
 *
 * @param writer receives the events from this line
 * @param at the line's time, in nanoseconds since the epoch
 * @param latest equal to {@code at}, or the end of that second if the timestamp has only whole
 *     seconds
 * @param source the file name to show to the user
 * @param number the line number in the file
 */
record LogLine(LogStream writer, long at, long latest, String source, long number) {

  void add(EventType type) {
    about(type, "");
  }

  /** Adds an event about a peer. The peer is empty if the line does not name it. */
  void about(EventType type, String peer) {
    took(type, peer, Double.NaN);
  }

  /** Adds an event with a duration in seconds, which is NaN if the line has none. */
  void took(EventType type, String peer, double seconds) {
    writer.add(type, peer, this, seconds, Origin.line(source, number), List.of());
  }

  /** Adds an event that quotes the error text from the line. */
  void quoted(EventType type, String peer, String quote) {
    Origin origin = new Origin(source, number, null, quote.isEmpty() ? null : quote);
    writer.add(type, peer, this, Double.NaN, origin, List.of());
  }

  /** Adds a request event with its duration in seconds and what it read or wrote. */
  void request(EventType type, double seconds, Optional<SlowRequestGroup> request) {
    writer.add(
        type,
        "",
        this,
        seconds,
        Origin.line(source, number),
        request.isPresent() ? List.of(request.get()) : List.of());
  }
}
