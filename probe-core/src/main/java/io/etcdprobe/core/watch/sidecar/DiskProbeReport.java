package io.etcdprobe.core.watch.sidecar;

import io.etcdprobe.core.common.json.MaybeUnknown;
import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.stall.Stall;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state and latencies of the low-rate probe.
 *
 * @param state what it is doing
 * @param reason why it does not run at its full rate; null if it does
 * @param directory where it writes
 * @param intervalNanos present time between two samples, on average, nanoseconds
 * @param samples samples since the start
 * @param failures writes or syncs that the disk refused
 * @param skipped samples that were due but not made, because the probe backed off or a sync hung
 * @param writtenBytes bytes handed to the kernel since the start
 * @param bytesPerDay bytes per day at its full rate, including the file system's own blocks
 * @param last when the last sample began, UTC
 * @param underWayNanos how long the sample under way has taken so far, nanoseconds; 0 if there is
 *     none
 * @param latency of the last five minutes
 * @param lastStalls the latest stalls beyond a heartbeat interval, newest first, at most 20
 */
public record DiskProbeReport(
    ProbeState state,
    @MaybeUnknown String reason,
    String directory,
    long intervalNanos,
    long samples,
    long failures,
    long skipped,
    long writtenBytes,
    long bytesPerDay,
    @Nullable Instant last,
    long underWayNanos,
    Latency latency,
    List<Stall> lastStalls) {

  /**
   * Latencies of the disk probe.
   *
   * @param write of write(2)
   * @param fsync of fdatasync(2)
   */
  public record Latency(LatencyProfile write, LatencyProfile fsync) {}

  /** Takes a copy of the list. */
  public DiskProbeReport {
    lastStalls = List.copyOf(lastStalls);
  }

  /** A probe that is switched off. */
  public static DiskProbeReport off() {
    return withoutSamples(ProbeState.OFF, "switched off", "", 0);
  }

  /** A probe that has written nothing. */
  public static DiskProbeReport withoutSamples(
      ProbeState state, String reason, String directory, long intervalNanos) {
    return new DiskProbeReport(
        state,
        reason,
        directory,
        intervalNanos,
        0,
        0,
        0,
        0,
        0,
        null,
        0,
        new Latency(LatencyProfile.empty(), LatencyProfile.empty()),
        List.of());
  }
}
