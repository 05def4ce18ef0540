package io.etcdprobe.fsync.host;

import io.etcdprobe.core.common.storage.TargetWarning;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.sidecar.MemberVolumes;
import io.etcdprobe.core.watch.sidecar.MemberVolumes.Storage;
import io.etcdprobe.fsync.host.EtcdProcess.Directories;
import io.etcdprobe.fsync.host.facts.Mount;
import io.etcdprobe.fsync.host.facts.StackReader;
import io.etcdprobe.fsync.host.facts.TargetInspector;
import io.etcdprobe.fsync.host.noise.HostTotals;
import io.etcdprobe.fsync.posix.FileStatus;
import io.etcdprobe.fsync.posix.Volume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the state of the volumes that hold a member's database and WAL. Opens no files on them, so
 * the directories need not be readable. May block if a file system hangs. Not thread-safe.
 */
public final class MemberVolumeReader {

  private static final Path PROC = Path.of("/proc");
  private static final Path SYS = Path.of("/sys");

  /** Mount options are read again after this many readings. */
  private static final int INSPECT_EVERY = 60;

  private final Directories directories;
  private final @Nullable Path probed;

  /** Maps the device number of a file system to the name of its block device. */
  private final Map<String, Optional<String>> devices = new HashMap<>();

  private final Map<String, List<TargetWarning>> warnings = new HashMap<>();
  private final Map<String, Optional<String>> types = new HashMap<>();
  private long readings;

  /**
   * Creates a reader for a member's directories.
   *
   * @param probed the directory that etcd-probe writes its test data to, or null if there is none
   */
  public MemberVolumeReader(Directories directories, @Nullable Path probed) {
    this.directories = directories;
    this.probed = probed;
  }

  /**
   * Reads the current state of the volumes.
   *
   * @throws IOException if a directory no longer exists, or its file system reports no size
   */
  public MemberVolumes read() throws IOException {
    String data = number(directories.data());
    String wal = number(directories.wal());
    String probe = probed == null ? "" : number(probed);
    if (readings++ % INSPECT_EVERY == 0) {
      warnings.clear();
      types.clear();
    }
    devices.keySet().retainAll(List.of(data, wal));
    return new MemberVolumes(
        storage(directories.data(), data, probe),
        wal.equals(data) ? null : storage(directories.wal(), wal, probe));
  }

  private List<TargetWarning> warnings(Path directory, String number, Volume volume)
      throws IOException {
    List<TargetWarning> known = warnings.get(number);
    if (known == null) {
      known = new TargetInspector(PROC, SYS).warnings(directory, volume);
      warnings.put(number, known);
    }
    return known;
  }

  private static String number(Path directory) throws IOException {
    return FileStatus.of(directory).deviceNumber();
  }

  private Storage storage(Path directory, String number, String probe) throws IOException {
    Volume volume = Volume.of(directory);
    if (!volume.isKnown()) {
      throw new IOException("the file system of " + directory + " reports no size");
    }
    Optional<String> device = devices.computeIfAbsent(number, _ -> device(directory, number));
    Optional<String> type = types.computeIfAbsent(number, _ -> type(directory));
    return new Storage(
        new HostReading.Volume(
            volume.sizeBytes(),
            volume.freeBytes(),
            volume.inodes() == 0 ? null : volume.freeInodes(),
            directories.membersMounts()
                ? volume.readOnly()
                : probed != null && number.equals(probe) && Volume.of(probed).readOnly(),
            warnings(directory, number, volume),
            volume.inodes(),
            device.map(name -> StackReader.SYSTEM.read(type.orElse(null), name)).orElse(null)),
        device.map(name -> HostTotals.device(SYS, name)).orElse(null),
        number.equals(probe));
  }

  private static Optional<String> device(Path directory, String number) {
    try {
      Path block = SYS.resolve("dev/block").resolve(number);
      if (Files.exists(block)) {
        return Optional.of(String.valueOf(block.toRealPath().getFileName()));
      }
      // btrfs uses its own device numbers, so look up the real device in our mount table. This does
      // not work for a directory in a container.
      Path real = directory.toRealPath();
      return Files.isSameFile(real, directory)
          ? Optional.ofNullable(new TargetInspector(PROC, SYS).inspect(real).device())
              .map(device -> device.name())
          : Optional.empty();
    } catch (IOException unknown) {
      return Optional.empty();
    }
  }

  private static Optional<String> type(Path directory) {
    try {
      return Optional.ofNullable(new TargetInspector(PROC, SYS).mountOf(directory))
          .map(Mount::type);
    } catch (IOException unknown) {
      return Optional.empty();
    }
  }
}
