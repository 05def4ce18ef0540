package io.etcdprobe.watch.explain.metrics;

import io.etcdprobe.watch.client.parse.PageBuilder;
import io.etcdprobe.watch.client.parse.SampleLine;
import io.etcdprobe.watch.client.parse.SampleLine.MalformedException;
import io.etcdprobe.watch.client.parse.Series;
import io.etcdprobe.watch.client.parse.Series.Part;
import io.etcdprobe.watch.client.parse.SourceException;
import io.etcdprobe.watch.explain.metrics.ScrapedTarget.Column;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The series of one histogram in a dump. Whoever asks a Prometheus for {@code ..._bucket} gets no
 * sum and no count. The buckets have the count, and the most that the sum can be.
 */
final class HistogramColumns {

  /** The last bucket of etcd's histograms ends at 8.192 s. A longer call is seldom missed. */
  private static final double LATE_ENOUGH = 4;

  private final TreeMap<Double, Column> buckets = new TreeMap<>();
  private final Set<Part> parts = EnumSet.noneOf(Part.class);

  void add(Column column) {
    Series series = column.series();
    parts.add(series.part());
    if (series.part() == Part.BUCKET && series.le() != null) {
      try {
        buckets.put(SampleLine.number(series.le()), column);
      } catch (MalformedException strange) {
        // This is reported when the page is read.
      }
    }
  }

  /** Whether it has buckets and lacks the last one, a sum or a count. */
  boolean incomplete() {
    return !buckets.isEmpty()
        && !(parts.contains(Part.SUM) && parts.contains(Part.COUNT) && !breaksOff());
  }

  /** Whether it has no bucket without a bound, as in a part of a page that somebody copied. */
  private boolean breaksOff() {
    return !buckets.lastKey().isInfinite();
  }

  /** Adds to a page what is missing at one scrape. */
  void complete(int place, PageBuilder page) throws MalformedException, SourceException {
    double sum = 0;
    double before = 0;
    double lower = 0;
    Series last = null;
    for (Map.Entry<Double, Column> bucket : buckets.entrySet()) {
      double count = bucket.getValue().value(place);
      if (Double.isNaN(count)) {
        return;
      }
      double bound = bucket.getKey();
      // Nothing bounds the last bucket. Twice its lower bound is as good as any.
      sum += (count - before) * (Double.isInfinite(bound) ? 2 * lower : bound);
      before = count;
      lower = bound;
      last = bucket.getValue().series();
    }
    if (last != null) {
      if (breaksOff() && lower >= LATE_ENOUGH) {
        page.add(last.of("+Inf"), before);
      }
      if (!parts.contains(Part.SUM)) {
        page.add(last.of(Part.SUM), sum);
      }
      if (!parts.contains(Part.COUNT)) {
        page.add(last.of(Part.COUNT), before);
      }
    }
  }
}
