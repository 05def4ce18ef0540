package io.etcdprobe.core.kernel;

import io.etcdprobe.core.common.json.Keyed;
import io.etcdprobe.core.common.limit.Ranked;
import io.etcdprobe.core.common.text.OneLine;
import io.etcdprobe.core.finding.Cause;
import java.time.Instant;

/**
 * A line of the kernel's log that can concern etcd.
 *
 * @param time when it was last logged, in UTC
 * @param kind what it proves
 * @param text the kernel's words
 * @param count how many lines of this type there were
 * @param meaning a clause that says what happened; empty if the line is unknown
 * @param fix what to do, in full sentences; empty if the line names no cause
 */
public record KernelMessage(
    Instant time, Kind kind, String text, int count, String meaning, String fix) {

  private static final int LONGEST_QUOTE = 95;

  /** What a line proves. A lower rank says more about a cause. */
  public enum Kind implements Keyed, Ranked<Kind> {
    /** The kernel killed etcd for lack of memory. */
    KILLED(0),
    /** One of etcd's devices timed out, was reset or lost its connection. */
    DELAYED(1),
    /** One of etcd's devices failed a request. */
    FAILED(2),
    /** etcd's file system takes no more writes. */
    STOPPED(3),
    /** etcd's file system found an error. */
    DAMAGED(4),
    /** The interface to the peers lost its link or hung. */
    LINK(5),
    /** The line is about etcd or the whole node, but names no cause. */
    EVIDENCE(6),
    /** An error that is not in the table, or that is about a device that may not be etcd's. */
    UNKNOWN(7),
    /** A file system was mounted, which ends what was logged about its previous mount. */
    MOUNTED(8),
    /** An error that healthy nodes log. */
    HARMLESS(9);

    private final int rank;

    Kind(int rank) {
      this.rank = rank;
    }

    @Override
    public int rank() {
      return rank;
    }

    /** Returns whether the line is about a device or a file system. */
    public boolean ofStorage() {
      return this == DELAYED || this == FAILED || this == DAMAGED || this == STOPPED;
    }
  }

  /** Returns whether this line can be the reason for a problem of its node's member. */
  public boolean explains(Cause problem) {
    return switch (problem) {
      case MEMBER_DOWN, OUT_OF_MEMORY, MEMORY_LIMIT, RESTART_LOOP -> kind == Kind.KILLED;
      case DISK_ERROR -> kind.ofStorage();
      case DISK_SLOW, DISK_STALL, WRITES_STALLED, STORAGE_DEGRADED -> ofDevice();
      default -> kind == Kind.LINK && problem.ofLink();
    };
  }

  /** Returns whether the line is about a device under etcd's file system. */
  public boolean ofDevice() {
    return kind == Kind.DELAYED || kind == Kind.FAILED;
  }

  /** Returns the start of the line in quotes, and its count. */
  public String quote() {
    return '"'
        + OneLine.cut(OneLine.of(text).replace("  ", " "), LONGEST_QUOTE)
        + '"'
        + (count > 1 ? " (and " + (count - 1) + " similar)" : "");
  }
}
