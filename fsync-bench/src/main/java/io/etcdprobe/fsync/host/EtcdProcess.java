package io.etcdprobe.fsync.host;

import io.etcdprobe.fsync.host.facts.BindMounts;
import io.etcdprobe.fsync.host.facts.SmallFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A process on this machine that runs an etcd member: etcd, or {@code k3s server}, which embeds
 * one. A container sees processes of other containers only if it shares the host's process
 * identifiers.
 *
 * <p>Its methods read {@code /proc}, which may block while the process hangs.
 */
public final class EtcdProcess {

  /** Longer than any command line, environment or configuration of etcd. */
  private static final int LONGEST_BYTES = 256 << 10;

  /** Limits the memory for the command lines of all processes: any user can call one etcd. */
  private static final int KEPT_BYTES = 2 << 20;

  /** The memory of a string apart from its characters. */
  private static final int STRING_BYTES = 48;

  /** More than etcd has options and values. */
  private static final int MOST_WORDS = 1000;

  private static final int PATH_BYTES = 4096;

  /** The database within the data directory (server/storage/backend.go). */
  private static final String DATABASE = "/member/snap/db";

  /** A segment of the WAL (server/storage/wal/util.go, walName). */
  private static final Pattern SEGMENT = Pattern.compile("[0-9a-f]{16}-[0-9a-f]{16}\\.wal");

  /** An address of the namespace in /proc/net/fib_trie (net/ipv4/fib_trie.c). */
  private static final Pattern LOCAL_ROUTE = Pattern.compile("-- ([0-9.]+)\n +/32 host LOCAL");

  private final Path folder;
  private final List<String> commandLine;

  private EtcdProcess(Path folder, List<String> commandLine) {
    this.folder = folder;
    this.commandLine = commandLine;
  }

  /** Returns the visible ones, up to a limit of memory that hundreds of members stay below. */
  public static List<EtcdProcess> all() {
    return all(Path.of("/proc"));
  }

  /** Returns the visible ones in a proc file system. */
  public static List<EtcdProcess> all(Path proc) {
    List<EtcdProcess> found = new ArrayList<>();
    long room = KEPT_BYTES;
    try (DirectoryStream<Path> processes = Files.newDirectoryStream(proc, "[0-9]*")) {
      for (Path process : processes) {
        List<String> line = isEtcd(process) ? commandLine(process) : null;
        long bytes =
            line == null ? 0 : line.stream().mapToLong(word -> word.length() + STRING_BYTES).sum();
        if (line != null && bytes <= room) {
          room -= bytes;
          found.add(new EtcdProcess(process, line));
        }
      }
    } catch (IOException | DirectoryIteratorException unreadable) {
      return found;
    }
    return found;
  }

  private static boolean isEtcd(Path process) {
    String head = SmallFile.head(process.resolve("cmdline"), PATH_BYTES);
    String program = head == null ? "" : fileName(head.split("\0", 2)[0]);
    // A user can give any name to a setuid program such as su, which then runs as root.
    String executable = fileName(target(process.resolve("exe")));
    return (program.equals("etcd") || program.startsWith("k3s"))
        && (executable.isEmpty() || executable.startsWith("etcd") || executable.startsWith("k3s"));
  }

