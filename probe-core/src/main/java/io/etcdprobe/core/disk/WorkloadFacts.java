package io.etcdprobe.core.disk;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.etcdprobe.core.common.timing.ElectionTiming;
import org.jspecify.annotations.Nullable;

/**
 * The load that the run put on the disk.
 *
 * @param pattern the write pattern
 * @param ratePerSecond the target rate in proposals per second; null for back-to-back writes
 * @param sizeBytes the size of one write, in bytes. For the etcd pattern, this is the payload size
 *     of one proposal
 * @param plannedNanos the planned duration, in nanoseconds; null if the user gave only a number of
 *     writes
 * @param measuredNanos the duration of the measurement without the warm-up, in nanoseconds
 * @param warmupNanos the duration of the warm-up, in nanoseconds
 * @param counts how much was written during the measurement
 * @param segments how the WAL files were created
 * @param interrupted whether a signal stopped the run early
 * @param decided whether the run stopped early because the verdict was certain
 * @param timing the heartbeat interval and election timeout used to judge the run
 */
public record WorkloadFacts(
    WritePattern pattern,
    @Nullable Double ratePerSecond,
    int sizeBytes,
    @Nullable Long plannedNanos,
    long measuredNanos,
    long warmupNanos,
    @JsonUnwrapped WriteCounts counts,
    @JsonUnwrapped SegmentFacts segments,
    boolean interrupted,
    boolean decided,
    ElectionTiming timing) {

  /**
   * How much was written during the measurement.
   *
   * @param proposals the number of proposals (writes) measured
   * @param batches the number of batches in which these proposals were written. A batch is one
   *     write followed by one fdatasync
   * @param lateProposals the number of proposals that started late because an earlier batch was
   *     still in progress
   * @param writtenBytes the bytes that etcd-probe wrote, including WAL frames and database pages
   */
  public record WriteCounts(long proposals, long batches, long lateProposals, long writtenBytes) {}

  /**
   * How the WAL files were created.
   *
   * @param segmentBytes the size of a WAL segment, in bytes; null for a pattern without segments
   * @param preallocation {@code fallocate} or {@code ftruncate}; null for a pattern that does not
   *     preallocate
   */
  public record SegmentFacts(@Nullable Long segmentBytes, @Nullable String preallocation) {}
}
