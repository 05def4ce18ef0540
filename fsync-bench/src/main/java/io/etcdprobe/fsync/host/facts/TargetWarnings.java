package io.etcdprobe.fsync.host.facts;

import io.etcdprobe.core.common.storage.TargetFacts;
import io.etcdprobe.core.common.storage.TargetWarning;
import io.etcdprobe.core.common.text.HostCommand;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.common.text.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Derives warnings and notes from the properties of the measured file system and device. Reads no
 * files.
 */
final class TargetWarnings {

  private static final Set<String> MEMORY = Set.of("tmpfs", "ramfs");
  private static final Set<String> NETWORK =
      Set.of(
          "nfs",
          "nfs4",
          "cifs",
          "smb3",
          "smbfs",
          "ceph",
          "fuse.ceph",
          "glusterfs",
          "fuse.glusterfs",
          "lustre",
          "afs",
          "gpfs",
          "fuse.ceph-fuse",
          "fuse.juicefs",
          "ocfs2",
          "gfs2",
          "beegfs",
          "fuse.sshfs",
          "fuse.s3fs");

  /** File system types that share a host directory with a virtual machine. */
  private static final Set<String> SHARED =
      Set.of("9p", "virtiofs", "vboxsf", "prl_fs", "vmhgfs", "fuse.vmhgfs-fuse");

  /** Mount options that stop fdatasync from flushing the disk's cache. */
  private static final Set<String> WITHOUT_FLUSH =
      Set.of("nobarrier", "barrier=0", "fsync_mode=nobarrier");

  /** Matches devices backed by ordinary RAM. Persistent memory (pmem) does not match. */
  private static final Pattern MEMORY_DEVICE = Pattern.compile("(ram|zram)[0-9]+");

  private static final Set<String> COPY_ON_WRITE = Set.of("btrfs", "zfs", "bcachefs");

  /**
   * Minimum plausible latency of a durable flush. No known disk without power-loss protection is
   * faster.
   */
  static final long DURABLE_NANOS = 15_000;

  /**
   * Matches the models of the network volumes of AWS, Google Cloud, Azure, Oracle, Alibaba and
   * DigitalOcean.
   */
  private static final Pattern CLOUD_MODEL =
      Pattern.compile(
          ".*(Elastic Block Stor|PersistentDisk|nvme_card-pd|Virtual Disk|MSFT NVMe"
              + " Accelerator|BlockVolume).*|(DO )?Volume");

  private TargetWarnings() {}

  static List<TargetWarning> of(TargetFacts target) {
    List<TargetWarning> warnings = new ArrayList<>();
    fileSystem(target.fileSystem(), target.mountSource(), warnings);
    options(target, warnings);
    device(target, warnings);
    space(target, warnings);
    return warnings;
  }

  private static void fileSystem(String type, String source, List<TargetWarning> warnings) {
    if (MEMORY.contains(type)) {
      warnings.add(
          judged(
              "tmpfs",
              type + " is in memory, so a reboot erases etcd's data",
              Step.of("Put etcd on a disk.")));
    } else if (type.equals("overlay")) {
      warnings.add(
          judged(
              "overlay",
              "overlay is a container's own layer, which is deleted with the container",
              Step.of("Mount a volume for etcd's data.")));
    } else if (NETWORK.contains(type)) {
      warnings.add(
          judged(
              TargetWarning.NETWORK,
              type
                  + " from "
                  + OneLine.brief(source)
                  + " is a network file system, so any network fault stalls etcd",
              Step.of("Use a local disk.")));
    } else if (SHARED.contains(type)) {
      warnings.add(
          judged(
              "host-directory",
              type + " is shared with the hypervisor's host, so writes may not be durable",
              Step.of("Put etcd on a disk of this machine.")));
    } else if (type.startsWith("fuse")) {
      warnings.add(
          judged(
              "fuse",
              type + " is a FUSE file system, so writes may not be durable",
              Step.of("Put etcd on ext4 or XFS.")));
    } else if (COPY_ON_WRITE.contains(type)) {
      warnings.add(
          info(
              "copy-on-write",
              type
                  + " is copy-on-write, so etcd's small appends cause much larger writes"
                  + (type.equals("btrfs") ? " (about 140 KB each)" : "")));
    }
  }

  private static void options(TargetFacts target, List<TargetWarning> warnings) {
    for (String option : target.mountOptions()) {
      if (WITHOUT_FLUSH.contains(option)) {
        warnings.add(
            judged(
                "nobarrier",
                "the file system is mounted with " + option + ", so a power cut can lose data",
                Step.of("Remove that option from /etc/fstab, and remount it with barrier.")));
      }
    }
  }

