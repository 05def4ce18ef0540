package io.etcdprobe.lab.bench.figures;

import org.HdrHistogram.AbstractHistogram;

/** A statistic of a latency distribution, used to compare two tools. */
public enum LatencyStatistic {
  MEAN("mean", -1),
  P50("p50", 50),
  P99("p99", 99),
  P999("p99.9", 99.9),
  MAX("max", 100);

  private final String label;
  private final double percentile;

  LatencyStatistic(String label, double percentile) {
    this.label = label;
    this.percentile = percentile;
  }

  public String label() {
    return label;
  }

  /** Returns this statistic in nanoseconds, or NaN if the histogram is empty. */
  public double of(AbstractHistogram histogram) {
    if (histogram.getTotalCount() == 0) {
      return Double.NaN;
    }
    return this == MEAN ? histogram.getMean() : histogram.getValueAtPercentile(percentile);
  }
}
