package io.etcdprobe.watch.explain.metrics;

import io.etcdprobe.watch.client.parse.SampleLine;
import io.etcdprobe.watch.client.parse.SampleLine.MalformedException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A native histogram of Prometheus, as its API and {@code promtool tsdb dump} write it. Buckets
 * without events are left out there.
 *
 * @param count of all events
 * @param sum of all events, in the metric's unit
 * @param buckets in any order
 */
public record NativeHistogram(double count, double sum, List<Bucket> buckets) {

  private static final Pattern PARTS =
      Pattern.compile("count:([^,}]+)|sum:([^,}]+)|[(\\[]([^,]+),([^)\\]]+)[)\\]]:([^,}]+)");

  /**
   * A bucket.
   *
   * @param lower bound, in the metric's unit; minus infinity if there is none
   * @param upper bound
   * @param count of the events in it
   */
  public record Bucket(double lower, double upper, double count) {}

  /** Takes a copy of the list. */
  public NativeHistogram {
    buckets = List.copyOf(buckets);
  }

  /** Reads {@code {count:34, sum:0.128, [-Inf,0.001]:11, (0.001,0.002]:7}}. */
  static NativeHistogram parse(String text) throws MalformedException {
    double count = Double.NaN;
    double sum = 0;
    List<Bucket> buckets = new ArrayList<>();
    Matcher part = PARTS.matcher(text);
    while (part.find()) {
      if (part.group(1) != null) {
        count = SampleLine.number(part.group(1));
      } else if (part.group(2) != null) {
        sum = SampleLine.number(part.group(2));
      } else {
        buckets.add(
            new Bucket(
                SampleLine.number(part.group(3)),
                SampleLine.number(part.group(4)),
                SampleLine.number(part.group(5))));
      }
    }
    if (Double.isNaN(count)) {
      throw new MalformedException("has a histogram without a count");
    }
    return new NativeHistogram(count, sum, buckets);
  }

  /**
   * How many events took at most the bound. An event whose bucket reaches over the bound may have
   * taken longer; it is taken for one that did not.
   */
  double atMost(double bound) {
    return bound == Double.POSITIVE_INFINITY
        ? count
        : buckets.stream().filter(bucket -> bucket.lower < bound).mapToDouble(Bucket::count).sum();
  }
}
