package io.etcdprobe.fsync.disk;

import io.etcdprobe.core.common.storage.StorageStack;
import io.etcdprobe.core.common.storage.TargetFacts;
import io.etcdprobe.core.disk.EarlyEnd;
import io.etcdprobe.core.disk.WritePattern;
import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.fsync.host.facts.StackReader;
import io.etcdprobe.fsync.host.facts.TargetInspector;
import io.etcdprobe.fsync.pattern.wal.Wal;
import io.etcdprobe.fsync.posix.PosixException;
import io.etcdprobe.fsync.posix.Volume;
import io.etcdprobe.fsync.workspace.ReservedSpace;
import io.etcdprobe.fsync.workspace.Workspace;

/** Checks before the first write that the run does not fill the file system. */
final class SpaceCheck {

  /**
   * The maximum number of WAL segments that exist at once. These are five old segments, the current
   * one, and the preallocated next one.
   */
  private static final int SEGMENTS = 7;

  /**
   * The number of WAL segments that exist after the first segment is full. These are the full
   * segment, the current one and the next one.
   */
  private static final int SEGMENTS_AFTER_A_CUT = 3;

  /**
   * The minimum WAL segment size, 1/16 of etcd's. With smaller segments, the run would switch to a
   * new segment too often.
   */
  private static final long SMALLEST_SEGMENT_BYTES = Wal.SEGMENT_BYTES / 16;

  private static final long LARGEST_DATABASE_BYTES = 288L << 20;
  private static final long MARGIN_BYTES = 24L << 20;
  private static final long STEP_NANOS = 10_000_000_000L;

  private SpaceCheck() {}

  /**
   * Returns the WAL segment size. It starts at etcd's size and is halved until the run fits in the
   * free space.
   *
   * @throws ProbeException if the planned writes would not leave enough free space for an etcd
   *     member
   */
  static long segmentBytes(DiskOptions options, Workspace workspace) throws ProbeException {
    Volume volume;
    try {
      volume = workspace.volume();
    } catch (PosixException unknown) {
      return Wal.SEGMENT_BYTES;
    }
    return volume.isKnown() ? segmentBytes(options, volume) : Wal.SEGMENT_BYTES;
  }

  /** Refuses a run that could fill a thin pool or a classic snapshot. */
  static void checkLayers(DiskOptions options, TargetFacts target) throws ProbeException {
    StorageStack stack = target.stack();
    if (stack == null) {
      return;
    }
    long snapshot = StackReader.SYSTEM.snapshotRoom(stack);
    if (snapshot < neededBytes(options)) {
      throw new ProbeException(
          "%s has a classic LVM snapshot with %s left, which the test could fill and invalidate. Remove or extend the snapshot"
              .formatted(options.directory(), mebibytes(snapshot)));
    }
    long pool = stack.freeBytes(Long.MAX_VALUE);
    if (pool < neededBytes(options) + ReservedSpace.bytes(target.totalBytes())) {
      throw new ProbeException(
          "the thin pool under %s has only %s free. Extend it with lvextend"
              .formatted(options.directory(), mebibytes(pool)));
    }
  }

  /**
   * Returns whether the planned writes fit in the free space, if the WAL segments are as large as
   * etcd's.
   */
  static boolean hasRoom(DiskOptions options, Workspace workspace) {
    try {
      Volume volume = workspace.volume();
      return !volume.isKnown() || hasRoom(options, volume);
    } catch (PosixException unknown) {
      return true;
    }
  }

  /**
   * Returns whether the planned writes fit on the given volume, if the WAL segments are as large as
   * etcd's.
   */
  static boolean hasRoom(DiskOptions options, Volume volume) {
    return neededBytes(options) <= volume.freeBytes() - ReservedSpace.bytes(volume.sizeBytes());
  }

  /**
   * Returns the WAL segment size to use on the given volume. See {@link #segmentBytes(DiskOptions,
   * Workspace)}.
   */
  static long segmentBytes(DiskOptions options, Volume volume) throws ProbeException {
    double planned = Workload.plannedBytes(options);
    long kept = ReservedSpace.bytes(volume.sizeBytes());
    long room = volume.freeBytes() - kept;
    long segment = Wal.SEGMENT_BYTES;
    while (neededBytes(options, planned, segment) > room) {
      if (options.pattern() != WritePattern.ETCD || segment / 2 < SMALLEST_SEGMENT_BYTES) {
        long needed = neededBytes(options, planned, segment);
        throw new ProbeException(
            options.directory()
                + " has "
                + mebibytes(volume.freeBytes())
                + " free, but the run needs "
                + mebibytes(needed)
                + " and leaves "
                + mebibytes(kept)
                + " for etcd. "
                + (volume.sizeBytes() < Math.max(TargetInspector.MIN_VOLUME_BYTES, needed + kept)
                    ? "Use a larger volume"
                    : "Free " + mebibytes(needed - room + (1 << 20) - 1))
                + shorterRunAdvice(options, planned, segment, room));
      }
      segment /= 2;
    }
    return segment;
  }

  /**
   * Returns advice to use a shorter {@code --duration}, or an empty string if no shorter run would
   * help. The shorter run must fit in the free space and still collect enough samples for an OK
   * verdict.
   */
  private static String shorterRunAdvice(
      DiskOptions options, double planned, long segment, long room) {
    long minNanos =
        EarlyEnd.samplesNanos(options.ratePerSecond(), options.pattern() == WritePattern.ETCD);
    long rounded = (minNanos + STEP_NANOS - 1) / STEP_NANOS * STEP_NANOS;
    if (planned == 0 || options.count() > 0 || rounded >= options.durationNanos()) {
      return "";
    }
    double fraction =
        (double) (rounded + options.warmupNanos())
            / (options.durationNanos() + options.warmupNanos());
    return neededBytes(options, planned * fraction, segment) > room
        ? ""
        : " or use --duration " + rounded / 1_000_000_000 + "s";
  }

  /** Returns the peak disk usage of a run in bytes, if its WAL segments are as large as etcd's. */
  static long neededBytes(DiskOptions options) {
    return neededBytes(options, Workload.plannedBytes(options), Wal.SEGMENT_BYTES);
  }

  /**
   * Returns the peak disk usage of a run in bytes, with the given segment size.
   *
   * @param planned the WAL bytes that the run will write, or 0 if unknown
   */
  private static long neededBytes(DiskOptions options, double planned, long segment) {
    return switch (options.pattern()) {
      case ETCD -> {
        // A batch is never split between two segments, so a segment can exceed its size by one
        // batch.
        double batch =
            MeasuredLoop.largestBatch(options.ratePerSecond(), options.sizeBytes())
                * (double) (options.sizeBytes() + Workload.FRAME_BYTES);
        double wal = (segment + batch) * SEGMENTS;
        double database = LARGEST_DATABASE_BYTES;
        if (planned > 0) {
          wal = Math.min(wal, SEGMENTS_AFTER_A_CUT * segment + planned);
          database = Math.min(database, 2 * planned + MARGIN_BYTES);
        }
        yield (long) (wal + database) + MARGIN_BYTES;
      }
      case FIO -> FioWriter.FILE_BYTES + MARGIN_BYTES;
      case DSYNC, DIRECT -> Wal.SEGMENT_BYTES + MARGIN_BYTES;
    };
  }

  private static String mebibytes(long bytes) {
    return (bytes >> 20) + " MiB";
  }
}
