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
 * Finds the physical disks under a device or a mount. Partitions and logical volumes of one disk
 * share it. Reads only /proc and /sys. Use from one thread at a time.
 */
public final class Disks {

  private static final String UPPER = "upperdir=";

  /** Loop devices whose files are on loop devices. */
  private static final int DEEPEST = 3;

  private final Path proc;
  private final Path sys;

  /** The mounts that this process sees; null if they are to be read. */
  private @Nullable List<Mount> own;

  /**
   * @param proc the proc file system
   * @param sys the sys file system
   */
  public Disks(Path proc, Path sys) {
    this.proc = proc;
    this.sys = sys;
  }

  /**
   * The disks under a device.
   *
   * @param device its kernel name: {@code vda1}, {@code dm-0}
   * @return their kernel names; empty if there is no such block device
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
   * How often the disks under a device receive each write: a RAID 1 or 10 (md(4)) has copies.
   *
   * @param device its kernel name
   * @return 1 if there are no copies, or if it is unknown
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
      // The copies near each other are in the lowest byte, those far from each other in the next.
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
   * The disks that receive what is written to a mount; empty if it has none or if they are unknown.
   * A loop device is among them, and so are the disks under the file that it stands for.
   */
  public Set<String> under(Mount mount) {
    return under(mount, DEEPEST);
  }

  private Set<String> under(Mount mount, int deepest) {
    Mount stored = mount.type().equals("overlay") ? upper(mount) : mount;
    Path device = stored == null ? null : new DeviceFacts(sys).directory(stored);
    Set<String> disks = new TreeSet<>();
    for (String disk :
        device == null ? Set.<String>of() : under(String.valueOf(device.getFileName()))) {
      disks.add(disk);
      Mount file =
          mountOf(SmallFile.text(sys.resolve("class/block/" + disk + "/loop/backing_file")));
      if (file != null && deepest > 0) {
        disks.addAll(under(file, deepest - 1));
      }
    }
    return disks;
  }

  /** Forgets the mounts that this process sees. Otherwise they are read only once. */
  public void refresh() {
    own = null;
  }

  private @Nullable Mount mountOf(@Nullable String file) {
    if (file == null || !file.startsWith("/")) {
      return null;
    }
    List<Mount> mounts = own;
    if (mounts == null) {
      String text = SmallFile.text(proc.resolve("self/mountinfo"));
      mounts = text == null ? List.of() : Mount.all(text);
      own = mounts;
    }
    try {
      return Mount.of(Path.of(file), mounts);
    } catch (InvalidPathException unusable) {
      return null;
    }
  }

  /** The mount of an overlay's upper directory, which receives the writes; null if unknown. */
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
