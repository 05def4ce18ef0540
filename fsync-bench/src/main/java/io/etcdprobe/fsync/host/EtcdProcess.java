package io.etcdprobe.fsync.host;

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

  static List<EtcdProcess> all(Path proc) {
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
    return program.equals("etcd") || program.startsWith("k3s");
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
    boolean embeds = fileName(commandLine.getFirst()).startsWith("k3s");
    String directory = embeds ? dataDirectory() : null;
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

  /** The directory of the open database, as the process sees it. */
  private @Nullable String dataDirectory() {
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
   * The text of a file, resolved as the process would: in its container, relative to its working
   * directory. Null if it cannot be read.
   */
  public @Nullable String text(String file) {
    try {
      Path path = Path.of(file);
      Path resolved =
          path.isAbsolute()
              ? folder.resolve("root").resolve(path.toString().substring(1))
              : folder.resolve("cwd").resolve(path);
      return Files.isRegularFile(resolved) ? contents(resolved) : null;
    } catch (InvalidPathException impossible) {
      return null;
    }
  }

  /** Whether it is in the same network namespace as this process; true if unknown. */
  public boolean inOurNetwork() {
    String its = target(folder.resolve("ns/net"));
    return its.isEmpty() || its.equals(target(folder.resolveSibling("self/ns/net")));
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
      byte[] bytes = in.readNBytes(LONGEST_BYTES + 1);
      return bytes.length > LONGEST_BYTES ? null : new String(bytes, StandardCharsets.UTF_8);
    } catch (IOException endedOrForbidden) {
      return null;
    }
  }
}
