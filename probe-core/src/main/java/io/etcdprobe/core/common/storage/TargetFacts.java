package io.etcdprobe.core.common.storage;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The storage that holds the measured directory. Null means that the system does not report the
 * value.
 *
 * @param path the directory
 * @param fileSystem the type as in /proc/self/mountinfo, such as {@code ext4}, {@code xfs} or
 *     {@code overlay}
 * @param mountPoint where the file system is mounted
 * @param mountSource the mounted device or network export
 * @param mountOptions the per-mount and superblock options
 * @param totalBytes the size of the file system, in bytes
 * @param freeBytes the bytes available to an unprivileged user, and at most those of a visible thin
 *     pool
 * @param device the block device; null for a file system without one
 * @param virtualization {@code none} or a hypervisor, such as {@code kvm}; null if unknown
 * @param container the container engine; null outside of a container
 * @param stack the layers under the file system; null without a block device
 */
public record TargetFacts(
    String path,
    String fileSystem,
    String mountPoint,
    String mountSource,
    List<String> mountOptions,
    long totalBytes,
    long freeBytes,
    @Nullable BlockDevice device,
    @Nullable String virtualization,
    @Nullable String container,
    @Nullable StorageStack stack) {

  /** Copies the list. */
  public TargetFacts {
    mountOptions = List.copyOf(mountOptions);
  }

  /** Returns whether the machine is known to run under a hypervisor. */
  public boolean guest() {
    return virtualization != null && !virtualization.equals("none");
  }

  /**
   * Returns whether {@link #freeBytes} is that of a thin pool, which has less than the file system.
   */
  public boolean limitedByPool() {
    return stack != null && stack.freeBytes(Long.MAX_VALUE) == freeBytes;
  }

  /** Returns whether a thin pool may have less free than {@link #freeBytes}. */
  public boolean freeUnknown() {
    return stack != null && stack.hiddenPool().isPresent();
  }

  /**
   * The block device under a file system, as shown in /sys/block.
   *
   * @param name the kernel name of the whole disk or mapped device, such as {@code nvme0n1}, {@code
   *     vda} or {@code dm-0}
   * @param partition the kernel name of the mounted partition, or null for the whole device
   * @param model the vendor's model string
   * @param rotational whether the device is a spinning disk
   * @param scheduler the active I/O scheduler
   * @param writeCache {@code write back} or {@code write through}
   * @param fua whether the device supports Force Unit Access, which sends a single write directly
   *     to the medium
   * @param logicalBlockBytes the logical block size, in bytes
   * @param physicalBlockBytes the physical block size, in bytes
   * @param sizeBytes the size of the device, in bytes
   * @param backing the storage under a stacked device, such as the file of a loop device or the
   *     disks of a mapped device
   */
  public record BlockDevice(
      String name,
      @Nullable String partition,
      @Nullable String model,
      @Nullable Boolean rotational,
      @Nullable String scheduler,
      @Nullable String writeCache,
      @Nullable Boolean fua,
      @Nullable Integer logicalBlockBytes,
      @Nullable Integer physicalBlockBytes,
      @Nullable Long sizeBytes,
      List<String> backing) {

    /** Copies the list. */
    public BlockDevice {
      backing = List.copyOf(backing);
    }
  }
}
