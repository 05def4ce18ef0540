package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.timing.ElectionTiming;
import org.jspecify.annotations.Nullable;

/**
 * The load of a live member that a run copies.
 *
 * @param endpoint the address of the member
 * @param version its version of etcd; null if it is unknown
 * @param watchedNanos how long it was read, nanoseconds
 * @param proposalsPerSecond proposals that were applied
 * @param walBytesPerProposal bytes that its WAL grew by for each of them; null if it has no such
 *     metric (old versions)
 * @param syncsPerSecond fdatasyncs of its WAL
 * @param commitsPerSecond commits of its database
 * @param timing its timing, from its own flags; null if they are unknown
 * @param voters voting members of its cluster; null if they are unknown
 * @param scale by how much the run multiplies the rate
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
   * What etcd's WAL holds of a proposal besides its payload: the frames and headers of the entry
   * (34 bytes) and of the hard state that records that it is committed (40), as the encoder writes
   * them (etcd: wal/encoder.go).
   */
  private static final int OVERHEAD_BYTES = 74;

  /** Proposals a second that the run makes. */
  public double ratePerSecond() {
    return proposalsPerSecond * scale;
  }

  /**
   * The payload of a proposal that makes the WAL grow by as much.
   *
   * @param otherwise if the member does not report it
   * @param most the largest payload
   */
  public int sizeBytes(int otherwise, int most) {
    return walBytesPerProposal == null
        ? otherwise
        : Math.clamp(Math.round(walBytesPerProposal - OVERHEAD_BYTES), 1, most);
  }
}
