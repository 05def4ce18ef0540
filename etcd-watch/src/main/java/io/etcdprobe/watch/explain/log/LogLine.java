package io.etcdprobe.watch.explain.log;

import io.etcdprobe.core.attribution.keys.SlowRequestGroup;
import io.etcdprobe.core.explain.event.Event.Origin;
import io.etcdprobe.core.explain.event.EventType;
import java.util.List;
import java.util.Optional;

/**
 * A line of etcd, and the member that wrote it.
 *
 * @param writer takes the events that the line shows
 * @param at its time, since the epoch
 * @param latest the same, or the end of that second if the time has whole seconds only
 * @param source the file, for people
 * @param number of the line in the file
 */
record LogLine(LogStream writer, long at, long latest, String source, long number) {

  /** Adds an event. */
  void add(EventType type) {
    about(type, "");
  }

  /** Adds an event that is about another member; empty if the line does not name it. */
  void about(EventType type, String peer) {
    took(type, peer, Double.NaN);
  }

  /** Adds an event that took so many seconds; NaN if the line does not have its duration. */
  void took(EventType type, String peer, double seconds) {
    writer.add(type, peer, this, seconds, Origin.line(source, number), List.of());
  }

  /** Adds an event with the error in the line's own words. */
  void quoted(EventType type, String peer, String quote) {
    Origin origin = new Origin(source, number, null, quote.isEmpty() ? null : quote);
    writer.add(type, peer, this, Double.NaN, origin, List.of());
  }

  /** Adds a request that took so many seconds, with what it read or wrote. */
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
