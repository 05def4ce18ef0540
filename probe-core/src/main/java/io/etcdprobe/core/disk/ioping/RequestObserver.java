package io.etcdprobe.core.disk.ioping;

import io.etcdprobe.core.common.latency.LatencyProfile;
import java.time.Instant;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * Receives I/O requests as they complete. It is called between requests, on the thread that issues
 * them.
 */
public interface RequestObserver {

  /** Called before the first request. */
  void begin(RequestTarget target);

  /** Receives a completed request. It is not called if the user asked for only the summary. */
  void request(Request request);

  /**
   * Receives the statistics of a period that has ended.
   *
   * @param latencies the latencies of the valid requests, or null if quantiles were not requested
   */
  void period(RequestStatistics statistics, @Nullable LatencyProfile latencies);

  /**
   * Receives about one second of valid requests of one type. It is called only if intervals were
   * requested.
   *
   * @param latencies the latencies in nanoseconds. The histogram is reused, so copy it to keep it
   */
  default void interval(Operation operation, Instant start, Instant end, Histogram latencies) {}

  /** Signals that no requests will follow for a while. */
  void idle();
}
