package io.etcdprobe.testing;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Lets a process run before the compilers and the other tests of the build. A member that waits for
 * a processor is not healthy, and etcd-probe rightly reports that. Members also run before
 * commands, because the start of each JVM takes a processor for a second or two.
 */
public final class Priority {

  /** The build sets the property for tests; benchmarks do not have it. Only root may do this. */
  private static final boolean RAISED =
      Boolean.getBoolean("test.priority") && "root".equals(System.getProperty("user.name"));

  /** Nice values. Each step of five gives three times the share (sched(7)). */
  static final int COMMAND = -8;

  static final int TIMED = -13;
  private static final int HIGHEST = -18;

  /** The nice value of this process. */
  private static volatile int own;

  private Priority() {}

  /** Gives this process a nice value; 0 takes a higher priority back. */
  static void own(int nice) throws IOException, InterruptedException {
    own = nice;
    if (RAISED) {
      String threads = "$(ls /proc/" + ProcessHandle.current().pid() + "/task)";
      new ProcessBuilder("sh", "-c", "renice " + nice + " " + threads + " >/dev/null 2>&1")
          .start()
          .waitFor();
    }
  }

  /** The same command with a higher priority, if that is allowed. It keeps its process id. */
  public static List<String> raised(List<String> command) {
    return with(Math.min(COMMAND, own), command);
  }

  /** The same for a member, or for a command that has a deadline of its own. */
  public static List<String> highest(List<String> command) {
    return with(HIGHEST, command);
  }

  private static List<String> with(int nice, List<String> command) {
    List<String> raised = new ArrayList<>();
    if (RAISED) {
      // In a container root may lack CAP_SYS_NICE.
      raised.addAll(
          List.of("sh", "-c", "renice " + nice + " $$ >/dev/null 2>&1; exec \"$@\"", "sh"));
    }
    raised.addAll(command);
    return raised;
  }
}
