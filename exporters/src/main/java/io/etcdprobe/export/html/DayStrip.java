package io.etcdprobe.export.html;

import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.watch.history.History;
import io.etcdprobe.core.watch.history.HistoryInterval;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * One day in the timeline of the week. It has a cell for every five minutes. A cell with any gap is
 * drawn as a gap, so that a short one is visible too.
 *
 * @param name the day in UTC, such as {@code Tue 29}
 * @param watched the SVG path through the cells without a gap
 * @param outside the SVG path through the cells that are in the future or older than a week
 * @param marks the incidents. The worst is last, so that it is drawn on top
 */
public record DayStrip(String name, String watched, String outside, List<Mark> marks) {
  /** The number of cells in a day. */
  public static final int CELLS = 288;

  private static final long CELL_MILLIS = HistoryInterval.LENGTH.toMillis();

  /** The width of the narrowest mark, which must be wide enough to click. */
  private static final int MARK_CELLS = 3;

  /** The current interval ends at the latest report, which is up to this old. */
  private static final Duration LATEST = Duration.ofSeconds(15);

  private static final DateTimeFormatter NAME =
      DateTimeFormatter.ofPattern("EEE d", Locale.US).withZone(ZoneOffset.UTC);

  /** An incident's first cell and its number of cells. */
  public record Mark(WeekEntry card, int from, int length) {}

  /** Returns the days from the first record until today. */
  static List<DayStrip> of(History history, List<WeekEntry> cards) {
    Instant now = history.time();
    Instant weekAgo = now.minus(History.WEEK);
    Instant first =
        Stream.concat(
                history.intervals().stream().limit(1).map(HistoryInterval::from),
                cards.stream().map(card -> card.incident().time().from()))
            .reduce(now, (one, other) -> one.isBefore(other) ? one : other);
    Instant start = Collections.max(List.of(first, weekAgo)).truncatedTo(ChronoUnit.DAYS);
    int oldest = Math.max(0, cell(start, weekAgo));
    int future = cell(start, now) + 1;
    int days = Math.ceilDiv(future, CELLS);

    BitSet outside = new BitSet();
    outside.set(0, oldest);
    outside.set(future, days * CELLS);
    BitSet watched = new BitSet();
    watched.set(oldest, future);
    Instant seen = Collections.max(List.of(start, weekAgo));
    for (HistoryInterval interval : history.intervals()) {
      if (interval.from().isAfter(seen)) {
        watched.clear(cell(start, seen), cell(start, interval.from().minusNanos(1)) + 1);
      }
      seen = Collections.max(List.of(seen, interval.to()));
    }
    if (seen.isBefore(now.minus(LATEST)) || history.intervals().isEmpty()) {
      watched.clear(cell(start, seen), future);
    }

    List<DayStrip> strips = new ArrayList<>();
    for (int day = 0; day < days; day++) {
      Instant midnight = start.plus(day, ChronoUnit.DAYS);
      strips.add(
          new DayStrip(
              NAME.format(midnight),
              path(watched, day),
              path(outside, day),
              marks(cards, midnight)));
    }
    return strips;
  }

  private static int cell(Instant start, Instant time) {
    long cell = Math.floorDiv(Duration.between(start, time).toMillis(), CELL_MILLIS);
    return Math.clamp(cell, Integer.MIN_VALUE, Integer.MAX_VALUE);
  }

  private static String path(BitSet week, int day) {
    BitSet cells = week.get(day * CELLS, (day + 1) * CELLS);
    StringBuilder path = new StringBuilder();
    for (int from = cells.nextSetBit(0), to; from >= 0; from = cells.nextSetBit(to)) {
      to = cells.nextClearBit(from);
      path.append('M').append(from).append(" 1H").append(to);
    }
    return path.toString();
  }

  private static List<Mark> marks(List<WeekEntry> cards, Instant midnight) {
    List<Mark> marks = new ArrayList<>();
    for (WeekEntry card : cards) {
      int from = Math.max(0, cell(midnight, card.incident().time().from()));
      int to = Math.min(CELLS - 1, cell(midnight, card.incident().time().to()));
      if (from <= to) {
        int length = Math.max(card.minor() ? MARK_CELLS - 1 : MARK_CELLS, to - from + 1);
        // A short incident is in the middle of its mark.
        int left = from - (length - (to - from + 1)) / 2;
        marks.add(new Mark(card, Math.clamp(left, 0, CELLS - length), length));
      }
    }
    marks.sort(
        Ranked.by((Mark mark) -> mark.card.incident().status())
            .thenComparingInt(mark -> -mark.length));
    return marks;
  }
}
