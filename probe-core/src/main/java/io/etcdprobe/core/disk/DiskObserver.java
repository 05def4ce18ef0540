package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.latency.Phase;
import java.time.Instant;
import org.HdrHistogram.Histogram;

/**
 * Receives updates during a {@code disk} run. A single thread, which is never the measuring thread,
 * calls the observer about once per second. The histograms are valid only during the call.
 */
public interface DiskObserver {

  /** An observer that ignores everything. */
  DiskObserver NONE = new DiskObserver() {};

  /** Receives the progress of the run. */
  default void progress(DiskProgress progress) {}

  /**
   * Receives the latencies of one phase in one interval of the measurement. It is not called for
   * the warm-up or for an empty histogram.
   *
   * @param start the wall-clock start of the interval
   * @param end the wall-clock end of the interval
   * @param histogram latencies in nanoseconds
   */
  default void interval(Phase phase, Instant start, Instant end, Histogram histogram) {}
}
