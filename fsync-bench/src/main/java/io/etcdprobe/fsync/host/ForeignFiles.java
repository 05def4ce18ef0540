package io.etcdprobe.fsync.host;

import io.etcdprobe.fsync.posix.PinnedPath;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Opens the files that another user may control, so that this user gains nothing from our rights
 * (SECURITY.md). Each refusal is an {@link IOException} whose message gives the reason.
 */
public final class ForeignFiles {

  private static final int MAX_LINKS = 40;
  private static final long USER = ProcessOwner.of(Path.of("/proc/self")).uid();
  private static final boolean ROOT = USER == 0;

  private ForeignFiles() {}

  /**
   * Opens a file that an etcd process has open, if that process's user may read it.
   *
   * @param descriptor its link, /proc/PID/fd/N
   */
  public static FileChannel ofProcess(Path descriptor) throws IOException {
    Path process = descriptor.resolve("../..").normalize();
    try (PinnedPath file = new PinnedPath(descriptor, true)) {
      ProcessOwner owner = ProcessOwner.of(process);
      // Since it was found, the process may have started a program that runs as root.
      if (!owner.mayRead(Inode.of(file.path()))
          || (owner.uid() == 0 && !EtcdProcess.isEtcd(process))) {
        throw new IOException("etcd's own user may not read it");
      }
      return FileChannel.open(file.path());
    }
  }

  /** Returns the names in a directory that root trusts, as described at {@link #read}. */
  public static List<Path> list(Path directory) throws IOException {
    try (PinnedPath pinned = pin(directory, false);
        Stream<Path> all = Files.list(pinned.path())) {
      return all.filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
          .map(file -> directory.resolve(file.getFileName()))
          .toList();
    } catch (UncheckedIOException failed) {
      throw failed.getCause();
    }
  }

  /**
   * Reads the start of a regular file. Root does so only if nobody can have written it but root and
   * the one account that root gave its directory to. That account must be allowed to read it, and
   * its links are not followed.
   */
  public static byte[] read(Path file, int maxBytes) throws IOException {
    try (PinnedPath directory = pin(file.toAbsolutePath().resolveSibling(""), false);
        PinnedPath pinned = new PinnedPath(directory.path().resolve(file.getFileName()), false)) {
      Inode inode = Inode.of(pinned.path());
      if (!inode.regular()
          || (ROOT && (inode.shared() || inode.uid() != Inode.of(directory.path()).uid()))) {
        throw new IOException(file + " is not a private file of its directory's owner");
      }
      try (InputStream in = Files.newInputStream(pinned.path())) {
        return in.readNBytes(maxBytes);
      }
    }
  }

  /**
   * Connects to a Unix socket whose server runs as the owner of the socket's directory. For root,
   * that directory must be trusted as described at {@link #read}.
   */
  public static SocketChannel connect(Path socket) throws IOException {
    try (PinnedPath directory = pin(socket.toAbsolutePath().resolveSibling(""), false);
        PinnedPath pinned = new PinnedPath(directory.path().resolve(socket.getFileName()), false)) {
      // A socket's file belongs to the user who created it.
      Inode inode = Inode.of(pinned.path());
      if (inode.link() || inode.shared() || inode.uid() != Inode.of(directory.path()).uid()) {
        throw new IOException(socket + " is not a private socket of its directory's owner");
      }
      return SocketChannel.open(UnixDomainSocketAddress.of(pinned.path()));
    }
  }

  /** Returns the user that root has given a directory to, or empty if there is none. */
  public static OptionalLong owner(Path directory) {
    try {
      Path real = stable(directory);
      return replaceable(real) ? OptionalLong.empty() : OptionalLong.of(Inode.of(real).uid());
    } catch (IOException missingOrForeign) {
      return OptionalLong.empty();
    }
  }

  /** Fails for root if another user could change a directory, or where its path leads. */
  public static void requireOwn(Path directory) throws IOException {
    try {
      pin(directory, true).close();
    } catch (NoSuchFileException notYet) {
      // All of the path that exists has been checked.
    }
  }

  /** Fails for root if a path leads through a link that another user made. */
  public static void requireOwnLinks(Path path) throws IOException {
    requireOwnLinks(path, MAX_LINKS);
  }

  private static void requireOwnLinks(Path path, int links) throws IOException {
    for (Path at = path; ROOT && at != null; at = at.getParent()) {
      if (Files.isSymbolicLink(at)) {
        if (links == 0 || Inode.of(at, LinkOption.NOFOLLOW_LINKS).uid() != 0) {
          throw new IOException(at + " is a link that root does not follow");
        }
        requireOwnLinks(at.resolveSibling(Files.readSymbolicLink(at)), links - 1);
      }
    }
  }

