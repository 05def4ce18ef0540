package io.etcdprobe.lab.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Starts a process that waits for {@link #go} before it runs its command. The PID is already known
 * during the wait and does not change. Kernel tracing can therefore start early enough to capture
 * the command's first system call.
 */
public final class GatedProcess implements AutoCloseable {

  private final Process process;

  /**
   * Starts the process. It does not run the command until {@link #go} is called.
   *
   * @param output the file that receives the process's stdout and stderr
   */
  public GatedProcess(List<String> command, Path output) throws IOException {
    List<String> gated =
        new ArrayList<>(List.of("sh", "-c", "read -r go; exec \"$@\" </dev/null", "sh"));
    gated.addAll(command);
    process =
        new ProcessBuilder(gated).redirectErrorStream(true).redirectOutput(output.toFile()).start();
  }

  public long pid() {
    return process.pid();
  }

  /** Lets the waiting process run its command. */
  public void go() throws IOException {
    process.getOutputStream().write("go\n".getBytes(StandardCharsets.US_ASCII));
    process.getOutputStream().close();
  }

  public boolean alive() {
    return process.isAlive();
  }

  /** Waits for the process to exit and returns its exit status. */
  public int await(long seconds) throws IOException, InterruptedException {
    if (!process.waitFor(seconds, TimeUnit.SECONDS)) {
      throw new IOException("process " + pid() + " did not end within " + seconds + "s");
    }
    return process.exitValue();
  }

  @Override
  public void close() {
    if (process.isAlive()) {
      Cleanup.terminate(process);
    }
  }
}
