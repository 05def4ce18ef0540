package io.etcdprobe.fsync.posix;

import java.util.Set;

/**
 * The error numbers that etcd-probe distinguishes. They are the same on every Linux architecture
 * that the JDK supports.
 */
public enum Errno {
  EPERM(1, "operation not permitted"),
  ENOENT(2, "no such file or directory"),
  EINTR(4, "interrupted"),
  EIO(5, "input/output error"),
  EBADF(9, "closed"),
  EAGAIN(11, "in use by another process"),
  EACCES(13, "permission denied"),
  EEXIST(17, "already exists"),
  ENODEV(19, "no such device"),
  ENOTDIR(20, "not a directory"),
  EINVAL(22, "not supported with these arguments"),
  EMFILE(24, "too many open files"),
  EFBIG(27, "file too large"),
  ENOSPC(28, "no space left on device"),
  EROFS(30, "read-only file system"),
  ENOSYS(38, "not implemented by this kernel"),
  ENOTEMPTY(39, "directory not empty"),
  ELOOP(40, "a symbolic link"),
  EOPNOTSUPP(95, "not supported by this file system"),
  ESTALE(116, "stale file handle"),
  EUCLEAN(117, "the file system is damaged"),
  EDQUOT(122, "disk quota exceeded"),
  /** Any other error number. */
  OTHER(-1, "error");

  /**
   * Block device errors that are treated as EIO: EBADE, ENODATA, ENOLINK, EILSEQ, ETIMEDOUT and
   * EREMOTEIO.
   */
  private static final Set<Integer> OF_BLOCK_DEVICES = Set.of(52, 61, 67, 84, 110, 121);

  private final int number;
  private final String text;

  Errno(int number, String text) {
    this.number = number;
    this.text = text;
  }

  /**
   * Returns the constant for an error number, or {@link #OTHER} if there is none. Errors from a
   * failed medium, cable or storage target (Linux: blk-core.c, blk_errors) map to {@link #EIO}.
   */
  public static Errno of(int number) {
    if (OF_BLOCK_DEVICES.contains(number)) {
      return EIO;
    }
    for (Errno errno : values()) {
      if (errno.number == number) {
        return errno;
      }
    }
    return OTHER;
  }

  /** Returns the error number, or -1 for {@link #OTHER}. */
  public int number() {
    return number;
  }

  /** Returns whether a write or sync of an open file can fail with this error number. */
  static boolean canComeFromADisk(int number) {
    return switch (of(number)) {
      case EPERM,
          EIO,
          EBADF,
          EINVAL,
          ENODEV,
          EFBIG,
          ENOSPC,
          EROFS,
          EOPNOTSUPP,
          ESTALE,
          EUCLEAN,
          EDQUOT ->
          true;
      default -> false;
    };
  }

  /** Returns a human-readable description of the error. */
  public String text() {
    return text;
  }
}
