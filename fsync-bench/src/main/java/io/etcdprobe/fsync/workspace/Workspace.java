package io.etcdprobe.fsync.workspace;

import io.etcdprobe.fsync.ProbeException;
import io.etcdprobe.fsync.host.facts.StackReader;
import io.etcdprobe.fsync.host.facts.TargetInspector;
import io.etcdprobe.fsync.posix.Errno;
import io.etcdprobe.fsync.posix.FileStatus;
import io.etcdprobe.fsync.posix.PosixDirectory;
import io.etcdprobe.fsync.posix.PosixException;
import io.etcdprobe.fsync.posix.Volume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A temporary directory inside the measured directory. It is removed when the workspace is closed.
 */
public final class Workspace implements AutoCloseable {

  private static final String WAL = "wal";

  private final Path path;
  private final PosixDirectory parent;
  private final String name;
  private final WorkDirectory root;
  private final WorkDirectory wal;
  private final List<String> notices;
  private boolean removed;
  private boolean holdsForeign;

  private Workspace(
      Path path,
      PosixDirectory parent,
      String name,
      WorkDirectory root,
      WorkDirectory wal,
      List<String> notices) {
    this.path = path;
    this.parent = parent;
    this.name = name;
    this.root = root;
    this.wal = wal;
    this.notices = List.copyOf(notices);
  }

  /**
   * Removes the workspaces of killed runs from a directory, and then creates a new workspace there.
   * The directory may be a symbolic link, because etcd allows that too. Links inside the directory
   * are never followed.
   *
   * @throws ProbeException if the directory is missing, is not a directory, is not writable,
   *     belongs to an etcd member, or is being measured by another run
   */
  public static Workspace open(Path directory) throws ProbeException {
    return open(directory, true, Set.of(), false);
  }

  /**
   * Creates a workspace for the sidecar's disk probe. The probe writes little and runs
   * indefinitely, so another measurement may still {@link #open} a workspace in the same directory.
   * A second probe in that directory is rejected.
   *
   * @param follow whether the directory may be a symbolic link. Pass false if it was a real
   *     directory earlier. Finding a link now would mean that somebody replaced the directory
   * @param spared the names of old workspaces to keep. {@link #removeFiles} found files of other
   *     programs in them
   */
  public static Workspace openShared(Path directory, boolean follow, Set<String> spared)
      throws ProbeException {
    return open(directory, follow, spared, true);
  }

  private static Workspace open(Path directory, boolean follow, Set<String> spared, boolean shared)
      throws ProbeException {
    PosixDirectory parent = openParent(directory, follow);
    try {
      EtcdDirectory.refuse(directory, parent);
      if (!lock(directory, parent)) {
        return create(directory, parent, Leftovers.noticesWithoutLocks(parent));
      }
      if (shared && Leftovers.anyInUse(parent)) {
        throw inUse(directory, parent);
      }
      Workspace created = create(directory, parent, Leftovers.remove(parent, spared));
      if (shared) {
        // The parent directory can be unlocked because the new workspace directory has its own
        // lock. That lock tells other runs that the workspace is in use, so they do not remove it.
        parent.unlock();
      }
      return created;
    } catch (ProbeException | RuntimeException failed) {
      parent.close();
      throw failed;
    } catch (IOException failed) {
      parent.close();
      throw new ProbeException(
          "cannot measure in " + directory + ": " + failed.getMessage(), failed);
    }
  }

  private static Workspace create(Path path, PosixDirectory parent, List<String> notices)
      throws ProbeException, PosixException {
    String name =
        Leftovers.PREFIX
            + ProcessHandle.current().pid()
            + "-"
            + HexFormat.of().toHexDigits(new SecureRandom().nextInt());
    try {
      parent.makeDirectory(name);
    } catch (PosixException failed) {
      throw new ProbeException(cannotWrite(path, parent, failed), failed);
    }
    PosixDirectory root = null;
    try {
      root = parent.openDirectory(name);
      lockIfPossible(root);
      root.makeDirectory(WAL);
      PosixDirectory wal = root.openDirectory(WAL);
      return new Workspace(
          path, parent, name, new WorkDirectory(root), new WorkDirectory(wal), notices);
    } catch (PosixException failed) {
      if (root != null) {
        ignoreFailure(root, WAL);
        root.close();
      }
      ignoreFailure(parent, name);
      throw new ProbeException(cannotWrite(path, parent, failed), failed);
    }
  }

  private static void lockIfPossible(PosixDirectory root) {
    try {
      root.tryLock();
    } catch (PosixException noLocks) {
      // This file system does not support locks. It is safe to continue without a lock, because
      // etcd-probe never removes old workspaces on such a file system.
    }
  }

  private static void ignoreFailure(PosixDirectory in, String child) {
    try {
      in.removeDirectory(child);
    } catch (PosixException ignored) {
      // The caller already reports why the workspace could not be created.
    }
  }

  private static String cannotWrite(Path path, PosixDirectory open, PosixException failed) {
    return switch (failed.errno()) {
      case EACCES, EPERM ->
          path + " is not writable by this user. Run with sudo, or use another directory.";
      case EROFS ->
          new TargetInspector().isReadOnlyAfterError(open.stablePath())
              ? path
                  + " is on a file system that the kernel has made read-only after a disk error."
                  + " Unmount it, and run fsck before you mount it again."
              : path
                  + " is on a read-only file system. Remount it read-write, or use another"
                  + " directory.";
      case EIO, ENODEV, EUCLEAN ->
          path
              + " is not writable: "
              + failed.text()
              + ". Unmount the file system and run fsck. If that fails, replace the disk.";
      case ENOSPC -> path + " " + NoSpace.left(volume(open)) + ", or use another directory.";
      case EDQUOT ->
          "the disk quota in " + path + " is exhausted. Free some space, or use another directory.";
      default -> "cannot create a directory in " + path + ": " + failed.text();
    };
  }

