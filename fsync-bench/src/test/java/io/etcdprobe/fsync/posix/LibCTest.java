package io.etcdprobe.fsync.posix;

import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static org.assertj.core.api.Assertions.assertThat;

import io.etcdprobe.fsync.posix.LibC.Function;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LibCTest {

  /** The statx(2) mask bit that requests the file size. */
  private static final int SIZE = 0x200;

  /** Simulates glibc 2.26 on Amazon Linux 2, which has no statx function. */
  @Test
  void fallsBackToSystemCallWhenCLibraryLacksFunction(@TempDir Path directory) throws Exception {
    Function statx = new Function("statx_of_a_later_version", 332, 291);
    Path file = Files.writeString(directory.resolve("file"), "12345");
    MemorySegment state = LibC.newState();
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment result = arena.allocate(256, 8);
      long found =
          (int)
              statx.call(
                  state,
                  -100,
                  arena.allocateFrom(file.toString()).address(),
                  0,
                  SIZE,
                  result.address());
      long missing =
          (int)
              statx.call(state, -100, arena.allocateFrom("").address(), 0, SIZE, result.address());

      assertThat(found).isZero();
      assertThat(result.get(JAVA_LONG, 40)).isEqualTo(5);
      assertThat(missing).isEqualTo(-1);
      assertThat(LibC.errno(state)).isEqualTo(Errno.ENOENT.number());
    }
  }
}
