package io.etcdprobe.lab.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs short-lived system commands. */
public final class Shell {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private Shell() {}

  /**
   * Runs a command, waits for it to exit, and returns its output.
   *
   * @throws IOException if the command fails. The message contains the command's error output.
   */
  public static String run(String... command) throws IOException {
    return run(TIMEOUT, command);
  }

  static String run(Duration timeout, String... command) throws IOException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    try {
      String output = finish(process, timeout, String.join(" ", command)).strip();
      if (process.exitValue() != 0) {
        throw new IOException(String.join(" ", command) + ": " + output);
      }
      return output;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IOException(List.of(command) + " was interrupted", interrupted);
    }
  }

  /**
   * Waits for a process to exit, and returns its standard output.
   *
   * @param name the command, for error messages
   * @throws IOException if the timeout expires. The process is then killed.
   */
  public static String finish(Process process, Duration timeout, String name)
      throws IOException, InterruptedException {
    // Read on another thread, because reading blocks for as long as the process hangs.
    FutureTask<byte[]> task =
        new FutureTask<>(() -> {
          byte[] output = process.getInputStream().readAllBytes();
          process.waitFor();
          return output;
        });
    Thread.ofPlatform().daemon().start(task);
    try {
      process.getOutputStream().close();
      return new String(task.get(timeout.toNanos(), TimeUnit.NANOSECONDS), StandardCharsets.UTF_8);
    } catch (TimeoutException late) {
      throw new IOException(name + " timed out after " + timeout.toSeconds() + "s", late);
    } catch (ExecutionException failed) {
      throw new IOException("cannot read the output of " + name, failed);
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
