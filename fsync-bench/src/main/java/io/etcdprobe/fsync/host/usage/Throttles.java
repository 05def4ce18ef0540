package io.etcdprobe.fsync.host.usage;

import io.etcdprobe.core.attribution.host.Place;
import io.etcdprobe.core.attribution.host.Throttle;
import io.etcdprobe.core.common.storage.Layer;
import io.etcdprobe.core.common.storage.StorageStack;
import io.etcdprobe.fsync.host.facts.Cgroups;
import io.etcdprobe.fsync.host.facts.SmallFile;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds where another process can be limited without harm to etcd.
 *
 * @param cgroups the mount point of the host's cgroups
 */
record Throttles(Path proc, Path cgroups) {

  private static final Set<Layer.Kind> QUEUES =
      Set.of(Layer.Kind.RAID, Layer.Kind.MULTIPATH, Layer.Kind.CRYPT);

  /** Matches the names of the processes that a limit must not hit. */
  private static final Pattern NEEDED =
      Pattern.compile("etcd|k3s.*|k0s|rke2|kube.*|containerd|crio|dockerd");

  /**
   * Returns the place for a limit on a cgroup, or null if it is gone, is a user's own, has cgroups
   * below it, or has the control plane or this program in it.
   *
   * @param stack the layers under etcd; null if unknown
   */
  @Nullable Throttle of(String group, @Nullable StorageStack stack) {
    if (!group.matches("(/\\w[\\w@.:-]*)+") || Place.isDelegated(group)) {
      return null;
    }
    boolean v2 = Files.exists(cgroups.resolve("cgroup.controllers"));
    Path directory = Path.of(cgroups + (v2 ? "" : "/systemd") + group);
    List<String> processes = SmallFile.text(directory, "cgroup.procs").lines().toList();
    if (processes.isEmpty()
        || Stream.ofNullable(directory.toFile().listFiles())
            .flatMap(Stream::of)
            .anyMatch(File::isDirectory)
        || processes.stream().anyMatch(this::needed)) {
      return null;
    }
    String unit = Cgroups.unit(group).orElse(null);
    // cgroup v1 does not limit buffered writes. On btrfs, a limited sync holds up all others.
    boolean io = v2 && (unit != null || Files.exists(directory.resolve("io.max")));
    return new Throttle(
        unit,
        Files.exists(directory.resolve("cpu.max")) ? "/sys/fs/cgroup" + group : null,
        io && stack != null && stack.fileSystem() != null && !stack.fileSystem().equals("btrfs")
            ? shared(stack)
            : List.of());
  }

  private boolean needed(String pid) {
    return pid.equals("1")
        || pid.equals(Long.toString(ProcessHandle.current().pid()))
        || NEEDED.matcher(SmallFile.text(proc.resolve(pid), "comm")).matches();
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
