package io.etcdprobe.lab.cluster;

import io.etcdprobe.lab.process.Cleanup;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Manages the temporary directory of a lab run, and cleans up after runs that were killed.
 *
 * <p>All resources of a run can be found from its directory. The run's cgroups have the same name
 * as the directory. Its mount points and loop device files are inside the directory.
 *
 * <p>A run locks a file in its directory. If that file is not locked, the run no longer exists.
 */
public final class Scratch implements AutoCloseable {

  private static final String PREFIX = "etcd-probe-lab-";

  private final Path directory;
  private final FileChannel lock;

  public Scratch(Path parent) throws IOException {
    directory = Files.createTempDirectory(parent, PREFIX);
    lock =
        FileChannel.open(
            directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (lock.tryLock() == null) {
      throw new IOException(directory + " is locked by another run");
    }
  }

  public Path directory() {
    return directory;
  }

  /** Returns the name of the directory, which is also the name of the run's cgroups. */
  public String name() {
    return directory.getFileName().toString();
  }

  /**
   * Removes the resources of earlier runs that were killed. Returns the directories that were
   * removed.
   */
  public static List<String> removeLeftovers(Path parent) throws IOException {
    List<Path> candidates;
    try (Stream<Path> found = Files.list(parent)) {
      candidates = found.filter(path -> path.getFileName().toString().startsWith(PREFIX)).toList();
    }
    List<String> removed = new ArrayList<>();
    for (Path candidate : candidates) {
      if (Files.isDirectory(candidate) && abandoned(candidate)) {
        wipe(candidate);
        removed.add(candidate.toString());
      }
    }
    return removed;
  }

  private static boolean abandoned(Path candidate) {
    Path file = candidate.resolve("lock");
    if (!Files.exists(file)) {
      return false;
    }
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
        @Nullable FileLock held = channel.tryLock()) {
      return held != null;
    } catch (IOException | java.nio.channels.OverlappingFileLockException inUse) {
      return false;
    }
  }

  private static void wipe(Path directory) throws IOException {
    for (Cgroups.Controller controller : Cgroups.Controller.values()) {
      Optional<Path> root = Cgroups.mount(controller);
      if (root.isPresent()) {
        Cgroups.remove(root.get().resolve(directory.getFileName()));
      }
    }
    List<String> mounts =
        new ArrayList<>(
            Files.readAllLines(Path.of("/proc/self/mounts")).stream()
                .map(line -> line.split(" ", -1)[1])
                .filter(point -> Path.of(point).startsWith(directory))
                .toList());
    Collections.reverse(mounts);
    for (String mount : mounts) {
      Shell.tryRun("fsfreeze", "--unfreeze", mount);
      Shell.tryRun("umount", mount);
    }
    try (Stream<Path> files = Files.list(directory)) {
      for (Path image : files.filter(file -> file.toString().endsWith(".img")).toList()) {
        for (String line : Shell.run("losetup", "-j", image.toString()).lines().toList()) {
          Shell.tryRun("losetup", "-d", line.substring(0, line.indexOf(':')));
        }
      }
    }
    Cleanup.removeTree(directory);
  }

  @Override
  public void close() throws IOException {
    lock.close();
    wipe(directory);
  }
}
