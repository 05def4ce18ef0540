package io.etcdprobe.watch.explain.metrics;

import java.util.Map;
import java.util.TreeMap;

/**
 * When a process began, by its scrapes. Every process has this metric, not only etcd's, so of each
 * only the changes are kept.
 */
final class ProcessStarts implements MetricsDump.Samples {

  /** A process that begins anew each minute for a day. */
  private static final int MOST = 2_000;

  private final TreeMap<Long, Double> changes = new TreeMap<>();

  @Override
  public void add(long nanos, double value) {
    Map.Entry<Long, Double> before = changes.floorEntry(nanos);
    if ((before == null || before.getValue() != value) && changes.size() < MOST) {
      changes.put(nanos, value);
    }
  }

  /** The last value before this time, in seconds since the epoch; NaN if it is unknown. */
  double at(long nanos) {
    Map.Entry<Long, Double> latest = changes.floorEntry(nanos);
    if (latest == null && !changes.isEmpty() && changes.firstEntry().getValue() * 1e9 <= nanos) {
      // The process that was scraped a little later had begun already.
      latest = changes.firstEntry();
    }
    return latest == null ? Double.NaN : latest.getValue();
  }
}
