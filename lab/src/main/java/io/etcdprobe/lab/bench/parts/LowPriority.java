package io.etcdprobe.lab.bench.parts;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Gives all threads of this process the lowest CPU priority until this object is closed. This
 * process generates the benchmark's load, which simulates clients on other machines. It should
 * therefore not take CPU time from etcd.
 */
public final class LowPriority implements AutoCloseable {

  private static final int LOWEST = 19;
  private static final int NORMAL = 0;

  public LowPriority() throws IOException {
    renice(LOWEST);
  }

  /** Lowers the priority again, to include threads that have started since the last call. */
  public void renew() throws IOException {
    renice(LOWEST);
  }

  /** Restores the normal priority of a child process, which has inherited the lowest one. */
  public static void exempt(long pid) throws IOException {
    renice(NORMAL, pid);
  }

  private static void renice(int niceness) throws IOException {
    renice(niceness, ProcessHandle.current().pid());
  }

  private static void renice(int niceness, long pid) throws IOException {
    List<String> command =
        new ArrayList<>(List.of("renice", "-n", Integer.toString(niceness), "-p"));
    try (DirectoryStream<Path> threads =
        Files.newDirectoryStream(Path.of("/proc/" + pid, "task"))) {
      for (Path thread : threads) {
        command.add(String.valueOf(thread.getFileName()));
      }
    }
    // Ignore errors from renice. It can only fail for threads that have exited in the meantime.
    new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start()
        .onExit()
        .join();
  }

  @Override
  public void close() throws IOException {
    renice(NORMAL);
  }
}
