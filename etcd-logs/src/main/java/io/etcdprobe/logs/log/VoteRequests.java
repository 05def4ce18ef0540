package io.etcdprobe.logs.log;

import io.etcdprobe.core.incident.event.Event;
import io.etcdprobe.core.incident.event.EventStore;
import io.etcdprobe.core.incident.event.EventType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * Finds each vote request in both the sender's log and the receiver's log. A paused member reads a
 * request only when it resumes. So a long delay between the two lines reveals a pause that was
 * never logged.
 */
final class VoteRequests {

  /** The maximum number of stored entries, enough for several hours of continuous elections. */
  private static final int MAX_ENTRIES = 50_000;

  /**
   * A vote request counts as late if the receiver reads it this long after it was sent. A healthy
   * member reads it within milliseconds.
   */
  private static final long LATE_NANOS = 200_000_000;

  private static final long APART_NANOS = 20_000_000_000L;

  /**
   * A vote request.
   *
   * @param from the sender's member ID
   * @param to the receiver's member ID
   * @param kind {@code MsgVote} or {@code MsgPreVote}
   */
  record Request(String from, String to, String kind, String term) {}

  private static final class Times {
    private final List<LogLine> sent = new ArrayList<>();
    private final List<LogLine> read = new ArrayList<>();
  }

  private final Map<Request, Times> requests = new HashMap<>();
  private int size;

  /** Records the line in which the sender logged a request. */
  void sent(Request request, LogLine line) {
    if (size++ < MAX_ENTRIES) {
      requests.computeIfAbsent(request, each -> new Times()).sent.add(line);
    }
  }

  /** Records the line in which the receiver logged a request. */
  void read(Request request, LogLine line) {
    if (size++ < MAX_ENTRIES) {
      requests.computeIfAbsent(request, each -> new Times()).read.add(line);
    }
  }

  /**
   * Returns by how much two members' clocks seem to differ, if that is enough to split an incident.
   * A member asks each peer for its vote only once per term, so both lines are about one moment.
   */
  Optional<Duration> clockDifference() {
    Map<Set<String>, Long> least = new HashMap<>();
    requests.forEach((request, times) -> {
      if (request.kind.equals("MsgVote") && times.sent.size() == 1 && times.read.size() == 1) {
        long nanos = Math.abs(times.read.getFirst().at() - times.sent.getFirst().at());
        least.merge(Set.copyOf(List.of(request.from, request.to)), nanos, Math::min);
      }
    });
    return least.values().stream()
        .max(Long::compare)
        .filter(nanos -> nanos >= APART_NANOS)
        .map(Duration::ofNanos);
  }

  private record Path(String from, String to) {}

  private record Delay(long nanos, LogLine read) {}

  /**
   * Adds an event for each vote request that arrived late. A request is late if the receiver logged
   * it long after the sender did.
   */
  void addLate(EventStore events) {
    Map<Path, List<Delay>> paths = new HashMap<>();
    requests.forEach((request, times) -> {
      for (List<LogLine> lines : List.of(times.sent, times.read)) {

        lines.sort(Comparator.comparingLong(LogLine::at));
      }
      // Requests on one connection arrive in order. So the first request sent is the first one
      // received, and so on.
      for (int i = 0; i < Math.min(times.sent.size(), times.read.size()); i++) {
        LogLine read = times.read.get(i);
        paths
            .computeIfAbsent(new Path(request.from, request.to), path -> new ArrayList<>())
            .add(new Delay(read.at() - times.sent.get(i).at(), read));
      }
    });
    paths.forEach((path, delays) -> {
      List<Delay> back = paths.getOrDefault(new Path(path.to, path.from), List.of());
      skew(delays, back)
          .ifPresent(
              skew -> delays.forEach(delay -> add(events, path.from, delay, delay.nanos - skew)));
    });
  }

  /**
   * Estimates the clock skew between two members, or returns empty if it is unknown. Clock skew
   * makes every delay look longer in one direction and shorter in the opposite direction.
   *
   * @param same the delays in the direction that is being checked
   * @param back the delays in the opposite direction
   */
  private static OptionalLong skew(List<Delay> same, List<Delay> back) {
    return LongStream.concat(
            same.size() > 1 ? LongStream.of(minDelay(same)) : LongStream.empty(),
            back.isEmpty() ? LongStream.empty() : LongStream.of(-minDelay(back)))
        .max();
  }

  private static long minDelay(List<Delay> delays) {
    return delays.stream().mapToLong(Delay::nanos).min().orElseThrow();
  }

  private static void add(EventStore events, String from, Delay delay, long late) {
    if (late >= LATE_NANOS) {
      LogLine read = delay.read;
      events.add(
          Event.of(
              EventType.LATE_MESSAGE,
              read.writer().key(),
              from,
              read.at() - late,
              read.at(),
              1,
              late / 1e9,
              late / 1e9,
              Event.Origin.line(read.source(), read.number())));
    }
  }
}
