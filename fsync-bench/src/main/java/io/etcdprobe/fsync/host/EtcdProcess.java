package io.etcdprobe.fsync.host;

import io.etcdprobe.core.attribution.host.Place;
import io.etcdprobe.core.common.stall.WaitDetail;
import io.etcdprobe.core.common.storage.StorageStack;
import io.etcdprobe.fsync.host.facts.Cgroups;
import io.etcdprobe.fsync.host.facts.Mount;
import io.etcdprobe.fsync.host.facts.ProcFs;
import io.etcdprobe.fsync.host.facts.SmallFile;
import io.etcdprobe.fsync.host.supervisor.LimitOwners;
import io.etcdprobe.fsync.host.supervisor.MemoryReader;
import io.etcdprobe.fsync.host.wait.WaitReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Represents a local process that runs an etcd member: either etcd or {@code k3s server}, which
 * embeds etcd. A container sees the processes of other containers only if it shares the host's PID
 * namespace.
 *
 * <p>Anyone can start a process named etcd. {@link #ofNode} says whether it is this node's member.
 * That is decided when the process is found, before its options or files are read.
 *
 * <p>The methods read {@code /proc}, which may block while the process hangs.
 */
public final class EtcdProcess {

  /**
   * Maximum file size to read. No etcd command line, environment or configuration file is this
   * long.
   */
  private static final int MAX_FILE_BYTES = 256 << 10;

  /** Maximum length of a command line. Those of kubeadm and OpenShift have less than 2 kB. */
  private static final int MAX_COMMAND_LINE_BYTES = 32 << 10;

  private static final int MAX_ADDRESSES = 16;

  /**
   * Matches the cgroup of a system unit for etcd. The pattern covers the whole line, because users
   * can choose the names below their own cgroups. Our own unit runs as etcd's account, but is no
   * member.
   */
  private static final Pattern UNIT =
      Pattern.compile(
          "(?md)^\\d+:[^:\\n]*:/system\\.slice/(?:[\\w.-]+\\.slice/)?(?!etcd-probe)([\\w@.-]*etcd[\\w@.-]*)\\.service$");

  /** Maximum number of words in a command line. etcd has fewer options and values than this. */
  private static final int MAX_WORDS = 1000;

  private static final int PATH_BYTES = 4096;

  /** Path of the database inside the data directory (server/storage/backend.go). */
  private static final String DATABASE = "/member/snap/db";

  /** Matches the file name of a WAL segment (server/storage/wal/util.go, walName). */
  private static final Pattern SEGMENT = Pattern.compile("[0-9a-f]{16}-[0-9a-f]{16}\\.wal");

  /**
   * The end of the first segment's path while a new member creates its WAL. etcd renames that
   * directory soon after (server/storage/wal/wal.go, Create).
   */
  private static final String NEW_WAL = ".tmp/0000000000000000-0000000000000000.wal";

  /**
   * Matches a local address of the network namespace in /proc/net/fib_trie (net/ipv4/fib_trie.c).
   */
  private static final Pattern LOCAL_ROUTE = Pattern.compile("-- ([0-9.]+)\n +/32 host LOCAL");

  private final Path procDirectory;
  private final ProcessOwner owner;
  private final String executable;
  private final boolean ofNode;
  private volatile @Nullable List<String> commandLine;

  private EtcdProcess(Path procDirectory, Set<Long> nodeUsers) {
    this.procDirectory = procDirectory;
    this.owner = ProcessOwner.of(procDirectory);
    this.executable = target(procDirectory.resolve("exe"));
    this.ofNode =
        inOurNetwork() && shares("user") && (nodeUsers.contains(owner.uid()) || unit() != null);
  }

  /**
   * Returns the etcd processes that are visible in a proc file system and pass a filter. The
   * processes are examined one at a time, so that their number does not affect the memory use.
   *
   * @param nodeUsers the IDs of the users that may run this node's member
   * @param limit the maximum number of processes to return
   */
  public static List<EtcdProcess> find(
      Path proc, Set<Long> nodeUsers, Predicate<EtcdProcess> filter, int limit) {
    try (Stream<Path> entries = Files.list(proc)) {
      return entries
          .filter(entry -> Character.isDigit(entry.getFileName().toString().charAt(0)))
          .filter(EtcdProcess::isEtcd)
          .map(entry -> new EtcdProcess(entry, nodeUsers))
          .filter(filter)
          .limit(limit)
          .toList();
    } catch (IOException | UncheckedIOException unreadable) {
      return List.of();
    }
  }

  /**
   * Returns whether this process may answer for the node and receive its credentials. It must share
   * our network and user namespaces, and run either as one of the node's users or as a system unit
   * for etcd. An unprivileged user or pod cannot arrange that. See SECURITY.md.
   */
  public boolean ofNode() {
    return ofNode;
  }

  /** Returns the name of the systemd unit that runs the process, or null if it is not for etcd. */
  public @Nullable String unit() {
    Matcher unit = UNIT.matcher(cgroups());
    return unit.find() ? unit.group(1) : null;
  }

  static boolean isEtcd(Path process) {
    String head = SmallFile.head(process.resolve("cmdline"), PATH_BYTES);
    String program = head == null ? "" : fileName(head.split("\0", 2)[0]);
    if (!program.equals("etcd") && !program.startsWith("k3s")) {
      return false;
    }
    // Also check the executable. Any user can start a setuid program such as su under the name
    // etcd, and that program runs as root.
    String executable = fileName(target(process.resolve("exe")));
    return executable.isEmpty() || executable.startsWith("etcd") || executable.startsWith("k3s");
  }

  private static String fileName(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /**
   * Returns the program and its arguments, or an empty list if they are too long or the process has
   * exited. k3s hides its arguments.
   */
  public List<String> commandLine() {
    List<String> line = commandLine;
    if (line == null) {
      line = readCommandLine();
      commandLine = line;
    }
    return line;
  }

  /** Returns whether the process is still running. This does not block if the process hangs. */
  public boolean isRunning() {
    // A zombie has no network. The rest is compared because the ID may have been reused.
    return Files.exists(procDirectory.resolve("net/dev"))
        && executable.equals(target(procDirectory.resolve("exe")))
        && owner.equals(ProcessOwner.of(procDirectory));
  }

  /**
   * Returns the ETCD_ environment variables that the process started with, or null if we may not
   * read them.
   */
  public @Nullable Map<String, String> environment() {
    String text = contents(procDirectory.resolve("environ"));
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
   * Returns the configuration file of the member embedded in k3s, which is in the data directory
   * (k3s, pkg/daemons/executor, ToConfigFile). Returns null if there is no such member or we lack
   * permission.
   */
  public @Nullable String embeddedConfigFile() {
    String directory = isK3s() ? dataDirectory() : null;
    return directory == null ? null : directory + "/config";
  }

  /**
   * The directories of a member's files, as paths that etcd-probe can use.
   *
   * @param data the directory that contains the database
   * @param wal the directory that contains the WAL
   * @param membersMounts whether the paths use the member's mounts rather than those of etcd-probe.
   *     This matters because a volume may be read-only for etcd-probe but writable for the member
   */
  public record Directories(Path data, Path wal, boolean membersMounts) {}

  /**
   * Returns the directories of the database and the WAL that the process has open. Returns null if
   * it has none open or we lack permission. The paths start with /proc, so they also work for a
   * container. They are valid only while the process runs.
   */
  public @Nullable Directories directories() {
    Directories opened = openDirectories();
    return opened == null ? null : new Directories(inRoot(opened.data), inRoot(opened.wal), true);
  }

  /**
   * Returns the database and WAL directories as paths that stay valid after the process exits.
   * Returns null if etcd-probe sees different directories than etcd at those paths, for example
   * when etcd runs in a container.
   */
  public @Nullable Directories sharedDirectories() {
    Directories opened = openDirectories();
    try {
      return opened != null
              && Files.isSameFile(inRoot(opened.data), opened.data)
              && Files.isSameFile(inRoot(opened.wal), opened.wal)
          ? opened
          : null;
    } catch (IOException notHere) {
      return null;
    }
  }

  /** Returns an absolute path of the process as a path below {@link #root()}. */
  public Path inRoot(Path path) {
    return procDirectory.resolve("root" + path);
  }

  private @Nullable Directories openDirectories() {
    String data = null;
    String wal = null;
    try (DirectoryStream<Path> files = Files.newDirectoryStream(procDirectory.resolve("fd"))) {
      for (Path file : files) {
        String target = target(file);
        if (target.endsWith(DATABASE)) {
          data = target.substring(0, target.lastIndexOf('/'));
        } else if (target.startsWith("/")
            && SEGMENT.matcher(fileName(target)).matches()
            && !target.endsWith(NEW_WAL)) {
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

  /**
   * Returns etcd's data directory, based on the database file that the process has open. The path
   * is as the process sees it. Returns null if the directory is unknown.
   */
  public @Nullable String dataDirectory() {
    Path database = openDatabase();
    String file = database == null ? "" : target(database);
    return file.endsWith(DATABASE) ? file.substring(0, file.length() - DATABASE.length()) : null;
  }

  /** Returns whether the process has the database of a data directory open, given as our path. */
  public boolean usesData(Path directory) {
    Path database = openDatabase();
    try {
      return database != null && Files.isSameFile(database, Path.of(directory + DATABASE));
    } catch (IOException missing) {
      return false;
    }
  }

  /**
   * Returns the regular file that the process logs to, as its link in /proc and its path. Only a
   * file that the process has open counts, so its options cannot point us to another one.
   *
   * @param outputs the values of {@code --log-outputs}. Standard error is tried after them
   */
  public Optional<Map.Entry<Path, String>> logFile(List<String> outputs) {
    Path descriptors = procDirectory.resolve("fd");
    try (Stream<Path> files = Files.list(descriptors)) {
      List<String> paths = outputs.stream().map(output -> absolute(output).toString()).toList();
      Stream<Path> named = files.filter(file -> paths.contains(target(file)));
      return Stream.concat(
              named, Stream.of(descriptors.resolve(outputs.contains("stdout") ? "1" : "2")))
          .filter(Files::isRegularFile)
          .findFirst()
          .map(file -> Map.entry(file, target(file)));
    } catch (IOException | UncheckedIOException | InvalidPathException unreadable) {
      return Optional.empty();
    }
  }

  /** Returns the link in /proc for the open database, or null. */
  private @Nullable Path openDatabase() {
    try (Stream<Path> files = Files.list(procDirectory.resolve("fd"))) {
      return files.filter(file -> target(file).endsWith(DATABASE)).findFirst().orElse(null);
    } catch (IOException | UncheckedIOException unreadable) {
      return null;
    }
  }

  /**
   * Returns the text of a file. The path is resolved as the etcd process would resolve it, inside
   * its container and relative to its working directory. Returns null if either etcd-probe or the
   * process's owner cannot read the file.
   */
  public @Nullable String text(String file) {
    try {
      Path path = absolute(file);
      if (!hasOurRights()) {
        try (InputStream in = owner().open(root(), path, false)) {
          return contents(in);
        }
      }
      // A read through the process's own mounts could update the access time.
      return Files.isRegularFile(inRoot(path)) ? contents(ourPath(path)) : null;
    } catch (InvalidPathException | IOException unreadable) {
      return null;
    }
  }

  /** Resolves a file name against the working directory of the process. */
  public Path absolute(String file) {
    Path path = Path.of("/", target(procDirectory.resolve("cwd"))).resolve(file);
    return ofNode ? path : path.normalize();
  }

  /** Returns a reader for what the process waits for. Only etcd's own files count as its disk. */
  public WaitReader waits() {
    return new WaitReader(
        procDirectory,
        file -> file.contains("/member/") || SEGMENT.matcher(fileName(file)).matches());
  }

  /**
   * Reads those of the process's limits that another process has named, with their owners.
   *
   * @param stacks the layers under its volumes, which may have I/O limits
   */
  public List<WaitDetail> limitsAt(List<WaitDetail> named, List<StorageStack> stacks) {
    Cgroups cgroups = new Cgroups(procDirectory, Path.of("/sys/fs/cgroup"));
    Stream<Cgroups.Limit> io =
        stacks.stream()
            .flatMap(stack -> stack.layers().stream())
            .flatMap(layer -> cgroups.writeLimits(layer.number()).stream());
    Stream<WaitDetail> limits =
        Stream.of(cgroups.cpuLimits().stream(), cgroups.memoryLimits().stream(), io)
            .flatMap(each -> each.map(Cgroups.Limit::detail));
    return Stream.concat(limits, Stream.ofNullable(cgroups.lowCpuWeight()))
        .filter(limit -> named.stream().anyMatch(limit::isAt))
        .map(limit -> limit.with(new LimitOwners(cgroups).of(limit)))
        .toList();
  }

  /** Returns a reader for the memory of the process. */
  public MemoryReader memory() {
    return new MemoryReader(new Cgroups(procDirectory, Path.of("/sys/fs/cgroup")));
  }

  /** Returns the root directory of the process, as a path below /proc. */
  public Path root() {
    return procDirectory.resolve("root");
  }

  /**
   * Returns whether this is a k3s process. Not every k3s process runs an etcd member. Only those
   * that have etcd's database open do.
   */
  public boolean isK3s() {
    return !commandLine().isEmpty() && fileName(commandLine().getFirst()).startsWith("k3s");
  }

  /** Returns whether we have permission to read the environment and files of the process. */
  public boolean isInspectable() {
    return !executable.isEmpty();
  }

  /** Returns the user that the process runs as. */
  public ProcessOwner owner() {
    return owner;
  }

  /**
   * Returns whether this is the node's member and runs as root or as our own user. Such a process
   * gains nothing if etcd-probe opens a file for it.
   */
  public boolean hasOurRights() {
    return ofNode
        && (owner.uid() == 0
            || owner.uid() == ProcessOwner.of(procDirectory.resolveSibling("self")).uid());
  }

  /**
   * Returns whether the process runs in another user namespace, as in rootless Docker. Its user may
   * then control its mounts and network addresses.
   */
  public boolean isRootless() {
    return !shares("user");
  }

  /** Returns the contents of the process's {@code cgroup} file, or an empty string. */
  public String cgroups() {
    return Objects.requireNonNullElse(contents(procDirectory.resolve("cgroup")), "");
  }

  /**
   * Returns whether the member's account may have started this process by itself. Its options and
   * its log then say nothing about root's installation.
   */
  public boolean isStray() {
    return mayBeForged() && unit() == null;
  }

  /**
   * Returns whether only its account or its unit's name makes this the node's member. A backup job
   * can have both, so such a process must listen too.
   */
  public boolean mayBeForged() {
    return ofNode
        && isInspectable()
        && !hasOurRights()
        && systemCgroups().lines().allMatch(group -> Place.of(group).container() == null);
  }

  /** Returns those lines of {@link #cgroups} whose names no ordinary user has chosen. */
  public String systemCgroups() {
    return cgroups()
        .lines()
        .filter(group -> !Place.isDelegated(group))
        .collect(Collectors.joining("\n"));
  }

  /** Returns the IPv4 addresses in the process's network namespace, except loopback addresses. */
  public List<String> addresses() {
    String routes = Objects.requireNonNullElse(contents(procDirectory.resolve("net/fib_trie")), "");
    return LOCAL_ROUTE
        .matcher(routes)
        .results()
        .map(route -> route.group(1))
        .filter(address -> !address.startsWith("127."))
        .distinct()
        .limit(MAX_ADDRESSES)
        .toList();
  }

  /**
   * Translates an absolute path inside the etcd process into a path that etcd-probe can use.
   * Prefers a result that stays valid after etcd exits. So it first tries the unchanged path, and
   * then the path on the host if the file is on a container volume. If neither is the same file, it
   * returns a path below {@link #root()}.
   */
  public Path ourPath(Path path) {
    Path same = ours(path, path);
    if (same != null || isRootless()) {
      return Objects.requireNonNullElse(same, inRoot(path));
    }
    return Mount.translate(
            path,
            ProcFs.mountsOf(procDirectory),
            ProcFs.mountsOf(procDirectory.resolveSibling("self")))
        .stream()
        .flatMap(candidate -> Stream.ofNullable(ours(candidate, path)))
        .findFirst()
        .orElse(inRoot(path));
  }

  /** Returns a path below our root if it leads to the process's file, or else null. */
  private @Nullable Path ours(Path candidate, Path file) {
    Path ours = Path.of(procDirectory.resolve("../..").normalize() + "/" + candidate);
    try {
      return Files.isSameFile(inRoot(file), ours) ? ours : null;
    } catch (IOException notThere) {
      return null;
    }
  }

  /**
   * Returns a directory that etcd-probe may write to, on the same volume as the WAL. Returns null
   * if there is none, or if this is not the node's member. Prefers the data directory, because etcd
   * warns about unknown files in the WAL directory.
   *
   * <p>If the etcd process does not {@linkplain #hasOurRights have our rights}, there are two more
   * conditions. etcd's user must be able to write to the directory, and must not be able to replace
   * it with a link. The matching directory nearest to the WAL is returned.
   */
  public @Nullable Path probeDirectory() {
    Directories opened = openDirectories();
    if (opened == null || !ofNode) {
      return null;
    }
    try {
      Object volume = Files.getAttribute(inRoot(opened.wal), "unix:dev");
      Path best = null;
      for (Path path = opened.wal;
          path.getParent() != null && volume.equals(Files.getAttribute(inRoot(path), "unix:dev"));
          path = path.getParent()) {
        if (hasOurRights() || owner().canWriteSafely(root(), path)) {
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
      return hasOurRights() || owner().canWriteSafely(Path.of("/"), ours) ? ours : inRoot(best);
    } catch (IOException gone) {
      return null;
    }
  }

  /** Returns whether the process shares our network namespace. */
  public boolean inOurNetwork() {
    // Each namespace has its own inode for this file. Unlike ns/net, it needs no permission.
    try {
      return Files.isSameFile(
          procDirectory.resolve("net/dev"), procDirectory.resolveSibling("self/net/dev"));
    } catch (IOException exited) {
      return false;
    }
  }

  private boolean shares(String namespace) {
    String opened = target(procDirectory.resolve("ns/" + namespace));
    return opened.isEmpty()
        || opened.equals(target(procDirectory.resolveSibling("self/ns/" + namespace)));
  }

  private static String target(Path link) {
    try {
      return Files.readSymbolicLink(link).toString();
    } catch (IOException | UnsupportedOperationException endedOrForbidden) {
      return "";
    }
  }

  /**
   * Returns the words of a command line. Any words beyond {@link #MAX_WORDS} are joined into the
   * last element.
   */
  private List<String> readCommandLine() {
    String text = SmallFile.head(procDirectory.resolve("cmdline"), MAX_COMMAND_LINE_BYTES + 1);
    return text == null || text.isEmpty() || text.length() > MAX_COMMAND_LINE_BYTES
        ? List.of()
        : List.of(text.split("\0", MAX_WORDS));
  }

  /** Returns a file's contents, or null if the file is unreadable or too long. */
  private static @Nullable String contents(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return contents(in);
    } catch (IOException endedOrForbidden) {
      return null;
    }
  }

  private static @Nullable String contents(InputStream in) throws IOException {
    byte[] bytes = in.readNBytes(MAX_FILE_BYTES + 1);
    return bytes.length > MAX_FILE_BYTES ? null : new String(bytes, StandardCharsets.UTF_8);
  }
}
