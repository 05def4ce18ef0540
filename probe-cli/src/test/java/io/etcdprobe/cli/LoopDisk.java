package io.etcdprobe.cli;

import io.etcdprobe.testing.Programs;
import io.etcdprobe.testing.Require;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A temporary block device for tests, backed by a file through a loop device. */
public final class LoopDisk implements AutoCloseable {

  private final Path image;
  private final String device;
  private @Nullable Path mount;

  private LoopDisk(Path image, String device) {
    this.image = image;
    this.device = device;
  }

  /** Creates a loop device, or skips the test if this machine does not allow it. */
  public static LoopDisk create(Path scratch, long bytes) throws IOException, InterruptedException {
    Require.root();
    Require.programs("losetup");
    Path image = Files.createTempFile(scratch, "disk", ".img");
    try (var file = new java.io.RandomAccessFile(image.toFile(), "rw")) {
      file.setLength(bytes);
    }
    try {
      return new LoopDisk(
          image,
          Programs.run(new ProcessBuilder("losetup", "--find", "--show", image.toString()))
              .strip());
    } catch (IOException unavailable) {
      Require.that(false, "a loop device");
      throw unavailable;
    }
  }

  /**
   * Creates an ext4 file system on the device, and mounts it at a new directory until it is closed.
   */
  public Path mountExt4(Path directory, String options) throws IOException, InterruptedException {
    Require.programs("mkfs.ext4");
    Programs.run(new ProcessBuilder("mkfs.ext4", "-q", device));
    Files.createDirectory(directory);
    Programs.run(new ProcessBuilder("mount", "-o", options, device, directory.toString()));
    mount = directory;
    return directory;
  }

  public String device() {
    return device;
  }

  public static int run(String... command) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(List.of(command))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    return process.waitFor(60, TimeUnit.SECONDS) ? process.exitValue() : -1;
  }

  @Override
  public void close() throws IOException {
    try {
      if (mount != null) {
        run("umount", "--lazy", mount.toString());
      }
      run("losetup", "--detach", device);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    Files.deleteIfExists(image);
  }
}
