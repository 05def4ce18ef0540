package io.etcdprobe.fsync.host.usage;

import io.etcdprobe.core.attribution.host.Amounts;
import io.etcdprobe.core.watch.sidecar.HostReading;
import io.etcdprobe.core.watch.sidecar.HostReading.Device;
import io.etcdprobe.fsync.posix.Posix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Builds fake directory trees for /proc, /sys, the cgroups and /var/log, with two disks named vda
 * and vdb.
 */
final class RecordedMachine {

  static final String CONTAINER =
      "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef";

  static final String POD = "11111111-2222-3333-4444-555555555555";

  private static final String MOUNTS =
      """
      31 1 254:0 / / rw - ext4 /dev/vda rw
      32 31 254:16 / /backup rw - ext4 /dev/vdb rw
      """;

  final Path proc;
  final Path sys;
  final Path groups;
  final Path logs;
  private String device = "vda";
  private long written;
  private long read;
  private long discarded;
  private long busyNanos;

  RecordedMachine(Path root) throws IOException {
    proc = Files.createDirectories(root.resolve("proc"));
    sys = Files.createDirectories(root.resolve("sys"));
    groups = Files.createDirectories(root.resolve("cgroup"));
    logs = Files.createDirectories(root.resolve("log"));
    disk("vda", "254:0");
    disk("vdb", "254:16");
    write(proc.resolve("self/mountinfo"), MOUNTS);
    write(proc.resolve("uptime"), "10000.00 1.00\n");
    process(2, "kthreadd", 0, 0x0020_0000L, Amounts.NONE);
  }

  private void disk(String name, String number) throws IOException {
    Path device = Files.createDirectories(sys.resolve("devices").resolve(name));
    write(device.resolve("dev"), number + "\n");
    Files.createDirectories(device.resolve("device"));
    for (Path link :
        List.of(sys.resolve("dev/block/" + number), sys.resolve("class/block/" + name))) {
      Files.createDirectories(link.resolveSibling(""));
      Files.createSymbolicLink(link, device);
    }
  }

  /** Puts etcd's data on a RAID 1 of both disks. */
  void mirror() throws IOException {
    device = "md0";
    disk(device, "9:0");
    Path array = sys.resolve("devices/md0");
    write(array.resolve("md/level"), "raid1\n");
    write(array.resolve("md/raid_disks"), "2\n");
    write(array.resolve("md/degraded"), "0\n");
    Files.createDirectories(array.resolve("slaves"));
    for (String disk : List.of("vda", "vdb")) {
      Files.createSymbolicLink(
          array.resolve("slaves").resolve(disk), sys.resolve("devices/" + disk));
    }
  }

  static void write(Path file, String text) throws IOException {
    // For a directory that exists, createDirectories throws and catches an exception, which is
    // slow.
    if (!Files.isDirectory(file.resolveSibling(""))) {
      Files.createDirectories(file.resolveSibling(""));
    }
    Files.writeString(file, text);
  }

  /**
   * Creates or updates a fake process. {@code written} is the total number of bytes that it wrote,
   * and {@code ticks} is its total CPU time in ticks of 10ms. Its start time is always 1000s after
   * boot.
   */
  void process(int pid, String name, int parent, long written, long ticks) throws IOException {
    process(pid, name, parent, 0, new Amounts(written, 0, 10_000_000 * ticks, 1 << 20));
  }

  /** Creates or updates a process with the given total resource usage. */
  void process(int pid, String name, int parent, Amounts used) throws IOException {
    process(pid, name, parent, 0, used);
  }

