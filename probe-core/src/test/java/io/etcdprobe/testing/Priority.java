package io.etcdprobe.testing;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Lets a process run before the compilers and the other tests of the build. A member that waits for
 * a processor is not healthy, and etcd-probe rightly reports that.
 */
public final class Priority {

  /** The build sets the property for tests; benchmarks do not have it. Only root may do this. */
  private static final boolean RAISED =
      Boolean.getBoolean("test.priority") && "root".equals(System.getProperty("user.name"));

  private Priority() {}

  /**
   * Gives this process the higher priority, or takes it back. A watch in a test's own process would
   * else get no processor beside the members of all tests.
   */
  public static void own(boolean high) throws IOException, InterruptedException {
    if (RAISED) {
      String threads = "$(ls /proc/" + ProcessHandle.current().pid() + "/task)";
      new ProcessBuilder(
              "sh", "-c", "renice " + (high ? -10 : 0) + " " + threads + " >/dev/null 2>&1")
          .start()
          .waitFor();
    }
  }

  /** The same command with a higher priority, if that is allowed. It keeps its process id. */
  public static List<String> raised(List<String> command) {
    List<String> raised = new ArrayList<>();
    if (RAISED) {
      // In a container root may lack CAP_SYS_NICE.
      raised.addAll(List.of("sh", "-c", "renice -10 $$ >/dev/null 2>&1; exec \"$@\"", "sh"));
    }
    raised.addAll(command);
    return raised;
  }
}
