package io.etcdprobe.lab.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Finds and removes cgroups in the v1 hierarchies. Each member has one cgroup for each {@link
 * Controller}.
 */
public final class Cgroups {

  public enum Controller {
    BLKIO,
    CPU,
    MEMORY
  }

  private static final long EMPTY_WITHIN_NANOS = TimeUnit.SECONDS.toNanos(15);
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private Cgroups() {}

  /** Returns the mount point of a controller's hierarchy, or empty if it is not mounted. */
  public static Optional<Path> mount(Controller controller) throws IOException {
    String option = controller.name().toLowerCase(Locale.ROOT);
    return Files.readAllLines(Path.of("/proc/self/mounts")).stream()
        .map(line -> line.split(" ", -1))
        .filter(field -> field[2].equals("cgroup"))
        .filter(field -> List.of(field[3].split(",", -1)).contains(option))
        .map(field -> Path.of(field[1]))
        .findFirst();
  }

  /**
   * Kills all processes in a cgroup and in its child cgroups, and then removes these cgroups. Each
   * process is killed by its PID.
   */
  static void remove(Path group) throws IOException {
    if (!Files.isDirectory(group)) {
      return;
    }
    List<Path> groups;
    try (Stream<Path> found = Files.walk(group)) {
      groups = found.filter(Files::isDirectory).sorted(Comparator.reverseOrder()).toList();
    }
    for (Path each : groups) {
      unthrottle(each);
      long deadline = System.nanoTime() + EMPTY_WITHIN_NANOS;
      List<ProcessHandle> left = processes(each);
      while (!left.isEmpty() && deadline - System.nanoTime() > 0) {
        left.forEach(ProcessHandle::destroyForcibly);
        LockSupport.parkNanos(POLL_NANOS);
        left = processes(each);
      }
      Files.deleteIfExists(each);
    }
  }

  /**
   * Removes the write limits that simulate a disk hang, because a process cannot exit while it
   * waits for disk I/O.
   */
  private static void unthrottle(Path group) throws IOException {
    Path limits = group.resolve("blkio.throttle.write_bps_device");
    if (Files.exists(limits)) {
      for (String limit : Files.readAllLines(limits)) {
        Files.writeString(limits, limit.substring(0, limit.indexOf(' ')) + " 0");
      }
    }
  }

  private static List<ProcessHandle> processes(Path group) throws IOException {
    List<ProcessHandle> found = new ArrayList<>();
    for (String line : Files.readAllLines(group.resolve("cgroup.procs"))) {
      ProcessHandle.of(Long.parseLong(line.strip())).ifPresent(found::add);
    }
    return found;
  }
}
