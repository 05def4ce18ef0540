package io.etcdprobe.fsync.host.supervisor;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs a program in the background, and gives up on it after a second. */
final class Query {

  private static final int MAX_BYTES = 1 << 20;

  private Query() {}

  /** Returns the future output, which is empty if the program is missing, fails or is late. */
  static CompletableFuture<String> start(List<String> command) {
    CompletableFuture<String> output = new CompletableFuture<>();
    // Even the start of a program blocks if its disk hangs.
    Thread.ofPlatform().daemon().name("supervisor").start(() -> run(command, output));
    return output.completeOnTimeout("", 1, TimeUnit.SECONDS);
  }

  private static void kill(Process process) {
    if (process.isAlive()) {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
    }
    process.destroyForcibly();
  }

  private static void run(List<String> command, CompletableFuture<String> output) {
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
    builder.environment().put("SYSTEMD_COLORS", "0");
    try {
      Process process = builder.start();
      var _ = output.thenRun(() -> kill(process));
      byte[] bytes = process.getInputStream().readNBytes(MAX_BYTES);
      output.complete(process.waitFor() == 0 ? new String(bytes, StandardCharsets.UTF_8) : "");
    } catch (IOException | InterruptedException failed) {
      output.complete("");
    }
  }
}
