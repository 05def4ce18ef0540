package io.etcdprobe.fsync.host.facts;

import io.etcdprobe.core.disk.FileSystemState;
import io.etcdprobe.core.disk.TargetFacts;
import io.etcdprobe.core.disk.TargetFacts.BlockDevice;
import io.etcdprobe.core.disk.TargetWarning;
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
 * Describes the file system and device under a directory. Reads only /proc and /sys, without
 * privileges.
 */
public final class TargetInspector {

  /**
   * Smallest volume for a member: five WAL segments that it keeps (embed/config.go DefaultMaxWALs)
   * and the next one, of 64 MB each. The database comes on top.
   */
  public static final long LEAST_BYTES = 6L * 64 * 1000 * 1000;

  private static final String UNKNOWN = "unknown";

  /** A line of /proc/fs/ext4/DEVICE/fc_info; 0 without the feature. */
  private static final Pattern FAST_COMMITS = Pattern.compile("(?m)^[1-9][0-9]* commits$");

  private final Path proc;
  private final Path sys;

  /** Inspects this system. */
  public TargetInspector() {
    this(Path.of("/proc"), Path.of("/sys"));
  }

  /**
   * @param proc the proc file system
   * @param sys the sys file system
   */
  public TargetInspector(Path proc, Path sys) {
    this.proc = proc;
    this.sys = sys;
  }

  /**
   * Collects the facts.
   *
   * @param realDirectory an existing directory, free of symbolic links
   * @throws IOException if it cannot be examined
   */
  public TargetFacts inspect(Path realDirectory) throws IOException {
    Mount mount = mount(realDirectory);
    if (mount == null) {
      // In a chroot, the mount of its root may not be listed.
      String device = FileStatus.of(realDirectory).deviceNumber();
      mount = new Mount(device, Path.of("/"), UNKNOWN, UNKNOWN, List.of());
    }
    Volume volume = Volume.of(realDirectory);
    return facts(realDirectory, mount, volume.sizeBytes(), volume.freeBytes());
  }

  /**
   * Whether the kernel made a directory's file system read-only after an error; false if unknown.
   */
  public boolean isReadOnlyAfterError(Path directory) {
    try {
      Mount mount = mount(directory.toRealPath());
      return mount != null && mount.isReadOnlyAfterError();
    } catch (IOException gone) {
      return false;
    }
  }

  /** The mount of a directory; null if unknown. */
  @Nullable Mount mount(Path realDirectory) {
    String mounts = SmallFile.text(proc.resolve("self/mountinfo"));
    return mounts == null ? null : Mount.of(realDirectory, mounts);
  }

  TargetFacts facts(Path realDirectory, Mount mount, long totalBytes, long freeBytes) {
    return new TargetFacts(
        realDirectory.toString(),
        mount.type(),
        mount.mountPoint().toString(),
        mount.source(),
        mount.options(),
        totalBytes,
        freeBytes,
        new DeviceFacts(sys).of(mount),
        new Virtualisation(proc, sys, Path.of("/")).detect());
  }

  /**
   * Warnings and notes about a target, whatever its speed. Some appear only after a durable write.
   */
  public List<TargetWarning> warnings(TargetFacts target) {
    List<TargetWarning> warnings = new ArrayList<>(TargetWarnings.of(target));
    warnings.addAll(fileSystem(target).warnings());
    BlockDevice device = target.device();
    if (device != null) {
      warnings.addAll(RaidState.of(sys.resolve("class/block").resolve(device.name())));
      warnings.addAll(ownLimit(device.name()));
    }
    return warnings;
  }

  private List<TargetWarning> ownLimit(String device) {
    Set<String> disks = new TreeSet<>(new Disks(proc, sys).under(device));
    disks.add(device);
    for (String disk : disks) {
      String number = number(disk);
      String limit = number == null ? null : IoLimits.own(proc, sys.resolve("fs/cgroup"), number);
      if (limit != null) {
        return List.of(
            new TargetWarning(
                TargetWarning.IO_LIMIT,
                "etcd-probe's cgroup is limited to "
                    + limit
                    + " per second on "
                    + disk
                    + ". Measure without that limit, unless etcd has it too.",
                false));
      }
    }
    return List.of();
  }

  /** The numbers of a device, {@code 8:0}; null if unknown. */
  private @Nullable String number(String device) {
    return SmallFile.text(sys.resolve("class/block").resolve(device).resolve("dev"));
  }

  /** The present configuration of a target's file system. */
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
        // There may be thousands of groups, and only on btrfs does another group's limit delay us.
        number == null || !target.fileSystem().equals("btrfs")
            ? List.of()
            : IoLimits.of(sys.resolve("fs/cgroup"), number));
  }

  /**
   * The warning about a disk that is too fast to be durable.
   *
   * @param p50Nanos measured median of fdatasync
   */
  public Optional<TargetWarning> notDurable(TargetFacts target, long p50Nanos) {
    return TargetWarnings.notDurable(target, p50Nanos);
  }
}
