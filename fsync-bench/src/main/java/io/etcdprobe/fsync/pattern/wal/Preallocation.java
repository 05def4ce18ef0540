package io.etcdprobe.fsync.pattern.wal;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.fsync.posix.Errno;
import io.etcdprobe.fsync.posix.PosixException;
import io.etcdprobe.fsync.posix.PosixFile;

/** The method used to preallocate a WAL segment (client/pkg/fileutil/preallocate_unix.go). */
public enum Preallocation implements Keyed {
  /** Uses fallocate mode 0, which reserves the blocks. */
  FALLOCATE,

  /**
   * Uses ftruncate because the file system lacks fallocate. This creates a sparse file whose blocks
   * are allocated when they are written.
   */
  FTRUNCATE;

  /** Preallocates the file as etcd does, and returns the method that was used. */
  public static Preallocation extend(PosixFile file, long bytes) throws PosixException {
    try {
      file.fallocate(bytes);
      return FALLOCATE;
    } catch (PosixException failed) {
      // etcd falls back to ftruncate on ENOTSUP, and also on EINTR because a signal can interrupt
      // fallocate on Linux.
      if (failed.errno() != Errno.EOPNOTSUPP && failed.errno() != Errno.EINTR) {
        throw failed;
      }
      file.ftruncate(bytes);
      return FTRUNCATE;
    }
  }
}
