package io.etcdprobe.core.disk;

import io.etcdprobe.core.common.storage.TargetWarning;
import io.etcdprobe.core.common.text.Step;
import java.util.ArrayList;
import java.util.List;

/**
 * The file system settings that are known to harm etcd. All output formats take their warnings from
 * this record. The numbers were measured on Linux 6.18 and are listed in docs/reference/disk.md.
 *
 * @param type the type as in /proc/self/mountinfo, such as {@code ext4} or {@code btrfs}
 * @param mountOptions the options of the mount and of the superblock
 * @param freeBytes the bytes available to an unprivileged user
 * @param fastCommits whether ext4 has made fast commits since it was mounted. Also false if the
 *     kernel does not report it, or if nothing has been synced yet
 * @param limitedGroups the cgroups with a write limit on the device; empty if none are visible
 */
public record FileSystemState(
    String type,
    List<String> mountOptions,
    long freeBytes,
    boolean fastCommits,
    List<String> limitedGroups) {

  /** The size of a WAL segment (SegmentSizeBytes in etcd's wal.go). */
  private static final long SEGMENT_BYTES = 64L * 1000 * 1000;

  /** Copies the lists. */
  public FileSystemState {
    mountOptions = List.copyOf(mountOptions);
    limitedGroups = List.copyOf(limitedGroups);
  }

  /** Returns a copy with a different amount of free space. */
  public FileSystemState withFree(long bytes) {
    return new FileSystemState(type, mountOptions, bytes, fastCommits, limitedGroups);
  }

  /** Returns a warning for each of these file system settings that is known to harm etcd. */
  public List<TargetWarning> warnings() {
    List<TargetWarning> warnings = new ArrayList<>();
    switch (type) {
      case "btrfs" -> btrfs(warnings);
      case "ext4" -> ext4(warnings);
      default -> {}
    }
    return warnings;
  }

  private void btrfs(List<TargetWarning> warnings) {
    // The kernel shows discard=sync as discard.
    if (mountOptions.contains("discard") || mountOptions.contains("discard=sync")) {
      warnings.add(
          new TargetWarning(
              "btrfs-discard",
              "btrfs is mounted with discard, so deleting a large file can stall fsync for 30s",
              true,
              Step.of("Remount it with discard=async.")));
    }
    if (!limitedGroups.isEmpty()) {
      warnings.add(
          new TargetWarning(
              "btrfs-io-limit",
              "on btrfs, the I/O limit of "
                  + limitedGroups.getFirst()
                  + (limitedGroups.size() == 1
                      ? ""
                      : " and " + (limitedGroups.size() - 1) + " more")
                  + " also slows etcd's writes",
              true,
              Step.of("Remove the limit, or give etcd its own file system.")));
    }
  }

  private void ext4(List<TargetWarning> warnings) {
    if (freeBytes < SEGMENT_BYTES) {
      warnings.add(
          new TargetWarning(
              "ext4-segment",
              "less than one WAL segment (64 MB) is free, so etcd will soon exit",
              true,
              Step.of("Free some space.")));
    }
    if (fastCommits) {
      warnings.add(
          new TargetWarning(
              "ext4-fast-commit",
              "ext4's fast_commit makes fsync 1.8 times slower for writes of up to 512 B",
              false,
              Step.of(
                  "If etcd's values are that small, unmount the device and run tune2fs -O"
                      + " ^fast_commit on it.")));
    }
  }
}
