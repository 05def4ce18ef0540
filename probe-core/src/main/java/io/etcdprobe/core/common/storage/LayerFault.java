package io.etcdprobe.core.common.storage;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.text.OneLine;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What is wrong with one layer.
 *
 * @param kind the kind of fault
 * @param layer the layer's name, as its tools take it
 * @param part the slow disk of an array, the disks or paths that have failed, the action that an
 *     array is busy with, the logical volume that a suspended device belongs to, the storage on the
 *     network, or the only mount point of a stopped file system; otherwise null
 * @param amount the number of missing disks or paths, the size in bytes of what is full, the rough
 *     speed of a sync in bytes per second, or the most tables that a device is known to have while
 *     one is suspended; otherwise 0
 */
public record LayerFault(Kind kind, String layer, @Nullable String part, long amount) {

  /** The kinds of fault. */
  public enum Kind implements Keyed {
    /** The device mapper holds all I/O. */
    SUSPENDED,
    /** A thin pool has no free block. It holds writes for 60s, and then fails them. */
    POOL_FULL,
    /** A thin pool has no space for metadata. */
    METADATA_FULL,
    /** A thin pool is read-only or has failed, for another reason. */
    POOL_FAILED,
    /** A multipath device has no working path. */
    NO_PATH,
    /** A multipath device has lost some paths. */
    PATHS_LOST,
    /** An array lacks a disk. */
    DEGRADED,
    /** An array lacks a disk, and is busy with a rebuild or a check. */
    DEGRADED_AND_SYNCING,
    /** DRBD has only one current copy of the data. */
    REPLICA_LOST,
    /** A logical volume with RAID lacks a disk. */
    DEGRADED_VOLUME,
    /** One disk of an array completes no request. */
    HUNG_DISK,
    /** An array is being rebuilt or checked. */
    SYNCING,
    /** One disk of an array is slow, and the others have all the data. */
    SLOW_DISK,
    /** One disk of an array is slow, and the array needs it. */
    SLOW_NEEDED_DISK,
    /** dm-crypt is slow, although the devices below it are not. */
    SLOW_CRYPT,
    /**
     * A thin volume or one with a classic snapshot is slow, although the devices below it are not.
     */
    SLOW_VOLUME,
    /** The connection to a disk on the network is down. */
    TARGET_LOST,
    /** A disk on the network is slow, or completes no request. */
    SLOW_TARGET,
    /** ext4 has aborted its journal, and needs a check and a new mount. */
    JOURNAL_ABORTED,
    /** Another file system has shut down, and needs a new mount. */
    SHUT_DOWN;

    /** Returns whether the fault is in the file system, and not in a device below it. */
    public boolean ofFileSystem() {
      return this == JOURNAL_ABORTED || this == SHUT_DOWN;
    }
  }

  /** Returns a clause that can follow "because". */
  public String text() {
    String name = OneLine.brief(layer);
    String about = OneLine.brief(Objects.requireNonNullElse(part, ""));
    return switch (kind) {
      case SUSPENDED -> "the device " + name + " is suspended";
      case POOL_FULL -> "the thin pool " + name + " is full";
      case METADATA_FULL -> "the metadata of the thin pool " + name + " is full";
      case POOL_FAILED -> "the thin pool " + name + " is read-only or has failed";
      case NO_PATH -> "all paths of " + name + " are down";
      case PATHS_LOST ->
          name
              + " has lost "
              + amount
              + " of its paths"
              + (part == null ? "" : " (" + target() + ")");
      case REPLICA_LOST -> name + " has only one current copy of its data";
      case HUNG_DISK -> about + ", one disk of the array " + name + ", hangs";
      case DEGRADED, DEGRADED_AND_SYNCING, DEGRADED_VOLUME ->
          "the array "
              + name
              + " is missing "
              + amount
              + " of its disks"
              + (kind == Kind.DEGRADED_AND_SYNCING
                  ? ", and is " + syncing(about)
                  : part == null ? "" : " (not in use: " + about + ")");
      case SYNCING -> "the array " + name + " is " + syncing(about);
      case SLOW_DISK, SLOW_NEEDED_DISK -> about + ", one disk of the array " + name + ", is slow";
      case SLOW_CRYPT -> "writes wait in dm-crypt (" + name + ")";
      case SLOW_VOLUME -> "writes wait in LVM (" + name + ")";
      case TARGET_LOST -> name + " has lost its connection to " + target();
      case SLOW_TARGET -> "writes wait for " + target();
      case JOURNAL_ABORTED -> "ext4 on " + name + " has aborted its journal";
      case SHUT_DOWN -> "the file system on " + name + " has shut down";
    };
  }

  private String target() {
    return OneLine.of(Objects.requireNonNullElse(part, "its storage"));
  }

  /** Describes a value of md/sync_action. */
  static String syncing(String action) {
    return switch (action) {
      case "check", "repair" -> "being checked";
      case "reshape" -> "being reshaped";
      default -> "rebuilding";
    };
  }
}
