package io.etcdprobe.fsync.workspace;

import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.fsync.posix.PosixDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Recognises etcd's own directories, in which etcd-probe never writes. */
public final class EtcdDirectory {

  private EtcdDirectory() {}

  /**
   * @throws ProbeException if the directory is a member's own
   */
  static void refuse(Path directory, PosixDirectory open) throws ProbeException, IOException {
    if (is(open)) {
      throw new ProbeException(
          directory
              + " is an etcd member's own directory, where nothing else may write. Use its data"
              + " directory (--data-dir), or another one on the same file system.");
    }
  }

  /**
   * Whether a directory is {@code member}, {@code member/wal} or {@code member/snap} of an etcd, or
   * lies anywhere in its {@code member}.
   */
  public static boolean is(PosixDirectory open) throws IOException {
    List<String> names = open.list();
    boolean wal = names.stream().anyMatch(name -> name.matches("[0-9a-f]{16}-[0-9a-f]{16}\\.wal"));
    boolean snapshots = names.contains("db") && names.stream().allMatch(EtcdDirectory::isSnapshot);
    return wal || snapshots || withinMember(open.stablePath().toRealPath());
  }

  private static boolean withinMember(Path directory) {
    for (Path above = directory; above != null; above = above.getParent()) {
      if (isMember(
          above,
          Files.isDirectory(above.resolve("wal")),
          Files.isDirectory(above.resolve("snap")))) {
        return true;
      }
    }
    return false;
  }

  /**
   * The root directory is no member's: {@code /snap} belongs to snapd, {@code /wal} may be a disk.
   */
  static boolean isMember(Path directory, boolean wal, boolean snap) {
    return (wal && snap && directory.getParent() != null)
        || ((wal || snap) && directory.endsWith("member"));
  }

  private static boolean isSnapshot(String name) {
    return name.equals("db") || name.endsWith(".snap") || name.endsWith(".snap.db");
  }
}
