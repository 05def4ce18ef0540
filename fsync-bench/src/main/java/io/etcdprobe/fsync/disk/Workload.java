package io.etcdprobe.fsync.disk;

import io.etcdprobe.core.common.storage.TargetFacts;
import io.etcdprobe.fsync.pattern.bolt.Backend;
import io.etcdprobe.fsync.pattern.bolt.CommitStream;
import io.etcdprobe.fsync.pattern.wal.Preallocation;
import io.etcdprobe.fsync.posix.OpenFlag;
import io.etcdprobe.fsync.posix.PosixException;
import io.etcdprobe.fsync.workspace.Workspace;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Holds the open files that a disk measurement writes to. They depend on the write pattern, which
 * is the kind of writes that the measurement imitates. Only etcd's pattern has a database.
 *
 * @param writer writes each batch of entries and makes it durable
 * @param commits makes the bbolt commits. It is null if the pattern has no database
 * @param segmentBytes the size of a WAL segment, or 0 if the pattern has no segments
 * @param preallocation how segments are allocated, or null if the pattern has no segments
 */
record Workload(
    DurableWriter writer,
    @Nullable Backend commits,
    long segmentBytes,
    @Nullable Preallocation preallocation) {

  /**
   * Returns a placeholder workload that reports the given failure. It is used when the disk failed
   * while the files were being created.
   */
  static Workload failed(PosixException failure) {
    return new Workload(new FailedWriter(failure), null, 0, null);
  }

  /** Returns the number of bytes written since the files were opened. */
  long writtenBytes() {
    return writer.writtenBytes() + (commits == null ? 0 : commits.writtenBytes());
  }

  private static final int BLOCK_BYTES = 4096;

  /**
   * The time until the first switch to a new WAL segment. It must be below 5s, because a
   * measurement can end with an OK verdict after 5s.
   */
  private static final long CUT_AFTER_NANOS = 3_000_000_000L;

  /** A fixed seed, so that every run writes the same bytes to the same offsets. */
  private static final long SEED = 0x65746364L;

  /**
   * Opens the files for the selected write pattern.
   *
   * @param segmentBytes the WAL segment size for etcd's pattern
   */
  static Workload open(
      DiskOptions options, Workspace workspace, TargetFacts target, long segmentBytes)
      throws PosixException {
    SplittableRandom random = new SplittableRandom(SEED);
    int size = options.sizeBytes();
    return switch (options.pattern()) {
      case ETCD -> {
        WalWriter writer = new WalWriter(workspace.wal(), size, segmentBytes, random.split());
        try {
          yield new Workload(
              writer,
              new CommitStream(workspace.root(), size, random.split()),
              segmentBytes,
              writer.preallocation());
        } catch (PosixException failed) {
          writer.close();
          throw failed;
        }
      }
      case FIO -> new Workload(new FioWriter(workspace.root(), size, random), null, 0, null);
      case DSYNC ->
          new Workload(
              new SyncOpenWriter(workspace.root(), size, Set.of(OpenFlag.DSYNC), random),
              null,
              0,
              null);
      case DIRECT ->
          new Workload(
              new SyncOpenWriter(
                  workspace.root(),
                  wholeBlocks(size, target),
                  Set.of(OpenFlag.DSYNC, OpenFlag.DIRECT),
                  random),
              null,
              0,
              null);
    };
  }

  /**
   * Rounds a size up to whole blocks, as O_DIRECT requires. If the block size is unknown, uses the
   * page size, which works on every device that we know of.
   */
  static int wholeBlocks(int size, TargetFacts target) {
    TargetFacts.BlockDevice device = target.device();
    Integer logical = device == null ? null : device.logicalBlockBytes();
    int block = logical == null ? BLOCK_BYTES : Math.max(512, logical);
    return (size + block - 1) / block * block;
  }

  /**
   * Skips ahead in the current WAL segment, so that the switch to the next segment happens about 3s
   * into the measurement. In a measurement shorter than 6s, it happens halfway through.
   *
   * <p>The measurement should include a segment switch, because a switch also blocks etcd's raft
   * loop. Without the skip, filling a segment would take minutes at typical write rates.
   */
  void beginMeasuring(DiskOptions options) throws PosixException {
    double proposals = Double.POSITIVE_INFINITY;
    if (options.ratePerSecond() > 0) {
      long half = options.durationNanos() > 0 ? options.durationNanos() / 2 : CUT_AFTER_NANOS;
      proposals = options.ratePerSecond() * Math.min(half, CUT_AFTER_NANOS) / 1e9;
    }
    if (options.count() > 0) {
      proposals = Math.min(proposals, options.count() / 2.0);
    }
    writer.endSegmentAfter((long) (proposals * (options.sizeBytes() + FRAME_BYTES)));
  }

  /** Returns the number of WAL bytes that a run with these options will write, or 0 if unknown. */
  static double plannedBytes(DiskOptions options) {
    double proposals = Double.POSITIVE_INFINITY;
    if (options.ratePerSecond() > 0 && options.durationNanos() > 0) {
      proposals = options.ratePerSecond() * (options.durationNanos() + options.warmupNanos()) / 1e9;
    }
    if (options.count() > 0) {
      proposals =
          Math.min(
              proposals, options.count() + options.ratePerSecond() * options.warmupNanos() / 1e9);
    }
    return Double.isInfinite(proposals) ? 0 : proposals * (options.sizeBytes() + FRAME_BYTES);
  }

  /**
   * The bytes that the WAL needs for one entry in addition to its payload, including the Raft hard
   * state. See RecordEncoder.
   */
  static final int FRAME_BYTES = 72;
}
