package io.etcdprobe.fsync.pattern.wal;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.fsync.posix.Errno;
import io.etcdprobe.fsync.posix.PosixException;
import io.etcdprobe.fsync.posix.PosixFile;

/** How a segment is allocated (client/pkg/fileutil/preallocate_unix.go). */
public enum Preallocation implements Keyed {
  /** By fallocate mode 0, which reserves the blocks. */
  FALLOCATE,

  /**
   * By ftruncate, if the file system has no fallocate. This makes a hole, whose blocks are
   * allocated when they are written.
   */
  FTRUNCATE;

  /** Allocates the file as etcd does, and returns the method. */
  public static Preallocation extend(PosixFile file, long bytes) throws PosixException {
    try {
      file.fallocate(bytes);
      return FALLOCATE;
    } catch (PosixException failed) {
      // etcd falls back on ENOTSUP and also on EINTR, as a signal may interrupt the call in Linux.
      if (failed.errno() != Errno.EOPNOTSUPP && failed.errno() != Errno.EINTR) {
        throw failed;
      }
      file.ftruncate(bytes);
      return FTRUNCATE;
    }
  }
}
