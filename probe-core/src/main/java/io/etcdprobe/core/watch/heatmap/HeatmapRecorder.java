package io.etcdprobe.core.watch.heatmap;

import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.finding.Finding;
import io.etcdprobe.core.finding.Severity;
import io.etcdprobe.core.watch.heatmap.Heatmap.Column;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Counts fdatasync calls for a {@link Heatmap}. It allocates all its memory up front, so counting
 * allocates nothing. Thread-safe.
 *
 * <p>Times come from the wall clock, which may jump. After a backward jump, columns that are now in
 * the future are dropped.
 */
public final class HeatmapRecorder {

  /** The maximum number of findings to keep. At this limit, a new finding replaces the oldest. */
  static final int MAX_FINDINGS = 100;

  private static final int MAX_NAME_LENGTH = 100;

  /** A finding that starts again within this time counts as the same finding. */
  private static final Duration SAME = Duration.ofMinutes(30);

  private static final long NONE = Long.MIN_VALUE;

  private final @Nullable String directory;
  private final Duration interval;
  private final long intervalMillis;

  /**
   * The start time of each column, as the number of whole intervals since the epoch. An unused
   * column has {@link #NONE}.
   */
  private final long[] numbers;

  private final long[] longest;
  private final int[] counts;
  private final Deque<PastFinding> findings = new ArrayDeque<>(MAX_FINDINGS);
  private long latest = NONE;

  /**
   * Creates an empty recorder.
   *
   * @param directory the directory in which etcd-probe makes its own fdatasync calls; null to
   *     record etcd's calls
   * @param interval the time that one column covers, a fraction of a day
   */
  public HeatmapRecorder(@Nullable String directory, Duration interval) {
    this.directory = directory;
    this.interval = interval;
    intervalMillis = interval.toMillis();
    int columns = (int) Heatmap.DAY.dividedBy(interval);
    numbers = new long[columns];
    Arrays.fill(numbers, NONE);
    longest = new long[columns];
    counts = new int[columns * Heatmap.ROWS];
  }

  /**
   * Counts one fdatasync. A long call is counted in every time column from its start to its end, so
   * that a hung disk leaves no gap in the heat map.
   *
   * @param startMillis the start time, in milliseconds since the epoch
   * @param nanos the duration
   */
  public synchronized void add(long startMillis, long nanos) {
    long last = Math.floorDiv(startMillis + nanos / 1_000_000, intervalMillis);
    long first = Math.max(Math.floorDiv(startMillis, intervalMillis), last - numbers.length + 1);
    for (long number = first; number <= last; number++) {
      int column = column(number);
      count(column, Heatmap.row(nanos), 1);
      longest[column] = Math.max(longest[column], nanos);
    }
  }

  /**
   * Returns the index of the column for a time interval. Intervals are numbered from the epoch.
   * Columns are reused, so the column is cleared first if it held a different interval.
   */
  private int column(long number) {
    if (latest != NONE && number < latest - 1) {
      // The clock was set back.
      for (int i = 0; i < numbers.length; i++) {
        numbers[i] = numbers[i] > number ? NONE : numbers[i];
      }
      latest = number;
    }
    latest = Math.max(latest, number);
    int column = Math.floorMod(number, numbers.length);
    if (numbers[column] != number) {
      empty(column, number);
    }
    return column;
  }

  private void empty(int column, long number) {
    numbers[column] = number;
    longest[column] = 0;
    Arrays.fill(counts, column * Heatmap.ROWS, (column + 1) * Heatmap.ROWS, 0);
  }

  private void count(int column, int row, long more) {
    int place = column * Heatmap.ROWS + row;
    counts[place] = (int) Math.min(Integer.MAX_VALUE, counts[place] + more);
  }

  /**
   * Records the start times of findings, except for {@link Severity#INFO} findings. Drops findings
   * that start in the future, which happens after the clock is set back.
   *
   * @param now the wall-clock time
   */
  public synchronized void mark(List<Finding> present, Instant now) {
    findings.removeIf(finding -> finding.since().isAfter(now));
    for (Finding finding : present) {
      if (finding.severity() != Severity.INFO && !finding.since().isAfter(now)) {
        String member = OneLine.cut(finding.member(), MAX_NAME_LENGTH);
        keep(new PastFinding(finding.since(), member, finding.cause(), finding.severity()));
      }
    }
  }

  private void keep(PastFinding finding) {
    PastFinding known =
        findings.stream().filter(each -> isSame(each, finding)).findFirst().orElse(null);
    if (known != null && known.severity().atLeast(finding.severity())) {
      return;
    }
    if (known != null) {
      findings.remove(known);
    } else if (findings.size() == MAX_FINDINGS) {
      findings.removeFirst();
    }
    findings.addLast(
        new PastFinding(
            known == null ? finding.since() : known.since(),
            finding.member(),
            finding.cause(),
            finding.severity()));
  }

  private static boolean isSame(PastFinding one, PastFinding other) {
    return one.cause() == other.cause()
        && one.member().equals(other.member())
        && Duration.between(one.since(), other.since()).abs().compareTo(SAME) < 0;
  }

  /**
   * Counts fdatasync calls that are already sorted into rows. If the longest call took more than a
   * column, it is also counted in the columns before.
   *
   * @param time a time in the column in which the calls ended
   * @param rows the number of calls in each row, fastest first. Trailing zeros may be missing
   */
  public synchronized void add(Instant time, List<Long> rows, long longestNanos) {
    if (rows.stream().allMatch(count -> count == 0)) {
      return;
    }
    long number = Math.floorDiv(time.toEpochMilli(), intervalMillis);
    long spanned = Math.min(longestNanos / interval.toNanos(), numbers.length - 1);
    int column = column(number);
    longest[column] = Math.max(longest[column], longestNanos);
    for (int row = 0; row < rows.size(); row++) {
      count(column, row, Math.min(Integer.MAX_VALUE, rows.get(row)));
    }
    for (long before = number - spanned; before < number; before++) {
      column = Math.floorMod(before, numbers.length);
      if (numbers[column] != before) {
        empty(column, before);
      }
      count(column, Heatmap.row(longestNanos), 1);
      longest[column] = Math.max(longest[column], longestNanos);
    }
  }

  /**
   * Returns the heat map of the last 24 hours.
   *
   * @param now the wall-clock time
   * @param name the name of the member or cluster
   */
  public synchronized Heatmap snapshot(Instant now, String name, ElectionTiming timing) {
    long last = Math.floorDiv(now.toEpochMilli(), intervalMillis);
    List<Column> columns = new ArrayList<>();
    for (long number = last - numbers.length + 1; number <= last; number++) {
      int column = Math.floorMod(number, numbers.length);
      if (numbers[column] == number) {
        columns.add(column(number, column));
      }
    }
    Instant from = now.minus(Heatmap.DAY);
    return new Heatmap(
        now,
        name,
        directory,
        timing,
        interval,
        Heatmap.BOUNDS,
        columns,
        findings.stream()
            .filter(finding -> finding.since().isAfter(from) && !finding.since().isAfter(now))
            .sorted(Comparator.comparing(PastFinding::since))
            .toList());
  }

  private Column column(long number, int column) {
    List<Long> rows = new ArrayList<>(Heatmap.ROWS);
    for (int row = 0; row < Heatmap.ROWS; row++) {
      rows.add((long) counts[column * Heatmap.ROWS + row]);
    }
    return new Column(Instant.ofEpochMilli(number * intervalMillis), longest[column], rows);
  }
}
