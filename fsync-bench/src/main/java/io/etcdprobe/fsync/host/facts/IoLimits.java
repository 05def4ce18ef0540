package io.etcdprobe.fsync.host.facts;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Finds cgroup limits on writes to a device, in cgroup v1 and v2. */
final class IoLimits {

  /** Maximum search depth. Container cgroups are about five levels deep. */
  private static final int DEPTH = 12;

  private IoLimits() {}

  /**
   * Returns the cgroups that have a write limit on a device. The root cgroup is not included.
   *
   * @param groups the cgroup mount point
   * @param device the device's major and minor number, such as {@code 8:0}
   * @return the cgroup names as they appear in /proc/PID/cgroup, or an empty list if none is
   *     visible
   */
  static List<String> of(Path groups, String device) {
    Path first = groups.resolve("blkio");
    Path root = Files.isDirectory(first) ? first : groups;
    try (Stream<Path> tree = Files.walk(root, DEPTH)) {
      return tree.filter(Files::isDirectory)
          .filter(group -> !Cgroups.writeLimits(group, device).isEmpty())
          .map(group -> "/" + root.relativize(group))
          .filter(group -> !group.equals("/"))
          .sorted()
          .toList();
    } catch (IOException | UncheckedIOException unreadable) {
      return List.of();
    }
  }
}
