package io.etcdprobe.fsync.ioping;

import io.etcdprobe.fsync.posix.FileStatus;
import io.etcdprobe.fsync.posix.PosixDirectory;
import io.etcdprobe.fsync.posix.PosixException;
import io.etcdprobe.fsync.posix.Volume;
import io.etcdprobe.fsync.workspace.EtcdDirectory;
import io.etcdprobe.fsync.workspace.ReservedSpace;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Refuses writes that would harm an etcd member: to its files, and into the last free space of its
 * volume. {@code disk} refuses the same. {@code --force} allows them.
 */
final class MemberProtection {

  /** Largest file that needs no check of free space, ioping's default. */
  private static final long HARMLESS_BYTES = 1 << 20;

  private MemberProtection() {}

  /**
   * @param file an existing file that would be overwritten
   * @throws IopingException if it belongs to a member, or has other names that may belong to one
   */
  static void checkFile(IopingOptions options, Path file, FileStatus status)
      throws IopingException {
    try (PosixDirectory directory = PosixDirectory.open(file.toRealPath().resolveSibling("."))) {
      checkOwner(options, directory);
    } catch (IOException unreadable) {
      // Opening the file reports the error.
    }
    if (status.links() > 1 && !options.write().force()) {
      throw refused(
          "\"%s\" has %d hard links, so it may be a file of an etcd member. Use another file."
              .formatted(options.path(), status.links()));
    }
  }

  /**
   * @param directory in which the run would make a file
   * @throws IopingException if it is a member's own, or the file would use the {@link
   *     ReservedSpace}
   */
  static void checkDirectory(IopingOptions options, PosixDirectory directory)
      throws IopingException, PosixException {
    checkOwner(options, directory);
    Volume volume = directory.volume();
    long kept = ReservedSpace.bytes(volume.sizeBytes());
    long bytes = options.workingSet().temporaryBytes();
    if (!options.write().force()
        && bytes > HARMLESS_BYTES
        && volume.isKnown()
        && volume.freeBytes() - bytes < kept) {
      throw refused(
          "\"%s\" has %d MiB free, of which %d MiB are reserved for etcd. Use a smaller -S"
              .formatted(options.path(), volume.freeBytes() >> 20, kept >> 20));
    }
  }

  private static void checkOwner(IopingOptions options, PosixDirectory directory)
      throws IopingException {
    try {
      if (!options.write().force() && EtcdDirectory.is(directory)) {
        throw refused(
            "\"%s\" belongs to an etcd member, and nothing else may write there"
                .formatted(options.path()));
      }
    } catch (IOException unreadable) {
      // A directory that cannot be listed can still take a file.
    }
  }

  private static IopingException refused(String reason) {
    return new IopingException(IopingException.PREPARATION, reason + ", or insist with --force");
  }
}
