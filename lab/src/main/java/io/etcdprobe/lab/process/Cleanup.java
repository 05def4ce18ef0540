package io.etcdprobe.lab.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Closes the resources of a run, starting with the newest. This happens when the run ends, or when
 * the JVM receives SIGINT or SIGTERM.
 */
public final class Cleanup implements AutoCloseable {

  private final Deque<AutoCloseable> open = new ArrayDeque<>();
  private final String name;
  private boolean closed;

  /**
   * Creates an instance that has no resources yet. Also registers a shutdown hook that closes the
   * instance.
   *
   * @param name the kind of run, used in directory names and error messages
   */
  public Cleanup(String name) {
    this.name = name;
    Runtime.getRuntime().addShutdownHook(new Thread(this::close, name + "-cleanup"));
  }

  /**
   * Registers a resource to be closed later. If the run has already ended, closes the resource
   * immediately and throws an exception.
   */
  public synchronized <T extends AutoCloseable> T own(T resource) {
    open.push(resource);
    if (closed) {
      drain();
      throw new IllegalStateException("stopped");
    }
    return resource;
  }

  /** Creates a temporary directory that is deleted with its contents when the run ends. */
  public Path directoryIn(Path parent) throws IOException {
    Path directory = Files.createTempDirectory(parent, "etcd-probe-" + name + "-");
    own(() -> removeTree(directory));
    return directory;
  }

  /**
   * Stops a process with SIGTERM and waits for it to exit. Sends SIGKILL if it is still running
   * after 10s.
   */
  public static void terminate(Process process) {
    process.destroy();
    try {
      if (!process.waitFor(10, TimeUnit.SECONDS)) {
        process.destroyForcibly().waitFor(10, TimeUnit.SECONDS);
      }
    } catch (InterruptedException interrupted) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }

  public static void removeTree(Path directory) throws IOException {
    if (!Files.exists(directory)) {
      return;
    }
    List<Path> paths;
    try (Stream<Path> found = Files.walk(directory)) {
      paths = found.sorted(Comparator.reverseOrder()).toList();
    }
    for (Path path : paths) {
      Files.deleteIfExists(path);
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    drain();
  }

  private void drain() {
    while (!open.isEmpty()) {
      try {
        open.pop().close();
      } catch (Exception failed) {
        System.err.println(name + ": clean-up: " + failed);
      }
    }
  }
}
