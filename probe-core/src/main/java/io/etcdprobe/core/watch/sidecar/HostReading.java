package io.etcdprobe.core.watch.sidecar;

import io.etcdprobe.core.disk.TargetWarning;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One reading of the machine that a member runs on. Totals only grow; the difference of two
 * readings is what happened in between. Null: unavailable.
 *
 * @param volume the volume of the probe's directory
 * @param cpus its processors
 * @param busyNanos time in use of all processors together, nanoseconds
 * @param stealNanos time that the hypervisor gave to others, nanoseconds
 * @param pressure time in which something waited
 * @param device the volume's block device
 * @param memberVolumes the volumes of the member's database and WAL; null if they are unknown
 */
public record HostReading(
    Volume volume,
    int cpus,
    @Nullable Long busyNanos,
    @Nullable Long stealNanos,
    Pressure pressure,
    @Nullable Device device,
    @Nullable MemberVolumes memberVolumes) {

  /** A reading without the member's own volumes. */
  public HostReading(
      Volume volume,
      int cpus,
      @Nullable Long busyNanos,
      @Nullable Long stealNanos,
      Pressure pressure,
      @Nullable Device device) {
    this(volume, cpus, busyNanos, stealNanos, pressure, device, null);
  }

  /** Returns the same reading with the member's own volumes. */
  public HostReading with(@Nullable MemberVolumes volumes) {
    return new HostReading(volume, cpus, busyNanos, stealNanos, pressure, device, volumes);
  }

  /** Returns the device under the WAL, or the probe's device if that is unknown. */
  public @Nullable Device walDevice() {
    Device known = memberVolumes == null ? null : memberVolumes.ofWal().device();
    return known == null ? device : known;
  }

  /**
   * A file system.
   *
   * @param sizeBytes its size
   * @param freeBytes what is free to an unprivileged user
   * @param freeInodes free inodes; null if the file system does not count them
   * @param readOnly whether it is read-only
   * @param warnings how its file system is known to hurt etcd
   */
  public record Volume(
      long sizeBytes,
      long freeBytes,
      @Nullable Long freeInodes,
      boolean readOnly,
      List<TargetWarning> warnings) {

    /** Takes a copy of the list. */
    public Volume {
      warnings = List.copyOf(warnings);
    }

    /** Returns the bytes that a new file can take, or null if the file system reports no size. */
    public @Nullable Long usableBytes() {
      if (readOnly || (freeInodes != null && freeInodes == 0)) {
        return 0L;
      }
      return sizeBytes == 0 ? null : (Long) freeBytes;
    }
  }

  /**
   * Time in which some task waited (/proc/pressure).
   *
   * @param cpuNanos for a processor, nanoseconds
   * @param ioNanos for I/O, nanoseconds
   * @param memoryNanos for memory, nanoseconds
   */
  public record Pressure(
      @Nullable Long cpuNanos, @Nullable Long ioNanos, @Nullable Long memoryNanos) {}

  /**
   * The device's own totals (/sys/block/DEV/stat).
   *
   * @param name kernel name
   * @param writes writes completed
   * @param writtenBytes bytes written
   * @param writeNanos time of the writes, summed
   * @param flushes cache flushes completed; null before kernel 5.5
   * @param flushNanos time of the flushes, summed
   * @param busyNanos time with I/O under way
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