  /**
   * Fails for root if a file that it is about to write is another user's, or lies behind that
   * user's link.
   */
  public static void requireOwnFile(Path file) throws IOException {
    requireOwnLinks(file);
    if (ROOT && Files.isRegularFile(file) && Inode.of(file).uid() != 0) {
      throw new IOException(file + " belongs to another user. Choose another name");
    }
  }

  /**
   * Resolves the links in an absolute path that a command will use later. The path need not exist.
   * Another user may be able to replace its last name, as in Debian's /var/lib/etcd/default, so the
   * command must not write through a link there.
   *
   * @throws IOException if anyone but root and our own user has made a link in it, or can replace
   *     one of its parent directories
   */
  public static Path stable(Path path) throws IOException {
    return stable(path, MAX_LINKS);
  }

  private static Path stable(Path path, int links) throws IOException {
    Path at = Path.of("/");
    for (int i = 0; i < path.getNameCount(); i++) {
      Path next = at.resolve(path.getName(i)).normalize();
      boolean link = Files.isSymbolicLink(next);
      if (link && (links == 0 || replaceable(next))) {
        throw new IOException("another user controls the link " + next);
      }

      at = link ? stable(at.resolve(Files.readSymbolicLink(next)), links - 1) : next;
      if (i < path.getNameCount() - 1 && replaceable(at)) {
        throw new IOException("another user can replace " + at);
      }
    }
    return at;
  }

  /** Returns whether a file exists, and only root and our own user can change or replace it. */
  public static boolean isProtected(Path file) {
    try {
      Path real = stable(file);
      Inode inode = Inode.of(real);
      return isOurs(inode) && !inode.shared() && !replaceable(real);
    } catch (IOException missingOrForeign) {
      return false;
    }
  }

  private static boolean replaceable(Path entry) throws IOException {
    Path parent = entry.getParent();
    if (parent == null || !Files.exists(parent)) {
      return false;
    }
    Inode directory = Inode.of(parent);
    boolean held =
        directory.sticky()
            && Files.exists(entry, LinkOption.NOFOLLOW_LINKS)
            && isOurs(Inode.of(entry, LinkOption.NOFOLLOW_LINKS));
    return !isOurs(directory) || (directory.shared() && !held);
  }

  private static boolean isOurs(Inode inode) {
    return inode.uid() == 0 || inode.uid() == USER;
  }

  private static PinnedPath pin(Path directory, boolean onlyRoot) throws IOException {
    try {
      return ROOT
          ? walk(directory.toAbsolutePath(), onlyRoot, MAX_LINKS)
          : new PinnedPath(directory, true);
    } catch (NoSuchFileException missing) {
      // Its own path leads through a descriptor.
      throw new NoSuchFileException(directory.toString());
    }
  }

  private static PinnedPath walk(Path directory, boolean onlyRoot, int links) throws IOException {
    Path at = Path.of("/");
    PinnedPath pinned = new PinnedPath(at, true);
    boolean given = false;
    for (int i = 0; i < directory.getNameCount(); i++) {
      Inode parent;
      try (PinnedPath above = pinned) {
        parent = Inode.of(above.path());
        pinned = new PinnedPath(above.path().resolve(directory.getName(i)), false);
      }
      at = at.resolve(directory.getName(i));
      boolean last = i == directory.getNameCount() - 1;
      given |= parent.uid() != 0;
      Inode inode;
      try {
        inode = Inode.of(pinned.path());
        if (inode.link() && (given || links == 0)) {
          throw new IOException(at + " is a link that root does not follow");
        }
        check(at, inode, onlyRoot || parent.shared(), last);
      } catch (IOException refused) {
        pinned.close();
        throw refused;
      }
      if (inode.link()) {
        pinned.close();
        Path target = at.resolveSibling(Files.readSymbolicLink(at));
        return walk(
            last ? target : target.resolve(directory.subpath(i + 1, directory.getNameCount())),
            onlyRoot,
            links - 1);
      }
    }
    return pinned;
  }

  private static void check(Path path, Inode inode, boolean onlyRoot, boolean last)
      throws IOException {
    if (onlyRoot && inode.uid() != 0) {
      throw new IOException(path + " belongs to user " + inode.uid() + ", not to root");
    }
    if (!inode.link() && inode.shared() && (last || !inode.sticky())) {
      throw new IOException("other users can write to " + path);
    }
  }
}
