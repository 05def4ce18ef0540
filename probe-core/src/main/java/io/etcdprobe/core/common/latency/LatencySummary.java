package io.etcdprobe.core.common.latency;

import io.etcdprobe.core.common.json.Interval;

/**
 * Latencies in nanoseconds; all zero when nothing was measured.
 *
 * @param count operations measured
 * @param mean arithmetic mean, nanoseconds
 * @param min smallest, nanoseconds
 * @param p50 median, nanoseconds
 * @param p90 90th percentile, nanoseconds
 * @param p99 99th percentile, nanoseconds
 * @param p999 99.9th percentile, nanoseconds
 * @param max largest, nanoseconds
 * @param p99Ci95 95 % confidence interval of p99 by order statistics, nanoseconds; the upper end is
 *     null if the samples do not bound it
 * @param clamped values outside 1 ns and 1 h, recorded at the edge
 * @param histogram all of them: HdrHistogram V2, compressed, Base64; values in nanoseconds
 */
public record LatencySummary(
    long count,
    double mean,
    long min,
    long p50,
    long p90,
    long p99,
    long p999,
    long max,
    Interval p99Ci95,
    long clamped,
    String histogram) {}