  private static String fileName(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /** The program and its arguments; k3s hides them. */
  public List<String> commandLine() {
    return commandLine;
  }

  /** Whether it has not ended since it was found. */
  public boolean isRunning() {
    return commandLine.equals(commandLine(folder));
  }

  /** The ETCD_ environment variables at its start; null without permission. */
  public @Nullable Map<String, String> environment() {
    String text = contents(folder.resolve("environ"));
    if (text == null) {
      return null;
    }
    Map<String, String> variables = new HashMap<>();
    for (int from = 0, to; from < text.length(); from = to + 1) {
      to = text.indexOf('\0', from);
      to = to < 0 ? text.length() : to;
      String variable = text.substring(from, to);
      int equals = variable.indexOf('=');
      if (equals > 0 && variable.startsWith("ETCD_")) {
        variables.putIfAbsent(variable.substring(0, equals), variable.substring(equals + 1));
      }
    }
    return variables;
  }

  /**
   * The configuration file of the member in k3s, in the data directory (k3s, pkg/daemons/executor,
   * ToConfigFile). Null without such a member or without permission.
   */
  public @Nullable String embeddedConfigFile() {
    String directory = isK3s() ? dataDirectory() : null;
    return directory == null ? null : directory + "/config";
  }

  /**
   * The directories of a member's files, as paths that this process can use.
   *
   * @param data holds the database
   * @param wal holds the WAL
   * @param membersMounts whether the paths lead through the member's own mounts. Ours may be
   *     read-only although the member can write
   */
  public record Directories(Path data, Path wal, boolean membersMounts) {}

  /**
   * Returns the directories of the open database and WAL, or null if it has none open or we may not
   * see them. The paths lead through /proc, so they reach into a container, and are valid only
   * while the process runs.
   */
  public @Nullable Directories directories() {
    Directories its = openDirectories();
    return its == null ? null : new Directories(inRoot(its.data), inRoot(its.wal), true);
  }

  /**
   * Returns the same directories as paths that stay valid when the process exits. Returns null if
   * we see other directories at these paths, as beside a container.
   */
  public @Nullable Directories sharedDirectories() {
    Directories its = openDirectories();
    try {
      return its != null
              && Files.isSameFile(inRoot(its.data), its.data)
              && Files.isSameFile(inRoot(its.wal), its.wal)
          ? its
          : null;
    } catch (IOException notHere) {
      return null;
    }
  }

  private Path inRoot(Path path) {
    return folder.resolve("root" + path);
  }

  private @Nullable Directories openDirectories() {
    String data = null;
    String wal = null;
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder.resolve("fd"))) {
      for (Path file : files) {
        String target = target(file);
        if (target.endsWith(DATABASE)) {
          data = target.substring(0, target.lastIndexOf('/'));
        } else if (target.startsWith("/") && SEGMENT.matcher(fileName(target)).matches()) {
          wal = target.substring(0, target.lastIndexOf('/') + 1);
        }
        if (data != null && wal != null) {
          return new Directories(Path.of(data), Path.of(wal), false);
        }
      }
      return null;
    } catch (IOException | DirectoryIteratorException | InvalidPathException unreadable) {
      return null;
    }
  }

  /** Returns the data directory of the open database, as the process sees it, or null. */
  public @Nullable String dataDirectory() {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder.resolve("fd"))) {
      for (Path file : files) {
        String target = target(file);
        if (target.endsWith(DATABASE)) {
          return target.substring(0, target.length() - DATABASE.length());
        }
      }
    } catch (IOException | DirectoryIteratorException unreadable) {
      return null;
    }
    return null;
  }

  /**
   * Returns the text of a file, resolved as the process would: in its container, relative to its
   * working directory. Returns null if we or the process's owner can't read it.
   */
  public @Nullable String text(String file) {
    try {
      Path path = absolute(file);
      if (!isTrusted()) {
        try (InputStream in = owner().open(root(), path, false)) {
          return contents(in);
        }
      }
      return Files.isRegularFile(inRoot(path)) ? contents(inRoot(path)) : null;
    } catch (InvalidPathException | IOException unreadable) {
      return null;
    }
  }

  /** Resolves a file name against the working directory of the process. */
  public Path absolute(String file) {
    return Path.of("/", target(folder.resolve("cwd"))).resolve(file);
  }

  /** Returns the root directory of the process, as a path below /proc. */
  public Path root() {
    return folder.resolve("root");
  }

  /** Returns whether this is k3s, which runs a member only if it has etcd's database open. */
  public boolean isK3s() {
    return fileName(commandLine.getFirst()).startsWith("k3s");
  }

  /** Returns whether we have the permission to read its environment and its files. */
  public boolean isInspectable() {
    return !target(folder.resolve("exe")).isEmpty();
  }

  /** Returns the user that it runs as. */
  public ProcessOwner owner() {
    return ProcessOwner.of(folder);
  }

  /** Returns whether it runs as root or as our own user, so that it gains nothing from us. */
  public boolean isTrusted() {
    long uid = owner().uid();
    return uid == 0 || (uid > 0 && uid == ProcessOwner.of(folder.resolveSibling("self")).uid());
  }

  /** Returns whether its owner may have set up its mounts and addresses, as in rootless Docker. */
  public boolean isRootless() {
    return !isTrusted() && !shares("user");
  }

  /** Returns the text of its {@code cgroup} file, or an empty string. */
  public String cgroups() {
    return Objects.requireNonNullElse(contents(folder.resolve("cgroup")), "");
  }

  /** Returns the IPv4 addresses of its network namespace, except for loopback addresses. */
  public List<String> addresses() {
    String routes = Objects.requireNonNullElse(contents(folder.resolve("net/fib_trie")), "");
    return LOCAL_ROUTE
        .matcher(routes)
        .results()
        .map(route -> route.group(1))
        .filter(address -> !address.startsWith("127."))
        .distinct()
        .toList();
  }

  /**
   * Returns our path for a file that the process sees at an absolute path. If possible, the path
   * stays valid after the process exits: the same path, or the source of the container's volume.
   * Otherwise it leads through {@link #root()}.
   */
  public Path ourPath(Path path) {
    Path ourRoot = folder.resolve("../..").normalize();
    List<Path> candidates = new ArrayList<>(List.of(path));
    if (!isRootless()) {
      candidates.addAll(
          BindMounts.sources(path, mountinfo(folder), mountinfo(folder.resolveSibling("self"))));
    }
    for (Path candidate : candidates) {
      try {
        Path ours = Path.of(ourRoot + "/" + candidate);
        if (Files.isSameFile(inRoot(path), ours)) {
          return ours;
        }
      } catch (IOException notThere) {
        // Try the next one.
      }
    }
    return inRoot(path);
  }

  private static String mountinfo(Path process) {
    return Objects.requireNonNullElse(SmallFile.text(process.resolve("mountinfo")), "");
  }

  /**
   * Returns a directory on the volume of the open WAL in which a probe may write, or null. It is
   * the data directory if possible, because etcd warns about other files in the WAL directory. If
   * the process is not trusted, it is the nearest directory that its owner may write in and can't
   * replace with a link.
   */
  public @Nullable Path probeDirectory() {
    Directories its = openDirectories();
    if (its == null || isRootless()) {
      return null;
    }
    try {
      Object volume = Files.getAttribute(inRoot(its.wal), "unix:dev");
      Path best = null;
      for (Path path = its.wal;
          path.getParent() != null && volume.equals(Files.getAttribute(inRoot(path), "unix:dev"));
          path = path.getParent()) {
        if (isTrusted() || owner().canWriteSafely(root(), path)) {
          best = path;
          if (!path.endsWith("member/wal") && !path.endsWith("member")) {
            break;
          }
        }
      }
      if (best == null) {
        return null;
      }
      Path ours = ourPath(best);
      return isTrusted() || owner().canWriteSafely(Path.of("/"), ours) ? ours : inRoot(best);
    } catch (IOException gone) {
      return null;
    }
  }

  /** Whether it is in the same network namespace as this process; true if unknown. */
  public boolean inOurNetwork() {
    return shares("net");
  }

  private boolean shares(String namespace) {
    String its = target(folder.resolve("ns/" + namespace));
    return its.isEmpty() || its.equals(target(folder.resolveSibling("self/ns/" + namespace)));
  }

  private static String target(Path link) {
    try {
      return Files.readSymbolicLink(link).toString();
    } catch (IOException | UnsupportedOperationException endedOrForbidden) {
      return "";
    }
  }

  /** Returns the words of a command line. The last one holds all that exceed the limit. */
  private static @Nullable List<String> commandLine(Path process) {
    String text = contents(process.resolve("cmdline"));
    return text == null ? null : List.of(text.split("\0", MOST_WORDS));
  }

  /** A file's contents; null if it cannot be read or is too long. */
  private static @Nullable String contents(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return contents(in);
    } catch (IOException endedOrForbidden) {
      return null;
    }
  }

  private static @Nullable String contents(InputStream in) throws IOException {
    byte[] bytes = in.readNBytes(LONGEST_BYTES + 1);
    return bytes.length > LONGEST_BYTES ? null : new String(bytes, StandardCharsets.UTF_8);
  }
}
