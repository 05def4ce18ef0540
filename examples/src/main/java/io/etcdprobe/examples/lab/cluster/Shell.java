package io.etcdprobe.examples.lab.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs short-lived system commands. */
public final class Shell {

  private static final int TIMEOUT_SECONDS = 60;

  private Shell() {}

  /**
   * Runs a command, waits for it to exit, and returns its output.
   *
   * @throws IOException if the command fails. The message contains the command's error output.
   */
  public static String run(String... command) throws IOException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    try {
      process.getOutputStream().close();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        throw new IOException(List.of(command) + " does not end");
      }
      if (process.exitValue() != 0) {
        throw new IOException(String.join(" ", command) + ": " + output.strip());
      }
      return output.strip();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IOException(List.of(command) + " was interrupted", interrupted);
    } finally {
      process.destroyForcibly();
    }
  }

  /** Runs a cleanup command. If the command fails, prints the error instead of throwing it. */
  static void tryRun(String... command) {
    try {
      run(command);
    } catch (IOException failed) {
      System.err.println("lab: " + failed.getMessage());
    }
  }
}
