package io.etcdprobe.lab.kubernetes;

import io.etcdprobe.lab.cluster.Group;
import io.etcdprobe.lab.score.ClientImpact.LostLease;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Runs a Kubernetes component and, like a kubelet, restarts it when it exits. Reads the component's
 * log to track its leader election lease.
 */
final class StaticPod implements AutoCloseable {

  private static final Duration RESTART_AFTER = Duration.ofSeconds(2);

  private final String component;
  private final List<String> command;
  private final Group group;
  private final Path log;
  private final List<LostLease> lostLeases = new CopyOnWriteArrayList<>();
  private volatile boolean holdsLease;
  private @Nullable Process process;
  private boolean closed;

  /**
   * Starts the Kubernetes component.
   *
   * @param node the host name that the component sees. An API server derives its identity from this
   *     name.
   */
  StaticPod(Path program, List<String> flags, String node, Group group, Path directory)
      throws IOException {
    this.group = group;
    component = program.getFileName().toString();
    log = Files.createFile(directory.resolve(component + "-" + node + ".log"));
    command =
        new ArrayList<>(
            List.of(
                "unshare",
                "--uts",
                "sh",
                "-c",
                "echo \"$0\" >/proc/sys/kernel/hostname && exec \"$@\"",
                node,
                program.toString()));
    command.addAll(flags);
    Thread.ofPlatform().daemon().name(component + "-" + node).start(this::supervise);
  }

  private void supervise() {
    try {
      for (Process running = start(); running != null; running = start()) {
        follow(running);
        running.waitFor();
        Thread.sleep(RESTART_AFTER);
      }
    } catch (IOException | InterruptedException failed) {
      synchronized (this) {
        if (!closed) {
          System.err.println("lab: cannot run " + component + ": " + failed);
        }
      }
    }
  }

  private synchronized @Nullable Process start() throws IOException {
    if (closed) {
      return null;
    }
    ProcessBuilder builder = new ProcessBuilder().redirectErrorStream(true);
    // Three nodes share one machine, so limit Go to one CPU and collect garbage less often. This
    // uses more memory but saves CPU time.
    builder.environment().put("GOMAXPROCS", "1");
    builder.environment().put("GOGC", "400");
    process = group.start(command, builder);
    return process;
  }

  /**
   * Reads the log until the process exits, and records lost leases. A lease counts as lost from the
   * moment when the component stops renewing it. The process exits up to 5s later.
   */
  private void follow(Process running) throws IOException {
    long gaveUpNanos = 0;
    try (BufferedReader output = running.inputReader(StandardCharsets.UTF_8)) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        long now = System.nanoTime();
        String text = line.toLowerCase(Locale.ROOT);
        if (text.contains("successfully acquired lease")) {
          holdsLease = true;
        } else if (text.contains("failed to renew lease")) {
          gaveUpNanos = now;
          holdsLease = false;
        } else if (text.contains("leaderelection lost")) {
          lostLeases.add(new LostLease(holdsLease ? now : gaveUpNanos, component));
        }
        Files.writeString(log, line + "\n", StandardOpenOption.APPEND);
      }
    } finally {
      holdsLease = false;
    }
  }

  boolean holdsLease() {
    return holdsLease;
  }

  /** Returns all leases lost since the first start. Times are {@link System#nanoTime} values. */
  List<LostLease> lostLeases() {
    return List.copyOf(lostLeases);
  }

  Path log() {
    return log;
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (process != null) {
      process.destroyForcibly().onExit().join();
    }
  }
}
