package io.etcdprobe.fsync.ioping;

import io.etcdprobe.fsync.host.facts.StackReader;
import io.etcdprobe.fsync.posix.FileStatus;
import io.etcdprobe.fsync.posix.PosixDirectory;
import io.etcdprobe.fsync.posix.PosixException;
import io.etcdprobe.fsync.posix.Volume;
import io.etcdprobe.fsync.workspace.EtcdDirectory;
import io.etcdprobe.fsync.workspace.ReservedSpace;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Refuses writes that would harm an etcd member. A write is harmful if it changes the member's
 * files or uses the last free space on the member's volume. The {@code disk} command refuses the
 * same writes. {@code --force} allows them.
 */
final class MemberProtection {

  /**
   * Files up to this size are created without checking the free space. This is ioping's default
   * file size.
   */
  private static final long HARMLESS_BYTES = 1 << 20;

  private MemberProtection() {}

  /**
   * Checks that an existing file may be overwritten.
   *
   * @param file the file that would be overwritten
   * @throws IopingException if the file belongs to an etcd member. Also thrown if the file has
   *     several hard links, because another link may belong to a member
   */
  static void checkFile(IopingOptions options, Path file, FileStatus status)
      throws IopingException {
    try (PosixDirectory directory = PosixDirectory.open(file.toRealPath().resolveSibling("."))) {
      checkOwner(options, directory);
    } catch (IOException unreadable) {
      // The error is reported later, when the file is opened.
    }
    if (status.links() > 1 && !options.write().force()) {
      throw refused(
          "\"%s\" has %d hard links, so it may be a file of an etcd member. Use another file"
              .formatted(options.path(), status.links()));
    }
  }

  /**
   * Checks that it is safe to create a file in a directory.
   *
   * @param directory the directory in which the file would be created
   * @throws IopingException if the directory belongs to an etcd member, or if the file would use
   *     the free space that is reserved for etcd ({@link ReservedSpace})
   */
  static void checkDirectory(IopingOptions options, PosixDirectory directory)
      throws IopingException, PosixException {
    checkOwner(options, directory);
    Volume volume = StackReader.space(directory);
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
            "\"%s\" belongs to an etcd member, so writing there is not safe. Use another path"
                .formatted(options.path()));
      }
    } catch (IOException unreadable) {
      // The directory cannot be listed, but creating a file in it may still work, so continue.
    }
  }

  private static IopingException refused(String reason) {
    return new IopingException(IopingException.PREPARATION, reason + ", or pass --force");
  }
}
