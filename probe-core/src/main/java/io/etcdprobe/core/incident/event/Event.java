package io.etcdprobe.core.incident.event;

import static com.fasterxml.jackson.annotation.JsonProperty.Access.READ_ONLY;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.etcdprobe.core.attribution.keys.SlowRequestGroup;
import io.etcdprobe.core.attribution.keys.SlowRequests;
import io.etcdprobe.core.common.json.Interval;
import io.etcdprobe.core.common.text.SecretNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An event from a member's log or metrics, or several identical events close together.
 *
 * @param type the event type
 * @param member the member whose log or metrics show the event
 * @param about the other member involved; null if there is none. For {@link EventType#WARNED_OF},
 *     this is instead the key of the cause that etcd-probe warned about
 * @param time when the event happened. For metrics, this is the time between the scrape before the
 *     event and the scrape after it
 * @param count the number of occurrences
 * @param durationNanos how long the slowest occurrence took, as a lower and an upper limit in
 *     nanoseconds; null if the event has no duration
 * @param origin the log line or metric that shows the event
 * @param requests the slow requests, grouped by the data that they read or wrote, if the log states
 *     it. Only groups with a significant share of the requests or bytes are listed. The group with
 *     the most bytes comes first
 */
@JsonPropertyOrder("text")
public record Event(
    EventType type,
    String member,
    @Nullable String about,
    TimeRange time,
    long count,
    @Nullable Interval durationNanos,
    Origin origin,
    List<SlowRequestGroup> requests) {

  /** The request latency, in seconds, at which API clients start to notice a delay. */
  public static final double NOTICEABLE_SECONDS = 1;

  /** Copies the list. */
  public Event {
    requests = List.copyOf(requests);
  }

  /**
   * The log line or metric that an event comes from.
   *
   * @param source the file or metrics source, as the user specified it
   * @param line the line number in the file, 1 or more; null for a metric or the history
   * @param series the name of the metric; null for a log line
   * @param quote the error text from the line; null if the event type already describes the event
   *     well enough
   * @param error the meaning of that error text; null if it is not a known error
   */
  public record Origin(
      String source,
      @Nullable Long line,
      @Nullable String series,
      @Nullable String quote,
      @JsonIgnore @Nullable KnownError error) {

    /** The origin of what a sidecar's history shows outside of an incident's file. */
    public static final Origin HISTORY = new Origin("history", null, null, null);

    /** Creates an origin without checking whether the quoted error text is a {@link KnownError}. */
    public Origin(
        String source, @Nullable Long line, @Nullable String series, @Nullable String quote) {
      this(source, line, series, quote, null);
    }

    /** Hides the names of Kubernetes Secrets in the quoted error text. */
    public Origin {
      quote = quote == null ? null : SecretNames.hideInText(quote);
    }

    /** Creates the origin for a log line. */
    public static Origin line(String source, long line) {
      return new Origin(source, line, null, null);
    }

    /** Creates the origin for a metric. */
    public static Origin series(String source, String series) {
      return new Origin(source, null, series, null);
    }

    /** Returns whether the origin is a metric rather than a log line. */
    public boolean metrics() {
      return series != null;
    }

    /** Formats the origin as FILE:LINE or as the name of the metric. */
    public String text() {
      return series != null ? series : line == null ? source : source + ":" + line;
    }
  }

  /**
   * Creates an event.
   *
   * @param peer the other member involved, or empty if there is none
   * @param fromNanos the earliest possible time of the event, since the epoch
   * @param toNanos the latest possible time of the event, since the epoch
   * @param atLeastSeconds the slowest occurrence took at least this long. Pass NaN if the event has
   *     no duration
   * @param atMostSeconds the slowest occurrence took at most this long. Pass infinity if no upper
   *     limit is known
   */
  public static Event of(
      EventType type,
      String member,
      String peer,
      long fromNanos,
      long toNanos,
      long count,
      double atLeastSeconds,
      double atMostSeconds,
      Origin origin) {
    return new Event(
        type,
        member,
        peer.isEmpty() ? null : peer,
        new TimeRange(fromNanos, toNanos),
        count,
        Double.isNaN(atLeastSeconds)
            ? null
            : new Interval(atLeastSeconds * 1e9, atMostSeconds * 1e9),
        origin,
        List.of());
  }

  /**
   * Merges events that have the same type, member, peer and kind of source (logs or metrics). A
   * merged event takes its duration and its origin (the log line or metric) from the slowest event.
   *
   * @return one event per group, in order of first appearance
   */
  public static List<Event> joined(List<Event> events) {
    Map<List<Object>, List<Event>> kinds = new LinkedHashMap<>();
    for (Event event : events) {
      List<Object> kind = List.of(event.type, event.member, event.peer(), event.origin.metrics());
      kinds.computeIfAbsent(kind, _ -> new ArrayList<>()).add(event);
    }
    return kinds.values().stream().map(same -> sum(same).summed()).toList();
  }

  /**
   * Selects at most {@code limit} events, and keeps their order. It takes one event of every type,
   * member and peer, then a second one, and so on. The slowest or else the earliest comes first.
   */
  public static List<Event> sample(List<Event> events, int limit) {
    Map<List<Object>, Integer> seen = new HashMap<>();
    Map<Event, Integer> turn = new HashMap<>();
    events.stream()
        .sorted(Comparator.comparingDouble(event -> event.timed() ? -event.atLeastSeconds() : 0))
        .forEach(event -> turn.put(event, seen.merge(event.kind(), 1, Integer::sum)));
    Set<Event> chosen =
        events.stream()
            .sorted(
                Comparator.comparingInt((Event event) -> turn.getOrDefault(event, 1))
                    .thenComparing(Event::type, EventType.MOST_RELEVANT_FIRST))
            .limit(limit)
            .collect(Collectors.toSet());
    return events.stream().filter(chosen::contains).toList();
  }

  /** Merges the events of each type, member and peer that occurs more than {@code limit} times. */
  public static List<Event> folded(List<Event> events, int limit) {
    Map<List<Object>, List<Event>> kinds =
        events.stream().collect(Collectors.groupingBy(Event::kind));
    List<Event> folded = new ArrayList<>();
    for (Event event : events) {
      List<Event> same = kinds.get(event.kind());
      if (same != null
          && same.size() > limit
          && !event.is(EventType.BECAME_LEADER, EventType.DIED)) {
        kinds.remove(event.kind());
        folded.add(sum(same).summed());
      } else if (same != null) {
        folded.add(event);
      }
    }
    return folded;
  }

  private List<Object> kind() {
    return List.of(type, member, peer());
  }

  /** Returns a copy with the given groups of slow requests. */
  public Event withRequests(List<SlowRequestGroup> read) {
    return new Event(type, member, about, time, count, durationNanos, origin, read);
  }

  /** Returns a copy that records which known error the event's error text matches. */
  public Event withError(KnownError error) {
    Origin known = new Origin(origin.source, origin.line, origin.series, origin.quote, error);
    return new Event(type, member, about, time, count, durationNanos, known, requests);
  }

  /** Returns the known error that matches the error text in the event's log line. */
  public Optional<KnownError> error() {
    return Optional.ofNullable(origin.error);
  }

  /** Returns a copy that keeps only the largest groups of slow requests. */
  public Event summed() {
    return requests.isEmpty() ? this : withRequests(SlowRequests.largest(requests, count));
  }

  /** Returns a copy with the members renamed. */
  Event named(UnaryOperator<String> names) {
    String named = about == null || type == EventType.WARNED_OF ? about : names.apply(about);
    return new Event(
        type, names.apply(member), named, time, count, durationNanos, origin, requests);
  }

  /** Returns whether this event duplicates an event from another log file. */
  boolean copyOf(Event other) {
    return type == other.type
        && count == other.count
        && time.equals(other.time)
        && member.equals(other.member)
        && peer().equals(other.peer())
        && !origin.metrics()
        && !other.origin.metrics()
        && !origin.source.equals(other.origin.source);
  }

  /**
   * Merges events of one kind into a single event. The merged event takes its duration from the
   * slowest event. It also cites the log line or metric of the slowest event.
   *
   * @param events one or more events
   */
  public static Event sum(List<Event> events) {
    Event worst = events.getFirst();
    if (events.size() == 1) {
      return worst;
    }
    Event quoted = worst;
    long from = Long.MAX_VALUE;
    long to = Long.MIN_VALUE;
    long count = 0;
    SlowRequests.Sum requests = new SlowRequests.Sum();
    for (Event each : events) {
      worst = !worst.timed() || each.atLeastSeconds() > worst.atLeastSeconds() ? each : worst;
      if ((quoted.quote().isEmpty() && !each.quote().isEmpty())
          || (quoted.origin.error == null && each.origin.error != null)) {
        quoted = each;
      }
      from = Math.min(from, each.fromNanos());
      to = Math.max(to, each.toNanos());
      count += each.count;
      requests.add(each.requests);
    }
    return new Event(
        worst.type,
        worst.member,
        worst.about,
        new TimeRange(from, to),
        count,
        worst.durationNanos,
        worst.timed() ? worst.origin : quoted.origin,
        requests.groups());
  }

  /** Describes the event in full, without the member's name. */
  @JsonProperty(access = READ_ONLY)
  public String text() {
    return EventText.stated(this);
  }

  /** Returns the other member involved, or an empty string if there is none. */
  public String peer() {
    return about == null ? "" : about;
  }

  /** Returns the error text from the log line, or an empty string if there is none. */
  public String quote() {
    return origin.quote == null ? "" : origin.quote;
  }

  /** Returns whether the error text from the log line has a sign. */
  public boolean says(ErrorSign sign) {
    return sign.isIn(quote());
  }

  /** Returns the earliest possible time of the event, in nanoseconds since the epoch. */
  public long fromNanos() {
    return time.fromNanos();
  }

  /** Returns the latest possible time of the event, in nanoseconds since the epoch. */
  public long toNanos() {
    return time.toNanos();
  }

  /** Returns whether the event has one of the given types. */
  public boolean is(EventType... types) {
    for (EventType each : types) {
      if (each == type) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether the event is a problem on its own. The answer does not depend on the heartbeat
   * interval, the election timeout or the length of the log.
   */
  public boolean trouble() {
    return switch (type) {
      case SLOW_REQUEST, SLOW_APPLY, RAFT_WAIT -> atLeastSeconds() >= NOTICEABLE_SECONDS;
      // Metrics also count individual lost messages, which are not a problem on their own.
      case UNREACHABLE -> !origin.metrics();
      default -> type.anchors();
    };
  }

  /** Returns whether the event has a duration. */
  public boolean timed() {
    return durationNanos != null;
  }

  /**
   * Returns a lower limit for the event's duration in seconds, or NaN if the event has no duration.
   * If the event occurred several times, the slowest occurrence is used. Metrics give only a range,
   * not an exact duration.
   */
  public double atLeastSeconds() {
    return durationNanos == null ? Double.NaN : durationNanos.low() / 1e9;
  }

  /**
   * Returns an upper limit for the event's duration in seconds, or NaN if the event has no
   * duration. If the event occurred several times, the slowest occurrence is used. The result may
   * be infinite.
   */
  public double atMostSeconds() {
    return durationNanos == null ? Double.NaN : durationNanos.high() / 1e9;
  }

  /**
   * Returns the earliest possible start of the event. A log line is written when an operation ends,
   * so the operation's duration is subtracted from the time of the line.
   */
  public long begunNanos() {
    return durationNanos != null && !origin.metrics()
        ? fromNanos() - Math.round(durationNanos.low())
        : fromNanos();
  }

  /** Returns whether the event may have happened between the two times. */
  public boolean within(long from, long to) {
    return time.overlaps(from, to);
  }

  /**
   * Returns whether a peer closed a connection in an orderly way. If a process is killed or
   * crashes, its peers log "unexpected EOF" instead.
   */
  public boolean closedCleanly() {
    return is(EventType.CONNECTION_CLOSED) && says(ErrorSign.CLEAN_CLOSE);
  }

  /** Returns whether a peer was unreachable because the lookup of its name failed. */
  public boolean lookupFailed() {
    return is(EventType.UNREACHABLE) && says(ErrorSign.LOOKUP);
  }

  /**
   * Returns whether a peer was unreachable because there was no route to its network (ENETUNREACH).
   */
  public boolean lacksRoute() {
    return is(EventType.UNREACHABLE) && says(ErrorSign.NO_ROUTE);
  }
}
