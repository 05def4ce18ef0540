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

  private LoopDisk(Path image, String device) {
    this.image = image;
    this.device = device;
  }

  /** Creates a loop device, or returns null if this machine does not allow it. */
  public static @Nullable LoopDisk create(Path scratch, long bytes)
      throws IOException, InterruptedException {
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
      return null;
    }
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
      run("losetup", "--detach", device);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    Files.deleteIfExists(image);
  }
}
