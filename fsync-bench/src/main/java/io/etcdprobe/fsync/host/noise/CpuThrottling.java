package io.etcdprobe.fsync.host.noise;

import io.etcdprobe.fsync.host.facts.SmallFile;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the throttled time of our control group. A container that has used up its CPU quota is
 * stopped, and no other one.
 */
final class CpuThrottling {

  private final @Nullable Path stat;

  /**
   * @param proc the proc file system
   * @param groups where the control groups are mounted
   */
  CpuThrottling(Path proc, Path groups) {
    String membership = SmallFile.text(proc.resolve("self/cgroup"));
    stat = membership == null ? null : find(membership, groups);
  }

  private static @Nullable Path find(String membership, Path groups) {
    for (String line : membership.split("\n", -1)) {
      String[] fields = line.split(":", 3);
      if (fields.length < 3) {
        continue;
      }
      boolean second = fields[0].equals("0") && fields[1].isEmpty();
      List<String> controllers = List.of(fields[1].split(",", -1));
      if (!second && !controllers.contains("cpu")) {
        continue;
      }
      Path mount = second ? groups : groups.resolve("cpu");
      // In a container, the path may be that of the host, while the mount is the group's own root.
      for (String path : List.of(fields[2].replaceFirst("^/+", ""), "")) {
        try {
          Path file = mount.resolve(path).resolve("cpu.stat");
          String text = SmallFile.text(file);
          if (text != null && parse(text) >= 0) {
            return file;
          }
        } catch (InvalidPathException notAPath) {
          break;
        }
      }
    }
    return null;
  }

  /** The group's throttled time since its creation, nanoseconds; -1 if unknown. */
  long nanos() {
    String text = stat == null ? null : SmallFile.text(stat);
    return text == null ? -1 : parse(text);
  }

  /**
   * Reads the text of cpu.stat, of either version of control groups; -1 if the figure is missing.
   */
  static long parse(String stat) {
    for (String line : stat.split("\n", -1)) {
      try {
        if (line.startsWith("throttled_usec ")) {
          return Long.parseLong(line.substring("throttled_usec ".length()).trim()) * 1_000;
        }
        if (line.startsWith("throttled_time ")) {
          return Long.parseLong(line.substring("throttled_time ".length()).trim());
        }
      } catch (NumberFormatException malformed) {
        return -1;
      }
    }
    return -1;
  }
}
