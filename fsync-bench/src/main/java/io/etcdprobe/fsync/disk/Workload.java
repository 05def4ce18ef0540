package io.etcdprobe.fsync.disk;

import io.etcdprobe.core.disk.TargetFacts;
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
 * A pattern with its open files: the loop's writer and, for etcd's pattern, the database commits.
 *
 * @param writer makes the loop's batches durable
 * @param commits bbolt's commits; null if the pattern has none
 * @param segmentBytes size of a WAL segment, 0 without segments
 * @param preallocation how segments are allocated; null without segments
 */
record Workload(
    DurableWriter writer,
    @Nullable Backend commits,
    long segmentBytes,
    @Nullable Preallocation preallocation) {

  /** The workload of a disk that failed while the files were made. */
  static Workload failed(PosixException failure) {
    return new Workload(new FailedWriter(failure), null, 0, null);
  }

  /** Bytes written since the files were opened. */
  long writtenBytes() {
    return writer.writtenBytes() + (commits == null ? 0 : commits.writtenBytes());
  }

  private static final int BLOCK_BYTES = 4096;

  /** The shortest run that passes measures for 5 s. */
  private static final long CUT_AFTER_NANOS = 3_000_000_000L;

  /** Fixed, so that two runs write the same bytes to the same places. */
  private static final long SEED = 0x65746364L;

  /**
   * Opens the files.
   *
   * @param segmentBytes size of etcd's WAL segments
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
   * Rounds up to whole blocks, which O_DIRECT needs. If the block size is unknown, the page size is
   * used: it suits every device that we know of.
   */
  static int wholeBlocks(int size, TargetFacts target) {
    TargetFacts.BlockDevice device = target.device();
    Integer logical = device == null ? null : device.logicalBlockBytes();
    int block = logical == null ? BLOCK_BYTES : Math.max(512, logical);
    return (size + block - 1) / block * block;
  }

  /**
   * Moves the log on in its segment so that the measured time sees a cut after some three seconds,
   * or half-way if it is shorter. etcd's raft loop waits for a cut too, and at the usual rates a
   * new segment takes minutes to fill.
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

  /** Bytes of WAL that the options will write, 0 if that is unknown. */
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

  /** Bytes of an entry's frame, with the hard state that belongs to it; see RecordEncoder. */
  static final int FRAME_BYTES = 72;
}
