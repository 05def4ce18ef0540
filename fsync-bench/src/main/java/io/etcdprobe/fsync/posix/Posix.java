package io.etcdprobe.fsync.posix;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import org.jspecify.annotations.Nullable;

/** Provides system calls for the process and the thread that do not involve files. */
public final class Posix {

  private static final int SIGHUP = 1;

  private static final int PR_SET_TIMERSLACK = 29;

  private static final int PROCESS_CPU_TIME = 2;

  /** The clock state of adjtimex(2) for a clock that is not synchronized. */
  private static final int TIME_ERROR = 5;

  /** The size of struct timex on 64-bit Linux. */
  private static final int TIMEX_BYTES = 208;

  private static final int PR_GET_SECCOMP = 21;
  private static final int CLONE_NEWNS = 0x20000;
  private static final int AT_RECURSIVE = 0x8000;
  private static final long MOUNT_ATTR_NOATIME = 0x10;
  private static final long MOUNT_ATTR_ATIME_MASK = 0x70;

  private Posix() {}

  /**
   * Stops reads from updating access times, in the calling thread and in all threads and processes
   * that it starts later. Such an update waits for the journal, so a hanging disk blocks even a
   * cached read, and the process cannot exit. O_NOATIME would not cover symbolic links or other
   * programs.
   *
   * <p>The thread gets its own copy of the mounts, with noatime. The node's mounts do not change,
   * and {@code /proc/self} still shows them. The copy can keep a volume in use, so call this only
   * in a short command. It has no effect without CAP_SYS_ADMIN, under seccomp, or before Linux
   * 5.12.
   */
  public static void stopAccessTimeUpdates() {
    MemorySegment state = LibC.newState();
    // A seccomp filter, such as systemd's SystemCallFilter, may kill the process for these calls.
    if ((int) LibC.PRCTL.call(state, PR_GET_SECCOMP) != 0
        || (int) LibC.UNSHARE.call(state, CLONE_NEWNS) != 0) {
      return;
    }
    try (Arena arena = Arena.ofConfined()) {
      // struct mount_attr: attr_set, attr_clr, propagation and userns_fd.
      MemorySegment change =
          arena.allocateFrom(JAVA_LONG, MOUNT_ATTR_NOATIME, MOUNT_ATTR_ATIME_MASK, 0, 0);
      long root = arena.allocateFrom("/").address();
      LibC.MOUNT_SETATTR.call(state, -1, root, AT_RECURSIVE, change.address(), change.byteSize());
    }
  }

  /**
   * Ends the process at once. Even {@link Runtime#halt} waits 300ms for threads in native code,
   * such as the one that polls the sockets of virtual threads.
   */
  public static void exit(int status) {
    LibC.EXIT.call(LibC.newState(), status);
  }

  /**
   * Returns whether a time service keeps the system clock synchronized, as {@code timedatectl}
   * shows it. Returns null if a sandbox forbids adjtimex(2).
   */
  public static @Nullable Boolean clockSynchronized() {
    try (Arena arena = Arena.ofConfined()) {
      // With all mode bits zero, adjtimex only reads the clock state.
      int state =
          (int) LibC.ADJTIMEX.call(LibC.newState(), arena.allocate(TIMEX_BYTES, 8).address());
      return state < 0 ? null : (Boolean) (state != TIME_ERROR);
    }
  }

  /**
   * Installs a SIGHUP handler that does nothing. By default, SIGHUP terminates the process. This
   * handler prevents that until the JVM installs its own handler. Setting the signal to "ignore"
   * would not work, because the JVM refuses to install a handler for an ignored signal.
   */
  public static void catchHangup() {
    // getpagesize(2) works as a no-op handler because it takes no arguments and has no side
    // effects.
    LibC.SIGNAL.call(LibC.newState(), SIGHUP, LibC.GETPAGESIZE.address());
  }

  /** Returns the total CPU time of all threads of this process, in nanoseconds. */
  public static long cpuNanos() {
    try (Arena arena = Arena.ofConfined()) {
      // struct timespec: seconds and nanoseconds, eight bytes each.
      MemorySegment time = arena.allocate(16, 8);
      LibC.CLOCK_GETTIME.call(LibC.newState(), PROCESS_CPU_TIME, time.address());
      return time.getAtIndex(JAVA_LONG, 0) * 1_000_000_000 + time.getAtIndex(JAVA_LONG, 1);
    }
  }

  /** Returns the system's memory page size in bytes. */
  public static int pageBytes() {
    return (int) LibC.GETPAGESIZE.call(LibC.newState());
  }

  /**
   * Makes the calling thread's timers fire on time. By default, the kernel may delay each timer by
   * 50µs to save wake-ups (prctl, PR_SET_TIMERSLACK). That delay would be added to the measured
   * response time.
   */
  public static void minimizeTimerSlack() {
    MemorySegment state = LibC.newState();
    // If the call fails, the kernel may still delay timers by the default 50µs. That affects only
    // the measured response time.
    LibC.PRCTL.call(state, PR_SET_TIMERSLACK, 1);
  }
}
