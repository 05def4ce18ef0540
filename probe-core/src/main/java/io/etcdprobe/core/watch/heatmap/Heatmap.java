package io.etcdprobe.core.watch.heatmap;

import io.etcdprobe.core.common.timing.ElectionTiming;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The fdatasyncs of the last 24 hours: how many took how long, in columns of some minutes.
 *
 * @param time the end of the 24 hours, UTC
 * @param name the member or the cluster; empty if unknown
 * @param directory where etcd-probe made these fdatasyncs itself; null if they are those of etcd's
 *     WAL, from the metrics of all members
 * @param timing heartbeat interval and election timeout
 * @param interval the time that a column covers
 * @param boundsNanos how long the fdatasyncs of each row took at most, nanoseconds, ascending;
 *     those of a last row took longer
 * @param columns those in which an fdatasync was measured, oldest first
 * @param pastFindings findings that began in these hours, oldest first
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

  /** The time that a heat map covers. */
  public static final Duration DAY = Duration.ofDays(1);

  /**
   * Bounds of the rows, nanoseconds: 31.25 µs to 8.192 s, each twice the one before. From 1 ms on
   * they are those of etcd's histogram (server/storage/wal/metrics.go).
   */
  public static final List<Long> BOUNDS =
      LongStream.range(0, 19).map(row -> 31_250L << row).boxed().toList();

  /** Number of rows. */
  public static final int ROWS = BOUNDS.size() + 1;

  private static final Duration SHORTEST_INTERVAL = Duration.ofMinutes(1);

  /**
   * Takes copies of the lists.
   *
   * @throws IllegalArgumentException if the columns are not those of a day, or the rows are others
   */
  public Heatmap {
    boundsNanos = List.copyOf(boundsNanos);
    columns = List.copyOf(columns);
    pastFindings = List.copyOf(pastFindings);
    if (!boundsNanos.equals(BOUNDS)) {
      throw new IllegalArgumentException("its rows are not those of this version");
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
   * The fdatasyncs of some minutes.
   *
   * @param start when it begins, UTC
   * @param longestNanos the longest fdatasync, nanoseconds; estimated if they are from metrics
   * @param counts fdatasyncs in each row, the quickest first
   */
  public record Column(Instant start, long longestNanos, List<Long> counts) {

    /**
     * Takes a copy of the list.
     *
     * @throws IllegalArgumentException if a number cannot be, or if there is no fdatasync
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

    /** All fdatasyncs. */
    public double total() {
      return counts.stream().mapToDouble(Long::doubleValue).sum();
    }

    /** The row of the slowest fdatasyncs. */
    public int slowestRow() {
      int row = ROWS - 1;
      while (counts.get(row) == 0) {
        row--;
      }
      return row;
    }
  }

  /** Whether an fdatasync of a column surely took longer than a limit in nanoseconds. */
  public boolean longer(Column column, long nanos) {
    return longer(column, column.slowestRow(), nanos);
  }

  /**
   * Whether an fdatasync of a row surely took longer than a limit. Of etcd's own, only the bucket
   * is known.
   *
   * @param nanos the limit
   */
  public boolean longer(Column column, int row, long nanos) {
    boolean measured = directory != null && row == column.slowestRow();
    return column.counts.get(row) > 0
        && (measured ? column.longestNanos > nanos : row > 0 && BOUNDS.get(row - 1) >= nanos);
  }

  /** The row of an fdatasync that took this long. */
  static int row(long nanos) {
    int row = 0;
    while (row < BOUNDS.size() && nanos > BOUNDS.get(row)) {
      row++;
    }
    return row;
  }
}