  private static void device(TargetFacts target, List<TargetWarning> warnings) {
    TargetFacts.BlockDevice device = target.device();
    if (device == null) {
      return;
    }
    if (MEMORY_DEVICE.matcher(device.name()).matches()) {
      warnings.add(
          judged(
              "memory-device",
              device.name() + " is in memory, so a reboot erases etcd's data",
              Step.of("Put etcd on a disk.")));
    }
    if (device.name().startsWith("loop")) {
      warnings.add(
          info(
              "loop",
              device.name()
                  + " is a file on another file system, so the latencies of both add up"));
    }
    if ("write through".equals(device.writeCache())
        && !MEMORY_DEVICE.matcher(device.name()).matches()) {
      warnings.add(
          info(
              TargetWarning.NO_FLUSHES,
              device.name()
                  + " is sent no flushes, which is safe only if it has no volatile cache"));
    }
    if (device.name().startsWith("xvd")
        || (device.model() != null && CLOUD_MODEL.matcher(device.model()).matches())) {
      warnings.add(
          info(
              TargetWarning.CREDITS,
              device.name()
                  + " looks like a cloud volume, whose burst credits can outlast this test"));
    }
    if (Boolean.TRUE.equals(device.rotational()) && !isVirtual(device) && !target.guest()) {
      warnings.add(
          info(
              "rotational",
              device.name()
                  + " reports that it is a spinning disk, where fsync usually takes 10ms or more"));
    }
  }

  /**
   * Returns whether the device is virtual. The rotational flag of a virtual disk is unreliable,
   * because the hypervisor may set it to any value. Devices that are built on that disk inherit the
   * flag.
   */
  private static boolean isVirtual(TargetFacts.BlockDevice device) {
    String virtual = "(loop|vd|xvd|zram|nbd|ram).*";
    return device.name().matches(virtual)
        || (!device.backing().isEmpty()
            && device.backing().stream().allMatch(disk -> disk.matches(virtual)));
  }

  private static void space(TargetFacts target, List<TargetWarning> warnings) {
    if (target.totalBytes() > 0 && target.totalBytes() < TargetInspector.MIN_VOLUME_BYTES) {
      warnings.add(
          judged(
              "small-volume",
              "the volume is too small for etcd",
              Step.of("Give it 384 MB for the WAL, plus the database quota (2 GB by default).")));
    }
    if (!target.limitedByPool()
        && target.totalBytes() > 0
        && target.freeBytes() < target.totalBytes() / 10) {
      warnings.add(
          info(
              "nearly-full",
              "the file system is over 90% full, and etcd exits when it fills up",
              Step.of("Free some space.")));
    }
  }

  /**
   * Returns a warning if the median fdatasync is so fast that the data cannot have reached durable
   * storage.
   */
  static Optional<TargetWarning> notDurable(TargetFacts target, long p50Nanos) {
    if (p50Nanos <= 0
        || p50Nanos >= DURABLE_NANOS
        || MEMORY.contains(target.fileSystem())
        || hasNoVolatileCache(target)) {
      return Optional.empty();
    }
    return Optional.of(
        judged(
            "not-durable",
            "fsync is so fast that it may not be durable",
            target.fileSystem().equals("zfs")
                ? Step.run("Make sure that the dataset does not ignore fsync", HostCommand.ZFS_SYNC)
                : Step.of(
                    "Check that the drive has power-loss protection, or that the hypervisor's disk"
                        + " cache honors flushes.")));
  }

  /**
   * Returns whether the drive reports that its cached data survives a power cut. This is true for
   * persistent memory, and for NVMe without a volatile write cache. Returns false in a virtual
   * machine, because there the report comes from the hypervisor.
   */
  private static boolean hasNoVolatileCache(TargetFacts target) {
    TargetFacts.BlockDevice device = target.device();
    if (device == null || target.guest()) {
      return false;
    }
    boolean cached = !"write through".equals(device.writeCache());
    List<String> disks = device.backing().isEmpty() ? List.of(device.name()) : device.backing();
    return disks.stream()
        .allMatch(disk -> disk.startsWith("pmem") || (disk.startsWith("nvme") && !cached));
  }

  private static TargetWarning judged(String code, String text, Step... advice) {
    return new TargetWarning(code, text, true, advice);
  }

  private static TargetWarning info(String code, String text, Step... advice) {
    return new TargetWarning(code, text, false, advice);
  }
}
