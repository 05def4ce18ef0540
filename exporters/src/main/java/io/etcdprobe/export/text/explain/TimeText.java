package io.etcdprobe.export.text.explain;

import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventType;
import io.etcdprobe.core.incident.event.LineOrder;
import io.etcdprobe.core.incident.event.TimeRange;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats nanoseconds since the epoch in a given time zone. */
public record TimeText(ZoneId zone) {

  private static final long SECOND = 1_000_000_000L;

  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);
  private static final DateTimeFormatter MOMENT =
      DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT);

  /** Formats a time as {@code 2026-12-01 03:17:00}, or returns {@code time unknown}. */
  public String day(long nanos) {
    return LineOrder.is(nanos) ? "time unknown" : DAY.format(time(nanos));
  }

  /** Formats a time as {@code 03:17:00}. */
  String second(long nanos) {
    return TIME.format(time(nanos));
  }

  /** Formats a time as {@code 03:17:00.123}, or returns a dash if the time is unknown. */
  String moment(long nanos) {
    return LineOrder.is(nanos) ? "-" : MOMENT.format(time(nanos));
  }

  /**
   * Formats a range as {@code 2026-12-01 03:17:00 to 03:17:02}. If the start and the end have the
   * same date or time, it is printed only once.
   */
  String span(TimeRange range) {
    long from = range.fromNanos();
    long to = range.toNanos();
    if (LineOrder.is(from) || LineOrder.is(to)) {
      return "time unknown";
    }
    if (day(from).equals(day(to))) {
      return day(from);
    }
    boolean oneDay = time(from).toLocalDate().equals(time(to).toLocalDate());
    return day(from) + " to " + (oneDay ? second(to) : day(to));
  }

  /** Formats a range followed by the time zone. */
  String zoned(TimeRange range) {
    return LineOrder.is(range.fromNanos()) || LineOrder.is(range.toNanos())
        ? "unknown"
        : span(range) + " " + zone;
  }

  /**
   * Formats the time of an event. For an event from metrics, the exact time is unknown. The text
   * then gives the time of the first scrape that showed the event.
   */
  public String of(Event event) {
    return event.origin().metrics() ? "by " + second(event.toNanos()) : moment(shown(event));
  }

  /**
   * Returns the time to display for an event. This is normally the start of the event's time range.
   *
   * <p>For an event from metrics, it is the end of the range. For a process start, it is also the
   * end, because that range begins when the previous process wrote its last log line.
   */
  static long shown(Event event) {
    return event.origin().metrics() || event.is(EventType.STARTED)
        ? event.toNanos()
        : event.fromNanos();
  }

  private ZonedDateTime time(long nanos) {
    return Instant.ofEpochSecond(Math.floorDiv(nanos, SECOND), Math.floorMod(nanos, SECOND))
        .atZone(zone);
  }
}
