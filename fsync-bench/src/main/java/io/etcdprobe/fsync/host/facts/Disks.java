package io.etcdprobe.fsync.host.facts;

import io.etcdprobe.core.common.storage.Layer;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the physical disks under a device or a mount, so that partitions and logical volumes on the
 * same disk resolve to that disk. Reads only /proc and /sys. Not thread-safe.
 */
public final class Disks {

  private static final String UPPER = "upperdir=";

  /** Maximum nesting depth for loop devices whose backing files are on other loop devices. */
  private static final int MAX_LOOP_DEPTH = 3;

  private final Path proc;
  private final Path sys;

  /** Cached mounts of this process, or null if they must be read first. */
  private @Nullable List<Mount> own;

  /**
   * Creates an instance that reads from the given file systems.
   *
   * @param proc the path of the proc file system
   * @param sys the path of the sys file system
   */
  public Disks(Path proc, Path sys) {
    this.proc = proc;
    this.sys = sys;
  }

  /**
   * Returns the physical disks under a device.
   *
   * @param device the device's kernel name, such as {@code vda1} or {@code dm-0}
   * @return the kernel names of the disks, or an empty set if there is no such block device
   */
  public Set<String> under(String device) {
    return StackReader.layoutOnly(sys).read(null, device).disks().stream()
        .map(Layer::device)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Returns the disks that receive a mount's writes. Returns an empty set if there are none or they
   * are unknown. For a loop device, the result has the loop device itself and the disks that store
   * its backing file.
   */
  public Set<String> under(Mount mount) {
    return under(mount, MAX_LOOP_DEPTH);
  }

  private Set<String> under(Mount mount, int remainingDepth) {
    String device = device(mount);
    Set<String> disks = new TreeSet<>();
    for (String disk : device == null ? Set.<String>of() : under(device)) {
      disks.add(disk);
      Mount file =
          mountOf(SmallFile.text(sys.resolve("class/block/" + disk + "/loop/backing_file")));
      if (file != null && remainingDepth > 0) {
        disks.addAll(under(file, remainingDepth - 1));
      }
    }
    return disks;
  }

  /** Returns the kernel name of the device that stores a mount, or null if there is none. */
  public @Nullable String device(Mount mount) {
    Mount stored = mount.type().equals("overlay") ? upper(mount) : mount;
    Path device = stored == null ? null : new DeviceFacts(sys).directory(stored);
    return device == null ? null : String.valueOf(device.getFileName());
  }

  /** Clears the cached mounts. Without this call, the mounts are read only once. */
  public void refresh() {
    own = null;
  }

  private @Nullable Mount mountOf(@Nullable String file) {
    if (file == null || !file.startsWith("/")) {
      return null;
    }
    List<Mount> mounts = own;
    if (mounts == null) {
      mounts = new ProcFs(proc).ownMounts();
      own = mounts;
    }
    try {
      return Mount.of(Path.of(file), mounts);
    } catch (InvalidPathException unusable) {
      return null;
    }
  }

  /**
   * Returns the mount that contains the upper directory of an overlay, or null if unknown. All
   * writes to an overlay go to its upper directory.
   */
  private @Nullable Mount upper(Mount overlay) {
    for (String option : overlay.options()) {
      if (option.startsWith(UPPER)) {
        Mount under = mountOf(option.substring(UPPER.length()));
        return under == null || under.type().equals("overlay") ? null : under;
      }
    }
    return null;
  }
}
