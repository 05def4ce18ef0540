package io.etcdprobe.watch.live.loop;

import io.etcdprobe.core.common.stall.WalStall;
import io.etcdprobe.core.watch.heatmap.HeatmapRecorder;
import io.etcdprobe.core.watch.member.Buckets;
import io.etcdprobe.core.watch.member.EtcdMetric;
import io.etcdprobe.core.watch.member.MetricsReading;
import io.etcdprobe.core.watch.member.ReadResult;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/** A member's stalls of the last day, kept longer than readings. Any thread may use it. */
final class DailyStalls {

  private static final long DAY_NANOS = 86_400_000_000_000L;
  private static final long COLUMN_NANOS = HeatmapRecorder.FINE.toNanos();
  private static final int KEPT = 300;
  private static final int ENOUGH_USUAL = 10;

  private final long stallNanos;
  private final ObjLongConsumer<Buckets> fsyncs;
  private final Deque<WalStall> stalls = new ArrayDeque<>();
  private @Nullable MetricsReading before;

  /** When {@link #before} was requested. */
  private long beforeNanos;

  /** The mean of the last reading with enough events and no stall, seconds. */
  private double usual = Double.NaN;

  /**
   * @param stallNanos length from which a stall is kept
   * @param fsyncs receives the fdatasyncs between two readings, and about the longest of them in
   *     nanoseconds. After an outage as long as a column of the heat map it is not known when they
   *     were, and they are left out
   */
  DailyStalls(long stallNanos, ObjLongConsumer<Buckets> fsyncs) {
    this.fsyncs = fsyncs;
    this.stallNanos = stallNanos;
  }

  /**
   * Adds a reading.
   *
   * @return about the longest WAL fdatasync since the reading before, nanoseconds; 0 if it is
   *     unknown
   */
  synchronized long see(ReadResult<MetricsReading> outcome) {
    MetricsReading now = outcome.answer();
    if (now == null) {
      return 0;
    }
    MetricsReading then = before;
    long thenNanos = beforeNanos;
    before = now;
    beforeNanos = outcome.startNanos();
    Buckets events = then == null ? null : now.histogramGrowth(EtcdMetric.WAL_FSYNC, then);
    if (events == null) {
      return 0;
    }
    long nanos = Math.round(events.slowestAbout(usual) * 1e9);
    if (outcome.startNanos() - thenNanos < COLUMN_NANOS) {
      fsyncs.accept(events, nanos);
    }
    if (nanos < stallNanos && events.count() >= ENOUGH_USUAL) {
      usual = events.mean();
    }
    if (nanos >= stallNanos) {
      if (stalls.size() == KEPT) {
        stalls.removeFirst();
      }
      stalls.addLast(new WalStall(outcome.endNanos(), nanos, thenNanos));
    }
    return nanos;
  }

  /** Begins anew with the next reading, as the time since the last one is unknown. */
  synchronized void interrupt() {
    before = null;
  }

  /**
   * The stalls of the last day, oldest first.
   *
   * @param now a tick of the monotonic clock
   */
  synchronized List<WalStall> all(long now) {
    while (!stalls.isEmpty() && now - stalls.getFirst().atNanos() > DAY_NANOS) {
      stalls.removeFirst();
    }
    return new ArrayList<>(stalls);
  }
}
