package io.etcdprobe.fsync.host.supervisor;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Runs a program in the background, and gives up on it after a second. The program is then not run
 * again for a minute, so that a supervisor that hangs costs a command only that second.
 */
final class Query {

  private static final int MAX_BYTES = 1 << 20;

  private static final Set<String> HANGING = ConcurrentHashMap.newKeySet();

  private Query() {}

  /** Returns the future output, which is empty if the program is missing, fails or is late. */
  static CompletableFuture<String> start(List<String> command) {
    return start(command, 1);
  }

  /** Does the same with another time limit, for a caller that does not wait. */
  static CompletableFuture<String> start(List<String> command, int seconds) {
    String program = command.getFirst();
    if (HANGING.contains(program)) {
      return CompletableFuture.completedFuture("");
    }
    CompletableFuture<String> output = new CompletableFuture<>();
    // Even the start of a program blocks if its disk hangs.
    Thread runner =
        Thread.ofPlatform().daemon().name("supervisor").start(() -> run(command, output));
    return output
        .orTimeout(seconds, TimeUnit.SECONDS)
        .exceptionally(_ -> {
          HANGING.add(program);
          allowLater(program, runner);
          return "";
        });
  }

  /** A program that cannot be killed is not run again, because a sidecar would pile them up. */
  private static void allowLater(String program, Thread runner) {
    CompletableFuture.delayedExecutor(1, TimeUnit.MINUTES)
        .execute(() -> {
          if (runner.isAlive()) {
            allowLater(program, runner);
          } else {
            HANGING.remove(program);
          }
        });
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
      var _ = output.whenComplete((_, _) -> kill(process));
      byte[] bytes = process.getInputStream().readNBytes(MAX_BYTES);
      output.complete(process.waitFor() == 0 ? new String(bytes, StandardCharsets.UTF_8) : "");
    } catch (IOException | InterruptedException failed) {
      output.complete("");
    }
  }
}
