package io.etcdprobe.fsync.posix;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import org.jspecify.annotations.Nullable;

/** System calls for the process and the thread, apart from files. */
public final class Posix {

  private static final int PR_SET_TIMERSLACK = 29;

  private static final int PROCESS_CPU_TIME = 2;

  private static final int SIGHUP = 1;

  /** The clock state of adjtimex(2) for a clock that is not synchronized. */
  private static final int TIME_ERROR = 5;

  /** The size of struct timex on 64-bit Linux. */
  private static final int TIMEX_BYTES = 208;

  private Posix() {}

  /**
   * Returns whether a time service keeps the system clock synchronized, as {@code timedatectl}
   * shows it. Returns null if a sandbox forbids adjtimex(2).
   */
  public static @Nullable Boolean clockSynchronized() {
    try (Arena arena = Arena.ofConfined()) {
      // With all modes zero, the call only reads.
      int state =
          (int) LibC.ADJTIMEX.call(LibC.newState(), arena.allocate(TIMEX_BYTES, 8).address());
      return state < 0 ? null : (Boolean) (state != TIME_ERROR);
    }
  }

  /**
   * Gives SIGHUP a handler that does nothing. The JVM refuses to handle a signal that is ignored,
   * and the default action would end the process until the JVM has installed its handler.
   */
  public static void catchHangup() {
    // getpagesize(2) takes no argument and has no effect.
    LibC.SIGNAL.call(LibC.newState(), SIGHUP, LibC.GETPAGESIZE.address());
  }

  /** Time that all threads of this process have spent on processors so far, nanoseconds. */
  public static long processorNanos() {
    try (Arena arena = Arena.ofConfined()) {
      // struct timespec: seconds and nanoseconds, eight bytes each.
      MemorySegment time = arena.allocate(16, 8);
      LibC.CLOCK_GETTIME.call(LibC.newState(), PROCESS_CPU_TIME, time.address());
      return time.getAtIndex(JAVA_LONG, 0) * 1_000_000_000 + time.getAtIndex(JAVA_LONG, 1);
    }
  }

  /** The size of the system's memory pages, bytes. */
  public static int pageBytes() {
    return (int) LibC.GETPAGESIZE.call(LibC.newState());
  }

  /**
   * Lets timers of the calling thread fire on time. By default the kernel may delay each by 50 µs
   * to save wake-ups (prctl, PR_SET_TIMERSLACK). That delay would count as waiting that we caused.
   */
  public static void sharpenTimers() {
    MemorySegment state = LibC.newState();
    // If the kernel refuses, the default slack stays. It shows only in the response time.
    LibC.PRCTL.call(state, PR_SET_TIMERSLACK, 1);
  }
}
