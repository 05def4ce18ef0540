package io.etcdprobe.export.html;

import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import java.util.List;
import java.util.stream.LongStream;

/**
 * The view model of {@code watch/disk.jte}, which shows the latencies measured by the sidecar's
 * disk probe.
 */
public record DiskCard(DiskProbeReport probe, ElectionTiming timing) {

  /** Returns the state of the sidecar's disk probe as text for the page. */
  public String state() {
    return switch (probe.state()) {
      case STARTING -> "starting";
      case RUNNING -> "sampling";
      case BACKING_OFF -> "backing off";
      case PAUSED -> "paused";
      case OFF -> "off";
      case FAILED -> "failed";
    };
  }

  /** Returns the style for the state of the sidecar's disk probe. */
  public StatusStyle look() {
    return switch (probe.state()) {
      case RUNNING -> StatusStyle.GOOD;
      case STARTING, PAUSED, OFF -> StatusStyle.UNKNOWN;
      case BACKING_OFF -> StatusStyle.WARNING;
      case FAILED -> StatusStyle.CRITICAL;
    };
  }

  /**
   * Returns whether the sidecar's test write is hanging. It is hanging if the write and its fsync
   * have been running for longer than the heartbeat interval.
   */
  public boolean hangs() {
    return probe.underWayNanos() > timing.heartbeatNanos();
  }

  /** Formats p50, p99 and the maximum, or returns dashes if there are no samples. */
  public static List<String> summary(LatencyProfile profile) {
    return LongStream.of(
            profile.quantileNanos(0.5), profile.quantileNanos(0.99), profile.maxNanos())
        .mapToObj(nanos -> profile.isEmpty() ? Formats.UNKNOWN : LatencyText.of(nanos))
        .toList();
  }
}
