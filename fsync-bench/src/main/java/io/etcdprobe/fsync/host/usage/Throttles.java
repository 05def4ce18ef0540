package io.etcdprobe.fsync.host.usage;

import io.etcdprobe.core.attribution.host.Place;
import io.etcdprobe.core.attribution.host.Throttle;
import io.etcdprobe.core.common.storage.Layer;
import io.etcdprobe.core.common.storage.StorageStack;
import io.etcdprobe.fsync.host.facts.Cgroups;
import io.etcdprobe.fsync.host.facts.SmallFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds where another process can be limited without harm to etcd.
 *
 * @param cgroups the mount point of the host's cgroups
 */
record Throttles(Path proc, Path cgroups) {

  private static final Set<Layer.Kind> QUEUES =
      Set.of(Layer.Kind.RAID, Layer.Kind.MULTIPATH, Layer.Kind.CRYPT);

  /** The kernel gives the node's own PID namespace a fixed number (PROC_PID_INIT_INO). */
  private static final Path NODE_PIDS = Path.of("pid:[4026531836]");

  /**
   * Returns the place for a limit on a cgroup. Returns null if it is a user's own, or unless we can
   * read all of its processes and the node needs none of them.
   *
   * @param stack the layers under etcd; null if unknown
   */
  @Nullable Throttle of(String group, @Nullable StorageStack stack) {
    if (!group.matches("(/\\w[\\w@.:-]*)+") || Place.isDelegated(group)) {
      return null;
    }
    boolean v2 = Files.exists(cgroups.resolve("cgroup.controllers"));
    Path directory = Path.of(cgroups + (v2 ? "" : "/systemd") + group);
    if (!dispensable(directory) || (!v2 && !completeInV1(group))) {
      return null;
    }
    String unit = Cgroups.unit(group).orElse(null);
    // cgroup v1 does not limit buffered writes.
    boolean io = v2 && (unit != null || Files.exists(directory.resolve("io.max")));
    return new Throttle(
        unit,
        Files.exists(directory.resolve("cpu.max")) ? "/sys/fs/cgroup" + group : null,
        io && stack != null && syncsIndependently(stack) ? shared(stack) : List.of());
  }

  /** A limit also covers the cgroups below, so a cgroup that may have any is left alone. */
  private boolean dispensable(Path group) {
    File[] children = group.toFile().listFiles(File::isDirectory);
    List<String> processes = SmallFile.text(group, "cgroup.procs").lines().toList();
    return children != null
        && children.length == 0
        && !processes.isEmpty()
        && processes.stream().allMatch(this::dispensable);
  }

  /**
   * A process has no name if hidepid hides it, or if it is in another PID namespace, for which
   * cgroup v2 lists 0.
   */
  private boolean dispensable(String pid) {
    String name = SmallFile.text(proc.resolve(pid), "comm");
    return !name.isEmpty()
        && !Throttle.isEssential(name)
        && !pid.equals("1")
        && !pid.equals(Long.toString(ProcessHandle.current().pid()));
  }

  /**
   * cgroup v1 leaves out the processes of other PID namespaces, and has a separate tree for CPU
   * limits.
   */
  private boolean completeInV1(String group) {
    Path cpu = Path.of(cgroups + "/cpu" + group);
    try {
      return Files.readSymbolicLink(proc.resolve("self/ns/pid")).equals(NODE_PIDS)
          && (Files.notExists(cpu) || dispensable(cpu));
    } catch (IOException unknown) {
      return false;
    }
  }

  /**
   * Returns whether etcd's syncs are known not to wait for another cgroup's limited writes. They do
   * wait on btrfs, and on ext4 if a commit of the journal includes other files' data.
   */
  private boolean syncsIndependently(StorageStack stack) {
    if (!"ext4".equals(stack.fileSystem()) || stack.layers().isEmpty()) {
      return "xfs".equals(stack.fileSystem());
    }
    // Unlike mountinfo, this file has the defaults too, which depend on the kernel.
    Path mounted = proc.resolve("fs/ext4").resolve(stack.layers().getFirst().device());
    List<String> options = SmallFile.text(mounted, "options").lines().toList();
    return options.containsAll(List.of("dioread_nolock", "delalloc"))
        && !options.contains("data=journal");
  }

  /**
   * A limit on a path of a multipath device has no effect, and one on a disk of an array covers
   * only a part. dm-crypt has a queue of its own.
   */
  private static List<Layer> shared(StorageStack stack) {
    return stack.layers().stream()
        .filter(each -> each.below().isEmpty() || QUEUES.contains(each.kind()))
        .toList();
  }
}
