package io.etcdprobe.watch.explain.metrics;

import io.etcdprobe.core.watch.member.EtcdMetric;
import io.etcdprobe.watch.client.parse.SourceException;
import io.etcdprobe.watch.explain.metrics.MetricsDump.Samples;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A series of native histograms, kept with the buckets that etcd itself has. A Prometheus with
 * {@code convert_classic_histograms_to_nhcb} keeps just these bounds.
 */
public final class NativeSeries {

  /** The first bound and the number of the family's buckets; each bound is twice the one before. */
  private record Scale(double first, int buckets) {}

  /** Of etcd's {@code metrics.go} in storage/wal and storage/backend. */
  private static final Scale DISK = new Scale(0.001, 14);

  private static final Map<String, Scale> SCALES =
      Map.of(
          // rafthttp/metrics.go
          EtcdMetric.PEER_RTT, new Scale(0.0001, 16),
          // storage/backend/metrics.go
          EtcdMetric.DEFRAG, new Scale(0.1, 13));

  private final MetricsDump dump;
  private final Map<Double, Samples> buckets = new TreeMap<>();
  private final Samples sum;
  private final Samples count;

  private NativeSeries(MetricsDump dump, Samples sum, Samples count) {
    this.dump = dump;
    this.sum = sum;
    this.count = count;
  }

  /** Null if nobody needs the family. */
  static @Nullable NativeSeries of(
      MetricsDump dump, String source, String family, Map<String, String> labels)
      throws SourceException {
    Samples sum = dump.series(source, family + "_sum", labels);
    Samples count = dump.series(source, family + "_count", labels);
    if (sum == null || count == null) {
      return null;
    }
    NativeSeries series = new NativeSeries(dump, sum, count);
    Scale scale = SCALES.getOrDefault(family, DISK);
    for (int i = 0; i <= scale.buckets; i++) {
      double bound = i == scale.buckets ? Double.POSITIVE_INFINITY : scale.first * (1L << i);
      Map<String, String> all = new TreeMap<>(labels);
      all.put("le", i == scale.buckets ? "+Inf" : Float.toString((float) bound));
      Samples bucket = dump.series(source, family + "_bucket", all);
      if (bucket != null) {
        series.buckets.put(bound, bucket);
      }
    }
    return series;
  }

  /**
   * Adds a histogram.
   *
   * @param nanos when it was scraped, since the epoch
   * @throws SourceException with a line for the user if there are too many samples
   */
  public void add(long nanos, NativeHistogram histogram) throws SourceException {
    if (Double.isNaN(histogram.sum())) {
      // Prometheus marks so that a scrape failed and the series ended.
      return;
    }
    for (Map.Entry<Double, Samples> bucket : buckets.entrySet()) {
      // Bounds that are computed may differ from those that are written in the last digit.
      dump.add(bucket.getValue(), nanos, histogram.atMost(bucket.getKey() * (1 - 1e-9)));
    }
    dump.add(sum, nanos, histogram.sum());
    dump.add(count, nanos, histogram.count());
  }
}
