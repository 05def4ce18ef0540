package io.etcdprobe.export.text.ioping;

import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.disk.ioping.RequestStatistics;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Formats ioping's raw statistics as one line of ten numbers. They are valid requests, total time
 * in those requests (ns), requests per second, bytes per second, min, average, max and deviation
 * (ns), requests made, and total time (ns). If the user requested quantiles, p50, p90, p99 and
 * p99.9 (ns) follow.
 */
public final class IopingRaw {

  /** The quantiles in the output. */
  public static final List<Double> QUANTILES = List.of(0.5, 0.9, 0.99, 0.999);

  private IopingRaw() {}

  /** Returns the line without its line feed. */
  public static String line(RequestStatistics statistics, @Nullable LatencyProfile latencies) {
    StringBuilder line = new StringBuilder(120);
    append(line, statistics, latencies);
    return line.toString();
  }

  /** Appends the line without its line feed; allocates nothing unless there are quantiles. */
  public static void append(
      StringBuilder line, RequestStatistics statistics, @Nullable LatencyProfile latencies) {
    line.append(statistics.valid());
    appendRounded(line, statistics.sumNanos());
    appendRounded(line, statistics.iops());
    appendRounded(line, statistics.speed());
    line.append(' ').append(statistics.minNanos());
    appendRounded(line, statistics.averageNanos());
    line.append(' ').append(statistics.maxNanos());
    appendRounded(line, statistics.deviationNanos());
    line.append(' ').append(statistics.count()).append(' ').append(statistics.loadNanos());
    if (latencies != null) {
      for (double quantile : QUANTILES) {
        line.append(' ').append(quantile(statistics, latencies, quantile));
      }
    }
  }

  /**
   * Returns a quantile in nanoseconds, accurate to three digits and capped at the exact maximum
   * latency.
   */
  public static long quantile(
      RequestStatistics statistics, LatencyProfile latencies, double quantile) {
    return Math.min(latencies.quantileNanos(quantile), statistics.maxNanos());
  }

  private static void appendRounded(StringBuilder line, double value) {
    IopingQuantity.appendFixed(line.append(' '), value, 0);
  }
}
