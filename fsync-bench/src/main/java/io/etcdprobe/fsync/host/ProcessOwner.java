package io.etcdprobe.fsync.host;

import io.etcdprobe.fsync.host.facts.SmallFile;
import io.etcdprobe.fsync.posix.Acl;
import io.etcdprobe.fsync.posix.PosixDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Identifies the user that a process runs as. Any user can start a process named etcd. So
 * etcd-probe accesses a file or directory of such a process only if its user has access too. The
 * checks use mode bits and POSIX ACLs.
 *
 * @param uid the real user ID, or -1 if it is unknown
 * @param groups the real and the supplementary group IDs
 * @param superuser whether this is root with the capability to ignore mode bits. Root in a pod may
 *     lack it
 */
public record ProcessOwner(long uid, Set<Long> groups, boolean superuser) {

  /** The bit of CAP_DAC_OVERRIDE in a capability set (capabilities(7)). */
  private static final long DAC_OVERRIDE = 1 << 1;

  /** The kernel's limit for symbolic links in one path. */
  private static final int MAX_LINKS = 40;

  private static final int READ = 4;
  private static final int WRITE = 2;
  private static final int SEARCH = 1;

  /** Makes an immutable copy of the groups. */
  public ProcessOwner {
    groups = Set.copyOf(groups);
  }

  /** Reads the owner from a process's directory in /proc. */
  public static ProcessOwner of(Path process) {
    long uid = -1;
    long capabilities = 0;
    Set<Long> groups = new HashSet<>();
    String status = Objects.requireNonNullElse(SmallFile.text(process.resolve("status")), "");
    for (String line : status.split("\n", -1)) {
      if (!line.startsWith("U") && !line.startsWith("G") && !line.startsWith("CapEff")) {
        continue;
      }
      List<String> words = List.of(line.strip().split("\\s+", -1));
      switch (words.getFirst()) {
        case "Uid:" -> uid = Long.parseLong(words.get(1));
        case "Gid:" -> groups.add(Long.valueOf(words.get(1)));
        case "Groups:" -> words.stream().skip(1).map(Long::valueOf).forEach(groups::add);
        case "CapEff:" -> capabilities = Long.parseUnsignedLong(words.get(1), 16);
        default -> {}
      }
    }
    return new ProcessOwner(uid, groups, uid == 0 && (capabilities & DAC_OVERRIDE) != 0);
  }

  /**
   * Opens a regular file if this user may read it. Each directory on the path stays open while the
   * next part of the path is checked. So the user cannot redirect the lookup by replacing a
   * directory with a link.
   *
   * @param root the directory that absolute paths and links are resolved against
   * @param verified whether we already know that the user can access this file through another
   *     path, such as a bind mount. If so, permission checks start only at the first directory that
   *     the user can change
   * @throws IOException if the file can't be opened, or the user may not read it
   */
  public InputStream open(Path root, Path file, boolean verified) throws IOException {
    Deque<String> names = new ArrayDeque<>();
    file.forEach(name -> names.add(name.toString()));
    Deque<PosixDirectory> parents = new ArrayDeque<>(List.of(PosixDirectory.openFollowing(root)));
    boolean check = !verified;
    int links = 0;
    try {
      while (!names.isEmpty() && links <= MAX_LINKS) {
        String name = names.removeFirst();
        Inode directory = Inode.of(parents.getLast().stablePath());
        check |= canChange(directory);
        if (check && !may(directory, SEARCH)) {
          break;
        }
        if (name.equals(".") || name.equals("..")) {
          closeDownTo(parents, Math.max(1, parents.size() - (name.equals("..") ? 1 : 0)));
          continue;
        }
        Path next = parents.getLast().stablePath().resolve(name);
        Inode inode = Inode.of(next, LinkOption.NOFOLLOW_LINKS);
        if (inode.link()) {
          links++;
          Path target = Files.readSymbolicLink(next);
          for (int i = target.getNameCount() - 1; i >= 0; i--) {
            names.addFirst(target.getName(i).toString());
          }
          closeDownTo(parents, target.isAbsolute() ? 1 : parents.size());
        } else if (!names.isEmpty()) {
          parents.add(parents.getLast().openDirectory(name));
        } else if (!inode.regular()) {
          throw new FileSystemException(file.toString(), null, "not a regular file");
        } else if (!check || may(inode, READ)) {
          return Files.newInputStream(next, LinkOption.NOFOLLOW_LINKS);
        }
      }
      throw new AccessDeniedException(file.toString());
    } finally {
      closeDownTo(parents, 0);
    }
  }

  private static void closeDownTo(Deque<PosixDirectory> parents, int size) {
    while (parents.size() > size) {
      parents.removeLast().close();
    }
  }

  /**
   * Returns whether it is safe to write to a directory on behalf of this user. The user must have
   * write access to the directory. The user must also be unable to redirect the path, for example
   * by renaming a parent directory.
   *
   * @param root the directory that the path is resolved against
   * @param directory an absolute path without links
   */
  boolean canWriteSafely(Path root, Path directory) throws IOException {
    Path path = root;
    Inode inode = Inode.of(path);
    for (Path name : directory) {
      path = path.resolve(name);
      Inode child = Inode.of(path, LinkOption.NOFOLLOW_LINKS);
      // In a sticky directory such as /tmp, users can rename only their own entries.
      boolean fixed = inode.sticky() && inode.uid() != uid && child.uid() != uid;
      if ((canChange(inode) && !fixed) || child.link()) {
        return false;
      }
      inode = child;
    }
    return may(inode, WRITE | SEARCH);
  }

  /**
   * Returns whether this user may use a file or directory, whatever the directories above it allow.
   *
   * @param access the sum of 4 to read, 2 to write and 1 to search
   */
  public boolean may(Path path, int access) throws IOException {
    return may(Inode.of(path), access);
  }

  boolean mayRead(Inode file) {
    return may(file, READ);
  }

  private boolean canChange(Inode directory) {
    return directory.uid() == uid || may(directory, WRITE);
  }

  private boolean may(Inode inode, int access) {
    if (superuser || inode.uid() == uid) {
      return superuser || ((inode.mode() >> 6) & access) == access;
    }
    Optional<Boolean> listed = new Acl(inode.path()).grants(uid, groups, inode.gid(), access);
    int shift = listed.isPresent() || groups.contains(inode.gid()) ? 3 : 0;
    return listed.orElse(true) && ((inode.mode() >> shift) & access) == access;
  }
}
