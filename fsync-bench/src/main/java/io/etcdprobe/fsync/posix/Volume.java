package io.etcdprobe.fsync.posix;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;

/**
 * The size and free space of a file system (statvfs(3)).
 *
 * @param sizeBytes the total size
 * @param freeBytes the bytes available to all users, excluding the space reserved for root
 * @param inodes the total number of inodes, or 0 if unlimited
 * @param freeInodes the inodes available to all users
 * @param readOnly whether the file system is mounted read-only
 */
public record Volume(
    long sizeBytes, long freeBytes, long inodes, long freeInodes, boolean readOnly) {

  private static final long READ_ONLY = 1;

  /** Buffer size for struct statvfs, with room to spare. */
  private static final long STATVFS_BYTES = 256;

  /**
   * Returns whether the size and free space are known. Some FUSE file systems do not report them.
   */
  public boolean isKnown() {
    return sizeBytes > 0;
  }

  /**
   * Returns the file system that holds a file or directory. Follows symbolic links. The file need
   * not be readable.
   */
  public static Volume of(Path path) throws PosixException {
    MemorySegment state = LibC.newState();
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment statvfs = arena.allocate(STATVFS_BYTES, 8);
      String name = path.toString();
      if ((int) LibC.STATVFS.call(state, arena.allocateFrom(name).address(), statvfs.address())
          < 0) {
        throw new PosixException("statvfs", name, LibC.errno(state));
      }
      return of(statvfs);
    }
  }

  /**
   * Parses struct statvfs on 64-bit Linux. Its 8-byte fields are f_bsize, f_frsize, f_blocks,
   * f_bfree, f_bavail, f_files, f_ffree, f_favail, f_fsid and f_flag.
   */
  static Volume of(MemorySegment statvfs) {
    long fragment = statvfs.getAtIndex(JAVA_LONG, 1);
    return new Volume(
        fragment * statvfs.getAtIndex(JAVA_LONG, 2),
        fragment * statvfs.getAtIndex(JAVA_LONG, 4),
        statvfs.getAtIndex(JAVA_LONG, 5),
        statvfs.getAtIndex(JAVA_LONG, 7),
        (statvfs.getAtIndex(JAVA_LONG, 9) & READ_ONLY) != 0);
  }
}
