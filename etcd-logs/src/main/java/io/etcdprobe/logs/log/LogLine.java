package io.etcdprobe.logs.log;

import io.etcdprobe.core.attribution.keys.SlowRequestGroup;
import io.etcdprobe.core.incident.event.Event.Origin;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.KnownError;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An etcd log line and the member that wrote it.
 *
 * @param writer the log of the member that wrote the line. It receives the line's events.
 * @param at the line's time, in nanoseconds since the epoch
 * @param latest the latest possible time of the line. If the timestamp has only whole seconds, this
 *     is the end of that second. Otherwise it equals {@code at}.
 * @param source the file name to show to the user
 * @param number the line number in the file
 */
record LogLine(LogStream writer, long at, long latest, String source, long number) {

  void add(EventType type) {
    about(type, "");
  }

  /** Adds an event about a peer. {@code peer} is empty if the line does not name the peer. */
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

  /**
   * Adds an event for a request. The event includes the duration in seconds and the keys that the
   * request read or wrote.
   */
  void request(EventType type, double seconds, Optional<SlowRequestGroup> request) {
    writer.add(
        type,
        "",
        this,
        seconds,
        Origin.line(source, number),
        request.isPresent() ? List.of(request.get()) : List.of());
  }

  /** Adds an event that quotes the line. {@code error} is null if the message states no cause. */
  void explained(EventType type, String quote, @Nullable KnownError error) {
    writer.add(
        type, "", this, Double.NaN, new Origin(source, number, null, quote, error), List.of());
  }
}
