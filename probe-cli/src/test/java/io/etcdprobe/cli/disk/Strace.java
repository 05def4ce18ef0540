package io.etcdprobe.cli.disk;

import io.etcdprobe.testing.Require;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Makes system calls of a command fail or hang. */
final class Strace {

  private Strace() {}

  /**
   * Returns the strace arguments to put before the command. Requires strace.
   *
   * @param injections values for strace's {@code inject} option, for example {@code
   *     fdatasync:error=EIO}
   */
  static List<String> injecting(String... injections) {
    Require.programs("strace");
    // With seccomp, the process stops only at the traced system calls.
    List<String> words =
        new ArrayList<>(List.of("strace", "-f", "--seccomp-bpf", "-qq", "-o", "/dev/null"));
    List<String> calls = new ArrayList<>();
    for (String injection : injections) {
      calls.add(injection.substring(0, injection.indexOf(':')));
      words.add("--inject=" + injection);
    }
    words.add("--trace=" + String.join(",", calls));
    return words;
  }

  /** Returns strace arguments that inject a fault only into calls on the given file. */
  static List<String> injectingAt(Path file, String injection) {
    List<String> words = injecting(injection);
    words.add("--trace-path=" + file);
    return words;
  }
}
