package io.etcdprobe.fsync.host.facts;

import io.etcdprobe.core.common.storage.StorageStack;
import io.etcdprobe.core.common.storage.TargetFacts;
import io.etcdprobe.core.common.storage.TargetFacts.BlockDevice;
import io.etcdprobe.core.common.storage.TargetWarning;
import io.etcdprobe.core.common.text.Step;
import io.etcdprobe.core.disk.FileSystemState;
import io.etcdprobe.core.disk.StackWarnings;
import io.etcdprobe.fsync.posix.FileStatus;
import io.etcdprobe.fsync.posix.Volume;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Describes the file system and device that hold a directory. Reads only /proc and /sys, and needs
 * no privileges.
 */
public final class TargetInspector {

  /**
   * Minimum volume size for an etcd member, which is six WAL segments of 64 MB. etcd keeps five
   * segments (embed/config.go DefaultMaxWALs) and prepares the next one. The database needs
   * additional space.
   */
  public static final long MIN_VOLUME_BYTES = 6L * 64 * 1000 * 1000;

  private static final String UNKNOWN = "unknown";

  /**
   * Matches a nonzero commit count in /proc/fs/ext4/DEVICE/fc_info. The count is 0 if fast commits
   * are disabled.
   */
  private static final Pattern FAST_COMMITS = Pattern.compile("(?m)^[1-9][0-9]* commits$");

  private final Path proc;
  private final Path sys;

  /** Creates an inspector that reads this machine's /proc and /sys. */
  public TargetInspector() {
    this(Path.of("/proc"), Path.of("/sys"));
  }

  /**
   * Creates an inspector that reads from the given file systems.
   *
   * @param proc the path of the proc file system
   * @param sys the path of the sys file system
   */
  public TargetInspector(Path proc, Path sys) {
    this.proc = proc;
    this.sys = sys;
  }

  /**
   * Returns the properties of a directory's file system and device.
   *
   * @param realDirectory an existing directory whose path has no symbolic links
   * @throws IOException if the directory cannot be examined
   */
  public TargetFacts inspect(Path realDirectory) throws IOException {
    Mount mount = mount(realDirectory);
    if (mount == null) {
      // In a chroot, mountinfo may not list the mount that holds the root directory.
      String device = FileStatus.of(realDirectory).deviceNumber();
      mount = new Mount(device, Path.of("/"), UNKNOWN, UNKNOWN, List.of());
    }
    Volume volume = Volume.of(realDirectory);
    return facts(realDirectory, mount, volume.sizeBytes(), volume.freeBytes());
  }

  /**
   * Returns whether the kernel made a directory's file system read-only after an error. Returns
   * false if the state is unknown.
   */
  public boolean isReadOnlyAfterError(Path directory) {
    try {
      Mount mount = mount(directory.toRealPath());
      return mount != null && mount.isReadOnlyAfterError();
    } catch (IOException gone) {
      return false;
    }
  }

  /** Returns the mount that contains a directory, or null if unknown. */
  @Nullable Mount mount(Path realDirectory) {
    return Mount.of(realDirectory, new ProcFs(proc).ownMounts());
  }

  TargetFacts facts(Path realDirectory, Mount mount, long totalBytes, long freeBytes) {
    StorageStack stack = new StackReader(sys).read(mount);
    Virtualization virtualization = new Virtualization(proc, sys, Path.of("/"));
    return new TargetFacts(
        realDirectory.toString(),
        mount.type(),
        mount.mountPoint().toString(),
        mount.source(),
        mount.options(),
        totalBytes,
        stack == null ? freeBytes : stack.freeBytes(freeBytes),
        new DeviceFacts(sys).of(mount),
        virtualization.machine(),
        virtualization.container(),
        stack);
  }

  /**
   * Returns warnings and notes about a directory's file system and device. None of them depend on
   * the measured speed. Some appear only after data has been synced to that file system.
   */
  public List<TargetWarning> warnings(TargetFacts target) {
    List<TargetWarning> warnings = new ArrayList<>(TargetWarnings.of(target));
    if (target.stack() != null) {
      warnings.addAll(StackWarnings.of(target.stack()));
    }
    warnings.addAll(fileSystem(target).warnings());
    BlockDevice device = target.device();
    if (device != null) {
      warnings.addAll(ownLimit(device.name()));
    }
    return warnings;
  }

  /**
   * Returns the warnings for the directory of a running member, which may be in a container. There
   * are none if its file system is not mounted here too.
   */
  public List<TargetWarning> warnings(Path directory, Volume volume) throws IOException {
    Mount mount = mountOf(directory);
    return mount == null
        ? List.of()
        : warnings(facts(directory, mount, volume.sizeBytes(), volume.freeBytes()));
  }

  /** Returns our mount of the file system of a directory, which may be in a container, or null. */
  public @Nullable Mount mountOf(Path directory) throws IOException {
    String number = FileStatus.of(directory).deviceNumber();
    Mount mount =
        new ProcFs(proc)
            .ownMounts().stream()
                .filter(each -> each.deviceNumber().equals(number))
                .findFirst()
                .orElse(null);
    // A subvolume of btrfs has a number that no mount has.
    return mount == null && !directory.startsWith(proc) ? mount(directory.toRealPath()) : mount;
  }

  private List<TargetWarning> ownLimit(String device) {
    Set<String> disks = new TreeSet<>(new Disks(proc, sys).under(device));
    disks.add(device);
    for (String disk : disks) {
      String number = number(disk);
      List<Cgroups.Limit> limits =
          number == null
              ? List.of()
              : new Cgroups(proc.resolve("self"), sys.resolve("fs/cgroup")).writeLimits(number);
      if (!limits.isEmpty()) {
        String limit = limits.getFirst().detail().limit();
        return List.of(
            new TargetWarning(
                TargetWarning.IO_LIMIT,
                "etcd-probe's cgroup is limited to " + limit + " on " + disk,
                false,
                Step.of("Measure without that limit, unless etcd has it too.")));
      }
    }
    return List.of();
  }

  /** Returns a device's major and minor number, such as {@code 8:0}, or null if unknown. */
  private @Nullable String number(String device) {
    return SmallFile.text(sys.resolve("class/block").resolve(device).resolve("dev"));
  }

  /** Returns the current configuration of the measured file system. */
  public FileSystemState fileSystem(TargetFacts target) {
    BlockDevice device = target.device();
    String name = device == null ? "" : device.name();
    String mounted = device == null || device.partition() == null ? name : device.partition();
    String commits = SmallFile.text(proc.resolve("fs/ext4").resolve(mounted).resolve("fc_info"));
    String number = number(name);
    return new FileSystemState(
        target.fileSystem(),
        target.mountOptions(),
        target.freeBytes(),
        commits != null && FAST_COMMITS.matcher(commits).find(),
        // On btrfs, an I/O limit on another cgroup can delay our writes. Search for such limits
        // only on btrfs, because the search is slow with thousands of cgroups.
        number == null || !target.fileSystem().equals("btrfs")
            ? List.of()
            : IoLimits.of(sys.resolve("fs/cgroup"), number));
  }

  /**
   * Returns a warning if fdatasync is so fast that the data cannot have reached durable storage.
   *
   * @param p50Nanos the measured median fdatasync latency
   */
  public Optional<TargetWarning> notDurable(TargetFacts target, long p50Nanos) {
    return TargetWarnings.notDurable(target, p50Nanos);
  }
}
