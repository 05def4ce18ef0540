package io.etcdprobe.watch.kubernetes;

import java.io.BufferedReader;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one {@code kubectl port-forward} for each port of each pod, and starts it again when it has
 * ended. Most versions of kubectl end it at the first connection that the pod refuses or resets.
 * Any thread may use this class.
 */
final class Tunnels implements AutoCloseable {

  private static final Pattern LISTENING =
      Pattern.compile("^Forwarding from 127\\.0\\.0\\.1:(\\d+) ");

  /** The least time between two starts, so that a closed port does not flood the API server. */
  private static final long PAUSE_NANOS = Duration.ofSeconds(2).toNanos();

  /**
   * A port of a pod.
   *
   * @param uid tells the pod from an earlier one with the same name
   */
  record Target(String namespace, String pod, String uid, int port) {}

  private final Kubectl kubectl;
  private final Map<Target, Tunnel> tunnels = new ConcurrentHashMap<>();
  private volatile boolean closed;

  Tunnels(Kubectl kubectl) {
    this.kubectl = kubectl;
  }

  /** Returns the local port of a tunnel, or empty if it cannot be opened. Blocks for up to 20s. */
  OptionalInt open(Target target) throws InterruptedException {
    return tunnels.computeIfAbsent(target, Tunnel::new).open();
  }

  /** Returns why the last attempt to open a tunnel failed, or null if it did not. */
  @Nullable KubernetesException failure(Target target) {
    Tunnel tunnel = tunnels.get(target);
    return tunnel == null ? null : tunnel.failure;
  }

  /** Closes the tunnels to all other pods than these. */
  void retain(Set<String> uids) {
    tunnels.values().removeIf(tunnel -> !uids.contains(tunnel.target.uid()) && tunnel.end());
  }

  @Override
  public void close() {
    closed = true;
    retain(Set.of());
  }

  private final class Tunnel {

    final Target target;
    volatile @Nullable KubernetesException failure;
    private volatile @Nullable Process process;
    private long startedAt;
    private int port;

    Tunnel(Target target) {
      this.target = target;
    }

    synchronized OptionalInt open() throws InterruptedException {
      Process running = process;
      if (running != null && running.isAlive() && failure == null) {
        return OptionalInt.of(port);
      }
      if (running != null) {
        TimeUnit.NANOSECONDS.sleep(startedAt + PAUSE_NANOS - System.nanoTime());
      }
      if (closed) {
        return OptionalInt.empty();
      }
      startedAt = System.nanoTime();
      Process started =
          kubectl.start(
              target.namespace(),
              "port-forward",
              "--address=127.0.0.1",
              "pod/" + target.pod(),
              ":" + target.port());
      process = started;
      if (closed) {
        end();
      }
      failure = await(started);
      return failure == null ? OptionalInt.of(port) : OptionalInt.empty();
    }

    private @Nullable KubernetesException await(Process started) throws InterruptedException {
      CompletableFuture<String> first = drain(started.inputReader(), LISTENING.asPredicate());
      CompletableFuture<String> errors = drain(started.errorReader(), _ -> false);
      try {
        Matcher listening =
            LISTENING.matcher(first.get(Kubectl.TIMEOUT.toNanos(), TimeUnit.NANOSECONDS));
        if (listening.find()) {
          port = Integer.parseInt(listening.group(1));
          return null;
        }
        String text = errors.get(Kubectl.TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
        return Kubectl.failure(started.waitFor(), text);
      } catch (TimeoutException | ExecutionException hangs) {
        started.destroy();
        return Kubectl.timedOut();
      }
    }

    boolean end() {
      Process running = process;
      if (running != null) {
        running.destroy();
      }
      return true;
    }
  }

  /**
   * Reads a stream to its end, because kubectl prints a line for each connection and would block.
   *
   * @return the first wanted line, or else the last line
   */
  private static CompletableFuture<String> drain(BufferedReader stream, Predicate<String> wanted) {
    CompletableFuture<String> result = new CompletableFuture<>();
    Thread.ofPlatform()
        .daemon()
        .name("port-forward")
        .start(() -> {
          String last = "";
          try (stream) {
            for (String line = stream.readLine(); line != null; line = stream.readLine()) {
              last = line;
              if (wanted.test(line)) {
                result.complete(line);
              }
            }
          } catch (IOException ended) {
            // The process was destroyed.
          }
          result.complete(last);
        });
    return result;
  }
}
