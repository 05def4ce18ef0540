package io.etcdprobe.fsync.probe;

import io.etcdprobe.core.common.timing.ElectionTiming;
import io.etcdprobe.fsync.pattern.wal.ProbeSegment;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Options of the low-rate probe.
 *
 * @param directory on the volume that holds etcd's data, not within its {@code member} directory
 * @param interval between two samples on average, 100 ms to 5 min
 * @param jitter part of the interval within which each sample is placed at random, 0 to 1. So the
 *     probes of several members do not fall in step with each other, nor with anything that happens
 *     every second
 * @param sizeBytes of the data in a record, 1 to 65,536
 * @param timing the member's timing
 */
public record DiskProbeOptions(
    Path directory, Duration interval, double jitter, int sizeBytes, ElectionTiming timing) {

  /** Half of the interval. */
  public static final double DEFAULT_JITTER = 0.5;

  /**
   * The blocks that ext4 writes to its journal for a new block: descriptor, inode and commit block.
   */
  private static final int JOURNAL_BLOCKS = 3;

  private static final double BLOCK_BYTES = 4096;

  /**
   * Bytes that reach the disk in a day, estimated from the blocks that ext4 writes when it commits
   * its journal. Other file systems write less.
   */
  long bytesPerDay() {
    double record = sizeBytes + ProbeSegment.FRAME_BYTES;
    double blocks = 1 + (record - 1) / BLOCK_BYTES;
    double fresh = Math.min(1, Math.min(record, ProbeSegment.STEP_BYTES) / BLOCK_BYTES);
    double perSample = (blocks + fresh * JOURNAL_BLOCKS) * BLOCK_BYTES;
    return Math.round(perSample * Duration.ofDays(1).toNanos() / interval.toNanos());
  }
}
