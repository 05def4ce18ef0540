package io.etcdprobe.fsync.probe;

import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.stall.Stall;
import io.etcdprobe.core.watch.sidecar.DiskProbeReport;
import io.etcdprobe.core.watch.sidecar.DiskSample;
import io.etcdprobe.core.watch.sidecar.ProbeState;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** What a probe has done, and its state. One thread writes, any thread reads. */
@SuppressWarnings("NonAtomicVolatileUpdate") // one thread writes
final class ProbeAccount {

  /** The probe's state and the reason for it. */
  private record Status(ProbeState state, String reason) {}

  private final RecentSamples recent = new RecentSamples();
  private volatile Status status = new Status(ProbeState.STARTING, "no sample yet");
  private volatile long samples;
  private volatile long failures;
  private volatile long writtenBytes;
  private volatile @Nullable Instant last;

  void is(ProbeState state, String reason) {
    status = new Status(state, reason);
  }

  /**
   * Adds a sample.
   *
   * @param written bytes written since the start
   */
  void add(DiskSample sample, long written) {
    recent.add(sample);
    samples++;
    last = sample.at();
    writtenBytes = written;
  }

  void add(Stall stall) {
    recent.add(stall);
  }

  void addFailure() {
    failures++;
  }

  /**
   * The report so far.
   *
   * @param underWayNanos how long the sample or step under way has taken
   * @param intervalNanos present time between two samples
   */
  DiskProbeReport report(
      DiskProbeOptions options,
      long now,
      long underWayNanos,
      long heartbeatNanos,
      long intervalNanos,
      long skipped) {
    Status is = status;
    if (underWayNanos > heartbeatNanos
        && is.state != ProbeState.FAILED
        && is.state != ProbeState.OFF) {
      is =
          new Status(
              ProbeState.BACKING_OFF,
              "the disk has not responded for " + LatencyText.of(underWayNanos));
    }
    RecentSamples.Profiles profiles = recent.profiles(now);
    return new DiskProbeReport(
        is.state,
        is.reason,
        options.directory().toString(),
        intervalNanos,
        samples,
        failures,
        skipped,
        writtenBytes,
        options.bytesPerDay(),
        last,
        underWayNanos,
        new DiskProbeReport.Latency(profiles.write(), profiles.fsync()),
        recent.stalls());
  }
}
