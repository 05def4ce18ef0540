package io.etcdprobe.watch.explain.metrics;

import io.etcdprobe.core.watch.member.ReadError.Kind;
import io.etcdprobe.watch.client.parse.SourceException;
import io.etcdprobe.watch.explain.metrics.MetricsDump.Samples;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A page that was saved without its time ({@code curl .../metrics >> FILE}). A Go process exports
 * when it collected its garbage last, and it does so at least every two minutes (runtime:
 * forcegcperiod). So the page is from that time, or up to two minutes later. If a part of a page
 * was saved, without that, it has no time, and there can be only one. A new page begins where a
 * series comes again.
 */
final class UntimedPage {

  /** The time of a page without one. */
  static final long UNKNOWN = Long.MIN_VALUE;

  private static final long SECOND = 1_000_000_000L;

  private record Sample(Samples taker, double value) {}

  private final Samples clock = (nanos, value) -> {};
  private final List<Sample> samples = new ArrayList<>();
  private final Set<Samples> seen = new HashSet<>();
  private long collected = UNKNOWN;
  private long before = UNKNOWN;
  private boolean estimated;
  private boolean timeless;

  /** The series that has the time of the last garbage collection, in seconds since the epoch. */
  Samples clock() {
    return clock;
  }

  @SuppressWarnings("ReferenceEquality") // a lambda of its own
  void add(Samples taker, double value) throws SourceException {
    if (taker == clock) {
      collected = value > 1e9 && value < 7e9 ? Math.round(value) * SECOND : UNKNOWN;
      return;
    }
    if (!seen.add(taker)) {
      end();
      seen.add(taker);
    }
    samples.add(new Sample(taker, value));
  }

  /** Gives the samples to their series, now that the page is known as a whole. */
  void end() throws SourceException {
    if (!samples.isEmpty()) {
      boolean first = collected == UNKNOWN && before == UNKNOWN;
      if (first) {
        collected = MetricsDump.NO_TIME;
      } else if (collected == UNKNOWN) {
        throw new SourceException(
            Kind.GARBAGE,
            "has samples without timestamps. Save pages with curl -i, which adds a Date header, or"
                + " dump them with promtool tsdb dump-openmetrics");
      }
      long at = Math.max(collected, before == UNKNOWN ? collected : before + SECOND);
      samples.forEach(sample -> sample.taker.add(at, sample.value));
      before = at;
      estimated |= !first;
      timeless |= first;
    }
    samples.clear();
    seen.clear();
    collected = UNKNOWN;
  }

  /** Whether a page did not even show when its process collected its garbage. */
  boolean timeless() {
    return timeless;
  }

  boolean estimated() {
    return estimated;
  }
}
