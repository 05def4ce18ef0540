package io.etcdprobe.core.disk;

import org.HdrHistogram.Histogram;

/**
 * The progress of a run, reported every second for a live display.
 *
 * @param part the current stage of the run
 * @param elapsedNanos the time since this stage started
 * @param plannedNanos the planned duration; 0 if the run stops after a fixed count
 * @param batches the number of write-and-fdatasync pairs so far
 * @param intervalFsync fdatasync latencies in this interval, in nanoseconds; valid only during the
 *     call
 * @param totalFsync all fdatasync latencies so far, in nanoseconds; valid only during the call
 * @param stalls the number of stalls longer than the heartbeat interval so far
 */
public record DiskProgress(
    Part part,
    long elapsedNanos,
    long plannedNanos,
    long batches,
    Histogram intervalFsync,
    Histogram totalFsync,
    long stalls) {

  /** The stages of a run, in order. */
  public enum Part {
    /** The warm-up, whose samples are discarded. */
    WARM_UP,
    /** The main measurement, whose samples are kept. */
    MEASURED,
    /** Back-to-back writes after a rate-limited measurement. See {@link Burst}. */
    BURST
  }
}
