package io.etcdprobe.core.common.storage;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.text.OneLine;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One block device under a file system.
 *
 * @param kind what it is
 * @param device the kernel's name, such as {@code dm-3}
 * @param name the name that its tools use, such as {@code vg/etcd}
 * @param mapping the name that dmsetup uses; null if it is not a device of the device mapper
 * @param number the major and minor number, such as {@code 253:3}
 * @param sizeBytes the capacity, in bytes
 * @param suspended whether the device mapper holds all of its I/O
 * @param inactiveTable whether any mapped device of the node has a new table that a resume would
 *     activate; null if this device is not suspended, or if unknown
 * @param io what it has done
 * @param pool the state of a thin pool; null for other kinds
 * @param redundancy the state of an array, a multipath device, NVMe's paths or DRBD; null for other
 *     kinds, or if unknown
 * @param below the kernel's names of the devices that it is built on
 * @param remote the server that has its data; null if it is not known to be on the network
 */
public record Layer(
    Kind kind,
    String device,
    String name,
    @Nullable String mapping,
    String number,
    long sizeBytes,
    boolean suspended,
    @Nullable Boolean inactiveTable,
    Io io,
    @Nullable Pool pool,
    @Nullable Redundancy redundancy,
    List<String> below,
    @Nullable Remote remote) {

  /** Copies the list. */
  public Layer {
    below = List.copyOf(below);
  }

  /** The kinds of layer. */
  public enum Kind implements Keyed {
    /** A physical or virtual disk. */
    DISK,
    /** A part of another device. */
    PARTITION,
    /** A file on another file system. */
    LOOP,
    /** A plain or striped logical volume. */
    LINEAR,
    /** A logical volume that takes its blocks from a pool when they are first written. */
    THIN,
    /** The pool of thin volumes. */
    POOL,
    /** A classic LVM snapshot, or its origin. */
    SNAPSHOT,
    /** A hidden volume that LVM builds another one from. */
    INTERNAL,
    /** dm-crypt. */
    CRYPT,
    /** An array of md(4). */
    RAID,
    /** A logical volume with RAID. */
    LVM_RAID,
    /** Several paths to one disk. */
    MULTIPATH,
    /** Any other layer. It is named, but not judged. */
    UNKNOWN
  }

  /**
   * A device's activity since the boot, or in a period.
   *
   * @param writes the completed writes
   * @param writeMillis their total duration, in milliseconds
   * @param bytes the bytes that were read or written
   * @param inFlight the requests in progress. For a period, it is the lower count of its two ends
   */
  public record Io(long writes, long writeMillis, long bytes, long inFlight) {

    /** No activity. */
    public static final Io NONE = new Io(0, 0, 0, 0);

    /** A device is slow if its mean latency reaches etcd's recommended p99 for an fdatasync. */
    public static final long SLOW_MILLIS = 10;

    /**
     * On a hanging disk, etcd alone had up to 3 requests in flight, and with a bulk writer over 12.
     */
    public static final long BACKLOG = 8;

    Io since(Io then) {
      return new Io(
          writes - then.writes,
          writeMillis - then.writeMillis,
          bytes - then.bytes,
          Math.min(inFlight, then.inFlight));
    }

    double meanMillis() {
      return writes <= 0 ? 0 : (double) writeMillis / writes;
    }

    boolean slow() {
      return meanMillis() >= SLOW_MILLIS || stuck();
    }

    boolean stuck() {
      return writes == 0 && bytes == 0 && inFlight > 0;
    }
  }

  /**
   * A thin pool (Documentation/admin-guide/device-mapper/thin-provisioning.rst).
   *
   * @param promisedBytes the total size of its active volumes, in bytes
   * @param usage how full it is; null if that is not visible
   */
  public record Pool(long promisedBytes, @Nullable PoolUsage usage) {}

  /**
   * How full a thin pool is.
   *
   * @param dataBytes the data in use, in bytes
   * @param metadataBytes the metadata in use, in bytes
   * @param metadataLimitBytes the space for metadata, in bytes
   * @param exhausted whether a write has found no free block
   * @param failed whether it is read-only or has failed, so that it hands out no more blocks
   */
  public record PoolUsage(
      long dataBytes,
      long metadataBytes,
      long metadataLimitBytes,
      boolean exhausted,
      boolean failed) {}

  /**
   * The disks of an array, or the paths of a multipath device.
   *
   * @param level the level as md names it, such as {@code raid1}; null for multipath
   * @param wanted how many it should have
   * @param working the kernel's names of those that work and are in sync
   * @param flawed those among them that had write errors or have bad blocks
   * @param copies how many times each write is stored, without parity
   * @param action what it is busy with, such as {@code recover} or {@code check}; null if idle
   * @param syncBytesPerSecond the speed of that action
   */
  public record Redundancy(
      @Nullable String level,
      int wanted,
      List<String> working,
      List<String> flawed,
      int copies,
      @Nullable String action,
      long syncBytesPerSecond) {

    /** Copies the list. */
    public Redundancy {
      flawed = List.copyOf(flawed);
      working = List.copyOf(working);
    }

    int missing() {
      return Math.max(0, wanted - working.size());
    }

    /** Returns whether the array keeps all data without a disk. */
    boolean canLose(String disk) {
      return working.contains(disk)
          && flawed.stream().allMatch(disk::equals)
          && wanted > 1
          && missing() == 0
          && action == null
          && (copies > 1 || (level != null && level.matches("raid[456]")));
    }
  }

  /**
   * The other end of a device that is on the network.
   *
   * @param protocol the protocol's name, such as {@code iSCSI}
   * @param target the name and the address of the storage; empty if the kernel does not show them
   * @param lost whether the kernel has noticed that the connection is down
   */
  public record Remote(String protocol, String target, boolean lost) {

    /** Returns a noun phrase, such as "the iSCSI storage iqn.2026-01.example:a at 10.0.0.9". */
    public String text() {
      return OneLine.cut(OneLine.of("the " + protocol + " storage " + target).strip(), 200);
    }
  }

  /** Returns the usage if this is a thin pool whose usage is visible. */
  public Optional<PoolUsage> usage() {
    return Optional.ofNullable(pool).map(Pool::usage);
  }

  Layer since(Layer then) {
    return new Layer(
        kind,
        device,
        name,
        mapping,
        number,
        sizeBytes,
        suspended,
        inactiveTable,
        io.since(then.io),
        pool,
        redundancy,
        below,
        remote);
  }
}
