package io.etcdprobe.cli.disk;

import io.etcdprobe.testing.Require;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Makes system calls of a command fail or hang. */
final class Strace {

  private Strace() {}

  /**
   * The words to put before the command. Requires strace.
   *
   * @param injections as for strace's {@code inject}, for example {@code fdatasync:error=EIO}
   */
  static List<String> injecting(String... injections) {
    Require.programs("strace");
    // With seccomp the process stops at the traced calls alone, not at every one.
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

  /** The same for the calls that concern one file. */
  static List<String> injectingAt(Path file, String injection) {
    List<String> words = injecting(injection);
    words.add("--trace-path=" + file);
    return words;
  }
}
