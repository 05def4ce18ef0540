package io.etcdprobe.core.watch.heatmap;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.stall.Periodicity;
import io.etcdprobe.core.watch.heatmap.Heatmap.Column;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Summarizes a heat map in one sentence. The sentence is about fdatasync calls that took longer
 * than the heartbeat interval. It says when they happened, how long they took, and how often.
 *
 * <p>If there were several separate periods of slow calls, the sentence describes the ongoing
 * period. If none is ongoing, it describes the worst period.
 */
public final class HeatmapSummary {

  /**
   * Two columns with slow fdatasync calls belong to the same episode if they are at most this far
   * apart.
   */
  private static final Duration TOGETHER = Duration.ofHours(1);

  /**
   * Repeating slow fdatasync calls are detected only if they are at least this many columns apart.
   * A column does not record the exact time of each call, so faster patterns cannot be seen.
   */
  private static final int SHORTEST_PERIOD = 3;

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final Heatmap map;
  private final long heartbeat;

  private HeatmapSummary(Heatmap map) {
    this.map = map;
    this.heartbeat = map.timing().heartbeatNanos();
  }

  /** Returns the summary as a sentence that ends with a period. Times are in UTC. */
  public static String of(Heatmap map) {
    return new HeatmapSummary(map).text();
  }

  /** Formats the time of day in UTC, for example {@code 02:00}. */
  public static String time(Instant moment) {
    return TIME.format(moment);
  }

  /**
   * Formats the duration of the longest fdatasync in a column, for example {@code 1.4s}. An
   * estimated duration is formatted as {@code about 1.4s}.
   */
  public static String longest(Heatmap map, Column column) {
    return (map.directory() == null ? "about " : "") + LatencyText.of(column.longestNanos());
  }

  private String text() {
    if (map.columns().isEmpty()) {
      return "No fsync has been measured yet.";
    }
    List<Column> late =
        map.columns().stream().filter(column -> map.longer(column, heartbeat)).toList();
    if (late.isEmpty()) {
      Column slowest = slowest(map.columns());
      return (mayBeLonger(slowest) ? "No fsync certainly took" : "No fsync took")
          + " longer than the heartbeat interval of "
          + LatencyText.of(heartbeat)
          + ". The longest took "
          + longest(map, slowest)
          + ", around "
          + time(slowest.start())
          + " UTC.";
    }
    Optional<Periodicity> period = period(late);
    List<Column> event = period.isPresent() ? late : event(late);
    if (event.size() == 1) {
      return "Between "
          + time(event.getFirst().start())
          + " and "
          + time(event.getFirst().start().plus(map.interval()))
          + " UTC, an fsync took "
          + longest(map, event.getFirst())
          + ".";
    }
    return when(event)
        + ", fsyncs took up to "
        + longest(map, slowest(event))
        + (period.isPresent()
            ? ", about every " + minutes(period.get().periodNanos())
            : often(event))
        + ".";
  }

  /**
   * Returns whether the slowest fdatasync in the column may have taken longer than the heartbeat
   * interval. Only its histogram bucket is known, so the upper bound of the bucket is used.
   */
  private boolean mayBeLonger(Column column) {
    int row = column.slowestRow();
    return map.directory() == null
        && (row == Heatmap.BOUNDS.size() || Heatmap.BOUNDS.get(row) > heartbeat);
  }

  private static Column slowest(List<Column> columns) {
    return columns.stream().max(Comparator.comparingLong(Column::longestNanos)).orElseThrow();
  }

  /**
   * Returns the columns of one episode of slow fdatasync calls. Slow columns belong to the same
   * episode if they are at most an hour apart. If an episode is ongoing, it is chosen. Otherwise,
   * the worst episode is chosen.
   */
  private List<Column> event(List<Column> late) {
    List<List<Column>> events = new ArrayList<>();
    for (Column column : late) {
      if (events.isEmpty()
          || after(events.getLast().getLast(), column.start()).compareTo(TOGETHER) > 0) {
        events.add(new ArrayList<>());
      }
      events.getLast().add(column);
    }
    List<Column> last = events.getLast();
    return lasts(last)
        ? last
        : events.stream()
            .max(Comparator.comparingLong(event -> slowest(event).longestNanos()))
            .orElseThrow();
  }

  /** Returns the time from the end of a column to the given instant. */
  private Duration after(Column column, Instant moment) {
    return Duration.between(column.start().plus(map.interval()), moment);
  }

  /**
   * Returns whether a series of slow fdatasync calls is still ongoing. The method first finds the
   * longest gap between two slow columns. The series is over if the time since its last slow column
   * is clearly longer than that gap.
   */
  private boolean lasts(List<Column> event) {
    Duration longest = Duration.ZERO;
    for (int i = 1; i < event.size(); i++) {
      Duration pause = after(event.get(i - 1), event.get(i).start());
      longest = pause.compareTo(longest) > 0 ? pause : longest;
    }
    Duration now = after(event.getLast(), map.time());
    return now.compareTo(longest.plus(map.interval())) <= 0;
  }

  /**
   * Returns how often slow fdatasync calls repeat, or empty if there is no regular pattern.
   * Adjacent slow columns count as one occurrence.
   */
  private Optional<Periodicity> period(List<Column> late) {
    List<Long> starts = new ArrayList<>();
    for (int i = 0; i < late.size(); i++) {
      if (i == 0 || after(late.get(i - 1), late.get(i).start()).isPositive()) {
        starts.add(Duration.between(late.getFirst().start(), late.get(i).start()).toNanos());
      }
    }
    return Periodicity.of(starts, map.interval().multipliedBy(SHORTEST_PERIOD).toNanos());
  }

  private String when(List<Column> event) {
    Instant start = event.getFirst().start();
    String since = time(start);
    if (lasts(event)) {
      // If the previous column has no data, the slow fdatasync calls may have started earlier.
      boolean seen =
          map.columns().stream()
              .anyMatch(column -> column.start().equals(start.minus(map.interval())));
      return (seen ? "Since " : "At least since ") + since + " UTC";
    }
    return "From " + since + " to " + time(event.getLast().start().plus(map.interval())) + " UTC";
  }

  private String often(List<Column> event) {
    Instant start = event.getFirst().start();
    Instant end = lasts(event) ? map.time() : event.getLast().start();
    long measured =
        map.columns().stream()
            .filter(column -> !column.start().isBefore(start) && !column.start().isAfter(end))
            .count();
    return (event.size() == measured
            ? ", in each of " + measured
            : ", in " + event.size() + " of " + measured)
        + " measured intervals of "
        + minutes(map.interval().toNanos());
  }

  private static String minutes(long nanos) {
    return Math.round(nanos / 60e9) + "m";
  }
}
