package io.etcdprobe.watch.explain.metrics;

import io.etcdprobe.core.member.ReadError.Kind;
import io.etcdprobe.watch.client.parse.SourceException;
import io.etcdprobe.watch.explain.metrics.MetricsDump.Samples;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Estimates when a {@code /metrics} response (a "page") was saved. This is needed if the page has
 * no timestamp, as with {@code curl .../metrics >> FILE}. Go exports the time of its last garbage
 * collection, and runs a collection at least every two minutes (runtime: forcegcperiod). So the
 * page was saved at most two minutes after the exported time.
 *
 * <p>A partial page may lack the garbage collection metric. Its time is then unknown, and only one
 * such page is allowed. A new page starts when a series appears for the second time.
 */
final class UntimedPage {

  /** The time value for a saved {@code /metrics} response whose time is unknown. */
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

  /**
   * Returns the receiver for one special metric: the time of Go's last garbage collection, in
   * seconds since the epoch.
   */
  Samples clock() {
    return clock;
  }

  @SuppressWarnings("ReferenceEquality") // The clock field holds a single lambda instance.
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

  /**
   * Finishes the current {@code /metrics} response. Gives each of its samples the estimated time,
   * and adds the sample to its series.
   */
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

  /**
   * Returns whether a saved {@code /metrics} response has an unknown time. This happens if the
   * response lacks the time of Go's last garbage collection, so that no estimate is possible.
   */
  boolean timeless() {
    return timeless;
  }

  boolean estimated() {
    return estimated;
  }
}