  private static @Nullable Volume volume(PosixDirectory open) {
    try {
      return open.volume();
    } catch (PosixException unknown) {
      return null;
    }
  }

  private static PosixDirectory openParent(Path directory, boolean follow) throws ProbeException {
    try {
      return follow ? PosixDirectory.openFollowing(directory) : PosixDirectory.open(directory);
    } catch (PosixException failed) {
      boolean link = Files.isSymbolicLink(directory);
      throw new ProbeException(
          switch (failed.errno()) {
            case ENOENT ->
                directory
                    + (link ? " is a broken symbolic link" : " does not exist")
                    + ". Create it, or pass the directory that etcd will use.";
            case ENOTDIR, ELOOP ->
                link && !follow
                    ? directory + " was replaced by a symbolic link. Restore the directory."
                    : directory + " is not a directory. Pass the directory that etcd will use.";
            case EACCES -> directory + " is not readable by this user. Run with sudo.";
            default -> "cannot open " + directory + ": " + failed.text();
          },
          failed);
    }
  }

  /**
   * Locks the measured directory. Returns false if the file system does not support locks. Without
   * locks, etcd-probe cannot tell whether existing files belong to a killed run or to a run that is
   * still active.
   */
  private static boolean lock(Path directory, PosixDirectory parent)
      throws ProbeException, IOException {
    try {
      if (parent.tryLock()) {
        return true;
      }
    } catch (PosixException noLocks) {
      return false;
    }
    throw inUse(directory, parent);
  }

  private static ProbeException inUse(Path directory, PosixDirectory parent) throws IOException {
    return new ProbeException(
        "another etcd-probe"
            + Leftovers.owner(parent)
            + " is measuring in "
            + directory
            + ". Wait for it to finish, or stop it.");
  }

  /** Returns the messages for the user that were produced while opening the workspace. */
  public List<String> notices() {
    return notices;
  }

  /** Returns the directory for WAL files. */
  public WorkDirectory wal() {
    return wal;
  }

  /** Returns the directory for all files other than the WAL. */
  public WorkDirectory root() {
    return root;
  }

  /** Returns the size and free space of the file system, within that of its thin pool. */
  public Volume volume() throws PosixException {
    return StackReader.space(parent);
  }

  /**
   * Checks that the measured directory and the workspace have not been moved, replaced or removed.
   *
   * @return a description of the problem for the user, or null if there is none
   */
  public @Nullable String displaced() throws PosixException {
    try {
      if (!FileStatus.of(path).sameFile(parent.status())) {
        return path + " was moved, or another file system was mounted on it";
      }
      if (!parent.status(name).sameFile(root.status())) {
        return path.resolve(name) + " was replaced by another process";
      }
      return null;
    } catch (PosixException failed) {
      if (failed.errno() == Errno.ENOENT) {
        return path.resolve(name) + " was removed by another process";
      }
      throw failed;
    }
  }

  /**
   * Checks that the workspace still exists. A separate check is needed because writes to open files
   * succeed even after the workspace is removed.
   *
   * @throws PosixException with ENOENT if the workspace was removed
   */
  public void requirePresent() throws PosixException {
    parent.status(name);
  }

  /** Returns the name of the workspace inside the measured directory. */
  public String name() {
    return name;
  }

  /**
   * Removes all files and closes the workspace. Call this only after all threads have stopped using
   * the workspace.
   */
  @Override
  public synchronized void close() {
    removeFiles();
    wal.close();
    root.close();
    parent.close();
  }

  /**
   * Removes the workspace and its files, even while threads are still writing. After that, creating
   * a file fails. Calling this method again does nothing. It is not an error if the measured
   * directory no longer exists.
   *
   * @return a message for the user about files that could not be removed, or null if all files were
   *     removed
   */
  public synchronized @Nullable String removeFiles() {
    if (removed) {
      return null;
    }
    removed = true;
    try {
      List<String> left = new ArrayList<>(wal.removeAll());
      left.addAll(root.removeAll());
      left.remove(WAL);
      if (!left.isEmpty()) {
        holdsForeign = true;
        return foreign(left);
      }
      removeTree();
      return null;
    } catch (PosixException failed) {
      return failed.errno() == Errno.ENOENT ? null : notRemoved(failed);
    } catch (IOException failed) {
      return notRemoved(failed);
    }
  }

  /**
   * Returns whether the workspace was kept because it contains files that etcd-probe did not
   * create.
   */
  public synchronized boolean holdsForeign() {
    return holdsForeign;
  }

  private void removeTree() throws PosixException {
    if (!parent.status(name).sameFile(root.status())) {
      return;
    }
    try (PosixDirectory again = parent.openDirectory(name)) {
      again.removeDirectory(WAL);
    }
    parent.removeDirectory(name);
  }

  private String foreign(List<String> left) {
    return path.resolve(name)
        + " was not removed, because it contains other files: "
        + String.join(", ", left);
  }

  private String notRemoved(IOException failed) {
    return "could not remove " + path.resolve(name) + ": " + failed.getMessage();
  }
}
