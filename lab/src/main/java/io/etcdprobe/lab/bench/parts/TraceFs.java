package io.etcdprobe.lab.bench.parts;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Records kernel events of selected processes in a separate tracefs instance. The trace uses
 * CLOCK_MONOTONIC, which is also the clock of {@link System#nanoTime}.
 */
public final class TraceFs implements AutoCloseable {

  public static final Path ROOT = Path.of("/sys/kernel/tracing");

  private static final int BUFFER_KIB_PER_CPU = 96 * 1024;

  private static final AtomicInteger INSTANCES = new AtomicInteger();

  private final Path instance;

  /**
   * Creates the tracefs instance. Nothing is recorded until {@link #follow} is called.
   *
   * @param events the event paths relative to the {@code events} directory, such as {@code
   *     sched/sched_switch}
   */
  public TraceFs(List<String> events) throws IOException {
    instance =
        ROOT.resolve(
            "instances/etcd-probe-bench-"
                + INSTANCES.incrementAndGet()
                + "-"
                + ProcessHandle.current().pid());
    Files.createDirectory(instance);
    try {
      put("tracing_on", "0");
      put("trace_clock", "mono");
      put("options/event-fork", "1");
      put("buffer_size_kb", Integer.toString(BUFFER_KIB_PER_CPU));
      for (String event : events) {
        put("events/" + event + "/enable", "1");
      }
    } catch (IOException | RuntimeException failed) {
      close();
      throw failed;
    }
  }

  /**
   * Returns the names of the entry and exit events for the given system calls.
   *
   * @param calls the system call names, without the {@code sys_} prefix
   */
  public static List<String> calls(String... calls) {
    return Stream.of(calls)
        .flatMap(call -> Stream.of("syscalls/sys_enter_" + call, "syscalls/sys_exit_" + call))
        .toList();
  }

  /**
   * Returns the reason why these events cannot be traced on this machine, or an empty string if
   * they can.
   */
  public static String missing(List<String> events) {
    for (String event : events) {
      if (!Files.isDirectory(ROOT.resolve("events").resolve(event))) {
        return "no event "
            + event
            + " in "
            + ROOT
            + " (root? mount -t tracefs tracefs "
            + ROOT
            + "; a kernel with CONFIG_FTRACE, for system calls CONFIG_FTRACE_SYSCALLS)";
      }
    }
    return Files.isWritable(ROOT.resolve("instances")) ? "" : ROOT + "/instances: root needed";
  }

  /** Clears the trace and starts recording the given threads and their children. */
  public void follow(Set<? extends Number> threads) throws IOException {
    put("tracing_on", "0");
    put("trace", "");
    put("set_event_pid", threads.stream().map(String::valueOf).collect(joining(" ")));
    put("tracing_on", "1");
  }

  /** Stops recording and passes the trace lines to the reader in chronological order. */
  public void stop(Consumer<String> reader) throws IOException {
    put("tracing_on", "0");
    // Read as ISO-8859-1, because a thread name can contain any bytes.
    try (Stream<String> lines =
        Files.lines(instance.resolve("trace"), StandardCharsets.ISO_8859_1)) {
      lines.forEach(reader);
    }
  }

  private void put(String file, String value) throws IOException {
    Files.writeString(instance.resolve(file), value);
  }

  @Override
  public void close() {
    try {
      put("tracing_on", "0");
      Files.deleteIfExists(instance);
    } catch (IOException left) {
      System.err.println("bench: cannot remove " + instance + ": " + left.getMessage());
    }
  }
}
