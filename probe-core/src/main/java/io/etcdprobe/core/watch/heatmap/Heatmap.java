package io.etcdprobe.core.watch.heatmap;

import io.etcdprobe.core.common.timing.ElectionTiming;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The fdatasync latency distribution of the last 24 hours. Each column covers a few minutes, and
 * each row covers a latency range.
 *
 * @param time the end of the 24 hours, in UTC
 * @param name the name of the member; empty if unknown
 * @param directory the directory in which etcd-probe made its own fdatasync calls. Null if the heat
 *     map shows etcd's WAL fdatasync calls instead, taken from the metrics of all members
 * @param timing the heartbeat interval and election timeout
 * @param interval the time that one column covers
 * @param boundsNanos the upper latency bound of each row in nanoseconds, lowest first. One extra
 *     row counts all slower calls
 * @param columns the columns in which at least one fdatasync was measured, oldest first
 * @param pastFindings the findings that started during the 24 hours, oldest first
 */
public record Heatmap(
    Instant time,
    String name,
    @Nullable String directory,
    ElectionTiming timing,
    Duration interval,
    List<Long> boundsNanos,
    List<Column> columns,
    List<PastFinding> pastFindings) {

  /** The period that a heat map covers. */
  public static final Duration DAY = Duration.ofDays(1);

  /**
   * The upper bounds of the rows in nanoseconds, doubling from 31.25µs to 8.192s. From 1ms up, they
   * match the buckets of etcd's histogram (server/storage/wal/metrics.go).
   */
  public static final List<Long> BOUNDS =
      LongStream.range(0, 19).map(row -> 31_250L << row).boxed().toList();

  /** The number of rows, including one for latencies above the last bound. */
  public static final int ROWS = BOUNDS.size() + 1;

  private static final Duration SHORTEST_INTERVAL = Duration.ofMinutes(1);

  /**
   * Copies the lists and validates the heat map.
   *
   * @throws IllegalArgumentException if the columns do not fit into one day, or the row bounds
   *     differ from the expected ones
   */
  public Heatmap {
    boundsNanos = List.copyOf(boundsNanos);
    columns = List.copyOf(columns);
    pastFindings = List.copyOf(pastFindings);
    if (!boundsNanos.equals(BOUNDS)) {
      throw new IllegalArgumentException("its rows do not match this version");
    }
    if (interval.compareTo(SHORTEST_INTERVAL) < 0 || interval.compareTo(DAY) > 0) {
      throw new IllegalArgumentException("a column covers " + interval);
    }
    Instant earliest = time.minus(DAY);
    for (Column column : columns) {
      if (column.start.isBefore(earliest) || column.start.isAfter(time)) {
        throw new IllegalArgumentException("a column begins at " + column.start);
      }
      earliest = column.start.plus(interval);
    }
  }

  /**
   * The fdatasync calls during one interval of a few minutes.
   *
   * @param start the start of the interval, in UTC
   * @param longestNanos the duration of the longest fdatasync, in nanoseconds. It is an estimate if
   *     the data comes from metrics
   * @param counts the number of fdatasync calls in each row, fastest row first
   */
  public record Column(Instant start, long longestNanos, List<Long> counts) {

    /**
     * Copies the list and validates the column.
     *
     * @throws IllegalArgumentException if a value is invalid, or if the column has no fdatasync
     */
    public Column {
      counts = List.copyOf(counts);
      if (counts.size() != ROWS
          || longestNanos < 0
          || counts.stream().anyMatch(count -> count < 0)
          || counts.stream().allMatch(count -> count == 0)) {
        throw new IllegalArgumentException("the fdatasyncs from " + start + " on: " + counts);
      }
    }

    /** Returns the total number of fdatasync calls. */
    public double total() {
      return counts.stream().mapToDouble(Long::doubleValue).sum();
    }

    /** Returns the index of the slowest latency bucket that contains an fdatasync. */
    public int slowestRow() {
      int row = ROWS - 1;
      while (counts.get(row) == 0) {
        row--;
      }
      return row;
    }
  }

  /** Returns whether any fdatasync in the column definitely took longer than {@code nanos}. */
  public boolean longer(Column column, long nanos) {
    return longer(column, column.slowestRow(), nanos);
  }

  /**
   * Returns whether any fdatasync in the given column and row is known to have taken longer than a
   * limit. The exact duration of etcd's own fdatasync calls is unknown, so the lower bound of their
   * histogram bucket is used.
   *
   * @param nanos the limit
   */
  public boolean longer(Column column, int row, long nanos) {
    boolean measured = directory != null && row == column.slowestRow();
    return column.counts.get(row) > 0
        && (measured ? column.longestNanos > nanos : row > 0 && BOUNDS.get(row - 1) >= nanos);
  }

  /** Returns the row index for an fdatasync of the given duration. */
  public static int row(long nanos) {
    int row = 0;
    while (row < BOUNDS.size() && nanos > BOUNDS.get(row)) {
      row++;
    }
    return row;
  }
}
