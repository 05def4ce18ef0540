package io.etcdprobe.fsync.host.noise;

import io.etcdprobe.fsync.host.facts.ProcFs;
import io.etcdprobe.fsync.host.facts.SmallFile;
import java.nio.file.Path;
import java.util.List;

/**
 * Reads how long a thread was runnable but waiting for a CPU, from the second field of its
 * schedstat file.
 */
public final class RunDelay {

  private RunDelay() {}

  /**
   * Returns the calling thread's total CPU wait time in nanoseconds, or -1 if the kernel does not
   * count it.
   */
  public static long ofThisThread() {
    return ofThisThread(Path.of("/proc"));
  }

  static long ofThisThread(Path proc) {
    String text = SmallFile.text(proc.resolve("thread-self/schedstat"));
    List<String> fields = text == null ? List.of() : ProcFs.fields(text);
    try {
      return fields.size() < 2 ? -1 : Long.parseLong(fields.get(1));
    } catch (NumberFormatException malformed) {
      return -1;
    }
  }
}
