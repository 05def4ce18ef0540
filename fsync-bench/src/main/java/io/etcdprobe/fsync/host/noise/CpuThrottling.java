package io.etcdprobe.fsync.host.noise;

import io.etcdprobe.fsync.host.facts.Cgroups;
import io.etcdprobe.fsync.host.facts.SmallFile;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads how long our cgroup was throttled. A container that has used up its CPU quota is paused,
 * while other containers keep running.
 */
final class CpuThrottling {

  private final @Nullable Path stat;

  /**
   * Locates the cpu.stat file of our cgroup.
   *
   * @param proc the proc file system
   * @param groups the cgroup mount point
   */
  CpuThrottling(Path proc, Path groups) {
    stat =
        new Cgroups(proc.resolve("self"), groups)
            .lineage("cpu").stream()
                .map(group -> group.resolve("cpu.stat"))
                .filter(file -> parse(Objects.requireNonNullElse(SmallFile.text(file), "")) >= 0)
                .findFirst()
                .orElse(null);
  }

  /** Returns the cgroup's total throttled time in nanoseconds, or -1 if unknown. */
  long nanos() {
    String text = stat == null ? null : SmallFile.text(stat);
    return text == null ? -1 : parse(text);
  }

  /**
   * Parses the throttled time in nanoseconds from cpu.stat (cgroup v1 or v2). Returns -1 if the
   * value is missing.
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
