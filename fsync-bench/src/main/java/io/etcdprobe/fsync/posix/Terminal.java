package io.etcdprobe.fsync.posix;

import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/** Identifies a standard stream and queries the terminal that it may be connected to. */
public enum Terminal {
  /** Standard input. */
  STDIN(0),
  /** Standard output. */
  STDOUT(1),

  /** Standard error. */
  STDERR(2);

  /** The ioctl request TIOCGWINSZ, which is the same on x86-64 and aarch64. */
  private static final long GET_WINDOW_SIZE = 0x5413;

  private final int descriptor;

  Terminal(int descriptor) {
    this.descriptor = descriptor;
  }

  /** Returns whether the stream is connected to a terminal. */
  public boolean interactive() {
    MemorySegment state = LibC.newState();
    return (int) LibC.ISATTY.call(state, descriptor) == 1;
  }

  /** Returns the terminal's width in columns, or 0 if unknown. */
  public int columns() {
    // struct winsize has four 2-byte fields, starting with rows and columns.
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment size = arena.allocate(8, 2);
      MemorySegment state = LibC.newState();
      int result = (int) LibC.IOCTL.call(state, descriptor, GET_WINDOW_SIZE, size.address());
      return result == 0 ? Short.toUnsignedInt(size.getAtIndex(JAVA_SHORT, 1)) : 0;
    }
  }
}
