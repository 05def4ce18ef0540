package io.etcdprobe.core.watch.sidecar;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.etcdprobe.core.common.storage.StorageStack;
import io.etcdprobe.core.common.storage.TargetWarning;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The CPU, disk and volume statistics of a member's machine at one moment. The counters are
 * cumulative, so subtract an earlier value to get the activity since then. Null means unavailable.
 *
 * @param volume the volume of the probe's directory
 * @param cpus the number of CPUs
 * @param busyNanos the total busy time of all CPUs, in nanoseconds
 * @param stealNanos the CPU time that the hypervisor gave to other guests, in nanoseconds
 * @param pressure the time that tasks waited for CPU, I/O and memory
 * @param device the volume's block device
 * @param memberVolumes the volumes of the member's database and WAL; null if they are unknown
 * @param memory the memory of the member's process; null if it is not visible
 * @param tables the kernel's tables that have a limit
 */
public record HostReading(
    Volume volume,
    int cpus,
    @Nullable Long busyNanos,
    @Nullable Long stealNanos,
    Pressure pressure,
    @Nullable Device device,
    @Nullable MemberVolumes memberVolumes,
    @Nullable MemberMemory memory,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<TableReading> tables) {

  /** Copies the list. */
  public HostReading {
    tables = List.copyOf(tables);
  }

  /** Creates an instance without the volumes of the member's database and WAL. */
  public HostReading(
      Volume volume,
      int cpus,
      @Nullable Long busyNanos,
      @Nullable Long stealNanos,
      Pressure pressure,
      @Nullable Device device) {
    this(volume, cpus, busyNanos, stealNanos, pressure, device, null, null, List.of());
  }

  /** Returns a copy with the given volumes of the member's database and WAL. */
  public HostReading with(@Nullable MemberVolumes volumes) {
    return new HostReading(
        volume, cpus, busyNanos, stealNanos, pressure, device, volumes, memory, tables);
  }

  /** Returns a copy with the memory of the member's process. */
  public HostReading withMemory(@Nullable MemberMemory read) {
    return new HostReading(
        volume, cpus, busyNanos, stealNanos, pressure, device, memberVolumes, read, tables);
  }

  /** Returns a copy with the kernel's tables. */
  public HostReading withTables(List<TableReading> read) {
    return new HostReading(
        volume, cpus, busyNanos, stealNanos, pressure, device, memberVolumes, memory, read);
  }

  /**
   * Returns the stacks under the member's WAL and database, or else that under the probe's
   * directory.
   */
  public List<StorageStack> stacks() {
    return (memberVolumes == null
            ? Stream.of(volume)
            : Stream.of(memberVolumes.ofWal().volume(), memberVolumes.data().volume()))
        .flatMap(each -> Stream.ofNullable(each.stack))
        .distinct()
        .toList();
  }

  /**
   * Returns the block device of the WAL. If that device is unknown, returns the device of the
   * probe's directory.
   */
  public @Nullable Device walDevice() {
    Device known = memberVolumes == null ? null : memberVolumes.ofWal().device();
    return known == null ? device : known;
  }

  /**
   * A file system.
   *
   * @param sizeBytes the total size in bytes
   * @param freeBytes the bytes available to an unprivileged user
   * @param freeInodes the number of free inodes; null if the file system does not count them
   * @param readOnly whether the file system is read-only
   * @param warnings known problems of this file system for etcd
   * @param inodes the total number of inodes; null if unknown
   * @param stack the layers under it; null without a block device
   */
  public record Volume(
      long sizeBytes,
      long freeBytes,
      @Nullable Long freeInodes,
      boolean readOnly,
      List<TargetWarning> warnings,
      @Nullable Long inodes,
      @Nullable StorageStack stack) {

    public Volume {
      warnings = List.copyOf(warnings);
    }

    /** Creates a volume whose layers are unknown. */
    public Volume(
        long sizeBytes,
        long freeBytes,
        @Nullable Long freeInodes,
        boolean readOnly,
        List<TargetWarning> warnings) {
      this(sizeBytes, freeBytes, freeInodes, readOnly, warnings, null, null);
    }

    /**
     * Returns the least of its own free bytes and those of its thin pool, or null if the pool is
     * not visible.
     */
    public @Nullable Long provenFreeBytes() {
      if (stack == null) {
        return freeBytes;
      }
      return stack.hiddenPool().isPresent() ? null : (Long) stack.freeBytes(freeBytes);
    }

    /**
     * Returns the most bytes that a new file can take, or null if the file system reports no size.
     */
    public @Nullable Long usableBytes() {
      if (readOnly || (freeInodes != null && freeInodes == 0)) {
        return 0L;
      }
      return sizeBytes == 0
          ? null
          : (Long) (stack == null ? freeBytes : stack.freeBytes(freeBytes));
    }
  }

  /**
   * The total time in which at least one task waited for a resource (/proc/pressure).
   *
   * @param cpuNanos time waiting for a CPU, in nanoseconds
   * @param ioNanos time waiting for I/O, in nanoseconds
   * @param memoryNanos time waiting for memory, in nanoseconds
   */
  public record Pressure(
      @Nullable Long cpuNanos, @Nullable Long ioNanos, @Nullable Long memoryNanos) {}

  /**
   * The cumulative counters of a block device (/sys/block/DEV/stat).
   *
   * @param name the kernel's name for the device
   * @param writes the number of completed writes
   * @param writtenBytes the bytes written
   * @param writeNanos the total duration of all writes, in nanoseconds
   * @param flushes the number of completed cache flushes; null before kernel 5.5
   * @param flushNanos the total duration of all flushes, in nanoseconds
   * @param busyNanos the time with I/O in progress, in nanoseconds
   */
  public record Device(
      String name,
      long writes,
      long writtenBytes,
      long writeNanos,
      @Nullable Long flushes,
      @Nullable Long flushNanos,
      long busyNanos) {}
}
