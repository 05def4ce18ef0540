package io.etcdprobe.fsync.workspace;

import io.etcdprobe.fsync.posix.Volume;
import org.jspecify.annotations.Nullable;

/**
 * What to free after ENOSPC: space, inodes, or what the file system itself does not show. The texts
 * end with what the user should do.
 */
public final class NoSpace {

  /** With more free space than this, a file system that is full has another reason. */
  private static final long MUCH_BYTES = 64L << 20;

  private NoSpace() {}

  /**
   * The end of a sentence about a directory in which writes failed.
   *
   * @param volume the state after the failure; null if unknown
   * @param after how long the writes had worked before, with a space before it, or empty
   */
  public static String ranOut(@Nullable Volume volume, String after) {
    String other = other(volume);
    return other == null ? "ran out of space" + after + ". Free some space" : other;
  }

  /** The same for a directory in which nothing can be made. */
  static String left(@Nullable Volume volume) {
    String other = other(volume);
    return other == null ? "has no space left. Free some space" : other;
  }

  private static @Nullable String other(@Nullable Volume volume) {
    if (volume == null) {
      return null;
    }
    if (volume.inodes() > 0 && volume.freeInodes() == 0) {
      return "has no free inodes (df -i), though %d MiB are free. Remove some files"
          .formatted(volume.freeBytes() >> 20);
    }
    return volume.freeBytes() < MUCH_BYTES
        ? null
        : ("reports no space, though %d MiB are free, so a thin pool, a sparse image or btrfs"
                + " metadata may be full. Free some space there")
            .formatted(volume.freeBytes() >> 20);
  }
}
