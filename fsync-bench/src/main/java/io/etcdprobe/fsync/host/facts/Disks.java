package io.etcdprobe.fsync.host.facts;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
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
    Set<String> disks = new TreeSet<>();
    try {
      collect(sys.resolve("class/block").resolve(device).toRealPath(), disks);
    } catch (IOException | InvalidPathException noDevice) {
      return Set.of();
    }
    return disks;
  }

  /**
   * Returns how many copies of each write a device stores on its disks. RAID 1 and RAID 10 (md(4))
   * store more than one copy.
   *
   * @param device the device's kernel name
   * @return the number of copies. It is 1 if the device is not mirrored or the number is unknown
   */
  public int copies(String device) {
    try {
      return copies(sys.resolve("class/block").resolve(device).toRealPath());
    } catch (IOException | InvalidPathException noDevice) {
      return 1;
    }
  }

  private static int copies(Path device) throws IOException {
    Path whole = Files.exists(device.resolve("partition")) ? device.resolveSibling("") : device;
    String level = SmallFile.text(whole.resolve("md/level"));
    if (level != null && level.equals("raid1")) {
      return (int) Math.max(1, number(whole, "md/raid_disks") - number(whole, "md/degraded"));
    }
    if (level != null && level.equals("raid10")) {
      // RAID 10 has two kinds of copies, called "near" and "far" in md(4). The lowest byte of the
      // layout is the number of near copies. The next byte is the number of far copies.
      long layout = number(whole, "md/layout");
      return (int) Math.max(1, (layout & 0xff) * (layout >> 8 & 0xff));
    }
    int copies = 1;
    if (Files.isDirectory(whole.resolve("slaves"))) {
      try (DirectoryStream<Path> slaves = Files.newDirectoryStream(whole.resolve("slaves"))) {
        for (Path slave : slaves) {
          copies = Math.max(copies, copies(slave.toRealPath()));
        }
      } catch (DirectoryIteratorException unreadable) {
        throw unreadable.getCause();
      }
    }
    return copies;
  }

  private static long number(Path device, String file) {
    Long number = SmallFile.number(device.resolve(file));
    return number == null ? 0 : number;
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

  private void collect(Path device, Set<String> disks) throws IOException {
    Path whole = Files.exists(device.resolve("partition")) ? device.resolveSibling("") : device;
    boolean stacked = false;
    if (Files.isDirectory(whole.resolve("slaves"))) {
      try (DirectoryStream<Path> slaves = Files.newDirectoryStream(whole.resolve("slaves"))) {
        for (Path slave : slaves) {
          stacked = true;
          collect(slave.toRealPath(), disks);
        }
      } catch (DirectoryIteratorException unreadable) {
        throw unreadable.getCause();
      }
    }
    if (!stacked) {
      disks.add(String.valueOf(whole.getFileName()));
    }
  }
}
