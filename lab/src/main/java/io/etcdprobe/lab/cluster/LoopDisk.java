package io.etcdprobe.lab.cluster;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Provides a dedicated disk for one member. The disk is an image file that is attached to a loop
 * device, formatted and mounted.
 */
public final class LoopDisk implements AutoCloseable {

  /** The file systems on which etcd is commonly run. */
  public enum FileSystem {
    EXT4,
    XFS,
    BTRFS
  }

  private static final long MIB = 1 << 20;

  private final Path image;
  private final Path mount;
  private final String loop;
  private final String device;
  private boolean mounted;

  /** Creates the disk as {@code directory/name.img}, mounted at {@code directory/name}. */
  public LoopDisk(Path directory, String name, FileSystem fileSystem, int mib) throws IOException {
    image = directory.resolve(name + ".img");
    mount = Files.createDirectory(directory.resolve(name));
    try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
      file.setLength(mib * MIB);
    }
    loop = Shell.run("losetup", "-f", "--show", image.toString());
    try {
      switch (fileSystem) {
        case EXT4 -> Shell.run("mkfs.ext4", "-q", "-F", "-m", "0", loop);
        case XFS -> Shell.run("mkfs.xfs", "-q", "-f", loop);
        case BTRFS -> Shell.run("mkfs.btrfs", "-q", "-f", loop);
      }
      Shell.run("mount", loop, mount.toString());
      mounted = true;
      device =
          Files.readString(
                  Path.of("/sys/class/block", Path.of(loop).getFileName().toString(), "dev"))
              .strip();
    } catch (IOException failed) {
      close();
      throw failed;
    }
  }

  public Path mount() {
    return mount;
  }

  /** Returns the device number in the form MAJOR:MINOR. */
  public String device() {
    return device;
  }

  /**
   * Fills the disk until only {@code leaveKib} KiB are free, or as close to that as the file system
   * allows.
   */
  public void fill(int leaveKib) throws IOException {
    long free = Files.getFileStore(mount).getUnallocatedSpace() / 1024;
    String filler = filler().toString();
    for (long kib = free - leaveKib; kib > 0; kib -= Math.max(64, kib / 100)) {
      try {
        Shell.run("fallocate", "-l", kib + "KiB", filler);
        break;
      } catch (IOException tooMuch) {
        Files.deleteIfExists(filler());
      }
    }
    // fallocate cannot allocate fragmented or reserved space. Fill that space with normal writes.
    try (RandomAccessFile more = new RandomAccessFile(mount.resolve("filler-2").toFile(), "rw")) {
      byte[] block = new byte[4096];
      while (Files.getFileStore(mount).getUsableSpace() / 1024 > leaveKib) {
        more.write(block);
      }
      more.getFD().sync();
    } catch (IOException full) {
      // The disk is full, which is the goal.
    }
  }

  public void unfill() throws IOException {
    Files.deleteIfExists(filler());
    Files.deleteIfExists(mount.resolve("filler-2"));
  }

  private Path filler() {
    return mount.resolve("filler");
  }

  @Override
  public void close() throws IOException {
    if (mounted) {
      Shell.run("umount", mount.toString());
      mounted = false;
    }
    Shell.run("losetup", "-d", loop);
    Files.deleteIfExists(image);
    Files.deleteIfExists(mount);
  }
}
