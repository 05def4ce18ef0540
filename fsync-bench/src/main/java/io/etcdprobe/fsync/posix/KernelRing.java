package io.etcdprobe.fsync.posix;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.Predicate;

/** Reads the records of /dev/kmsg. It never waits for one, and other readers lose none. */
public final class KernelRing {

  private static final int NO_TERMINAL = 0x100;
  private static final int NO_WAIT = 0x800;

  /** Says that records were overwritten before we read them. The next read continues. */
  private static final int EPIPE = 32;

  /** No kernel returns a longer record. */
  private static final int RECORD_BYTES = 8192;

  private static final int CLOCK_MONOTONIC_RAW = 4;

  private KernelRing() {}

  /**
   * Returns the present in nanoseconds, on the clock that is closest to that of the records. A time
   * service adjusts neither, so both drift from the other clocks by seconds a day.
   */
  public static long nowNanos() {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment time = arena.allocate(JAVA_LONG, 2);
      LibC.CLOCK_GETTIME.call(LibC.newState(), CLOCK_MONOTONIC_RAW, time.address());
      return time.getAtIndex(JAVA_LONG, 0) * 1_000_000_000L + time.getAtIndex(JAVA_LONG, 1);
    }
  }

  /**
   * Passes the records to a consumer, oldest first, for as long as it returns true.
   *
   * @throws PosixException if the device cannot be read. Some containers link it to their console,
   *     so a link is refused
   */
  public static void read(Path device, Predicate<String> consumer) throws PosixException {
    int descriptor =
        PosixDirectory.openAnywhere(device.toString(), NO_WAIT | NO_TERMINAL | OpenFlag.NO_FOLLOW);
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment state = LibC.newState();
      MemorySegment buffer = arena.allocate(RECORD_BYTES);
      while (true) {
        long length = LibC.READ.call(state, descriptor, buffer.address(), RECORD_BYTES);
        if (length > 0) {
          byte[] bytes = buffer.asSlice(0, length).toArray(JAVA_BYTE);
          if (!consumer.test(new String(bytes, StandardCharsets.ISO_8859_1))) {
            return;
          }
        } else if (length == 0 || LibC.errno(state) == Errno.EAGAIN.number()) {
          return;
        } else if (LibC.errno(state) != EPIPE) {
          throw new PosixException("read", device.toString(), LibC.errno(state));
        }
      }
    } finally {
      PosixDirectory.closeDescriptor(descriptor);
    }
  }
}
