package io.etcdprobe.core.disk.ioping;

/**
 * Selects the requests that count in the statistics.
 *
 * @param warmup the number of initial requests to exclude
 * @param minNanos the minimum valid latency, in nanoseconds
 * @param maxNanos the maximum valid latency, in nanoseconds
 */
public record RequestFilter(long warmup, long minNanos, long maxNanos) {

  /** The default filter of ioping, which excludes only the first request. */
  public static final RequestFilter DEFAULT = new RequestFilter(1, 0, Long.MAX_VALUE);
}
