package io.etcdprobe.watch.explain.metrics;

import io.etcdprobe.watch.client.parse.SampleLine;
import io.etcdprobe.watch.client.parse.SampleLine.MalformedException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Prometheus native histogram, as written by its API and {@code promtool tsdb dump}. Both omit
 * empty buckets.
 *
 * @param count the total number of observations
 * @param sum the sum of all observations, in the metric's unit
 * @param buckets the buckets, in any order
 */
public record NativeHistogram(double count, double sum, List<Bucket> buckets) {

  private static final Pattern PARTS =
      Pattern.compile("count:([^,}]+)|sum:([^,}]+)|[(\\[]([^,]+),([^)\\]]+)[)\\]]:([^,}]+)");

  /**
   * A histogram bucket.
   *
   * @param lower the lower bound, in the metric's unit; minus infinity if there is none
   * @param upper the upper bound, in the metric's unit
   * @param count the number of observations in the bucket
   */
  public record Bucket(double lower, double upper, double count) {}

  /** Makes an immutable copy of the list. */
  public NativeHistogram {
    buckets = List.copyOf(buckets);
  }

  /** Parses text such as {@code {count:34, sum:0.128, [-Inf,0.001]:11, (0.001,0.002]:7}}. */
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
   * Returns the number of observations at or below the bound. A bucket that spans the bound is
   * counted in full.
   */
  double atMost(double bound) {
    return bound == Double.POSITIVE_INFINITY
        ? count
        : buckets.stream().filter(bucket -> bucket.lower < bound).mapToDouble(Bucket::count).sum();
  }
}
