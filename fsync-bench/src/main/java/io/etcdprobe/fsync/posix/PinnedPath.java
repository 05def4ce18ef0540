package io.etcdprobe.fsync.posix;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * A file, directory or link that stays the same between a check and its use, whatever happens to
 * its name. Pinning neither reads nor blocks (O_PATH in open(2)).
 */
public final class PinnedPath implements AutoCloseable {

  private static final int O_PATH = 010000000;

  private final int descriptor;

  /**
   * Pins what is at a path.
   *
   * @param follow whether to pin the target of a link instead of the link
   */
  public PinnedPath(Path path, boolean follow) throws IOException {
    try {
      descriptor =
          PosixDirectory.openAnywhere(path.toString(), O_PATH | (follow ? 0 : OpenFlag.NO_FOLLOW));
    } catch (PosixException failed) {
      if (failed.errno() == Errno.ENOENT) {
        throw new NoSuchFileException(path.toString());
      }
      throw failed.errno() == Errno.EACCES
          ? new AccessDeniedException(path.toString())
          : failed.errno() == Errno.ENOTDIR
              ? new IOException("a part of its path is not a directory", failed)
              : failed;
    }
  }

  /** Returns a path that leads to the pinned object until it is closed. */
  public Path path() {
    return Path.of("/proc/self/fd/" + descriptor);
  }

  @Override
  public void close() {
    PosixDirectory.closeDescriptor(descriptor);
  }
}
