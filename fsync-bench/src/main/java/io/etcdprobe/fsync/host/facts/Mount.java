package io.etcdprobe.fsync.host.facts;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One line of /proc/self/mountinfo (proc(5)).
 *
 * @param deviceNumber {@code major:minor}, or 0:N for a file system without its own device
 * @param root the directory of the file system that is mounted
 * @param mountPoint the directory where the file system is mounted
 * @param type the file system type
 * @param source the device or network export
 * @param options the mount options and the superblock options, without duplicates
 */
public record Mount(
    String deviceNumber,
    Path root,
    Path mountPoint,
    String type,
    String source,
    List<String> options) {

  /** Creates the mount of a whole file system. */
  public Mount(
      String deviceNumber, Path mountPoint, String type, String source, List<String> options) {
    this(deviceNumber, Path.of("/"), mountPoint, type, source, options);
  }

  /** Parses a mountinfo line, or returns empty if the line is malformed. */
  public static Optional<Mount> parse(String line) {
    String[] halves = line.split(" - ", 2);
    if (halves.length != 2) {
      return Optional.empty();
    }
    String[] before = halves[0].split(" ", -1);
    String[] after = halves[1].split(" ", -1);
    if (before.length < 6 || after.length < 2 || !before[2].matches("[0-9]+:[0-9]+")) {
      return Optional.empty();
    }
    Set<String> options = new LinkedHashSet<>(List.of(before[5].split(",", -1)));
    if (after.length > 2) {
      options.addAll(List.of(after[2].split(",", -1)));
    }
    options.remove("");
    try {
      return Optional.of(
          new Mount(
              before[2],
              Path.of(unescape(before[3])),
              Path.of(unescape(before[4])),
              unescape(after[0]),
              unescape(after[1]),
              options.stream().map(Mount::unescape).toList()));
    } catch (InvalidPathException unusable) {
      return Optional.empty();
    }
  }

  /**
   * Returns whether the kernel made the file system read-only, as it does after an error. The
   * option list then has "rw" (from the mount) before "ro" (from the file system), or it has
   * "emergency_ro".
   */
  boolean isReadOnlyAfterError() {
    int writable = options.indexOf("rw");
    return options.contains("emergency_ro") || (writable >= 0 && writable < options.indexOf("ro"));
  }

  /**
   * Returns the mount that contains a path. If several mounts match, returns the one with the
   * longest mount point. If several have that same mount point, returns the last one.
   */
  public static @Nullable Mount of(Path path, List<Mount> mounts) {
    Mount best = null;
    for (Mount mount : mounts) {
      if (path.startsWith(mount.mountPoint)
          && (best == null || mount.mountPoint.getNameCount() >= best.mountPoint.getNameCount())) {
        best = mount;
      }
    }
    return best;
  }

  /**
   * Returns the paths where we may find a file of another mount namespace. Another mount can hide
   * the file at any of them, so the caller must check that a path leads to the same file.
   *
   * @param path an absolute path in the other namespace
   */
  public static List<Path> translate(Path path, List<Mount> theirs, List<Mount> ours) {
    List<Path> paths = new ArrayList<>();
    for (Mount their : theirs) {
      if (their.root.isAbsolute() && path.startsWith(their.mountPoint)) {
        Path inside = their.root.resolve(their.mountPoint.relativize(path));
        ours.stream()
            .filter(
                our -> our.deviceNumber.equals(their.deviceNumber) && inside.startsWith(our.root))
            .forEach(our -> paths.add(our.mountPoint.resolve(our.root.relativize(inside))));
      }
    }
    return paths;
  }

  /** Parses all mounts in a mountinfo text, skipping malformed lines. */
  static List<Mount> all(String mountinfo) {
    return Stream.of(mountinfo.split("\n", -1)).flatMap(line -> parse(line).stream()).toList();
  }

  /**
   * Decodes the octal escapes, such as {@code \040}, that mountinfo uses for whitespace and
   * backslashes.
   */
  static String unescape(String text) {
    if (text.indexOf('\\') < 0) {
      return text;
    }
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    ByteArrayOutputStream out = new ByteArrayOutputStream(bytes.length);
    for (int i = 0; i < bytes.length; i++) {
      if (bytes[i] == '\\' && i + 3 < bytes.length && octal(bytes, i + 1)) {
        out.write((bytes[i + 1] - '0') << 6 | (bytes[i + 2] - '0') << 3 | (bytes[i + 3] - '0'));
        i += 3;
      } else {
        out.write(bytes[i]);
      }
    }
    return out.toString(StandardCharsets.UTF_8);
  }

  private static boolean octal(byte[] bytes, int from) {
    for (int i = from; i < from + 3; i++) {
      if (bytes[i] < '0' || bytes[i] > '7') {
        return false;
      }
    }
    return bytes[from] <= '3';
  }
}
