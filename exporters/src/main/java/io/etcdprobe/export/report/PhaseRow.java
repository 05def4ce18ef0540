package io.etcdprobe.export.report;

import io.etcdprobe.core.common.latency.LatencyProfile;
import io.etcdprobe.core.common.latency.LatencyText;
import io.etcdprobe.core.common.latency.Phase;
import io.etcdprobe.export.html.Formats;

/**
 * Provides the data for the template {@code report/phases.jte}. It holds the latencies of one step
 * of a write, such as the fsync.
 */
public record PhaseRow(Phase phase, LatencyProfile profile) {

  /** Formats a quantile, or returns a dash if there are too few samples to estimate it. */
  public String quantile(double quantile) {
    return profile.supports(quantile)
        ? LatencyText.of(profile.quantileNanos(quantile))
        : Formats.UNKNOWN;
  }

  /** Returns the display name of this step of a write, such as "fsync". */
  public String name() {
    return switch (phase) {
      case WRITE -> "write";
      case WAL_FSYNC -> "fsync";
      case WAL_FSYNC_RESPONSE -> "whole proposal";
      case SEGMENT_CUT -> "segment cut";
      case BACKEND_COMMIT -> "database commit";
    };
  }
}
