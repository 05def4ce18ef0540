package io.etcdprobe.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Runs helper programs for tests. */
public final class Programs {

  private Programs() {}

  /**
   * Runs a program, waits up to 30s for it to exit, and returns its output.
   *
   * @throws IOException if the program times out or fails. If it fails, the message contains its
   *     output
   */
  public static String run(ProcessBuilder builder) throws IOException, InterruptedException {
    return run(builder, Duration.ofSeconds(30));
  }

  public static String run(ProcessBuilder builder, Duration timeout)
      throws IOException, InterruptedException {
    Path output = Files.createTempFile("etcd-probe-test", ".log");
    try {
      Process process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
      process.getOutputStream().close();
      if (!process.waitFor(timeout)) {
        process.destroyForcibly();
        throw new IOException("does not end: " + builder.command());
      }
      String printed = Files.readString(output);
      if (process.exitValue() != 0) {
        throw new IOException(builder.command() + ": " + printed);
      }
      return printed;
    } finally {
      Files.delete(output);
    }
  }
}
