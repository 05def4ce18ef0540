package io.etcdprobe.lab.fault;

import io.etcdprobe.lab.cluster.Group;
import io.etcdprobe.lab.process.Cleanup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Attaches strace to a process to delay its fdatasync calls. While attached, strace also adds some
 * overhead to every system call of the process.
 */
public final class Strace implements AutoCloseable {

  private static final long ATTACH_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
  private static final double NANOS_PER_SECOND = 1e9;

  private final Process process;
  private final Path output;
  private final long pid;

  /**
   * An fdatasync call that strace delayed.
   *
   * @param epochNanos the start time of the call, in nanoseconds since the Unix epoch
   */
  public record Delayed(long epochNanos) {}

  /**
   * Starts strace on the given process.
   *
   * @param every how often a call is delayed. For example, 3 delays every third fdatasync call.
   * @param file the file whose fdatasync calls are delayed. If it is null, calls on all files are
   *     delayed.
   */
  public Strace(long pid, int millis, int every, @Nullable Path file, Group group, Path directory)
      throws IOException {
    this.pid = pid;
    output = Files.createTempFile(directory, "strace-", ".out");
    List<String> command =
        new ArrayList<>(
            List.of(
                "strace",
                "-f",
                "-qq",
                "-ttt",
                "-T",
                "-p",
                Long.toString(pid),
                "-e",
                "signal=none",
                "-e",
                "trace=fdatasync",
                "-e",
                "inject=fdatasync:delay_exit=%d:when=1+%d"
                    .formatted(TimeUnit.MILLISECONDS.toMicros(millis), every),
                "-o",
                output.toString()));
    if (file != null) {
      command.addAll(List.of("-P", file.toString()));
    }
    process =
        group.start(
            command,
            new ProcessBuilder()
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD));
  }

  /** Waits until strace is attached to all threads of the process. */
  void awaitAttached() throws IOException {
    long deadline = System.nanoTime() + ATTACH_TIMEOUT_NANOS;
    while (!attached()) {
      if (!process.isAlive() || deadline - System.nanoTime() < 0) {
        throw new IOException("strace could not attach to process " + pid);
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  private boolean attached() throws IOException {
    try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
      for (Path thread : threads.toList()) {
        if (Files.readAllLines(thread.resolve("status")).contains("TracerPid:\t0")) {
          return false;
        }
      }
      return true;
    }
  }

  /** Returns the first delayed call, or empty if no call has been delayed yet. */
  Optional<Delayed> first() throws IOException {
    return Files.readAllLines(output).stream().flatMap(line -> parse(line).stream()).findFirst();
  }

  /**
   * Parses a line of strace output such as {@code THREAD SECONDS.MICROS fdatasync(11) = 0 (DELAYED)
   * <0.000578>}.
   */
  public static Optional<Delayed> parse(String line) {
    String[] fields = line.strip().split("\\s+", -1);
    if (fields.length < 3 || !line.contains("(DELAYED)") || !line.contains("fdatasync")) {
      return Optional.empty();
    }
    try {
      return Optional.of(new Delayed((long) (Double.parseDouble(fields[1]) * NANOS_PER_SECOND)));
    } catch (NumberFormatException unfinished) {
      return Optional.empty();
    }
  }

  @Override
  public void close() throws IOException {
    Cleanup.terminate(process);
    Files.deleteIfExists(output);
  }
}
