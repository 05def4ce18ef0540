package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.timing.ElectionTiming;
import org.jspecify.annotations.Nullable;

/**
 * The load of a live member, which a run reproduces.
 *
 * @param endpoint the address of the member
 * @param version the member's etcd version; null if unknown
 * @param watchedNanos how long the member was observed, in nanoseconds
 * @param proposalsPerSecond proposals applied per second
 * @param walBytesPerProposal WAL growth per proposal, in bytes; null if the member has no such
 *     metric (old versions)
 * @param syncsPerSecond WAL fdatasync calls per second
 * @param commitsPerSecond database commits per second
 * @param timing the heartbeat interval and election timeout from the member's flags; null if
 *     unknown
 * @param voters the number of voting members in the cluster; null if unknown
 * @param scale the factor by which the run multiplies the proposal rate
 */
public record CopiedLoad(
    String endpoint,
    @Nullable String version,
    long watchedNanos,
    double proposalsPerSecond,
    @Nullable Double walBytesPerProposal,
    double syncsPerSecond,
    double commitsPerSecond,
    @Nullable ElectionTiming timing,
    @Nullable Integer voters,
    double scale) {

  /**
   * The WAL bytes per proposal in addition to the payload. These are the frames and headers of the
   * entry (34 bytes) and of the hard state that marks it as committed (40 bytes). See
   * wal/encoder.go in etcd.
   */
  private static final int OVERHEAD_BYTES = 74;

  /** Returns the number of proposals per second that the run generates. */
  public double ratePerSecond() {
    return proposalsPerSecond * scale;
  }

  /**
   * Returns the payload size that makes the WAL grow as much per proposal as the member's WAL does.
   *
   * @param defaultBytes the size to return if the member does not report its WAL growth
   * @param maxBytes the maximum payload size
   */
  public int sizeBytes(int defaultBytes, int maxBytes) {
    return walBytesPerProposal == null
        ? defaultBytes
        : Math.clamp(Math.round(walBytesPerProposal - OVERHEAD_BYTES), 1, maxBytes);
  }
}
