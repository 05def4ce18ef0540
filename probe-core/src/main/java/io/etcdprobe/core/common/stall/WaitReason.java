package io.etcdprobe.core.common.stall;

import io.etcdprobe.core.common.json.Keyed;

/** What a process waited for, according to the kernel's view of its threads. */
public enum WaitReason implements Keyed {
  /** A write or sync of a data file was blocked, and nothing more is known. */
  DISK("waiting for the disk"),
  /** A write or sync of a data file was blocked while the device was slow to complete requests. */
  DEVICE("slow device"),
  /** Like {@link #DEVICE} or {@link #DISK}, and another process caused most of the device's I/O. */
  BUSY_DEVICE("device busy with another process"),
  /** Like {@link #DEVICE}, and the device spent most of that time on discards. */
  DISCARDS("device busy with discards"),
  /** A write or sync of a data file was held back by an I/O limit of the process's cgroup. */
  IO_LIMIT("I/O limit"),
  /** A write or sync of a data file waited for an array, dm-crypt or LVM. */
  SLOW_LAYER("slow storage layer"),
  /**
   * A write or sync of a data file was held by a suspended device, a full thin pool or lost paths.
   */
  BLOCKED_LAYER("blocked storage layer"),
  /** A write to a data file was blocked because its file system was frozen (fsfreeze(8)). */
  FROZEN_FILESYSTEM("frozen file system"),
  /** A thread was runnable but not running, while its cgroup was throttled. */
  CPU_LIMIT("CPU limit"),
  /** A thread was runnable but not running. */
  CPU_WAIT("waiting for a CPU"),
  /** The process reloaded its pages or was throttled, while its cgroup was at its memory limit. */
  MEMORY_LIMIT("memory limit"),
  /** A thread waited for a page from swap or from a mapped file. */
  PAGE_FAULT("waiting for pages from disk"),
  /** A thread waited for a page from swap, although the node has enough free memory. */
  SWAP("waiting for pages from swap"),
  /** A thread waited for the whole database to be read, as at a start. */
  DATABASE_READ("reading the database"),
  /** The process was stopped by a signal, such as SIGSTOP. */
  STOPPED("stopped by a signal"),
  /** The process's cgroup was frozen, as by {@code docker pause}. */
  FROZEN_CGROUP("frozen cgroup"),
  /** A write to standard output or standard error was blocked. */
  LOG_OUTPUT("blocked log output");

  private final String text;

  WaitReason(String text) {
    this.text = text;
  }

  /** Returns a short label, for lists and charts. */
  public String text() {
    return text;
  }

  /** Returns whether this is a wait for a write or sync of a data file. */
  public boolean ofDisk() {
    return diskRank() > 0;
  }

  /**
   * Returns 0 if this is not a wait for the disk. Of several such waits, the highest is reported.
   */
  public int diskRank() {
    return switch (this) {
      case CPU_LIMIT,
          CPU_WAIT,
          MEMORY_LIMIT,
          PAGE_FAULT,
          SWAP,
          DATABASE_READ,
          STOPPED,
          FROZEN_CGROUP,
          LOG_OUTPUT ->
          0;
      case DISK -> 1;
      case DEVICE -> 2;
      case BUSY_DEVICE -> 3;
      case DISCARDS -> 4;
      case IO_LIMIT -> 5;
      case SLOW_LAYER -> 6;
      case BLOCKED_LAYER -> 7;
      case FROZEN_FILESYSTEM -> 8;
    };
  }
}
