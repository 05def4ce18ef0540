package io.etcdprobe.fsync.host;

import io.etcdprobe.core.common.storage.TargetFacts;
import io.etcdprobe.core.disk.FileSystemState;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.fsync.host.facts.Mount;
import io.etcdprobe.fsync.host.facts.StackReader;
import io.etcdprobe.fsync.host.facts.TargetInspector;
import io.etcdprobe.fsync.host.noise.HostTotals;
import io.etcdprobe.fsync.posix.FileStatus;
import io.etcdprobe.fsync.posix.PosixDirectory;
import io.etcdprobe.fsync.posix.Volume;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the state of the machine and of the volume that holds a directory. Keeps no file open
 * between reads, so the volume can be unmounted and replaced. Not thread-safe.
 */
public final class HostStateReader {

  /** Number of reads between checks of the mount options and limits, which rarely change. */
  private static final int INSPECT_EVERY = 300;

  private final Path directory;
  private final Path proc;
  private final Path sys;
  private String inspected = "";
  private int readings;
  private @Nullable String device;
  private @Nullable Mount mount;
  private @Nullable FileSystemState fileSystem;

  /**
   * Creates a reader for the volume that holds a directory.
   *
   * @param directory any directory on the volume. Symbolic links are followed
   */
  public HostStateReader(Path directory) {
    this(directory, Path.of("/proc"), Path.of("/sys"));
  }

  HostStateReader(Path directory, Path proc, Path sys) {
    this.directory = directory;
    this.proc = proc;
    this.sys = sys;
  }

  /**
   * Reads the current state of the volume and the machine.
   *
   * @throws IOException if the directory does not exist or its file system does not respond
   */
  public HostReading read() throws IOException {
    Volume volume;
    String number;
    try (PosixDirectory open = PosixDirectory.openFollowing(directory)) {
      volume = open.volume();
      FileStatus status = open.status();
      number = status.deviceNumber();
    }
    if (readings++ % INSPECT_EVERY == 0 || !number.equals(inspected)) {
      inspect();
      inspected = number;
    }
    return HostTotals.read(
        proc,
        sys,
        new HostReading.Volume(
            volume.sizeBytes(),
            volume.freeBytes(),
            volume.inodes() == 0 ? null : volume.freeInodes(),
            volume.readOnly(),
            fileSystem == null ? List.of() : fileSystem.withFree(volume.freeBytes()).warnings(),
            volume.inodes(),
            new StackReader(sys).read(mount)),
        device);
  }

  private void inspect() {
    try {
      TargetInspector inspector = new TargetInspector(proc, sys);
      TargetFacts target = inspector.inspect(directory.toRealPath());
      device = target.device() == null ? null : target.device().name();
      mount = inspector.mountOf(directory);
      fileSystem = inspector.fileSystem(target);
    } catch (IOException unknown) {
      device = null;
      mount = null;
      fileSystem = null;
    }
  }
}
