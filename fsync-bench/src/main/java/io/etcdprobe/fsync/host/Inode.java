package io.etcdprobe.fsync.host;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;

/** The type, permissions and owner of a file (inode(7)), and where they were read. */
record Inode(int mode, long uid, long gid, Path path) {

  private static final int TYPE = 0170000;

  static Inode of(Path path, LinkOption... options) throws IOException {
    Map<String, Object> read = Files.readAttributes(path, "unix:mode,uid,gid", options);
    return new Inode(
        (int) Objects.requireNonNull(read.get("mode")),
        Integer.toUnsignedLong((int) Objects.requireNonNull(read.get("uid"))),
        Integer.toUnsignedLong((int) Objects.requireNonNull(read.get("gid"))),
        path);
  }

  boolean link() {
    return (mode & TYPE) == 0120000;
  }

  boolean regular() {
    return (mode & TYPE) == 0100000;
  }

  /** Returns whether users can rename only their own entries in this directory, as in /tmp. */
  boolean sticky() {
    return (mode & 01000) != 0;
  }

  /** Returns whether anyone but the owner and root's group may write. */
  boolean shared() {
    return (mode & 02) != 0 || ((mode & 020) != 0 && gid != 0);
  }
}
