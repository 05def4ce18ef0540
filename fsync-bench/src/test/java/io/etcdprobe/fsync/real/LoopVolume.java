package io.etcdprobe.fsync.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.testing.Programs;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A temporary file system on a loop device, usually ext4, that tests can fill, freeze and corrupt.
 */
public final class LoopVolume implements AutoCloseable {

  private final Path image;
  private final String device;
  private final Path mountPoint;
  private boolean capped;

  private LoopVolume(Path image, String device, Path mountPoint) {
    this.image = image;
    this.device = device;
    this.mountPoint = mountPoint;
  }

  /**
   * Creates and mounts an ext4 volume, or returns null if this machine does not allow it.
   *
   * @param scratch the directory for the sparse image file
   * @param options the mount options
   */
  public static @Nullable LoopVolume create(Path scratch, long bytes, String options)
      throws IOException, InterruptedException {
    return create(scratch, bytes, options, "mkfs.ext4", "-q", "-F", "-b", "4096");
  }

  /** Creates and mounts a btrfs volume, or returns null if this machine does not allow it. */
  public static @Nullable LoopVolume createBtrfs(Path scratch, long bytes)
      throws IOException, InterruptedException {
    return create(scratch, bytes, "defaults", "mkfs.btrfs", "-q", "-m", "dup");
  }

  private static @Nullable LoopVolume create(
      Path scratch, long bytes, String options, String... mkfsCommand)
      throws IOException, InterruptedException {
    Path image = scratch.resolve("disk.img");
    try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
      file.setLength(bytes);
    }
    List<String> output = new ArrayList<>();
    List<String> make = new ArrayList<>(List.of(mkfsCommand));
    make.add(image.toString());
    if (run(output, make.toArray(String[]::new)) != 0
        || run(output, "losetup", "--find", "--show", image.toString()) != 0) {
      return null;
    }
    String device = output.getLast();
    Path mountPoint = Files.createDirectory(scratch.resolve("volume"));
    LoopVolume volume = new LoopVolume(image, device, mountPoint);
    if (run(output, "mount", "-o", options, device, mountPoint.toString()) != 0) {
      volume.close();
      return null;
    }
    return volume;
  }

  /** Mounts a tmpfs on a directory and returns whether the mount succeeded. */
  public static boolean mountTmpfs(Path on, long bytes) throws IOException, InterruptedException {
    return run(
            new ArrayList<>(),
            "mount",
            "-t",
            "tmpfs",
            "-o",
            "size=" + bytes,
            "tmpfs",
            on.toString())
        == 0;
  }

  /** Lazily unmounts the file system at the given path. */
  public static void unmount(Path from) throws IOException, InterruptedException {
    run(new ArrayList<>(), "umount", "--lazy", from.toString());
  }

  /** Returns the mount point. */
  public Path path() {
    return mountPoint;
  }

  /** Returns the name of the loop device, without {@code /dev/}. */
  public String name() {
    return device.substring("/dev/".length());
  }

  /** Remounts the volume with the given options. */
  public void remount(String options) throws IOException, InterruptedException {
    assertThat(run(new ArrayList<>(), "mount", "-o", "remount," + options, mountPoint.toString()))
        .isZero();
  }

  /** Freezes the file system, so that all writes block until {@link #thaw} is called. */
  public void freeze() throws IOException, InterruptedException {
    assertThat(run(new ArrayList<>(), "fsfreeze", "--freeze", mountPoint.toString())).isZero();
  }

  /** Unfreezes the file system, so that blocked writes continue. */
  public void thaw() throws IOException, InterruptedException {
    run(new ArrayList<>(), "fsfreeze", "--unfreeze", mountPoint.toString());
  }

  /**
   * Limits the write IOPS of this process, as a cloud disk does. A value of 0 removes the limit.
   *
   * @return whether the limit could be set, which requires root and the cgroup v1 blkio controller
   */
  public boolean capWrites(int perSecond) throws IOException {
    Path hierarchy = Path.of("/sys/fs/cgroup/blkio");
    String group =
        Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
            .filter(line -> line.contains(":blkio:"))
            .map(line -> line.substring(line.indexOf(":/") + 2))
            .findFirst()
            .orElse("");
    Path cap = hierarchy.resolve(group).resolve("blkio.throttle.write_iops_device");
    if (!Files.isWritable(cap)) {
      return false;
    }
    String number = Files.readString(Path.of("/sys/class/block", name(), "dev")).strip();
    Files.writeString(cap, number + " " + perSecond);
    capped = perSecond > 0;
    return true;
  }

  private static int run(List<String> output, String... command)
      throws IOException, InterruptedException {
    try {
      output.addAll(
          Programs.run(new ProcessBuilder(command), Duration.ofMinutes(1)).lines().toList());
      return 0;
    } catch (IOException failed) {
      output.add(failed.getMessage());
      return -1;
    }
  }

  @Override
  public void close() throws IOException {
    if (capped) {
      capWrites(0);
    }
    try {
      thaw();
      run(new ArrayList<>(), "umount", "--lazy", mountPoint.toString());
      run(new ArrayList<>(), "losetup", "--detach", device);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    Files.deleteIfExists(mountPoint);
    Files.deleteIfExists(image);
  }
}