  private void process(int pid, String name, int parent, long flags, Amounts used)
      throws IOException {
    Path directory = proc.resolve(Integer.toString(pid));
    write(
        directory.resolve("stat"),
        "%d (%s) S %d 1 1 0 -1 %d 0 0 0 0 %d 0 0 0 20 0 1 0 100000 0 %d 0\n"
            .formatted(
                pid,
                name,
                parent,
                flags,
                used.processorNanos() / 10_000_000,
                used.memoryBytes() / Posix.pageBytes()));
    write(
        directory.resolve("io"),
        "rchar: 1\nread_bytes: %d\nwrite_bytes: %d\n"
            .formatted(used.readBytes(), used.writtenBytes()));
    if (!Files.exists(directory.resolve("fdinfo"))) {
      write(directory.resolve("mountinfo"), MOUNTS);
      Files.createDirectories(directory.resolve("fdinfo"));
    }
  }

  /**
   * Sets two counters in a process's /proc/PID/io: the bytes passed to write calls (wchar) and the
   * number of write calls (syscw).
   */
  void calls(int pid, long bytes, long calls) throws IOException {
    Path io = proc.resolve(pid + "/io");
    write(io, "wchar: %d\nsyscw: %d\n".formatted(bytes, calls) + Files.readString(io));
  }

  void group(int pid, String lines) throws IOException {
    write(proc.resolve(pid + "/cgroup"), lines);
  }

  /** Gives a process a file that is open for writing. */
  void writes(int pid, String path) throws IOException {
    writes(pid, 3, path, 0);
  }

  /**
   * Gives a process a file that is open for writing, with the given descriptor and file position.
   */
  void writes(int pid, int descriptor, String path, long position) throws IOException {
    opens(pid, descriptor, path, position, "0100001");
  }

  /** Gives a process a file that is open for reading. */
  void reads(int pid, String path) throws IOException {
    opens(pid, 3, path, 0, "0100000");
  }

  private void opens(int pid, int descriptor, String path, long position, String flags)
      throws IOException {
    int mount = path.startsWith("/backup") ? 32 : 31;
    write(
        proc.resolve(pid + "/fdinfo/" + descriptor),
        "pos:\t%d\nflags:\t%s\nmnt_id:\t%d\n".formatted(position, flags, mount));
    Path link = proc.resolve(pid + "/fd/" + descriptor);
    Files.createDirectories(link.resolveSibling(""));
    Files.deleteIfExists(link);
    Files.createSymbolicLink(link, Path.of(path));
  }

  void remove(Path directory) throws IOException {
    try (Stream<Path> tree = Files.walk(directory)) {
      for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    }
  }

  /**
   * Simulates one second of activity. The disk vda writes {@code bytes} bytes, and the CPUs are
   * busy for {@code cpuNanos} in total.
   */
  HostReading second(long bytes, long cpuNanos) throws IOException {
    return second(new Amounts(bytes, 0, cpuNanos, 0));
  }

  /** Simulates one second with the given disk writes, disk reads and CPU time. */
  HostReading second(Amounts used) throws IOException {
    written += used.writtenBytes();
    read += used.readBytes();
    busyNanos += used.processorNanos();
    write(
        sys.resolve("devices/vda/stat"),
        "1 0 %d 0 1 0 %d 0 0 0 0 0 0 %d 0 0 0\n"
            .formatted(read / 512, written / 512, discarded / 512));
    return new HostReading(
        new HostReading.Volume(1, 1, null, false, List.of()),
        2,
        busyNanos,
        0L,
        new HostReading.Pressure(null, null, null),
        new Device(device, 1, written, 1, null, null, 1));
  }

  /** Sets how many bytes are dirty in the page cache. This is the total for both disks. */
  void dirty(long bytes) throws IOException {
    write(
        proc.resolve("meminfo"),
        "MemTotal:  8000000 kB\nDirty:  %d kB\nWriteback:   0 kB\nWritebackTmp:  0 kB\n"
            .formatted(bytes / 1024));
  }

  /** Makes the disk vda discard (TRIM) the given number of bytes in the next second. */
  void discards(long bytes) {
    discarded += bytes;
  }

  UsageReader reader() {
    return new UsageReader(proc, sys, groups, logs, () -> 0);
  }
}
