package io.etcdprobe.export.text.watch;

import io.etcdprobe.core.finding.MemberReport;
import io.etcdprobe.core.finding.WatchReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds a cluster's recent latencies and events for the full-screen view of {@code watch}.
 * Instances are immutable and limited in size.
 */
public final class WatchHistory {

  /** A history without reports. */
  public static final WatchHistory EMPTY = new WatchHistory(null, Map.of(), List.of());

  /**
   * The latency value that is stored for a report if a test request failed or the member was
   * unreachable.
   */
  static final long FAILED = -1;

  /** The latency value that is stored for a report if no test request has finished yet. */
  static final long NONE = 0;

  /**
   * The names of the test requests that need a quorum. The names are keys in {@link
   * MemberReport#latency}.
   */
  static final List<String> REQUESTS = List.of("put", "linearizable-read");

  private static final int SAMPLES = 120;
  private static final int EVENTS = 50;

  /** A change in the cluster that the full-screen view lists, with the time when it happened. */
  record Event(Instant time, WatchLine.Change change) {}

  private final @Nullable WatchReport last;
  private final Map<String, List<Long>> latencies;
  private final List<Event> events;

  private WatchHistory(
      @Nullable WatchReport last, Map<String, List<Long>> latencies, List<Event> events) {
    this.last = last;
    this.latencies = latencies;
    this.events = events;
  }

  /** Returns a copy of this history with the report added. */
  public WatchHistory with(WatchReport report) {
    Map<String, List<Long>> next = new HashMap<>();
    for (MemberReport member : report.members()) {
      List<Long> samples = new ArrayList<>(latencies(member));
      samples.add(sample(member));
      next.put(member.endpoint(), newest(samples, SAMPLES));
    }
    List<Event> all = new ArrayList<>(events);
    if (last != null) {
      for (WatchLine.Change change : WatchLine.between(last, report)) {
        if (change.notable() && (all.isEmpty() || !looksLike(change, all.getLast().change()))) {
          all.add(new Event(report.time(), change));
        }
      }
    }
    return new WatchHistory(report, next, newest(all, EVENTS));
  }

  /** The screen shows no details, so a change of only those would repeat the previous line. */
  private static boolean looksLike(WatchLine.Change one, WatchLine.Change other) {
    return one.label().equals(other.label()) && one.title().equals(other.title());
  }

  private static long sample(MemberReport member) {
    if (!member.reachable()) {
      return member.errors().isEmpty() ? NONE : FAILED;
    }
    if (REQUESTS.stream().anyMatch(member.errors()::containsKey)) {
      return FAILED;
    }
    return REQUESTS.stream()
        .flatMap(request -> Stream.ofNullable(member.latency().get(request)))
        .reduce(NONE, Math::max);
  }

  static <T> List<T> newest(List<T> all, int count) {
    return List.copyOf(all.subList(Math.max(0, all.size() - count), all.size()));
  }

  /**
   * Returns the member's latencies in nanoseconds, one per report and oldest first. Each value
   * comes from the slowest test request in that report. A test request is a put or a linearizable
   * read.
   */
  List<Long> latencies(MemberReport member) {
    return latencies.getOrDefault(member.endpoint(), List.of());
  }

  /** Returns the events, newest first. */
  List<Event> events() {
    return events.reversed();
  }
}
