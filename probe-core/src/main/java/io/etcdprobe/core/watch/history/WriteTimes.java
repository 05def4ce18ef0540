package io.etcdprobe.core.watch.history;

import io.etcdprobe.core.timeline.Availability;
import io.etcdprobe.core.timeline.Timeline;
import java.time.Duration;
import java.time.Instant;

/**
 * The time with test writes since a sidecar started, divided as its {@link Timeline} shows. No part
 * ever decreases.
 *
 * @param available the time without any harm
 * @param degraded see {@link Availability#degraded}
 * @param unavailable see {@link Availability#unavailable}
 */
public record WriteTimes(Duration available, Duration degraded, Duration unavailable) {

  /** No time at all. */
  public static final WriteTimes NONE = new WriteTimes(Duration.ZERO, Duration.ZERO, Duration.ZERO);

  /** Adds up the records of one process. Not thread-safe. */
  static final class Counter {
    private Duration tested = Duration.ZERO;
    private WriteTimes closed = NONE;
    private WriteTimes all = NONE;

    /** The end of the last closed record. The next one can repeat what happened before. */
    private Instant counted = Instant.MIN;

    void tested(Duration more) {
      tested = tested.plus(more);
    }

    void count(HistoryRecord record, boolean last) {
      Availability more =
          Availability.of(
              Timeline.of(record.periods(), record.names().size()).harms().stream()
                  .filter(each -> each.to().isAfter(counted))
                  .map(each -> each.since(counted))
                  .toList(),
              Duration.ZERO);
      all =
          new WriteTimes(
              all.available,
              max(all.degraded, closed.degraded.plus(more.degraded())),
              max(all.unavailable, closed.unavailable.plus(more.unavailable())));
      if (last) {
        closed = all;
        counted = record.to();
      }
    }

    WriteTimes times() {
      Duration rest = tested.minus(all.degraded).minus(all.unavailable);
      all = new WriteTimes(max(all.available, rest), all.degraded, all.unavailable);
      return all;
    }

    private static <T extends Comparable<T>> T max(T one, T other) {
      return one.compareTo(other) >= 0 ? one : other;
    }
  }
}
